//! Draws the network behind the nodes: links, open connections, the requests of clients, cut links and the walls of a partition.

use super::stage::StageContent;
use crate::components::diagram::scene::px;
use crate::strings::cluster as texts;
use picture::{ClusterLayout, ClusterTarget, CutLink, StagePoint};
use trace::ProcessId;
use yew::prelude::*;

/// More cut links than this are drawn faintly and without a sign, so that they don't hide the nodes.
const SIGNED_CUTS_MAX: usize = 16;

pub fn network(content: &StageContent) -> Html {
    let StageContent { state, layout, marked, .. } = content;
    let cuts: Vec<CutLink> = layout.visible_cuts(state).collect();
    let cut_ends: Vec<_> = cuts.iter().map(|cut| (cut.from, cut.to)).collect();
    let intact =
        state.links.iter().filter(|link| !cut_ends.contains(link) && !state.separates(link.0, link.1));
    let marked = marked.iter().filter_map(|target| match target {
        ClusterTarget::Link(from, to) => Some((*from, *to)),
        ClusterTarget::Process(_) | ClusterTarget::Message(_) => None,
    });
    let routes =
        state.routes.iter().filter(|(one, other)| state.links.is_empty() && !state.separates(*one, *other));
    let calls = |is_open: bool| {
        let all = state.shown().filter_map(|client| Some((client.id, client.call?)));
        let chosen = all
            .filter(move |(_, call)| call.returned.is_none() == is_open && layout.seat(call.node).is_taken());
        chosen.map(|(client, call)| (client, call.node))
    };
    let has_signs = cuts.len() <= SIGNED_CUTS_MAX;
    html! {
        <g>
            <path class="stage-marked-link" d={path(layout, marked)} />
            <path class="stage-route" d={path(layout, routes.copied().chain(calls(false)))} />
            <path class="stage-request" d={path(layout, calls(true))} />
            <path class="stage-link" d={path(layout, intact.copied())} />
            <path class="stage-connection" d={path(layout, state.connections.iter().copied())} />
            <path class={classes!("stage-cut", (!has_signs).then_some("is-faint"))}
                d={path(layout, cut_ends.iter().copied())} />
            <g>{ for cuts.iter().filter(|_| has_signs).map(|cut| cut_sign(layout, cut)) }</g>
            <g>{ for layout.walls.iter().enumerate().map(wall) }</g>
        </g>
    }
}

pub fn line(class: &'static str, from: StagePoint, to: StagePoint) -> Html {
    html! { <line {class} x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} /> }
}

fn path(layout: &ClusterLayout, links: impl Iterator<Item = (ProcessId, ProcessId)>) -> String {
    let ends = links.map(|(from, to)| (layout.seat(from).centre, layout.seat(to).centre));
    let point = |at: StagePoint| format!("{} {} ", px(at.x), px(at.y));
    let corner = |from, to| layout.detour(from, to).map(point).unwrap_or_default();
    ends.map(|(from, to)| format!("M{}L{}{}", point(from), corner(from, to), point(to))).collect()
}

/// Two strokes cross a link that is cut both ways. An arrow that hits a bar shows a one-way cut.
fn cut_sign(layout: &ClusterLayout, cut: &CutLink) -> Html {
    let (from, to) = (layout.seat(cut.from).centre, layout.seat(cut.to).centre);
    let from = layout.detour(from, to).unwrap_or(from);
    let (middle, angle) = (from.towards(to, 0.5), (to.y - from.y).atan2(to.x - from.x).to_degrees());
    html! {
        <g class="stage-cut-sign" transform={format!("translate({} {}) rotate({})", px(middle.x), px(middle.y), px(angle))}>
            <circle r="8" />
            <path d={if cut.is_one_way { "M-6-5l6 5-6 5M4-7v14" } else { "M-1-7l-4 14M5-7l-4 14" }} />
        </g>
    }
}

/// Only the first wall has a name, because walls can stand closer than the name is wide.
fn wall((index, (top, bottom)): (usize, &(StagePoint, StagePoint))) -> Html {
    html! {
        <g data-test="wall">
            { line("stage-wall", StagePoint::new(top.x, top.y + 18.0), *bottom) }
            if index == 0 {
                <text class="stage-wall-name" x={px(top.x)} y={px(top.y + 10.0)}>{ texts::PARTITION }</text>
            }
        </g>
    }
}
