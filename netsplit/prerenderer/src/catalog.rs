//! Lists the pages of a site, from its packs.

use crate::embeds::{EmbeddedDemo, RenderedEmbeds};
use playground_ui::{FIXED_ROUTES, Route};
use publish::MANIFEST;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::sync::OnceLock;
use trace::{Digest, Value};
use tracks::demo::{DEMO_INDEX_NAME, Demo, DemoCard, DemoPack, demo_pack_name};
use tracks::glossary::{GLOSSARY_NAME, Glossary, TERMS_NAME};
use tracks::manual::{MANUAL_NAME, Manual};
use tracks::search::{SEARCH_INDEX_NAME, SearchIndex};
use tracks::syllabus::{SYLLABI_NAME, Syllabus};
use tracks::{Course, INDEX_NAME, PackError, ROADS_NAME, Roads, Task, TrackPack, pack_name, pack_path};

#[derive(Default)]
pub struct PageCard {
    /// Without a summary, the page's first paragraph describes it.
    pub summary: Option<String>,
    /// The data of the preview picture.
    pub picture: Option<Value>,
    /// A tool shows only what its address or the visitor gives it, so its page is empty.
    pub is_tool: bool,
    /// An embed of a project can open at each of its stages.
    pub stages: usize,
    pub has_live_run: bool,
    pub demo: Option<EmbeddedDemo>,
    /// Both files of a demo need these, which take long to render.
    pub embeds: OnceLock<RenderedEmbeds>,
}

impl PageCard {
    /// Returns the path of the preview picture, without its extension.
    pub fn preview(&self) -> Option<String> {
        let digest = Digest::of_text(&self.picture.as_ref()?.to_json()).to_string();
        Some(format!("previews/{}", &digest[..12]))
    }
}

/// Decodes the content of the site's file `path`, which the error names.
pub fn decode_pack<T: DeserializeOwned>(path: &str, bytes: &[u8]) -> Result<T, String> {
    tracks::decode(bytes).map_err(|error| pack_error(path, &error))
}

/// The error's own text speaks to a visitor of the page.
fn pack_error(path: &str, error: &PackError) -> String {
    match error {
        PackError::WrongVersion => {
            format!("The site's file {path} is damaged, or from another version of Netsplit.")
        }
        PackError::Corrupt => crate::damaged(path, "its data is incomplete"),
    }
}

fn pack<T: DeserializeOwned>(files: &BTreeMap<String, Vec<u8>>, name: &str) -> Result<T, String> {
    let path = pack_path(name);
    let bytes = files
        .get(&path)
        .ok_or_else(|| format!("The site's file {path} is missing, or {MANIFEST} doesn't list it."))?;
    decode_pack(&path, bytes)
}

fn demo(files: &BTreeMap<String, Vec<u8>>, slug: &str) -> Result<Demo, String> {
    let name = demo_pack_name(slug);
    let demo = pack::<DemoPack>(files, &name)?.into_iter().find(|demo| demo.card.slug == slug);
    demo.ok_or_else(|| crate::damaged(&pack_path(&name), format!("it lacks the demo {slug}")))
}

/// Returns the pages by their routes, such as `demo/gossip`. Fails if a pack is missing or damaged.
pub fn read(files: &BTreeMap<String, Vec<u8>>) -> Result<BTreeMap<String, PageCard>, String> {
    // These packs add no route, but the app would render an error in place of their content.
    pack::<Glossary>(files, GLOSSARY_NAME)?;
    pack::<Glossary>(files, TERMS_NAME)?;
    pack::<Roads>(files, ROADS_NAME)?;
    pack::<Vec<Syllabus>>(files, SYLLABI_NAME)?;
    pack::<SearchIndex>(files, SEARCH_INDEX_NAME)?;
    let demos = pack::<Vec<DemoCard>>(files, DEMO_INDEX_NAME)?;
    let mut pages = course_cards(files, &demos)?;
    for DemoCard { slug, summary, thumbnail, .. } in demos {
        let demo = Some(EmbeddedDemo::of_site(demo(files, &slug)?));
        let card = PageCard { summary: Some(summary), picture: thumbnail, demo, ..PageCard::default() };
        pages.insert(format!("demo/{slug}"), card);
    }
    let manual: Manual = pack(files, MANUAL_NAME)?;
    for chapter in manual.chapters.iter().filter(|chapter| !chapter.slug.is_empty()) {
        pages.insert(format!("manual/{}", chapter.slug), PageCard::default());
    }
    for (path, route) in FIXED_ROUTES.into_iter().filter(|(_, route)| *route != Route::NotFound) {
        use Route::{Challenges, Course, Demos, Glossary, Home, Manual, Projects, Puzzles, Teach};
        let is_tool = !matches!(
            route,
            Challenges | Course | Demos | Glossary | Home | Manual | Projects | Puzzles | Teach
        );
        pages.insert(path.to_owned(), PageCard { is_tool, ..PageCard::default() });
    }
    Ok(pages)
}

fn course_cards(
    files: &BTreeMap<String, Vec<u8>>,
    demos: &[DemoCard],
) -> Result<BTreeMap<String, PageCard>, String> {
    let mut pages = BTreeMap::new();
    let course: Course = pack(files, INDEX_NAME)?;
    // A path whose file has another name can only be opened by the app.
    for path in course.paths.into_iter().filter(|path| tracks::is_slug(path.name())) {
        let route = format!("course/{}", path.name());
        pages.insert(route, PageCard { summary: Some(path.summary), ..PageCard::default() });
    }
    for card in course.tracks {
        let name = pack_name(&card.slug);
        let track = pack::<TrackPack>(files, &name)?.into_track();
        let track = track.map_err(|error| pack_error(&pack_path(&name), &error))?;
        let picture = demos
            .iter()
            .filter(|demo| track.demos.contains(&demo.slug))
            .find_map(|demo| demo.thumbnail.clone());
        for task in &track.tasks {
            // The lessons of a track share a preview, so that the site fits a host that takes 1,000 files.
            pages.insert(task.id.clone(), task_card(task, picture.as_ref().or_else(|| first_figure(task))));
        }
        pages.insert(card.slug, PageCard { picture, ..PageCard::default() });
    }
    Ok(pages)
}

/// The figures of a case could give its cause away.
fn first_figure(task: &Task) -> Option<&Value> {
    let mut figures = task.figures.iter().map(|figure| &figure.data);
    figures.find(|data| **data != Value::Null && task.case.is_none())
}

fn task_card(task: &Task, picture: Option<&Value>) -> PageCard {
    let project = task.card.project.as_ref();
    let case = task.card.case.as_ref();
    let summary = project.map(|project| &project.summary).or(case.map(|case| &case.summary));
    PageCard {
        summary: summary.cloned(),
        picture: picture.cloned(),
        stages: project.map_or(0, |project| project.stages.len()),
        has_live_run: true,
        ..PageCard::default()
    }
}
