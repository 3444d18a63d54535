//! A lecture, which presents its parts in turn. Each item is its usual page in presenter mode.
//!
//! Architecture Invariant: the address has the whole place, so a reload returns to it. It has the number of the part,
//! and the parameters that the part's own page reads.

mod address;
mod handout;
mod loading;
mod outline;
mod slide;
mod warnings;

use super::demo::{DemoPage, loading};
use super::frame::status_page;
use super::task_run::TaskOrRunPage;
use crate::address::{Address, PRESENT, Parameter, use_address};
use crate::browser::window;
use crate::components::dom::{find_in_page, has_modifier};
use crate::components::load_failure;
use crate::components::presenter::FailureKeys;
use crate::hooks::{FetchState, Fetched, use_load};
use crate::play::{FrameAction, LectureSeat};
use crate::services::use_services;
use crate::strings::lecture as texts;
use address::{HANDOUT, LectureSource, OUTLINE, PartEntry};
use gloo::events::EventListener;
use loading::{LoadedLecture, OpenLecture, OpenPart};
use outline::{LectureOutline, LectureStart};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

#[component]
pub fn LecturePage() -> Html {
    let address = use_address();
    let source = LectureSource::of(&address);
    let services = use_services();
    let key = source.as_ref().map(|source| source.address().to_string()).unwrap_or_default();
    let Fetched { state: loaded, retry } =
        use_load(key, move |_| loading::load(source.clone(), services.clone()));
    let lecture = match loaded {
        FetchState::Ready(loaded) => match &*loaded {
            LoadedLecture::Open(lecture) => Rc::clone(lecture),
            LoadedLecture::Refused(reason) => return html! { <LectureStart refusal={reason.clone()} /> },
            LoadedLecture::Unnamed => return html! { <LectureStart /> },
        },
        FetchState::Failed(reason) => return status_page(load_failure(texts::FAILED, &reason, &retry)),
        FetchState::Loading | FetchState::NotFound => return status_page(loading()),
    };
    let position = lecture.position_in(&address);
    match address.get(Parameter::View) {
        Some(PRESENT) => html! { <PresentedPart key={position} {lecture} {position} /> },
        Some(OUTLINE) => html! { <LectureOutline {lecture} {position} /> },
        Some(HANDOUT) => html! { <handout::Handout {lecture} /> },
        _ => html! { <FirstAddress address={lecture.in_view(PRESENT)} /> },
    }
}

#[derive(Properties, PartialEq)]
struct FirstAddressProps {
    address: Address,
}

/// A plain link to a lecture lacks the parameters of its first part.
#[component]
fn FirstAddress(FirstAddressProps { address }: &FirstAddressProps) -> Html {
    use_effect_with(address.clone(), Address::replace);
    Html::default()
}

#[derive(Properties, PartialEq)]
struct PresentedPartProps {
    lecture: Rc<OpenLecture>,
    position: usize,
}

#[component]
fn PresentedPart(PresentedPartProps { lecture, position }: &PresentedPartProps) -> Html {
    let seat = use_memo((), |()| seat_of(lecture, *position));
    let services = use_services();
    use_effect_with((Rc::clone(lecture), *position), |(lecture, position)| {
        loading::load_ahead(lecture.parts[position + 1..].to_vec(), services);
    });
    use_keys_after_failure(&seat);
    let page = match &lecture.parts[*position] {
        OpenPart::Slide(slide) => html! { <slide::PresentedSlide slide={slide.clone()} /> },
        OpenPart::Demo { demo, .. } => html! { <DemoPage slug={demo.card.slug.clone()} /> },
        OpenPart::Run { address, .. } => {
            let (track, task) = address.task.split_once('/').expect("the ID of a task names its track");
            html! { <TaskOrRunPage track={track.to_owned()} task={task.to_owned()} /> }
        }
    };
    html! {
        <ContextProvider<LectureSeat> context={(*seat).clone()}>
            <div class="lecture" data-part={(position + 1).to_string()}>{ page }</div>
        </ContextProvider<LectureSeat>>
    }
}

/// Each part replaces the history's entry, so one Back leaves the presentation. The first and the last part stay on the screen, so that one press too many shows the room no menus.
fn seat_of(lecture: &Rc<OpenLecture>, position: usize) -> LectureSeat {
    let count = lecture.parts.len();
    let next = (position + 1 < count).then(|| lecture.part_address(position + 1, PartEntry::Start));
    let previous = position.checked_sub(1).map(|previous| lecture.part_address(previous, PartEntry::End));
    let exited = Rc::clone(lecture);
    LectureSeat {
        place: texts::place(position + 1, count).into(),
        steps: lecture.parts[position].steps(),
        on_leave: Callback::from(move |forward| {
            if forward { &next } else { &previous }.iter().for_each(Address::replace)
        }),
        on_exit: Callback::from(move |()| exited.in_view(OUTLINE).open()),
    }
}

/// A part that couldn't load has no presenter mode, but it mustn't end the lecture.
#[hook]
fn use_keys_after_failure(seat: &Rc<LectureSeat>) {
    use_effect_with(Rc::clone(seat), |seat| {
        let seat = Rc::clone(seat);
        let failure = FailureKeys::default();
        let handle = move |event: &Event| {
            let event: &KeyboardEvent = event.unchecked_ref();
            if has_modifier(event) || find_in_page(".lecture:not(:has(.presenter)) .notice").is_none() {
                return;
            }
            match FrameAction::of_key(&event.key(), false, true) {
                action if failure.follow(action, Some(&seat)) => {}
                Some(FrameAction::Advance { forward }) => seat.on_leave.emit(forward),
                _ if event.key() == "Escape" => seat.on_exit.emit(()),
                _ => {}
            }
        };
        let listener = window().map(|window| EventListener::new(&window, "keydown", handle));
        move || drop(listener)
    });
}
