//! Draws one process: a disc for a node, a pill for a client, a box for a service. Each state has a shape or
//! a word, so none depends on colour.

use super::rows::{fitted, rows};
use crate::components::diagram::scene::px;
use crate::describe::cluster::CallSummary;
use crate::strings::cluster as texts;
use picture::{
    DowntimeReason, FONT_MIN, NAMED_BADGE_RADIUS_MIN, ProcessPicture, Seat, StagePoint, text_width,
};
use trace::ProcessKind;
use yew::prelude::*;

pub const CROSS: &str = "M-3-3l6 6M-3 3l6-6";
pub const BARS: &str = "M-2-3v6M2-3v6";
pub const STAR: &str =
    "M0-3.500l1 2.400 2.500.200-1.900 1.600.600 2.500L0 1.800l-2.200 1.400.600-2.500-1.900-1.600 2.500-.200z";
/// A smaller node has room only for its name.
const INNER_BADGE_RADIUS_MIN: f64 = 13.0;

#[derive(Properties, PartialEq)]
pub struct ProcessGlyphProps {
    pub process: ProcessPicture,
    pub seat: Seat,
    pub call: Option<CallSummary>,
    /// The number of nodes that could vote.
    pub voters: usize,
    pub queue_max: usize,
    pub is_marked: bool,
}

#[component]
pub fn ProcessGlyph(props: &ProcessGlyphProps) -> Html {
    let ProcessGlyphProps { process, seat, .. } = props;
    html! {
        <g class={classes!("glyph", look_class(process))} data-process={process.name.clone()}
            data-status={process.status.map_or(texts::RUNNING, texts::status)} data-role={process.look.role.clone()}
            transform={format!("translate({} {})", px(seat.centre.x), px(seat.centre.y))}>
            if props.is_marked { { outline(props, "stage-mark", if process.look.timer.is_some() { 7.0 } else { seat.radius.min(18.0) / 4.0 }) } }
            { outline(props, "glyph-body", 0.0) }
            { inscription(props) }
            { rows(props) }
            if process.look.votes > 0 { { votes(props) } }
            { sign(props) }
        </g>
    }
}

fn look_class(process: &ProcessPicture) -> Option<&'static str> {
    Some(match (process.status, process.kind) {
        (Some(DowntimeReason::Paused), _) => "glyph-paused",
        (Some(_), _) => "glyph-down",
        _ if process.look.leads() => "glyph-leader",
        _ if process.look.highlight.is_some() => "glyph-highlight",
        _ if process.is_ahead || process.look.role.as_deref() == Some("candidate") => "glyph-tinted",
        (_, ProcessKind::Client) => "glyph-client",
        (_, ProcessKind::Service) => "glyph-service",
        (_, ProcessKind::Node) => return None,
    })
}

fn outline(props: &ProcessGlyphProps, class: &'static str, margin: f64) -> Html {
    let (x, y) = (props.seat.half_width + margin, props.seat.radius + margin);
    let corner = if props.process.kind == ProcessKind::Service { 4.0 } else { y };
    html! { <rect {class} x={px(-x)} y={px(-y)} width={px(2.0 * x)} height={px(2.0 * y)} rx={px(corner)} /> }
}

/// Returns the badge inside a node. A node without rows shows at least the value of its first badge.
fn inner_badge(ProcessGlyphProps { process, seat, .. }: &ProcessGlyphProps) -> Option<String> {
    if process.kind != ProcessKind::Node || seat.radius < INNER_BADGE_RADIUS_MIN {
        return None;
    }
    if let Some(badge) = process.look.split_badges().0.filter(|_| seat.radius >= NAMED_BADGE_RADIUS_MIN) {
        return Some(format!("{} {}", badge.name, badge.value));
    }
    let first = process.look.badges.first().filter(|_| seat.rows == 0)?;
    let value = first.number.map_or(first.value.clone(), |number| number.to_string());
    Some(fitted(&value, &|text| text_width(text, FONT_MIN) <= seat.half_width * 1.8))
}

/// Returns the name, and the first badge if it fits.
fn inscription(props: &ProcessGlyphProps) -> Html {
    let ProcessGlyphProps { process, seat, .. } = props;
    let (badge, room) = (inner_badge(props), seat.half_width * 2.0);
    let name = fitted(&process.name, &|text| text_width(text, FONT_MIN) <= room);
    // A name that stands alone is at least as large as a row on a projector.
    let wanted = (seat.radius * 0.3 + 6.5).max(if badge.is_none() { 13.0 } else { FONT_MIN });
    let size = wanted.min((room - 10.0) / text_width(&name, 1.0)).max(FONT_MIN);
    let (name_y, badge_y) = (-seat.radius * 0.1, seat.radius * 0.1 + 8.0);
    html! {
        <>
            <text class="glyph-name" font-size={px(size)} y={px(if badge.is_some() { name_y } else { size * 0.33 })}>
                { name }
            </text>
            <text class="glyph-inner" font-size={px(FONT_MIN)} y={px(badge_y)}>{ badge }</text>
        </>
    }
}

fn votes(props: &ProcessGlyphProps) -> Html {
    let dot = |voter: usize| {
        let turns = (voter as f64 - (props.voters - 1) as f64 / 2.0) / (props.voters as f64).max(26.0);
        let at = StagePoint::on_circle(
            if props.seat.has_rows_above { 0.5 - turns } else { turns },
            props.seat.radius + 11.0,
        );
        let class = classes!("glyph-vote", (voter < props.process.look.votes).then_some("is-given"));
        html! { <circle {class} cx={px(at.x)} cy={px(at.y)} r="3" /> }
    };
    html! { <g>{ for (0..props.voters).map(dot) }</g> }
}

fn sign(props: &ProcessGlyphProps) -> Html {
    let path = match props.process.status {
        Some(DowntimeReason::Paused) => BARS,
        Some(_) => CROSS,
        None if props.process.look.highlight.is_some() => STAR,
        None => return Html::default(),
    };
    let Seat { radius, half_width, .. } = props.seat;
    let [x, y, scale] = [half_width - radius * 0.22, -radius * 0.78, (radius / 22.0).clamp(0.7, 1.3)].map(px);
    html! { <g transform={format!("translate({x} {y}) scale({scale})")}>{ round_sign(path) }</g> }
}

pub fn round_sign(path: &'static str) -> Html {
    html! { <g class="glyph-sign"><circle r="8" /><path d={path} /></g> }
}
