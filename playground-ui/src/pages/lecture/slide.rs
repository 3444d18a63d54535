//! A slide of text between the items of a lecture.

use crate::address::{Address, Route};
use crate::components::frame::use_frame;
use crate::components::markdown;
use crate::components::presenter::Presenter;
use crate::hooks::use_page;
use crate::play::{FrameAction, PlayPlace, PlayStage, Playable};
use crate::strings::lecture;
use tracks::demo::DemoCard;
use tracks::lecture::TextSlide;
use yew::prelude::*;

/// A slide with more characters or lines than this has smaller type.
const SPARSE_CHARS_MAX: usize = 420;
const SPARSE_LINES_MAX: usize = 9;

/// A slide has one state, so each press leads to a neighbour.
struct SlidePlay {
    title: String,
}

impl Playable for SlidePlay {
    fn card(&self) -> DemoCard {
        DemoCard { title: self.title.clone(), ..DemoCard::default() }
    }

    fn start(&self, _: &Route) -> Option<Address> {
        None
    }

    fn place(&self) -> Option<PlayPlace> {
        None
    }

    fn offers(&self, action: FrameAction, _: PlayStage) -> bool {
        matches!(action, FrameAction::Advance { .. })
    }

    fn advance_label(&self, _: bool, _: PlayStage) -> Option<String> {
        None
    }

    fn perform(&self, _: FrameAction, _: PlayStage) {
        unreachable!("the frame leaves a slide by itself");
    }
}

#[derive(Properties, PartialEq)]
pub struct SlideProps {
    pub slide: TextSlide,
}

#[component]
pub fn PresentedSlide(SlideProps { slide }: &SlideProps) -> Html {
    let title = slide.title().unwrap_or_else(|| lecture::SLIDE.to_owned());
    use_page(&title);
    let content = use_memo((), |()| SlidePlay { title });
    let frame = use_frame(content, &Route::Lecture);
    let lines = slide.body.lines().filter(|line| !line.is_empty()).count();
    let is_dense = slide.body.chars().count() > SPARSE_CHARS_MAX || lines > SPARSE_LINES_MAX;
    html! {
        <Presenter {frame} next={None::<String>}>
            <article class={classes!("slide", slide.is_title.then_some("is-title"), is_dense.then_some("is-dense"))} data-test="slide">
                if !slide.heading.is_empty() { <h1>{ markdown::render_tree(&slide.heading_markdown().nodes) }</h1> }
                { markdown::render_tree(&slide.body_markdown().nodes) }
            </article>
        </Presenter>
    }
}
