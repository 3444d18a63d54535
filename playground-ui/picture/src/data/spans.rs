//! The kinds `ranges` and `intervals`. This file places their items on an axis, and `span_rows` draws them.

use super::canvas::PictureCanvas;
use super::item::{PictureItem, PictureRow, field, list, number, pairs};
use super::scale::{AxisKind, LimitLine, NumberScale, ScaleTick, TICK_DISTANCE, range_text};
use super::span_rows::{AxisBar, AxisRows};
use super::text::{printable, spaced, text_of};
use crate::DrawnInterval;
use std::collections::BTreeMap;
use trace::Value;

pub fn intervals(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    spans(canvas, data, &data.get("unit").map_or("ms".to_owned(), text_of), true)
}

pub fn ranges(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    spans(canvas, data, &text_of(field(data, "unit")), false)
}

fn spans(canvas: &mut PictureCanvas<'_>, data: &Value, unit: &str, has_points: bool) -> Result<(), String> {
    let rows = canvas.reader.rows(data)?;
    let lines = pairs(data, "lines")?;
    let items = || rows.iter().flat_map(|row| &row.items);
    let ends = items().flat_map(|item| ["from", "to", "at"].map(|name| field(item.value, name)));
    let ends: Vec<&Value> = ends.chain(lines.iter().map(|(_, at)| at)).collect();
    let keys = if has_points { BTreeMap::new() } else { text_keys(&ends, field(data, "span")) };
    let position = |end: &Value| {
        if keys.is_empty() { number(end) } else { keys.get(&text_of(end)).map(|rank| *rank as f64) }
    };
    let mut numbers: Vec<f64> =
        ends.iter().copied().chain(list(field(data, "span"))).filter_map(position).collect();
    let is_open = |name| items().any(|item| has_open_end(item, name, has_points));
    add_open_ends(&mut numbers, [is_open("from"), is_open("to")], keys.is_empty());
    let edges = DrawnInterval::new(canvas.gutter(&rows) + 4.0, canvas.right - 4.0);
    let scale = match keys.is_empty() {
        true => canvas.reader.scale(AxisKind::Positions, &numbers, field(data, "span"), edges),
        false => NumberScale::new(&numbers, &Value::Null, edges),
    };
    let mut bars = Vec::new();
    for row in &rows {
        canvas.describe(&row.name.describe(), &row.items, &|index| {
            spaced(&row.items[index].describe(), &range_text(&row.items[index]))
        });
        bars.push(bars_of(row, &scale, &position, has_points)?);
    }
    let ticks = match keys.is_empty() {
        true => scale.ticks(TICK_DISTANCE),
        false => {
            keys.iter().map(|(key, rank)| ScaleTick { number: *rank as f64, text: key.clone() }).collect()
        }
    };
    let lines: Vec<_> = lines
        .iter()
        .filter_map(|(name, at)| {
            Some(LimitLine { name: printable(name), text: text_of(at), at: position(at)? })
        })
        .collect();
    AxisRows { rows: &rows, bars: &bars, scale, lines: &lines, has_labels: has_points }.draw(canvas, data)?;
    scale.draw(canvas, &ticks, unit);
    Ok(())
}

/// An interval without `to` is a point, and one whose `to` is `None` hasn't ended.
fn has_open_end(item: &PictureItem<'_>, name: &str, has_points: bool) -> bool {
    match has_points {
        true => {
            name == "to" && item.value.get(name) == Some(&Value::Null) && item.value.get("from").is_some()
        }
        false => text_of(field(item.value, name)).is_empty(),
    }
}

/// Makes room on the axis for bars that reach beyond all its numbers.
fn add_open_ends(numbers: &mut Vec<f64>, [is_open_below, is_open_above]: [bool; 2], is_numeric: bool) {
    let (low, high) =
        numbers.iter().fold((f64::MAX, f64::MIN), |(low, high), at| (low.min(*at), high.max(*at)));
    if low <= high {
        let step = if is_numeric { ((high - low) / 5.0).ceil().max(1.0) } else { 1.0 };
        numbers.extend(is_open_below.then_some(low - step));
        numbers.extend(is_open_above.then_some(high + step));
    }
}

/// Texts have an order but no distance, so each one gets its rank. The result is empty if all ends are numbers.
fn text_keys(ends: &[&Value], span: &Value) -> BTreeMap<String, usize> {
    let has_texts = ends.iter().any(|end| number(end).is_none() && !text_of(end).is_empty());
    let mut keys = BTreeMap::new();
    for key in ends.iter().copied().chain(list(span)).filter(|_| has_texts).map(text_of) {
        keys.insert(key, 0);
    }
    keys.remove("");
    keys.values_mut().enumerate().for_each(|(rank, slot)| *slot = rank);
    keys
}

fn bars_of(
    row: &PictureRow<'_>,
    scale: &NumberScale,
    position: &dyn Fn(&Value) -> Option<f64>,
    has_points: bool,
) -> Result<Vec<AxisBar>, String> {
    let mut bars = Vec::new();
    for (index, item) in row.items.iter().enumerate() {
        let [from, to, at] = ["from", "to", "at"].map(|name| position(field(item.value, name)));
        let is_point =
            to.is_none() && if has_points { !has_open_end(item, "to", true) } else { at.is_some() };
        let from = match from.or(at) {
            None if has_points => item.number("from")?,
            from => from.unwrap_or(scale.low),
        };
        let to = to.unwrap_or(if is_point { from } else { scale.high });
        if from.max(to) >= scale.low && from.min(to) <= scale.high {
            bars.push(AxisBar {
                item: index,
                from: scale.at(from.min(to)),
                to: scale.at(from.max(to)),
                is_point,
            });
        }
    }
    Ok(bars)
}
