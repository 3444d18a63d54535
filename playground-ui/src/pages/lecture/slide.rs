//! A slide of text between the items of a lecture.

use crate::components::markdown;
use crate::components::presenter::{Presenter, PresenterMove, use_deck_edges};
use crate::hooks::use_page;
use crate::strings::{lecture, presenter};
use tracks::lecture::TextSlide;
use yew::prelude::*;

/// A slide with more characters or lines than this has smaller type.
const SPARSE_CHARS_MAX: usize = 420;
const SPARSE_LINES_MAX: usize = 9;

#[derive(Properties, PartialEq)]
pub struct SlideProps {
    pub slide: TextSlide,
}

#[component]
pub fn PresentedSlide(SlideProps { slide }: &SlideProps) -> Html {
    let edges = use_deck_edges();
    let title = slide.title().unwrap_or_else(|| lecture::SLIDE.to_owned());
    use_page(&title);
    let on_move = move |input| match input {
        PresenterMove::Next | PresenterMove::TogglePlay => edges.leave(true),
        PresenterMove::Back => edges.leave(false),
        _ => {}
    };
    let lines = slide.body.lines().filter(|line| !line.is_empty()).count();
    let is_dense = slide.body.chars().count() > SPARSE_CHARS_MAX || lines > SPARSE_LINES_MAX;
    html! {
        <Presenter {title} next={presenter::NEXT} {on_move} on_exit={Callback::noop()}>
            <article class={classes!("slide", slide.is_title.then_some("is-title"), is_dense.then_some("is-dense"))} data-test="slide">
                if !slide.heading.is_empty() { <h1>{ markdown::render_tree(&slide.heading_markdown().nodes) }</h1> }
                { markdown::render_tree(&slide.body_markdown().nodes) }
            </article>
        </Presenter>
    }
}
