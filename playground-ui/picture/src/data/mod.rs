//! Draws the plain data that docs/drawing.md describes. Any value gives a drawing, if need be one sentence.
//!
//! Text keeps its size, so a picture that is too large is folded. A label is drawn either where the layout has made
//! room for it, or only if its place is still free. That is why labels never overlap.
//!
//! A picture is a plain `Value`, and no part of a trace. It has three sources:
//!
//! - The field `picture` of a view. A module adds it only in a live session, so judged runs pay nothing.
//! - A task's function, which `judge::pictures` calls while it repeats a run.
//! - The stored figures of lessons and thumbnails of demos.
//!
//! [`PictureHistory`] merges the parts of all nodes and marks what has changed, and [`draw_picture`] does the layout. The page,
//! `netsplit draw` and `verify` share both, so `verify` tests the geometry that the page shows.

mod canvas;
mod chart;
mod chart_tops;
mod columns;
mod drawing;
mod fold;
mod graph;
mod grid;
mod history;
mod item;
mod likeness;
mod merge;
mod moments;
mod naming;
mod outages;
mod ring;
mod rows;
mod scale;
mod span_rows;
mod spans;
mod step_view;
mod telling;
mod text;
mod timeline;
mod topic;
mod tree;
mod value_track;

use crate::Palette;
use canvas::{MARGIN, PaintLayer, PictureCanvas};
pub use chart_tops::ChartTops;
pub(crate) use drawing::LabelArea;
pub use drawing::{Drawing, DrawnShape, ShapeGroup};
pub(crate) use fold::{order_by, set_of, sorted_by};
pub use history::PictureHistory;
use item::{OmittedText, PictureItem, PictureReader, field, list};
pub use likeness::PictureMatch;
pub use naming::NamedPhrase;
pub(crate) use naming::TextNaming;
pub use step_view::{StepSubject, StepView};
pub use text::text_width;
pub(crate) use text::{Font, printable, text_of};
use trace::Value;

struct PictureKind {
    name: &'static str,
    draw: fn(&mut PictureCanvas<'_>, &Value) -> Result<(), String>,
    /// The kind gets at least this height between the title and the note, even if that exceeds `height_max`.
    height_min: f64,
    is_centred: bool,
}

const KINDS: [PictureKind; 10] = [
    PictureKind { name: "cells", draw: columns::cells, height_min: 56.0, is_centred: false },
    PictureKind { name: "logs", draw: columns::logs, height_min: 56.0, is_centred: false },
    PictureKind { name: "table", draw: columns::table, height_min: 56.0, is_centred: false },
    PictureKind { name: "ranges", draw: spans::ranges, height_min: 64.0, is_centred: false },
    PictureKind { name: "intervals", draw: spans::intervals, height_min: 64.0, is_centred: false },
    PictureKind { name: "ring", draw: ring::ring, height_min: 84.0, is_centred: true },
    PictureKind { name: "tree", draw: tree::tree, height_min: 84.0, is_centred: true },
    PictureKind { name: "graph", draw: graph::graph, height_min: 84.0, is_centred: true },
    PictureKind { name: "chart", draw: chart::chart, height_min: 84.0, is_centred: false },
    PictureKind { name: "timeline", draw: timeline::timeline, height_min: 74.0, is_centred: false },
];
const PICTURES_MAX: usize = 3;
const WIDTH_MIN: f64 = 240.0;
/// Pictures stand side by side if each gets this width.
const COLUMN_MIN: f64 = 380.0;
/// Pictures that stand on top of each other share this much of their margins.
const OVERLAP: f64 = 6.0;
/// A lower picture moves closer to its title.
const LOW_HEIGHT: f64 = 280.0;
const LINE: f64 = 16.0;
/// A picture shrinks in these steps. After the last one, its smallest text is hard to read.
const ZOOMS: [f64; 5] = [1.0, 1.12, 1.25, 1.45, 1.7];
/// A small picture grows in these steps.
const GROWTHS: [f64; 2] = [1.4, 1.2];
/// A longer note beside a row is no role.
const ROLE_CHARS_MAX: usize = 16;

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct DrawingOptions<'a> {
    pub width: f64,
    pub height_max: f64,
    /// A caption, or the message of a failed check. The rows and items that it names are folded last.
    pub named: Option<&'a str>,
    /// The whole sentence, if `named` has only the words that its author marks. Its rows are folded last too.
    pub sentence: Option<&'a str>,
    /// A picture that stands beside this one. Their axes cover the numbers of both.
    pub beside: Option<&'a Value>,
    /// The colours that the run has given out already.
    pub palette: Option<&'a Palette>,
}

impl Default for DrawingOptions<'_> {
    fn default() -> Self {
        Self { width: 460.0, height_max: 340.0, named: None, sentence: None, beside: None, palette: None }
    }
}

#[must_use]
pub fn draw_picture(data: &Value, options: &DrawingOptions<'_>) -> Drawing {
    draw_all(data, options, OmittedText::Nothing)
}

/// Draws for a small frame. If that saves at least half of the folded rows, the picture gives up its notes, and then grows
/// by up to `reserve`. A drawing's text always has the notes.
#[must_use]
pub fn draw_tightly(data: &Value, options: &DrawingOptions<'_>, reserve: f64) -> Drawing {
    let mut best = draw_picture(data, options);
    for extra in [0.0, reserve / 2.0, reserve].into_iter().take(if reserve > 0.0 { 3 } else { 1 }) {
        if best.folded == 0 && best.height <= options.height_max + reserve {
            break;
        }
        let higher = DrawingOptions { height_max: options.height_max + extra, ..*options };
        let other = draw_all(data, &higher, OmittedText::Notes);
        if other.folded * 2 <= best.folded || best.height > options.height_max + reserve {
            best = other;
        }
    }
    best
}

/// Draws for a box in which the text must keep its size. A picture that doesn't fit gives up the second lines of its rows'
/// names, and then folds the rows that nothing marks. A drawing's text always has everything.
#[must_use]
pub fn draw_within(data: &Value, options: &DrawingOptions<'_>) -> Drawing {
    let whole = draw_picture(data, options);
    if whole.folded == 0 && whole.height <= options.height_max {
        return whole;
    }
    let lines = whole.lines.clone();
    let others = [OmittedText::SecondLines, OmittedText::SecondLinesAndNotes];
    let drawings = std::iter::once(whole).chain(others.map(|omitted| draw_all(data, options, omitted)));
    let loss = |drawing: &Drawing| {
        let overflow = (drawing.height - options.height_max).max(0.0).ceil() as usize;
        [overflow, drawing.hidden_names().count(), drawing.folded]
    };
    Drawing { lines, ..drawings.min_by_key(loss).expect("there are three drawings") }
}

/// Returns by how much the picture must shrink to show everything that the text names. That is 1 if shrinking doesn't help.
#[must_use]
pub fn zoom_for_names(data: &Value, options: &DrawingOptions<'_>) -> f64 {
    let shows_names = |zoom: &f64| {
        let larger =
            DrawingOptions { width: options.width * zoom, height_max: options.height_max * zoom, ..*options };
        draw_picture(data, &larger).hidden_names().next().is_none()
    };
    ZOOMS.into_iter().find(shows_names).unwrap_or(1.0)
}

/// Returns how much a picture can be magnified in its box without losing or shortening a label, up to `growth_max`.
#[must_use]
pub fn growth_to_fill(data: &Value, options: &DrawingOptions<'_>, growth_max: f64) -> f64 {
    let letters = |drawing: &Drawing| -> usize {
        drawing.labels().iter().flat_map(|label| label.text.split_whitespace()).map(str::len).sum()
    };
    let usual = std::cell::LazyCell::new(|| draw_picture(data, options));
    let loses_nothing = |growth: &f64| {
        let smaller = DrawingOptions {
            width: options.width / growth,
            height_max: options.height_max / growth,
            ..*options
        };
        let drawing = draw_picture(data, &smaller);
        // A picture that becomes higher has wrapped its rows.
        let fits = smaller.width >= WIDTH_MIN && drawing.height <= smaller.height_max.min(usual.height);
        fits && drawing.folded == 0 && letters(&drawing) == letters(&usual)
    };
    GROWTHS.into_iter().filter(|growth| *growth <= growth_max).find(loses_nothing).unwrap_or(1.0)
}

fn pictures_of(data: &Value) -> impl Iterator<Item = &Value> {
    list(data).iter().filter(|picture| **picture != Value::Null).take(PICTURES_MAX)
}

fn draw_all(data: &Value, options: &DrawingOptions<'_>, omitted: OmittedText) -> Drawing {
    let pictures: Vec<&Value> = pictures_of(data).collect();
    let mut reader = PictureReader::default();
    if let Some(other) = options.beside {
        reader.axes_beside = draw_picture(other, &DrawingOptions::default()).axes;
    }
    reader.palette = options.palette.cloned().unwrap_or_default();
    reader.naming = TextNaming::new(options.named.unwrap_or_default());
    reader.sentence = TextNaming::new(options.sentence.or(options.named).unwrap_or_default());
    reader.omitted = omitted;
    // These values get their colours first, in this order.
    let colors = pictures.iter().flat_map(|picture| list(field(picture, "colors")));
    reader.palette.extend(&Vec::from_iter(colors.map(text_of)));
    let width = WIDTH_MIN.max(options.width.floor()).min(4000.0);
    let height = options.height_max.floor().min(4000.0);
    let is_row = width >= COLUMN_MIN * pictures.len() as f64;
    let own_width = if is_row { (width / pictures.len().max(1) as f64).floor() } else { width };
    let mut parts: Vec<Drawing> =
        pictures.iter().map(|picture| draw_one(picture, &mut reader, own_width, height)).collect();
    if !is_row {
        share_height(&mut parts, height, &mut |index, share| {
            draw_one(pictures[index], &mut reader, width, share)
        });
    }
    Drawing { palette: reader.palette, axes: reader.axes, ..combine(parts, width, is_row) }
}

fn share_height(parts: &mut [Drawing], height: f64, redraw: &mut dyn FnMut(usize, f64) -> Drawing) {
    let mut room = height + OVERLAP * (parts.len().max(1) - 1) as f64;
    let (total, spare) = parts.iter().fold((0.0, 0.0), |sum, part| (sum.0 + part.height, sum.1 + part.spare));
    let squeeze = ((total - room) / f64::max(spare, 1.0)).clamp(0.0, 1.0);
    let wishes: Vec<f64> = parts.iter().map(|part| part.height - part.spare * squeeze).collect();
    // Pictures first give up what they can spare. If that isn't enough, the highest ones are folded.
    let order = order_by(parts.len(), &|index| wishes[index]);
    for (done, &index) in order.iter().enumerate() {
        let later: f64 = order[done + 1..].iter().map(|index| wishes[*index]).sum();
        let share = (room - later).max(wishes[index].min(room / (order.len() - done) as f64)).floor();
        if parts[index].height > share {
            parts[index] = redraw(index, share);
        }
        room -= parts[index].height;
    }
}

fn combine(parts: Vec<Drawing>, width: f64, is_row: bool) -> Drawing {
    let mut whole = Drawing { width, height: 2.0 * MARGIN, ..Drawing::default() };
    let mut x = 0.0;
    let mut y = 0.0;
    for (index, mut part) in parts.into_iter().enumerate() {
        // The order of keys puts the layers in order. It also keeps elements in their place in the DOM, where moving
        // one would cancel its transition.
        let mut order: Vec<usize> =
            (0..part.groups.len()).filter(|index| !part.groups[*index].shapes.is_empty()).collect();
        fold::sort_indexes(&mut order, &|a, b| part.groups[a].key.cmp(&part.groups[b].key));
        let mut last = String::new();
        let mut repeats = 0;
        for group in order.into_iter().map(|index| std::mem::take(&mut part.groups[index])) {
            repeats = if group.key == last { repeats + 1 } else { 0 };
            let key = format!("{index} {repeats} {}", group.key);
            whole.groups.push(ShapeGroup { key, x: group.x + x, y: group.y + y, ..group });
            last = group.key;
        }
        whole.lines.append(&mut part.lines);
        whole.names.append(&mut part.names);
        whole.folded_names.append(&mut part.folded_names);
        whole.folded += part.folded;
        whole.error = whole.error.or(part.error);
        whole.height = whole.height.max(y + part.height);
        if is_row { x += part.width } else { y += part.height - OVERLAP }
    }
    whole
}

fn draw_one(data: &Value, reader: &mut PictureReader, width: f64, height_max: f64) -> Drawing {
    let sentence = |text: &str| Value::map([("note", Value::text(text))]);
    let name = field(data, "kind").as_text();
    let drawn = match (data, KINDS.iter().find(|kind| Some(kind.name) == name)) {
        (Value::Text(text), _) => draw_framed(&sentence(text), None, reader, width, height_max),
        (_, Some(kind)) => {
            reader.start_picture();
            let first = draw_framed(data, Some(kind), reader, width, height_max);
            if reader.ignore_vague_names() {
                draw_framed(data, Some(kind), reader, width, height_max)
            } else {
                first
            }
        }
        _ => Err(format!(
            "it must be a dict whose \"kind\" is one of {}",
            KINDS.map(|kind| kind.name).join(", ")
        )),
    };
    drawn.unwrap_or_else(|reason| {
        let error = format!("Can't draw this picture, because {reason}.");
        let drawing = draw_framed(&sentence(&error), None, reader, width, height_max).unwrap_or_default();
        Drawing { error: Some(error), ..drawing }
    })
}

/// Draws the title, then the kind, and then the note.
fn draw_framed(
    data: &Value,
    kind: Option<&PictureKind>,
    reader: &mut PictureReader,
    width: f64,
    height_max: f64,
) -> Result<Drawing, String> {
    reader.unit = text_of(field(data, "unit"));
    let title = text_of(field(data, "title"));
    reader.title.clone_from(&title);
    let note = PictureReader::default().item(field(data, "note"));
    let room = width - 2.0 * MARGIN;
    let titles = Font::TITLE.wrap(&title, room, if height_max < 240.0 { 1 } else { 2 });
    let title_gap = if height_max < LOW_HEIGHT { 3.0 } else { 8.0 };
    let top = MARGIN + if titles.is_empty() { 0.0 } else { 18.0 * titles.len() as f64 + title_gap };
    let body = kind.map_or(0.0, |kind| kind.height_min);
    let spare = height_max - top - MARGIN - body - 10.0;
    let lines_max = if kind.is_some() { 4.0 } else { 12.0 };
    // Without its note, the picture of processes that are down would pass for the present.
    let needs_note = kind.is_none() || *field(data, "is_outdated") == Value::Bool(true);
    let shown = if reader.omitted.has_notes() && !needs_note { "" } else { &note.label };
    let notes = Font::NOTE.wrap(shown, room, (spare / LINE).clamp(1.0, lines_max) as usize);
    let footer = if notes.is_empty() { 0.0 } else { LINE * notes.len() as f64 + 10.0 };
    let bottom = (height_max - MARGIN - footer).max(top + body);
    let mut canvas = PictureCanvas::new(reader, width, top, bottom);
    canvas.background("title");
    for (index, line) in titles.iter().enumerate() {
        canvas.text(Font::TITLE, MARGIN, MARGIN + 7.0 + 18.0 * index as f64, line);
    }
    canvas.drawing.lines.extend(Some(title).filter(|title| !title.is_empty()));
    if let Some(kind) = kind {
        (kind.draw)(&mut canvas, data)?;
        if canvas.top <= top {
            canvas.empty(Font::SMALL_START, MARGIN, top + 8.0);
        }
        let lowest = fold::largest(canvas.taken.iter().map(|area| area.bottom()));
        canvas.top = canvas.top.max(lowest) + if notes.is_empty() { 0.0 } else { 10.0 };
    }
    draw_note(&mut canvas, &note, &notes, kind.is_some_and(|kind| kind.is_centred));
    let names = canvas.reader.naming.take_found();
    Ok(Drawing { height: (canvas.top + MARGIN - 0.01).ceil(), names, ..canvas.drawing })
}

fn draw_note(canvas: &mut PictureCanvas<'_>, note: &PictureItem<'_>, lines: &[String], is_centred: bool) {
    let (font, x) =
        if is_centred { (Font::NOTE, canvas.drawing.width / 2.0) } else { (Font::NOTE_START, MARGIN) };
    canvas.group(PaintLayer::Back, "note", &format!("d-caption {}", note.class()), 0.0, canvas.top);
    for line in lines {
        canvas.text(font, x, canvas.top + LINE / 2.0, line);
        canvas.top += LINE;
    }
    canvas.drawing.lines.extend(Some(note.label.clone()).filter(|note| !note.is_empty()));
}

/// Returns the name of each row whose note is a role, such as "head", with that role. A note with a number is a measurement.
#[must_use]
pub fn row_roles(data: &Value) -> Vec<(String, String)> {
    let notes = pictures_of(data).flat_map(|picture| item::pairs(picture, "notes").unwrap_or_default());
    let is_role = |note: &&str| {
        (1..=ROLE_CHARS_MAX).contains(&note.len())
            && note.chars().all(|letter| letter.is_alphabetic() || letter == ' ')
    };
    notes.filter_map(|(row, note)| Some((row.clone(), note.as_text().filter(is_role)?.to_owned()))).collect()
}
