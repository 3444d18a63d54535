//! The parts of a sequence diagram in which time runs downwards. A puzzle has one, and so has the timeline on a projector.

use super::load_failure;
use crate::hooks::{FetchState, Fetched, use_load};
use crate::strings::session::demos;
use crate::styles;
use picture::{DrawnPoint, Hue};
use std::rc::Rc;
use yew::prelude::*;

pub const STYLES: &str = "generated/puzzle.css";

/// Returns what stands in for a diagram until its styles apply.
#[hook]
pub fn use_styles(placeholder: fn() -> Html) -> Option<Html> {
    let Fetched { state: styles, retry } = use_load(String::new(), |_| {
        let download = styles::load(STYLES);
        async move { download.await.map(Rc::new) }
    });
    match styles {
        FetchState::Ready(_) => None,
        FetchState::Failed(reason) => Some(load_failure(demos::FAILED, &reason, &retry)),
        FetchState::Loading | FetchState::NotFound => Some(placeholder()),
    }
}

pub struct Lifeline<'a> {
    pub name: &'a str,
    pub role: Option<&'a str>,
}

/// `rows` are elements `li` of the class `puzzle-row`.
pub fn diagram(lifelines: &[Lifeline<'_>], rows: Html) -> Html {
    let head = |Lifeline { name, role }: &Lifeline<'_>| {
        html! { <span><b>{ *name }</b>if let Some(role) = role { <small>{ *role }</small> }</span> }
    };
    html! {
        <div class="puzzle-diagram" data-columns={lifelines.len().to_string()} data-test="puzzle-diagram">
            <div class="puzzle-nodes">{ for lifelines.iter().map(head) }</div>
            <div class="puzzle-lifelines" aria-hidden="true">{ for lifelines.iter().map(|_| html! { <span /> }) }</div>
            <ol aria-label={crate::strings::puzzle::DIAGRAM}>{ rows }</ol>
        </div>
    }
}

/// An arrow between two columns.
pub struct SequenceArrow<'a> {
    pub from: usize,
    pub to: usize,
    pub label: &'a str,
    pub hue: Option<Hue>,
    pub is_response: bool,
    /// `www/styles/puzzle/diagram.css` has a line for each fate. It is empty for a message that simply arrives.
    pub fate: &'static str,
    pub note: Option<&'a str>,
}

impl SequenceArrow<'_> {
    pub fn draw(&self) -> Html {
        let Self { from, to, label, hue, is_response, fate, note } = *self;
        let class = classes!(
            "puzzle-arrow",
            hue.map(Hue::class),
            (to < from).then_some("is-leftward"),
            (to == from).then_some("is-loop"),
            is_response.then_some("is-response")
        );
        html! {
            <span {class} data-left={from.min(to).to_string()} data-right={from.max(to).to_string()} data-fate={fate}>
                if !label.is_empty() {
                    <span class="puzzle-label">{ hue.map(shape) }{ label }if let Some(note) = note { { " " }<b>{ "(" }{ note }{ ")" }</b> }</span>
                }
                <span class="puzzle-line" />
            </span>
        }
    }
}

/// Puts a chip on the lifeline of a column. Only a screen reader needs that column's `name`.
pub fn cell(column: usize, name: &str, chip: Html) -> Html {
    html! { <span class="puzzle-cell" data-at={column.to_string()}><span class="visually-hidden">{ name }{ ": " }</span>{ chip }</span> }
}

pub fn chip(class: &'static str, text: &'static str) -> Html {
    html! { <span class={classes!("puzzle-chip", class)}>{ text }</span> }
}

pub fn shape(hue: Hue) -> Html {
    html! { <svg class={hue.class()} viewBox="-7 -7 14 14" aria-hidden="true"><path d={hue.outline(DrawnPoint::default(), 4.5)} /></svg> }
}
