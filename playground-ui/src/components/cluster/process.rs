//! Draws one process: a disc for a node, a pill for a client, a box for a service. Each state has a shape or
//! a word, so none depends on colour.

use crate::components::diagram::scene::px;
use crate::describe::cluster::{CallSummary, shorten, wrap};
use crate::strings::cluster as texts;
use picture::{Badge, DowntimeReason, LogCell, ProcessPicture, ROW_HEIGHT, Seat, StagePoint};
use trace::ProcessKind;
use yew::prelude::*;

pub const CROSS: &str = "M-3-3l6 6M-3 3l6-6";
pub const BARS: &str = "M-2-3v6M2-3v6";
pub const STAR: &str =
    "M0-3.500l1 2.400 2.500.200-1.900 1.600.600 2.500L0 1.800l-2.200 1.400.600-2.500-1.900-1.600 2.500-.200z";
const ROW_CHARS_MAX: usize = 18;
const CELL_WIDTH: f64 = 12.0;
/// A smaller node has room only for its name.
const INNER_BADGE_RADIUS_MIN: f64 = 13.0;

#[derive(Properties, PartialEq)]
pub struct ProcessGlyphProps {
    pub process: ProcessPicture,
    pub seat: Seat,
    pub call: Option<CallSummary>,
    /// The number of nodes that could vote.
    pub voters: usize,
    pub is_marked: bool,
}

#[component]
pub fn ProcessGlyph(props: &ProcessGlyphProps) -> Html {
    let ProcessGlyphProps { process, seat, .. } = props;
    // A node leaves room for the ring of its timer.
    let gap = if process.kind == ProcessKind::Node { 3.0 } else { -2.0 };
    let rows = rows(props);
    let height = rows.len().min(seat.rows) as f64 * ROW_HEIGHT;
    let top = if seat.has_rows_above { -seat.radius - 5.0 - height } else { seat.radius + gap };
    let row = |(number, content): (usize, Html)| {
        let y = top + (number + 1) as f64 * ROW_HEIGHT;
        html! { <g class="glyph-row" transform={format!("translate(0 {})", px(y))}>{ content }</g> }
    };
    html! {
        <g class={classes!("glyph", look_class(process))} data-process={process.name.clone()}
            data-status={process.status.map_or(texts::RUNNING, texts::status)} data-role={process.look.role.clone()}
            transform={format!("translate({} {})", px(seat.centre.x), px(seat.centre.y))}>
            if props.is_marked { { outline(props, "stage-mark", 7.0) } }
            { outline(props, "glyph-body", 0.0) }
            { inscription(props) }
            <g>{ for rows.into_iter().take(seat.rows).enumerate().map(row) }</g>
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

/// Returns the name, and the first badge if it fits.
fn inscription(props: &ProcessGlyphProps) -> Html {
    let ProcessGlyphProps { process, seat, .. } = props;
    let badge = if process.kind != ProcessKind::Node || seat.radius < INNER_BADGE_RADIUS_MIN {
        None
    } else if seat.rows == 0 {
        let first = process.look.badges.first();
        first.map(|badge| shorten(&badge.number.map_or(badge.value.clone(), |number| number.to_string()), 5))
    } else {
        process.look.split_badges().0.map(|badge| format!("{} {}", badge.name, badge.value))
    };
    let name = shorten(&process.name, 12);
    let size = (seat.radius * 0.3 + 6.5).min(seat.half_width * 3.0 / name.chars().count() as f64);
    let badge_size =
        (seat.radius * 0.1 + 8.0).min(seat.radius * 3.0 / badge.as_ref().map_or(1, String::len) as f64);
    html! {
        <>
            <text class="glyph-name" font-size={px(size)} y={px(if badge.is_some() { -1.0 } else { size * 0.33 })}>
                { name }
            </text>
            <text class="glyph-inner" font-size={px(badge_size)} y={px(seat.radius * 0.2 + 6.5)}>{ badge }</text>
        </>
    }
}

/// Returns the rows under the process, the most important one first.
fn rows(props: &ProcessGlyphProps) -> Vec<Html> {
    let ProcessPicture { look, status, kind, .. } = &props.process;
    let text = |class: &'static str, text: &str| html! { <text {class}>{ shorten(text, props.seat.row_chars) }</text> };
    let status = status.map(|reason| text("glyph-status", texts::status(reason)));
    let mut rows = Vec::from_iter(status.or_else(|| Some(text("glyph-role", look.role.as_ref()?))));
    if let Some(call) = &props.call {
        let class = call.succeeded.map_or("glyph-waiting", |ok| if ok { "glyph-ok" } else { "glyph-status" });
        let lines = |words: &str| wrap(words, props.seat.row_chars, props.seat.rows / 2);
        // A single row shows the request until the response arrives.
        if props.seat.rows > 1 || call.succeeded.is_none() {
            rows.extend(lines(&call.request).iter().map(|line| text("glyph-request", line)));
        }
        rows.extend(lines(&call.response).iter().map(|line| text(class, line)));
    } else if *kind == ProcessKind::Client && rows.is_empty() {
        rows.push(text("glyph-role", texts::CLIENT));
    }
    rows.extend(look.log.as_deref().map(log_strip));
    let badges = if *kind == ProcessKind::Node { look.split_badges().1 } else { &look.badges };
    rows.extend(badges.iter().map(badge_row));
    rows
}

fn badge_row(badge: &Badge) -> Html {
    let value = shorten(&badge.value, ROW_CHARS_MAX);
    // A long text says more than the first letters of its name.
    let room = ROW_CHARS_MAX - value.chars().count();
    let name = (room >= badge.name.len().min(6)).then(|| shorten(&badge.name, room));
    html! { <text>{ name }{ " " }<tspan class="glyph-value">{ value }</tspan></text> }
}

fn log_strip(cells: &[LogCell]) -> Html {
    let cell = |(position, cell): (usize, &LogCell)| {
        let x = (position as f64 - (cells.len() - 1) as f64 / 2.0) * CELL_WIDTH;
        html! { <g transform={format!("translate({} -3.500)", px(x))}>{ log_cell(cell.term, cell.is_committed) }</g> }
    };
    html! { <>{ for cells.iter().enumerate().map(cell) }</> }
}

pub fn log_cell(term: Option<i64>, is_committed: bool) -> Html {
    let colour = format!("term-{}", term.unwrap_or(1).rem_euclid(4));
    html! {
        <g class={classes!("log-cell", colour, is_committed.then_some("is-committed"))}>
            <rect x="-5" y="-5.500" width="10" height="11" rx="2" />
            <text y="3">{ term.map(|term| term.to_string()) }</text>
        </g>
    }
}

fn votes(props: &ProcessGlyphProps) -> Html {
    let dot = |voter: usize| {
        let turns = (voter as f64 - (props.voters - 1) as f64 / 2.0) / (props.voters as f64).max(26.0);
        let at = StagePoint::on_circle(turns, props.seat.radius + 11.0);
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
