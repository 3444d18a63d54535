//! Reads a lecture, and fetches what it names. So a mistake shows before the lecture begins, and not in its middle.

use super::address::LectureSource;
use crate::components::lazy::{AppPart, LOADER};
use crate::content::{self, ContentError, fetch_pack};
use crate::pages::kinds::{KindFiles, files_of};
use crate::recording::DemoRecording;
use crate::services::AppServices;
use crate::strings::lecture as texts;
use crate::styles;
use std::rc::Rc;
use trace::capitalize;
use tracks::RunAddress;
use tracks::demo::{Demo, DemoError, DemoText};
use tracks::lecture::{
    CourseLecture, FoundItems, LECTURES_NAME, Lecture, LectureItem, LectureWarning, PartContent, StepRange,
    TextSlide, public_text,
};

const STYLES: &str = "generated/lecture.css";

#[derive(Clone, PartialEq, Eq)]
pub enum OpenPart {
    Slide(TextSlide),
    Demo { demo: Rc<Demo>, range: Option<StepRange> },
    Run { address: RunAddress, title: String },
}

impl OpenPart {
    /// Returns `None` for anything but a demo with steps.
    pub fn steps(&self) -> Option<StepRange> {
        let Self::Demo { demo, range } = self else { return None };
        range.or_else(|| (!demo.steps.is_empty()).then(|| StepRange { first: 1, last: demo.steps.len() }))
    }
}

#[derive(PartialEq, Eq)]
pub struct OpenLecture {
    /// A file has lost its comments here, so no address that is made from it has them.
    pub source: LectureSource,
    pub title: String,
    pub parts: Vec<OpenPart>,
    pub warnings: Vec<LectureWarning>,
}

#[derive(PartialEq, Eq)]
pub enum LoadedLecture {
    Open(Rc<OpenLecture>),
    /// The lecture has a mistake, which this sentence names.
    Refused(String),
    /// The address names no lecture.
    Unnamed,
}

enum LectureFailure {
    Mistake(DemoError),
    Download(ContentError),
}

impl From<DemoError> for LectureFailure {
    fn from(error: DemoError) -> Self {
        Self::Mistake(error)
    }
}

impl From<ContentError> for LectureFailure {
    fn from(error: ContentError) -> Self {
        Self::Download(error)
    }
}

pub fn refusal(error: &DemoError) -> String {
    capitalize(error.to_string().trim_end_matches('.')) + "."
}

pub async fn load(
    source: Option<LectureSource>,
    services: AppServices,
) -> Result<Rc<LoadedLecture>, ContentError> {
    let styles = styles::load(STYLES);
    let loaded = match source {
        None => LoadedLecture::Unnamed,
        Some(source) => match open(source, &services).await {
            Ok(lecture) => LoadedLecture::Open(Rc::new(lecture)),
            Err(LectureFailure::Mistake(error)) => LoadedLecture::Refused(refusal(&error)),
            Err(LectureFailure::Download(error)) => return Err(error),
        },
    };
    styles.await?;
    Ok(Rc::new(loaded))
}

async fn open(mut source: LectureSource, services: &AppServices) -> Result<OpenLecture, LectureFailure> {
    let mistake = |message| DemoError { line: None, message };
    let lecture = match &mut source {
        LectureSource::List(list) => Lecture::from_list(list)?,
        LectureSource::Course(slug) => {
            let lectures: Vec<CourseLecture> = fetch_pack(LECTURES_NAME).await?;
            let found = lectures.iter().find(|lecture| lecture.slug == *slug);
            read(&found.ok_or_else(|| mistake(texts::no_lecture(slug)))?.text, services).await?
        }
        LectureSource::File(encoded) => {
            let bytes = links::decode_bytes(encoded).map_err(|error| mistake(error.to_string()))?;
            let text = DemoText::decode(&bytes)?;
            // A link of version 1.2 holds the whole file.
            let public = public_text(&text);
            if public != text {
                *encoded = links::encode_bytes(public.as_bytes());
            }
            read(&text, services).await?
        }
    };
    let found = find_items(&lecture, services).await?;
    lecture.check(&found)?;
    let title = lecture.title().unwrap_or_else(|| texts::UNTITLED.to_owned());
    let parts = lecture.parts.into_iter().map(|part| open_part(part.content, &found)).collect();
    Ok(OpenLecture { source, title, parts, warnings: lecture.warnings })
}

async fn read(text: &str, services: &AppServices) -> Result<Lecture, LectureFailure> {
    let course = services.content.course().await?;
    Ok(Lecture::from_file(text, &|slug| course.has_demo(slug))?)
}

/// Stops at the first item that the site lacks, which the check then names.
async fn find_items(lecture: &Lecture, services: &AppServices) -> Result<FoundItems, ContentError> {
    let mut found = FoundItems::default();
    for item in lecture.items() {
        let fetched = match item {
            _ if found.has(item) => Ok(()),
            LectureItem::Demo { slug, .. } => {
                content::demo(slug.clone()).await.map(|demo| _ = found.demos.insert(slug.clone(), demo))
            }
            LectureItem::Run(RunAddress { task: id, .. }) => {
                services.content.task(id).await.map(|task| _ = found.tasks.insert(id.clone(), task))
            }
        };
        match fetched {
            Err(ContentError::NotFound) => break,
            other => other?,
        }
    }
    Ok(found)
}

/// The lecture has passed its check, so `found` has the item.
fn open_part(content: PartContent, found: &FoundItems) -> OpenPart {
    match content {
        PartContent::Slide(slide) => OpenPart::Slide(slide),
        PartContent::Item(LectureItem::Demo { slug, steps }) => {
            OpenPart::Demo { demo: Rc::clone(&found.demos[&slug]), range: steps }
        }
        PartContent::Item(LectureItem::Run(address)) => {
            let task = &found.tasks[&address.task];
            OpenPart::Run {
                address: RunAddress { task: task.id.clone(), ..address },
                title: task.card.title.clone(),
            }
        }
    }
}

/// The saved copy of the site has a simulator only after the page has loaded it.
pub fn load_simulators(parts: &[OpenPart], services: &AppServices) {
    for part in parts {
        match part {
            OpenPart::Slide(_) => {}
            OpenPart::Demo { demo, .. } => services.supervisor_of(&demo.card.slug, demo.cluster()).preload(),
            OpenPart::Run { .. } => services.supervisor.preload(),
        }
    }
}

/// Fetches the code and the data of the next item. If that fails, the item's own page tries again and says why.
pub fn load_ahead(later: Vec<OpenPart>, services: AppServices) {
    let Some(part) = later.into_iter().find(|part| !matches!(part, OpenPart::Slide(_))) else { return };
    wasm_bindgen_futures::spawn_local(async move {
        load_simulators(std::slice::from_ref(&part), &services);
        let load_code = LOADER.get().expect("the site starts with a loader");
        let OpenPart::Demo { demo, .. } = part else {
            _ = load_code(AppPart::TaskRun).await;
            return;
        };
        let KindFiles { part, styles } = files_of(&demo.card.kind);
        if let Some(part) = part {
            _ = load_code(part).await;
        }
        if let Some(path) = styles {
            DemoRecording::fetch(&demo.card.slug).await;
            _ = styles::load(path).await;
        }
        if let Some(address) = demo.run() {
            _ = services.content.task(&address.task).await;
        }
    });
}
