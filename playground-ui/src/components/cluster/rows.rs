//! Draws the rows under a process: its role, its request, its queue, its log, its badges and its program. Each row fits the
//! room that the seat has for it.

use super::process::ProcessGlyphProps;
use crate::components::diagram::scene::px;
use crate::describe::cluster::{CallSummary, shorten, wrap};
use crate::strings::cluster as texts;
use picture::{Badge, LogCell, ProcessPicture, ROW_HEIGHT, Seat};
use trace::ProcessKind;
use yew::prelude::*;

const ROW_CHARS_MAX: usize = 32;
const CELL_WIDTH: f64 = 14.0;
const QUEUE_WIDTH_MAX: f64 = 76.0;
const QUEUE_SLOTS_MIN: usize = 8;

/// The width of a row, and its content around the origin.
type GlyphRow = (f64, Html);

pub fn rows(props: &ProcessGlyphProps) -> Html {
    let seat = &props.seat;
    let mut rows = if seat.rows == 0 { Vec::new() } else { all_rows(props) };
    let program = props.process.program.as_ref().filter(|_| shows_program(&props.process, seat));
    rows.extend(program.map(|program| text_row(seat, "glyph-program", program)));
    rows.truncate(seat.rows);
    let top = seat.rows_top(rows.len());
    let row = |(number, (width, content)): (usize, GlyphRow)| {
        let (x, y) = (seat.row_shift(width), top + (number as f64 + 0.5) * ROW_HEIGHT);
        html! { <g class="glyph-row" transform={format!("translate({} {})", px(x), px(y))}>{ content }</g> }
    };
    html! { <g>{ for rows.into_iter().enumerate().map(row) }</g> }
}

/// Returns whether a process has room to name its program. Otherwise, the heading of the stage does that.
pub fn shows_program(process: &ProcessPicture, seat: &Seat) -> bool {
    seat.has_all_rows
        && process.program.as_ref().is_some_and(|program| seat.text_width(program) <= seat.row_width())
}

/// Returns the rows that describe the state, the most important one first.
fn all_rows(props: &ProcessGlyphProps) -> Vec<GlyphRow> {
    let (ProcessPicture { look, status, kind, role, .. }, seat) = (&props.process, &props.seat);
    let status = status.map(|reason| text_row(seat, "glyph-status", texts::status(reason)));
    let mut rows = Vec::from_iter(status.or_else(|| Some(text_row(seat, "glyph-role", look.role.as_ref()?))));
    let is_full = props.call.is_some() && seat.rows <= 2;
    rows.extend(
        role.iter().filter(|_| *role != look.role && !is_full).map(|role| text_row(seat, "glyph-role", role)),
    );
    // With room for both, "worker" reads better before "paused".
    if seat.rows >= rows.len() {
        rows.reverse();
    }
    if let Some(call) = &props.call {
        rows.extend(call_rows(seat, call, seat.rows.saturating_sub(rows.len())));
    } else if *kind == ProcessKind::Client && rows.is_empty() {
        rows.push(text_row(seat, "glyph-role", texts::CLIENT));
    }
    rows.extend(look.log.as_deref().filter(|cells| !cells.is_empty()).map(|cells| log_row(seat, cells)));
    let (width, slots) = (seat.row_width().min(QUEUE_WIDTH_MAX), props.queue_max.max(QUEUE_SLOTS_MIN));
    rows.extend(look.queue.map(|length| (width, queue_tray(length, slots, width))));
    let badges = if *kind == ProcessKind::Node { look.split_badges().1 } else { &look.badges };
    rows.extend(badges.iter().map(|badge| badge_row(seat, badge)));
    rows
}

/// Shortens a text until it fits, if need be to nothing.
pub fn fitted(text: &str, fits: &dyn Fn(&str) -> bool) -> String {
    let mut shorter = (2..=ROW_CHARS_MAX).rev().map(|chars| shorten(text, chars));
    shorter.find(|text| fits(text)).unwrap_or_default()
}

fn text_row(seat: &Seat, class: &'static str, text: &str) -> GlyphRow {
    let text = fitted(text, &|text| seat.text_width(text) <= seat.row_width());
    (seat.text_width(&text), html! { <text {class} y="4">{ text }</text> })
}

fn call_rows(seat: &Seat, call: &CallSummary, room: usize) -> Vec<GlyphRow> {
    let class = call.succeeded.map_or("glyph-waiting", |ok| if ok { "glyph-ok" } else { "glyph-status" });
    let mut rows = Vec::new();
    // A single row shows the request until the response arrives.
    let skipped = usize::from(room <= 1 && call.succeeded.is_some());
    for (class, words) in
        [("glyph-request", &call.request), (class, &call.response)].into_iter().skip(skipped)
    {
        let mut narrower = (2..=ROW_CHARS_MAX).rev().map(|chars| wrap(words, chars, room / 2));
        let lines = narrower.find(|lines| lines.iter().all(|line| seat.text_width(line) <= seat.row_width()));
        rows.extend(lines.iter().flatten().map(|line| text_row(seat, class, line)));
    }
    rows
}

fn badge_row(seat: &Seat, badge: &Badge) -> GlyphRow {
    let value = fitted(&badge.value, &|text| seat.text_width(text) <= seat.row_width());
    let width = |name: &str| seat.text_width(format!("{name} {value}").trim_start());
    // A long text says more than the first letters of its name.
    let is_telling = |name: &str| name.chars().count() >= badge.name.chars().count().min(6);
    let name = fitted(&badge.name, &|name| is_telling(name) && width(name) <= seat.row_width());
    (width(&name), html! { <text y="4">{ name }{ " " }<tspan class="glyph-value">{ value }</tspan></text> })
}

fn log_row(seat: &Seat, cells: &[LogCell]) -> GlyphRow {
    let cells = &cells[cells.len().saturating_sub((seat.row_width() / CELL_WIDTH) as usize)..];
    let cell = |(position, cell): (usize, &LogCell)| {
        let x = (position as f64 - (cells.len() - 1) as f64 / 2.0) * CELL_WIDTH;
        html! { <g transform={format!("translate({})", px(x))}>{ log_cell(cell.term, cell.is_committed) }</g> }
    };
    (cells.len() as f64 * CELL_WIDTH, cells.iter().enumerate().map(cell).collect())
}

pub fn log_cell(term: Option<i64>, is_committed: bool) -> Html {
    let colour = format!("term-{}", term.unwrap_or(1).rem_euclid(4));
    html! {
        <g class={classes!("log-cell", colour, is_committed.then_some("is-committed"))}>
            <rect x="-6" y="-6" width="12" height="12" rx="2" />
            <text y="4">{ term.map(|term| term.to_string()) }</text>
        </g>
    }
}

/// Draws a tray that is open at its end, with one bar per item. Very many bars merge into one.
pub fn queue_tray(length: usize, slots: usize, width: f64) -> Html {
    let pitch = (width - 2.0) / slots as f64;
    let dashes = (pitch >= 2.5).then(|| format!("{} 1", pitch - 1.0));
    let [right, first, filled, width] =
        [width / 2.0, 2.0 - width / 2.0, pitch * length as f64, width].map(px);
    html! {
        <>
            <path class="queue-tray" d={format!("M{right}-5h-{width}v11h{width}")} />
            <path class="queue-items" d={format!("M{first} .5h{filled}")} stroke-dasharray={dashes} />
        </>
    }
}
