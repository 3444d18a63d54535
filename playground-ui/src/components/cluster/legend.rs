//! Explains the symbols of the stage. It leaves out those that the nodes of this run don't use.

use super::PlayerProps;
use super::process::{BARS, CROSS, STAR, round_sign};
use super::rows::{log_cell, queue_tray};
use crate::hooks::use_player;
use crate::strings::cluster as texts;
use picture::{ClusterState, DowntimeReason, NodeLook};
use yew::prelude::*;

#[component]
pub fn ClusterLegend(props: &PlayerProps) -> Html {
    use_player(&props.player, |player| (player.playback().revision, player.cursor().events));
    let state = props.player.state();
    let entry = |(symbol, name): (Html, &str)| {
        html! {
            <li><svg viewBox="-12 -10 24 20" aria-hidden="true">{ symbol }</svg>{ name.to_owned() }</li>
        }
    };
    html! {
        <ul class="cluster-legend" aria-label={texts::LEGEND}>
            { for common_symbols().into_iter().chain(state_symbols(&state)).map(entry) }
        </ul>
    }
}

fn common_symbols<'a>() -> [(Html, &'a str); 10] {
    [
        (dot("dot-request"), texts::MESSAGE),
        (dot("dot-response"), texts::RESPONSE),
        (stroke("dot-lost", "M-4-4l8 8M-4 4l8-8"), texts::LOST),
        (body("glyph", 8, "8"), texts::NODE),
        (body("glyph-client", 11, "8"), texts::CLIENT),
        (body("glyph-service", 11, "2"), texts::SERVICE),
        (sign("glyph-down", CROSS), texts::status(DowntimeReason::Killed)),
        (sign("glyph-paused", BARS), texts::status(DowntimeReason::Paused)),
        (stroke("stage-link", "M-12 0h24"), texts::LINK),
        (stroke("stage-cut", "M-12 0h24"), texts::CUT),
    ]
}

fn state_symbols(state: &ClusterState) -> impl Iterator<Item = (Html, &str)> {
    let any = |has: fn(&NodeLook) -> bool| state.shown().any(|process| has(&process.look));
    let (has_roles, has_logs) = (any(|look| look.role.is_some()), any(|look| look.log.is_some()));
    let highlight = state.shown().find_map(|process| process.look.highlight.as_deref());
    let symbols = [
        has_roles.then(|| (body("glyph-leader", 8, "8"), texts::LEADER)),
        any(|look| look.timer.is_some()).then(|| (stroke("stage-timer", "M0-7a7 7 0 1 1-7 7"), texts::TIMER)),
        has_logs.then(|| (log_cell(Some(1), true), texts::COMMITTED)),
        has_logs.then(|| (log_cell(Some(1), false), texts::UNCOMMITTED)),
        any(|look| look.queue.is_some()).then(|| (queue_tray(2, 3, 22.0), texts::QUEUE)),
        state
            .shown()
            .any(|process| process.call.is_some())
            .then(|| (stroke("stage-request", "M-12 0h24"), texts::OPEN_REQUEST)),
        any(|look| look.votes > 0).then(|| (dot("glyph-vote is-given"), texts::VOTE)),
        highlight.map(|reason| (sign("glyph-highlight", STAR), texts::highlight(reason))),
        state.nodes().any(|node| node.is_ahead).then(|| (body("glyph-tinted", 8, "8"), texts::AHEAD)),
        (!state.connections.is_empty()).then(|| (stroke("stage-connection", "M-12 0h24"), texts::CONNECTION)),
    ];
    symbols.into_iter().flatten()
}

fn dot(class: &'static str) -> Html {
    html! { <circle {class} r="4" /> }
}

fn stroke(class: &'static str, path: &'static str) -> Html {
    html! { <path {class} d={path} /> }
}

fn sign(class: &'static str, path: &'static str) -> Html {
    html! { <g {class}>{ round_sign(path) }</g> }
}

fn body(class: &'static str, half_width: i32, corner: &'static str) -> Html {
    let (x, width) = ((-half_width).to_string(), (2 * half_width).to_string());
    html! { <g {class}><rect class="glyph-body" {x} y="-8" {width} height="16" rx={corner} /></g> }
}
