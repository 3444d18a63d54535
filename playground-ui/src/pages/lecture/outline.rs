//! The pages around a lecture: the one that opens a file, and the list of a lecture's parts.

use super::address::{HANDOUT, LectureSource, PartEntry};
use super::loading::{OpenLecture, OpenPart, load_simulators, refusal};
use super::warnings::warning_list;
use crate::address::{Address, Link, PRESENT, Route};
use crate::browser::window;
use crate::components::dom::has_modifier;
use crate::components::presenter::use_present_again;
use crate::components::{CopyButton, FileButton, Notice, NoticeLevel};
use crate::hooks::{read_file, use_file_drops, use_pack, use_page};
use crate::pages::frame::{page_frame, when_loaded};
use crate::services::use_services;
use crate::strings::{lecture as texts, presenter, session::menu};
use gloo::events::{EventListener, EventListenerOptions};
use std::rc::Rc;
use tracks::demo::{DemoKind, DemoText};
use tracks::lecture::{CourseLecture, LECTURES_NAME, public_text};
use tracks::markdown::MarkdownNode;
use wasm_bindgen::JsCast as _;
use web_sys::{File, FileList};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LectureStartProps {
    /// Says why the lecture in the address can't be given.
    #[prop_or_default]
    pub refusal: Option<String>,
}

#[component]
pub fn LectureStart(props: &LectureStartProps) -> Html {
    use_page(texts::TITLE);
    let lectures = use_pack::<Vec<CourseLecture>>(LECTURES_NAME);
    let list = when_loaded(&lectures, |lectures| {
        let item = |lecture: &CourseLecture| {
            let href = LectureSource::Course(lecture.slug.clone()).outline().to_string();
            html! { <li><a class="demo-card" {href}><h2>{ &lecture.title }</h2></a></li> }
        };
        html! { <ul class="demo-cards" data-test="course-lectures">{ for lectures.iter().map(item) }</ul> }
    });
    let content = html! {
        <>
            <FileOpener refusal={props.refusal.clone()} label={texts::OPEN} />
            { list }
            <p><Link to={Route::Chapter { slug: "lectures".to_owned() }}>{ texts::MANUAL }</Link></p>
        </>
    };
    page_frame(texts::TITLE, texts::LEAD, content)
}

#[derive(Properties, PartialEq)]
struct FileOpenerProps {
    label: &'static str,
    #[prop_or_default]
    refusal: Option<String>,
}

/// Also takes a file that is dropped on the page.
#[component]
fn FileOpener(FileOpenerProps { label, refusal }: &FileOpenerProps) -> Html {
    let own_refusal = use_state(|| None);
    let on_files = use_callback(own_refusal.setter(), |files: FileList, set_refusal| {
        let Some(file) = files.get(0) else { return };
        let set_refusal = set_refusal.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let outline = outline_of_file(&file).await;
            outline.iter().for_each(Address::open);
            set_refusal.set(outline.err());
        });
    });
    use_file_drops(on_files.clone(), false);
    html! {
        <>
            if let Some(reason) = own_refusal.as_ref().or(refusal.as_ref()) {
                <Notice level={NoticeLevel::Error} title={texts::REFUSED} test_id="bad-lecture"><p>{ reason }</p></Notice>
            }
            <p><FileButton label={*label} accept=".md,.markdown,.txt" {on_files} /></p>
        </>
    }
}

/// The address carries the file without its comments, so that a reload and a link keep it. Fails with a sentence.
async fn outline_of_file(file: &File) -> Result<Address, String> {
    DemoText::check_size(file.size() as usize).map_err(|error| refusal(&error))?;
    let bytes = read_file(file).await.ok_or(texts::UNREADABLE)?;
    let text = DemoText::decode(&bytes).map_err(|error| refusal(&error))?;
    let encoded = links::encode_bytes(public_text(&text).as_bytes());
    if encoded.len() > links::LINK_BYTES_MAX {
        return Err(texts::TOO_LONG.to_owned());
    }
    Ok(LectureSource::File(encoded).outline())
}

#[derive(Properties, PartialEq)]
pub struct OutlineProps {
    pub lecture: Rc<OpenLecture>,
    /// The lecturer has left presenter mode at this part.
    pub position: usize,
}

#[component]
pub fn LectureOutline(OutlineProps { lecture, position }: &OutlineProps) -> Html {
    use_page(&lecture.title);
    let services = use_services();
    use_effect_with(Rc::clone(lecture), move |lecture| load_simulators(&lecture.parts, &services));
    let resume = lecture.in_view(PRESENT);
    let target = resume.clone();
    use_present_again(false, true, Callback::from(move |()| target.open()));
    use_clicker_start(&resume);
    let row = |(number, part): (usize, &OpenPart)| {
        let href = lecture.part_address(number, PartEntry::Start).to_string();
        let current = (number == *position && number > 0).then_some("step");
        html! { <li><a {href} aria-current={current}>{ title_of(part) }</a>{ " " }<small>{ kind_of(part) }</small></li> }
    };
    let content = html! {
        <>
            <p class="lecture-tools">
                <a class="button is-primary" href={resume.to_string()}>{ if *position == 0 { presenter::PRESENT } else { texts::RESUME } }</a>
                <a class="button" href={lecture.in_view(HANDOUT).to_string()}>{ texts::HANDOUT }</a>
                <CopyButton text={lecture.source.address().url()} label={menu::COPY_LINK} caption={menu::COPY_LINK} />
            </p>
            { warning_list(&lecture.warnings) }
            <ol class="lecture-outline" data-test="outline">{ for lecture.parts.iter().enumerate().map(row) }</ol>
            <FileOpener label={texts::OPEN_OTHER} />
        </>
    };
    page_frame(&lecture.title, texts::OUTLINE_LEAD, content)
}

/// Page Down leads from the outline into the lecture, so that a clicker can start it.
#[hook]
fn use_clicker_start(address: &Address) {
    use_effect_with(address.clone(), |address| {
        let address = address.clone();
        let handle = move |event: &Event| {
            let event: &KeyboardEvent = event.unchecked_ref();
            if event.key() == "PageDown" && !has_modifier(event) {
                event.prevent_default();
                address.open();
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        let listener =
            window().map(|window| EventListener::new_with_options(&window, "keydown", options, handle));
        move || drop(listener)
    });
}

pub fn title_of(part: &OpenPart) -> String {
    match part {
        OpenPart::Slide(slide) => slide.title().unwrap_or_else(|| {
            let words: String = slide.body_markdown().nodes.iter().map(MarkdownNode::words).collect();
            words.lines().map(str::trim).find(|line| !line.is_empty()).unwrap_or(texts::SLIDE).to_owned()
        }),
        OpenPart::Demo { demo, .. } => demo.card.title.clone(),
        OpenPart::Run { title, .. } => title.clone(),
    }
}

fn kind_of(part: &OpenPart) -> String {
    match part {
        OpenPart::Slide(_) => String::new(),
        OpenPart::Run { .. } => texts::RUN.to_owned(),
        OpenPart::Demo { demo, .. } => match demo.card.kind {
            DemoKind::Puzzle(_) => texts::PUZZLE.to_owned(),
            DemoKind::Challenge(_) | DemoKind::FreePlay => texts::CHALLENGE.to_owned(),
            DemoKind::Cluster | DemoKind::Run => texts::demo(part.steps()),
        },
    }
}
