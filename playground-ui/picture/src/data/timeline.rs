//! The kind `timeline`: points on one line per row, and arrows between the rows.

use super::canvas::{MARGIN, MORE, PictureCanvas};
use super::drawing::LabelArea;
use super::fold::{FoldedPart, by_urgency, order_by};
use super::item::{ItemTone, PictureItem, PictureRow, field, list, number};
use super::moments::{LABEL_MAX, TimelineArrow, TimelineMoment, moments, place};
use super::scale::range_text;
use super::text::{Font, number_text, spaced, text_of};
use crate::DrawnPoint;
use trace::Value;

/// The height of the line of times.
const TIMES: f64 = 25.0;

pub fn timeline(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    let rows = canvas.reader.rows(data)?;
    let arrows = canvas.reader.items(field(data, "arrows"));
    let arrows = read_arrows(&rows, arrows)?;
    let mut moments = moments(&rows, &arrows)?;
    describe(canvas, &rows, &arrows);
    let left = canvas.gutter(&rows);
    place(&mut moments, 2 * rows.len(), left, canvas.right);
    let heights = draw_rows(canvas, &rows, left, arrows.iter().any(|arrow| !arrow.item.label.is_empty()));
    draw_points(canvas, &rows, &arrows, &moments, &heights);
    draw_arrows(canvas, &arrows, &moments, &heights);
    draw_gaps(canvas, &moments, &heights, left);
    draw_times(canvas, &moments, &data.get("unit").map_or("ms".to_owned(), text_of));
    Ok(())
}

/// The label of a point gives way to an arrow that arrives from above.
fn draw_points(
    canvas: &mut PictureCanvas<'_>,
    rows: &[PictureRow<'_>],
    arrows: &[TimelineArrow<'_>],
    moments: &[TimelineMoment],
    heights: &[Option<f64>],
) {
    for (moment, x) in moments.iter().filter_map(|moment| Some((moment, moment.x?))) {
        for &(row, index) in &moment.points {
            let point = &rows[row].items[index];
            let Some(y) = heights[row] else { continue };
            let has_room = heights[row + 1..].iter().flatten().next().is_none_or(|next| next - y >= 45.0);
            let is_hit = moment.arrows.iter().any(|(arrow, end)| {
                let [from, to] = arrows[*arrow].ends;
                *end == 1 && to.0 == row && from.0 < row
            });
            let side = if is_hit && has_room && point.note.is_empty() { 16.0 } else { -16.0 };
            let label = Font::TAG.shorten(&point.label, LABEL_MAX);
            canvas.dot(&format!("{row} {}", moment.at), point, x, y);
            [side, -16.0].iter().any(|side| canvas.try_text(Font::TAG, x, y + side, &label));
            canvas.try_text(Font::ON_LINE, x, y + 15.0, &Font::SMALL.shorten(&point.note, LABEL_MAX));
        }
    }
}

/// Writes as many times as fit, from the right. The first one written has the unit.
fn draw_times(canvas: &mut PictureCanvas<'_>, moments: &[TimelineMoment], mut unit: &str) {
    let mut free = f64::MAX;
    let mut last = String::new();
    canvas.background("times");
    for (moment, x) in
        moments.iter().rev().filter(|moment| moment.step == 0).filter_map(|moment| Some((moment, moment.x?)))
    {
        let time = number_text(if moment.at < 100.0 {
            (moment.at * 10.0).round() / 10.0
        } else {
            moment.at.floor()
        });
        let text = Font::SMALL.shorten(&spaced(&time, unit), LABEL_MAX);
        let middle = canvas.inside(Font::SMALL, x, &text);
        let half = Font::SMALL.width(&text) / 2.0;
        if time != last
            && middle + half + 14.0 < free
            && canvas.try_text(Font::SMALL, middle, canvas.top + 19.0, &text)
        {
            canvas.line(
                "d-axis",
                &[DrawnPoint::new(x, canvas.top + 8.0), DrawnPoint::new(x, canvas.top + 12.0)],
            );
            free = middle - half;
            last = time;
            unit = "";
        }
    }
    canvas.top += if last.is_empty() { 0.0 } else { TIMES };
}

/// Leaves out the arrows from and to rows that aren't there, and those that have no time of arrival yet.
fn read_arrows<'a>(
    rows: &[PictureRow<'_>],
    all: Vec<PictureItem<'a>>,
) -> Result<Vec<TimelineArrow<'a>>, String> {
    let mut arrows = Vec::new();
    for arrow in all {
        let tail = list(field(arrow.value, "from"));
        let head = list(field(arrow.value, "to"));
        let ([from, sent], [to, arrived]) = (tail, head) else {
            return Err("an arrow needs \"from\" and \"to\" as [row, at]".to_owned());
        };
        let row = |name: &Value| {
            Some(text_of(name)).and_then(|name| rows.iter().position(|row| row.name.label == name))
        };
        let arrived = number(arrived).or(number(sent).filter(|_| arrow.tone == ItemTone::Bad));
        if let Some((start, end)) = row(from).zip(number(sent)).zip(row(to).zip(arrived)) {
            arrows.push(TimelineArrow { item: arrow, ends: [start, end] });
        }
    }
    Ok(arrows)
}

/// Returns the height of each row that is shown.
fn draw_rows(
    canvas: &mut PictureCanvas<'_>,
    rows: &[PictureRow<'_>],
    left: f64,
    has_labels: bool,
) -> Vec<Option<f64>> {
    let has_notes = rows.iter().flat_map(|row| &row.items).any(|point| !point.note.is_empty());
    let least = if has_notes { 46.0 } else { 37.0 };
    let room = canvas.bottom - canvas.top;
    // The times give way before rows are folded.
    let room = if rows.len() as f64 * least + TIMES <= room { room - TIMES } else { room };
    let parts = canvas.fold_rows(rows, room, &|_| least);
    let used: f64 =
        parts.iter().map(|part| if matches!(part, FoldedPart::Shown(_)) { least } else { MORE }).sum();
    let air =
        ((room - used) / (parts.len().max(2) - 1) as f64).clamp(0.0, if has_labels { 40.0 } else { 24.0 });
    canvas.drawing.spare =
        (air - if has_labels { 8.0 } else { 0.0 }).max(0.0) * (parts.len().max(1) - 1) as f64;
    let mut heights = vec![None; rows.len()];
    for (index, part) in parts.iter().enumerate() {
        canvas.top += if index > 0 { air } else { 0.0 };
        let FoldedPart::Shown(row) = *part else {
            canvas.more(part.range().len(), "row");
            continue;
        };
        let y = canvas.top + 23.0;
        canvas.row_name(&rows[row], left, y);
        canvas.background("row");
        canvas.line("d-axis", &[DrawnPoint::new(left, y), DrawnPoint::new(canvas.right, y)]);
        heights[row] = Some(y);
        canvas.top += least;
    }
    canvas.is_in_named_row = false;
    heights
}

fn draw_arrows(
    canvas: &mut PictureCanvas<'_>,
    arrows: &[TimelineArrow<'_>],
    moments: &[TimelineMoment],
    heights: &[Option<f64>],
) {
    let mut places = vec![[None; 2]; arrows.len()];
    for (moment, x) in moments.iter().filter_map(|moment| Some((moment, moment.x?))) {
        for &(arrow, end) in &moment.arrows {
            let row = arrows[arrow].ends[end].0;
            let has_point = moment.points.iter().any(|point| point.0 == row);
            places[arrow][end] = heights[row].map(|y| (DrawnPoint::new(x, y), has_point));
        }
    }
    let urgencies: Vec<u8> = arrows.iter().map(|arrow| arrow.item.urgency()).collect();
    let shown = by_urgency(&urgencies)
        .into_iter()
        .filter_map(|index| Some((index, places[index][0]?, places[index][1]?)));
    let shown: Vec<_> = shown.take(150).collect();
    for &(index, (from, _), (to, has_point)) in &shown {
        let TimelineArrow { item: arrow, ends: [start, end] } = &arrows[index];
        let key = format!("{} {} {}", start.0, start.1, end.0);
        let is_lost = arrow.tone == ItemTone::Bad;
        let short = if has_point { head_gap(canvas, from, to) } else { 0.0 };
        let tip = to.towards(from, if is_lost { 0.22 } else { short });
        let mut bend = from.towards(tip, 0.5);
        bend.y += if start.0 == end.0 { 26.0 } else { 0.0 };
        canvas.arrow(&key, arrow, [from, bend, tip], !is_lost);
        if is_lost {
            canvas.cross("d-cross", tip.x, tip.y, 4.0);
        }
        let others = shown.iter().filter(|other| other.0 != index).map(|(_, from, to)| [from.0, to.0]);
        canvas.arrow_label(
            &key,
            arrow,
            &label_places(arrow, [from, bend, to], start.0.abs_diff(end.0), &others.collect::<Vec<_>>()),
        );
    }
}

/// Returns the share of an arrow that is left out before its point, so that no label covers its head.
fn head_gap(canvas: &PictureCanvas<'_>, from: DrawnPoint, to: DrawnPoint) -> f64 {
    let length = from.distance(to).max(6.0);
    let is_clear = |gap: &f64| {
        let head = to.towards(from, (gap + 3.5) / length);
        !canvas.taken.iter().any(|label| label.overlaps(LabelArea::around(head.x, head.y, 8.0, 8.0)))
    };
    let mut gaps = (3..20).map(|step| f64::from(step) * 2.0).filter(|gap| *gap < length * 0.6);
    gaps.find(is_clear).unwrap_or(6.0) / length
}

/// Returns places in the spaces between the rows that an arrow crosses. Those that other arrows cross come last.
fn label_places(
    arrow: &PictureItem<'_>,
    [from, bend, to]: [DrawnPoint; 3],
    spaces: usize,
    others: &[[DrawnPoint; 2]],
) -> Vec<DrawnPoint> {
    let spaces = if arrow.label.is_empty() && arrow.note.is_empty() { 0 } else { spaces.clamp(1, 4) };
    let half = arrow.width(false) * 0.4;
    let parts = (0..spaces)
        .flat_map(|space| [0.42, 0.62, 0.26, 0.74].map(|part| (space as f64 + part) / spaces as f64));
    let places: Vec<DrawnPoint> =
        parts.map(|part| from.towards(bend, part).towards(bend.towards(to, part), part)).collect();
    let crossings = |index: usize| {
        let points = [-1.0, -0.5, 0.0, 0.5, 1.0]
            .map(|part| DrawnPoint::new(places[index].x + part * half, places[index].y));
        let covers_tip = (places[index].y - to.y).abs() < 15.0;
        f64::from(u8::from(covers_tip)) * 3.0
            + others
                .iter()
                .filter(|[from, to]| points.iter().any(|point| point.distance_to_segment(*from, *to) < 7.0))
                .count() as f64
    };
    order_by(places.len(), &crossings).into_iter().map(|index| places[index]).collect()
}

/// Writes "…" before each moment that follows hidden ones.
fn draw_gaps(canvas: &mut PictureCanvas<'_>, moments: &[TimelineMoment], heights: &[Option<f64>], left: f64) {
    let starts =
        (1..moments.len()).filter(|index| moments[index - 1].x.is_none() && moments[*index].x.is_some());
    for index in starts {
        let is_first = moments[..index].iter().all(|moment| moment.x.is_none());
        let x = if is_first { left.max(MARGIN) } else { (left + canvas.right) / 2.0 } + 8.0;
        canvas.background("hidden");
        heights.iter().flatten().for_each(|y| _ = canvas.try_text(Font::SMALL, x, y - 9.0, "…"));
    }
}

fn describe(canvas: &mut PictureCanvas<'_>, rows: &[PictureRow<'_>], arrows: &[TimelineArrow<'_>]) {
    for row in rows {
        canvas.describe(&row.name.describe(), &row.items, &|index| {
            spaced(&row.items[index].describe(), &range_text(&row.items[index]))
        });
    }
    if !arrows.is_empty() {
        let items: Vec<PictureItem<'_>> = arrows.iter().map(|arrow| arrow.item.clone()).collect();
        canvas.describe("arrows", &items, &|index| {
            let [from, to] = arrows[index]
                .ends
                .map(|(row, at)| format!("{} at {}", rows[row].name.label, number_text(at)));
            let lost = if items[index].tone == ItemTone::Bad { " is lost" } else { "" };
            spaced(&items[index].describe(), &format!("from {from} to {to}{lost}"))
        });
    }
}
