//! The kind `chart`: lines that carry their names at their ends, or bars. Several lines also carry the shapes of their colours.

use super::canvas::{MARGIN, MORE, PaintLayer, PictureCanvas};
use super::chart_tops::AmountAxis;
use super::drawing::LabelArea;
use super::fold::{largest, most_urgent, order_by, spread};
use super::item::{ItemTone, PictureItem, PictureRow, field, is_set, list, number, pairs};
use super::scale::{AXIS, AxisKind, LimitLine, NumberScale, ScaleTick, TICK_DISTANCE};
use super::span_rows::{AxisBar, AxisRows};
use super::text::{Font, number_text, printable, spaced, text_of};
use crate::{DrawnInterval, DrawnPoint};
use trace::Value;

const BUCKETS_MAX: usize = 128;
/// The lowest chart has room for this many names.
const LINES_MIN: usize = 3;
const LINES_MAX: usize = 8;
const PLOT_MAX: f64 = 210.0;
/// The shapes on one line are this far apart, unless they have to make room for those of many other lines.
const SYMBOL_SPACING_MIN: f64 = 60.0;
/// The room that the shape of a colour takes, on a line or before its name.
const SYMBOL_ROOM: f64 = 12.0;

struct ChartLine<'a> {
    item: PictureItem<'a>,
    points: Vec<(f64, f64)>,
    /// The places along the x axis, in pixels, at which the line carries the shape of its colour.
    symbol_places: Vec<f64>,
}

/// Reads a number, or the `value` of an item.
pub fn amount(value: &Value) -> Option<f64> {
    match value.get("value").or(value.get("label")).unwrap_or(value) {
        Value::Bool(bool) => Some(f64::from(u8::from(*bool))),
        other => number(other),
    }
}

/// Returns the indexes of at most 258 points: the two ends, and the lowest and highest point of each stretch, so
/// that no spike is lost. The stretches double in length, which keeps a growing line from flickering.
pub fn thin(count: usize, y: &dyn Fn(usize) -> f64) -> Vec<usize> {
    let size = count.div_ceil(BUCKETS_MAX).next_power_of_two();
    let mut kept = Vec::new();
    for start in (0..count).step_by(size) {
        let mut low = (start, y(start));
        let mut high = (start, y(start));
        for point in (start + 1..count.min(start + size)).map(|index| (index, y(index))) {
            low = if point.1 < low.1 { point } else { low };
            high = if point.1 >= high.1 { point } else { high };
        }
        kept.extend([if start == 0 { 0 } else { low.0.min(high.0) }, low.0.min(high.0), low.0.max(high.0)]);
    }
    kept.extend(count.checked_sub(1));
    kept.dedup();
    kept
}

pub fn chart(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    let limits = pairs(data, "lines")?.iter().filter_map(|(name, at)| {
        Some(LimitLine { name: printable(name), text: text_of(at), at: number(at)? })
    });
    let limits: Vec<LimitLine> = limits.take(24).collect();
    if data.get("bars").is_some() {
        return bars(canvas, data, &limits);
    }
    let mut lines = read_lines(canvas, data)?;
    let count_max = (((canvas.bottom - canvas.top - 56.0) / 15.0) as usize).clamp(LINES_MIN, LINES_MAX);
    let kept = most_urgent(&lines.iter().map(|line| line.item.urgency()).collect::<Vec<_>>(), count_max);
    let hidden = lines.len() - kept.len();
    let mut indexes = 0..;
    lines.retain(|_| indexes.next().is_some_and(|index| kept.contains(&index)));
    let (xs, ys): (Vec<f64>, Vec<f64>) = lines.iter().flat_map(|line| line.points.iter().copied()).unzip();
    let widest_name = largest(lines.iter().map(|line| Font::TAG.width(&line.name()) + 14.0));
    let names = widest_name.min(canvas.right * 0.27) + symbol_room(&lines);
    let PlotFrame { y, left } = draw_plot(canvas, data, ys, &limits, canvas.right - names, hidden)?;
    let ends = DrawnInterval::new(left, canvas.right - names);
    let x = canvas.reader.scale(AxisKind::Positions, &xs, field(data, "span"), ends);
    place_symbols(&mut lines, x);
    draw_lines(canvas, &lines, [x, y], is_set(data, "steps"));
    x.draw_bands(canvas, data, y.ends.to)?;
    draw_limits(canvas, &limits, y, x.ends);
    x.draw(canvas, &x.ticks(TICK_DISTANCE), &text_of(field(data, "x_unit")));
    Ok(())
}

fn read_lines<'a>(canvas: &mut PictureCanvas<'_>, data: &'a Value) -> Result<Vec<ChartLine<'a>>, String> {
    let mut lines = Vec::new();
    for (name, series) in pairs(data, "series")? {
        let mut item = canvas.reader.item(if series.get("points").is_some() { series } else { &Value::Null });
        item.label = printable(name);
        item.is_named = canvas.reader.names(subject_of(name), "");
        item.color = item.color.or_else(|| Some(canvas.reader.palette.assign(name)));
        let point = |(index, point): (usize, &Value)| match list(point) {
            [x, y] => number(x).zip(amount(y)),
            _ => Some((index as f64, amount(point)?)),
        };
        let all: Vec<(f64, f64)> =
            list(series.get("points").unwrap_or(series)).iter().enumerate().filter_map(point).collect();
        let points: Vec<(f64, f64)> =
            thin(all.len(), &|index| all[index].1).into_iter().map(|index| all[index]).collect();
        let ys = || points.iter().map(|point| point.1);
        let facts = [
            ("first", ys().next()),
            ("lowest", ys().reduce(f64::min)),
            ("highest", ys().reduce(f64::max)),
            ("last", ys().next_back()),
        ];
        let unit = text_of(field(data, "unit"));
        let facts: Vec<String> =
            facts.iter().filter_map(|(word, y)| Some(format!("{word} {}", number_text((*y)?)))).collect();
        let facts = if facts.is_empty() { "empty".to_owned() } else { spaced(&facts.join(", "), &unit) };
        canvas.drawing.lines.push(format!("{}: {facts}", item.describe()));
        lines.push(ChartLine { item, points, symbol_places: Vec::new() });
    }
    Ok(lines)
}

struct PlotFrame {
    y: NumberScale,
    left: f64,
}

/// Draws the vertical axis and moves the canvas's `top` to its foot.
fn draw_plot(
    canvas: &mut PictureCanvas<'_>,
    data: &Value,
    mut numbers: Vec<f64>,
    limits: &[LimitLine],
    right: f64,
    hidden: usize,
) -> Result<PlotFrame, String> {
    numbers.extend(limits.iter().map(|limit| limit.at));
    let AmountAxis { mut scale, is_fixed, warning } = AmountAxis::new(canvas, data, numbers, &Value::Null)?;
    canvas.drawing.folded += hidden;
    canvas.background("plot");
    let unit = text_of(field(data, "unit"));
    let more = if hidden > 0 { spaced(&format!("+{hidden} lines"), &warning) } else { warning };
    let more = Font::SMALL.shorten(&more, canvas.right - 60.0);
    let room = canvas.right - (Font::SMALL.width(&more) + 2.0 * MARGIN).max(100.0);
    canvas.text(Font::SMALL_START, MARGIN, canvas.top + 5.0, &Font::SMALL.shorten(&unit, room));
    canvas.text(Font::SMALL_END, canvas.right, canvas.top + 5.0, &more);
    let top = canvas.top + if unit.is_empty() && hidden == 0 && !is_fixed { 6.0 } else { 19.0 };
    canvas.top = (canvas.bottom - AXIS).min(top + PLOT_MAX).max(top + 20.0);
    canvas.drawing.spare = (canvas.top - top - 70.0).max(0.0);
    scale.ends = DrawnInterval::new(canvas.top, top);
    // The labels of bands and limits need room above the highest point.
    scale.high += (scale.high - scale.low) * 18.0 / (canvas.top - top).max(60.0);
    let ticks = scale.ticks(30.0);
    let left =
        MARGIN + 6.0 + largest(ticks.iter().map(|tick| Font::SMALL.width(&tick.text))).clamp(14.0, 70.0);
    for ScaleTick { number, text } in &ticks {
        canvas.line(
            "d-rule",
            &[DrawnPoint::new(left, scale.at(*number)), DrawnPoint::new(right, scale.at(*number))],
        );
        canvas.try_text(Font::SMALL_END, left - 6.0, scale.at(*number), text);
    }
    canvas.line("d-axis", &[DrawnPoint::new(left, top), DrawnPoint::new(left, canvas.top)]);
    Ok(PlotFrame { y: scale, left })
}

fn draw_limits(canvas: &mut PictureCanvas<'_>, limits: &[LimitLine], y: NumberScale, ends: DrawnInterval) {
    let DrawnInterval { from: left, to: right } = ends;
    for LimitLine { name, text, at } in limits {
        canvas.drawing.lines.push(format!("{name} at {text}"));
        let y = y.at(*at);
        let label = Font::ON_LINE.shorten(name, right - left - 12.0);
        canvas.group(PaintLayer::Front, name, "d-link d-plain", 0.0, 0.0);
        canvas.line("d-limit", &[DrawnPoint::new(left, y), DrawnPoint::new(right, y)]);
        let half = Font::ON_LINE.width(&label) / 2.0 + 5.0;
        [left + half, right - half].iter().any(|x| canvas.try_text(Font::ON_LINE, *x, y - 8.0, &label));
    }
}

/// Returns the room before each name. A single line needs no shape to tell it apart.
fn symbol_room(lines: &[ChartLine<'_>]) -> f64 {
    if lines.len() > 1 { SYMBOL_ROOM } else { 0.0 }
}

/// The lines take turns, so that a line shows its shape even where another one covers it.
fn place_symbols(lines: &mut [ChartLine<'_>], x: NumberScale) {
    if lines.len() < 2 {
        return;
    }
    let count = lines.len();
    let step = (SYMBOL_SPACING_MIN / count as f64).max(SYMBOL_ROOM);
    let turns = (x.ends.length() / step) as usize;
    for turn in 1..turns {
        lines[(turn - 1) % count].symbol_places.push(x.ends.from + step * turn as f64);
    }
}

/// Returns the height of a line at `x`, if it passes there.
fn height_at(points: &[DrawnPoint], x: f64) -> Option<f64> {
    let passes = |ends: &&[DrawnPoint]| (ends[0].x < x) != (ends[1].x < x);
    let ends = points.windows(2).find(passes)?;
    let from = ends[0];
    let to = ends[1];
    Some(from.y + (to.y - from.y) * (x - from.x) / (to.x - from.x))
}

fn draw_lines(
    canvas: &mut PictureCanvas<'_>,
    lines: &[ChartLine<'_>],
    [x, y]: [NumberScale; 2],
    has_steps: bool,
) {
    let indent = symbol_room(lines);
    let last_height =
        |line: &ChartLine<'_>| line.points.last().map_or(y.ends.from, |(_, amount)| y.at(*amount));
    let lines: Vec<_> = order_by(lines.len(), &|index| last_height(&lines[index]))
        .iter()
        .map(|index| &lines[*index])
        .collect();
    let lines_max = ((y.ends.from - y.ends.to) / 15.0 / lines.len() as f64).clamp(1.0, 3.0) as usize;
    let room = canvas.right - x.ends.to - 10.0 - indent;
    let wrap = |line: &&ChartLine<'_>| Font::TAG.wrap(&line.name(), room, lines_max);
    let names: Vec<Vec<String>> = lines.iter().map(wrap).collect();
    let sizes: Vec<f64> = names.iter().map(|name| 13.0 * name.len() as f64 + 2.0).collect();
    let wishes: Vec<f64> = lines.iter().map(|line| last_height(line)).collect();
    for ((line, name), middle) in
        lines.iter().zip(&names).zip(spread(&wishes, &sizes, y.ends.to - 6.0, y.ends.from + 5.0))
    {
        line.draw(canvas, [x, y], has_steps, middle);
        let top = middle - 6.5 * (name.len() as f64 - 1.0);
        if indent > 0.0 {
            canvas.symbol(line.item.color, x.ends.to + 15.0, top, 3.2);
        }
        for (index, text) in name.iter().enumerate() {
            canvas.text(Font::TAG_START, x.ends.to + 11.0 + indent, top + 13.0 * index as f64, text);
        }
    }
}

impl ChartLine<'_> {
    /// The note can change while the line goes on, unlike the label.
    fn name(&self) -> String {
        let PictureItem { label, note, .. } = &self.item;
        if note.is_empty() { label.clone() } else { format!("{label}: {note}") }
    }

    /// Draws a part of the line that has no gap.
    fn draw_stretch(&self, canvas: &mut PictureCanvas<'_>, points: &[DrawnPoint]) {
        canvas.line("d-line", points);
        for &x in &self.symbol_places {
            if let Some(y) = height_at(points, x) {
                canvas.symbol(self.item.color, x, y, 3.2);
            }
        }
    }

    /// A dotted line leads from the last point to the name, which is at the height `middle`.
    fn draw(&self, canvas: &mut PictureCanvas<'_>, [x, y]: [NumberScale; 2], has_steps: bool, middle: f64) {
        canvas.item_group(&self.item.label, &self.item, "d-series", 0.0, 0.0);
        let mut points: Vec<DrawnPoint> = Vec::new();
        let mut gaps =
            list(field(self.item.value, "gaps")).iter().filter_map(number).map(|at| x.at(at)).peekable();
        for (x, y) in self.points.iter().map(|point| (x.at(point.0), y.at(point.1))) {
            while let Some(end) = gaps.next_if(|gap| *gap < x) {
                if let Some(&held) = points.last() {
                    points.push(DrawnPoint::new(end, held.y));
                    self.draw_stretch(canvas, &std::mem::take(&mut points));
                }
            }
            // A step that is narrower than the line is wide would only make the line look ragged.
            let held = points.last().filter(|last| has_steps && x - last.x > 4.0);
            points.extend(held.map(|last| DrawnPoint::new(x, last.y)));
            points.push(DrawnPoint::new(x, y));
        }
        if let Some(&last) = points.last() {
            self.draw_stretch(canvas, &points);
            let peak = points.iter().fold(last.y, |peak, point| peak.min(point.y));
            canvas.note_landmarks(&[last, DrawnPoint::new(last.x, peak)]);
            canvas.line(
                "d-leader",
                &[last, DrawnPoint::new(x.ends.to, last.y), DrawnPoint::new(x.ends.to + 9.0, middle)],
            );
            canvas.halo(&self.item, LabelArea::around(last.x, last.y, 6.0, 6.0), 3.0);
            if self.item.tone == ItemTone::Bad {
                canvas.badge(last.x, last.y);
            } else {
                canvas.symbol(self.item.color, last.x, last.y, 3.5);
            }
        }
    }
}

/// Bars lie on their side, which leaves room for their names. Many bars with short names stand, as in a histogram.
fn bars(canvas: &mut PictureCanvas<'_>, data: &Value, limits: &[LimitLine]) -> Result<(), String> {
    let mut rows = Vec::new();
    let mut amounts = Vec::new();
    let unit = text_of(field(data, "unit"));
    for (name, value) in pairs(data, "bars")?.iter().filter(|(_, value)| *value != Value::Null) {
        let amount =
            amount(value).ok_or_else(|| format!("the bar \"{}\" needs a number", printable(name)))?;
        let mut item = canvas.reader.item(value);
        if value.get("label").is_none() {
            item.label = number_text(amount);
        }
        let row = PictureRow { items: vec![item], ..canvas.reader.row(data, name) };
        canvas
            .drawing
            .lines
            .push(spaced(&format!("{}: {}", row.name.describe(), row.items[0].describe()), &unit));
        rows.push(row);
        amounts.push(amount);
    }
    let lacks_room = rows.len() > 10 || rows.len() as f64 * 22.0 > canvas.bottom - canvas.top - 40.0;
    if lacks_room && rows.len() as f64 * 5.0 < canvas.right - 100.0 && canvas.gutter(&rows) < 76.0 {
        return standing_bars(canvas, data, &rows, &amounts, limits);
    }
    let mut numbers = amounts.clone();
    numbers.extend(limits.iter().map(|limit| limit.at));
    let AmountAxis { mut scale, warning, .. } = AmountAxis::new(canvas, data, numbers, field(data, "span"))?;
    scale.ends = DrawnInterval::new(canvas.gutter(&rows) + 4.0, canvas.right - 4.0);
    if !warning.is_empty() {
        canvas.text(Font::SMALL_END, canvas.right, canvas.top + 5.0, &warning);
        canvas.top += MORE;
    }
    let bar = |to: &f64| {
        vec![AxisBar { item: 0, from: scale.at(to.min(0.0)), to: scale.at(to.max(0.0)), is_point: false }]
    };
    let bars: Vec<Vec<AxisBar>> = amounts.iter().map(bar).collect();
    AxisRows { rows: &rows, bars: &bars, scale, lines: limits, has_labels: false }.draw(canvas, data)?;
    scale.draw(canvas, &scale.ticks(TICK_DISTANCE), &unit);
    Ok(())
}

fn standing_bars(
    canvas: &mut PictureCanvas<'_>,
    data: &Value,
    rows: &[PictureRow<'_>],
    amounts: &[f64],
    limits: &[LimitLine],
) -> Result<(), String> {
    let PlotFrame { y, left } = draw_plot(canvas, data, amounts.to_vec(), limits, canvas.right, 0)?;
    let count = rows.len() as f64;
    let x = NumberScale::new(&[0.0, count], &Value::Null, DrawnInterval::new(left + 2.0, canvas.right));
    let width = ((x.at(1.0) - x.at(0.0)) * 0.78).min(48.0);
    let has_labels = rows.iter().all(|row| Font::SMALL.width(&row.items[0].label) < width + 3.0);
    for (index, (row, amount)) in rows.iter().zip(amounts).enumerate() {
        let middle = x.at(index as f64 + 0.5);
        let top = y.at(amount.max(0.0));
        let area = LabelArea::new(middle - width / 2.0, top, width, y.at(amount.min(0.0)) - top);
        let item = PictureItem { is_named: row.name.is_named, ..row.items[0].clone() };
        canvas.item_group(&row.name.label, &item, "", area.x, canvas.top);
        canvas.item_box(&item, area, 1.5);
        if has_labels || item.urgency() > 0 {
            canvas.try_text(Font::ON_LINE, middle, top - 10.0, &item.label);
        }
    }
    draw_limits(canvas, limits, y, DrawnInterval::new(left, canvas.right));
    let stride = ((canvas.gutter(rows) - MARGIN - 4.0) / (x.at(1.0) - x.at(0.0))).ceil().max(1.0) as usize;
    let ticks = rows
        .iter()
        .enumerate()
        .step_by(stride)
        .map(|(index, row)| ScaleTick { number: index as f64 + 0.5, text: row.name.label.clone() });
    x.draw(canvas, &ticks.collect::<Vec<_>>(), &text_of(field(data, "x_unit")));
    Ok(())
}

/// A text calls the line "n3: backoff" by its first part.
pub fn subject_of(name: &str) -> &str {
    name.split_once(": ").map_or(name, |(subject, _)| subject)
}
