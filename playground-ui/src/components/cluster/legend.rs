//! Explains the symbols of the arena. It leaves out those that the nodes of this run don't use.

use super::AnimatorProps;
use crate::hooks::use_animator;
use crate::strings::cluster as texts;
use picture::{ClusterState, CornerSign, DowntimeReason, NodeLook, ProcessLoad};
use yew::prelude::*;

#[component]
pub fn ClusterLegend(props: &AnimatorProps) -> Html {
    use_animator(&props.animator, |animator| (animator.playback().revision, animator.cursor().events));
    let state = props.animator.state();
    let has_useless = props.animator.read(|_, index| index.cast().looks.has_useless_messages());
    let useless = has_useless.then(|| {
        entry(stroke("dot-useless", "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0M-3.5 3.5l7-7"), texts::USELESS)
    });
    html! {
        <ul class="cluster-legend" aria-label={texts::LEGEND}>
            { for common_entries().into_iter().chain(useless).chain(state_entries(&state)) }
        </ul>
    }
}

fn entry(symbol: Html, name: &str) -> Html {
    html! {
        <li><svg class="d-color-1" viewBox="-12 -10 24 20" aria-hidden="true">{ symbol }</svg>{ name.to_owned() }</li>
    }
}

fn common_entries() -> [Html; 10] {
    [
        entry(message("dot-request"), texts::MESSAGE),
        entry(message("dot-response"), texts::RESPONSE),
        entry(stroke("dot-lost", "M-4-4l8 8M-4 4l8-8"), texts::LOST),
        entry(stroke("past-line", "M-11 0h21m-5-3l5 3l-5 3"), texts::PAST),
        entry(body("glyph-empty", GlyphShape::CIRCLE), texts::NODE),
        entry(body("glyph-client", GlyphShape::WIDE), texts::CLIENT_OR_SERVICE),
        entry(sign(CornerSign::Cross), texts::FAILED),
        entry(sign(CornerSign::Bars), DowntimeReason::Paused.word()),
        entry(stroke("arena-link", "M-12 0h24"), texts::LINK),
        entry(stroke("arena-cut", "M-12 0h24"), texts::CUT),
    ]
}

fn state_entries(state: &ClusterState) -> impl Iterator<Item = Html> {
    let any = |has: fn(&NodeLook) -> bool| state.shown().any(|process| has(&process.look));
    let highlight = state.shown().find_map(|process| process.look.highlight.as_deref());
    let has_calls = state.shown().any(|process| process.call.is_some());
    let has_queues = state.shown().any(|process| process.queue.is_some());
    let is_overloaded = state.shown().any(|process| process.load == ProcessLoad::Overloaded);
    let entries = [
        any(|look| !look.own.color.is_empty())
            .then(|| entry(body("glyph-solid", GlyphShape::CIRCLE), texts::COLOR)),
        any(|look| look.own.is_pale).then(|| entry(body("glyph-pale", GlyphShape::CIRCLE), texts::PALE)),
        any(|look| look.timer.is_some())
            .then(|| entry(stroke("arena-timer", "M0-7a7 7 0 1 1-7 7"), texts::TIMER)),
        has_queues.then(|| entry(stroke("queue-tray", "M-11-6h22v12h-22"), texts::QUEUE)),
        is_overloaded.then(|| entry(body("glyph is-overloaded", GlyphShape::SQUARE), texts::OVERLOADED)),
        has_calls.then(|| entry(body("glyph-waiting", GlyphShape::WIDE), texts::OPEN_REQUEST)),
        highlight.map(|reason| entry(sign(CornerSign::Star), texts::highlight(reason))),
        state
            .nodes()
            .any(|node| node.is_ahead)
            .then(|| entry(body("glyph-solid", GlyphShape::CIRCLE), texts::AHEAD)),
        (!state.connections.is_empty())
            .then(|| entry(stroke("arena-connection", "M-9 0h18"), texts::CONNECTION)),
    ];
    entries.into_iter().flatten()
}

fn message(class: &'static str) -> Html {
    html! { <>{ stroke("dot-tail", "M-12 0L6-2v4z") }<circle {class} cx="6" r="4.5" /></> }
}

fn stroke(class: &'static str, path: &'static str) -> Html {
    html! { <path {class} d={path} /> }
}

fn sign(sign: CornerSign) -> Html {
    html! { <><circle class={sign.class()} r="8" /><path class="glyph-figure" d={sign.figure()} /></> }
}

struct GlyphShape {
    half_width: i32,
    corner_radius: &'static str,
}

impl GlyphShape {
    const CIRCLE: Self = Self { half_width: 8, corner_radius: "8" };
    const SQUARE: Self = Self { half_width: 8, corner_radius: "3" };
    const WIDE: Self = Self { half_width: 11, corner_radius: "3" };
}

fn body(class: &'static str, GlyphShape { half_width, corner_radius }: GlyphShape) -> Html {
    let x = (-half_width).to_string();
    let width = (2 * half_width).to_string();
    html! { <g {class}><rect class="glyph-body" {x} y="-8" {width} height="16" rx={corner_radius} /></g> }
}
