//! The kind `timeline`. Moments keep their order and get the room that their labels need. Only the room that is
//! left over follows their distance in time.

use super::canvas::{MARGIN, MORE, PictureCanvas};
use super::fold::{FoldedPart, by_urgency, order_by};
use super::item::{ItemTone, PictureItem, PictureRow, field, list, number};
use super::scale::range_text;
use super::text::{Font, number_text, spaced, text_of};
use crate::StagePoint;
use trace::Value;

const STEP: f64 = 13.0;
/// The height of the line of times.
const TIMES: f64 = 25.0;
const LABEL_MAX: f64 = 130.0;
/// The room for the "…" that stands for hidden moments.
const ELLIPSIS: f64 = 20.0;

/// One position on the horizontal axis.
#[derive(Default)]
struct TimelineMoment {
    at: f64,
    /// The row and the index of each point.
    points: Vec<(usize, usize)>,
    /// The lane and the width of each label. Lane `2 * row` is a row, and the next one is the space below that row.
    labels: Vec<(usize, f64)>,
    urgency: u8,
    x: Option<f64>,
}

/// The row and the time of both ends of each arrow.
type ArrowEnds = Vec<[(usize, f64); 2]>;

pub fn timeline(canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
    let (rows, arrows) = (canvas.reader.rows(data)?, canvas.reader.items(field(data, "arrows")));
    let (arrows, ends) = read_arrows(&rows, arrows)?;
    let mut moments = moments(&rows, &arrows, &ends)?;
    describe(canvas, &rows, &arrows, &ends);
    let left = canvas.gutter(&rows);
    place(&mut moments, 2 * rows.len(), left, canvas.right);
    let heights = draw_rows(canvas, &rows, left, arrows.iter().any(|arrow| !arrow.label.is_empty()));
    draw_points(canvas, &rows, &ends, &moments, &heights);
    draw_arrows(canvas, &arrows, &ends, &moments, &heights);
    draw_gaps(canvas, &moments, &heights, left);
    draw_times(canvas, &moments, &data.get("unit").map_or("ms".to_owned(), text_of));
    Ok(())
}

/// The label of a point gives way to an arrow that arrives from above.
fn draw_points(
    canvas: &mut PictureCanvas<'_>,
    rows: &[PictureRow<'_>],
    ends: &ArrowEnds,
    moments: &[TimelineMoment],
    heights: &[Option<f64>],
) {
    for (moment, x) in moments.iter().filter_map(|moment| Some((moment, moment.x?))) {
        for &(row, index) in &moment.points {
            let (point, Some(y)) = (&rows[row].items[index], heights[row]) else { continue };
            let has_room = heights[row + 1..].iter().flatten().next().is_none_or(|next| next - y >= 45.0);
            let is_hit = ends.iter().rev().any(|[from, to]| *to == (row, moment.at) && from.0 < row);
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
    let (mut free, mut last) = (f64::MAX, String::new());
    canvas.background("times");
    for (moment, x) in moments.iter().rev().filter_map(|moment| Some((moment, moment.x?))) {
        let time = number_text(if moment.at < 100.0 {
            (moment.at * 10.0).round() / 10.0
        } else {
            moment.at.floor()
        });
        let text = Font::SMALL.shorten(&spaced(&time, unit), LABEL_MAX);
        let (middle, half) = (canvas.inside(Font::SMALL, x, &text), Font::SMALL.width(&text) / 2.0);
        if time != last
            && middle + half + 14.0 < free
            && canvas.try_text(Font::SMALL, middle, canvas.top + 19.0, &text)
        {
            canvas.line("d-axis", &[(x, canvas.top + 8.0), (x, canvas.top + 12.0)]);
            (free, last, unit) = (middle - half, time, "");
        }
    }
    canvas.top += if moments.is_empty() { 0.0 } else { TIMES };
}

/// Leaves out the arrows from and to rows that aren't there, and those that have no time of arrival yet.
fn read_arrows<'a>(
    rows: &[PictureRow<'_>],
    all: Vec<PictureItem<'a>>,
) -> Result<(Vec<PictureItem<'a>>, ArrowEnds), String> {
    let (mut arrows, mut ends) = (Vec::new(), Vec::new());
    for arrow in all {
        let ([from, sent], [to, arrived]) =
            (list(field(arrow.value, "from")), list(field(arrow.value, "to")))
        else {
            return Err("an arrow needs \"from\" and \"to\" as [row, at]".to_owned());
        };
        let row = |name: &Value| {
            Some(text_of(name)).and_then(|name| rows.iter().position(|row| row.name.label == name))
        };
        let arrived = number(arrived).or(number(sent).filter(|_| arrow.tone == ItemTone::Bad));
        if let Some((start, end)) = row(from).zip(number(sent)).zip(row(to).zip(arrived)) {
            ends.push([start, end]);
            arrows.push(arrow);
        }
    }
    Ok((arrows, ends))
}

/// Points of different rows share a moment if they have the same time. Two points of one row never do.
fn moments(
    rows: &[PictureRow<'_>],
    arrows: &[PictureItem<'_>],
    ends: &ArrowEnds,
) -> Result<Vec<TimelineMoment>, String> {
    let mut marks = Vec::new();
    for (row, index, point) in rows
        .iter()
        .enumerate()
        .flat_map(|(row, own)| own.items.iter().enumerate().map(move |(index, point)| (row, index, point)))
    {
        let width = Font::TAG.width(&point.label).max(Font::SMALL.width(&point.note));
        marks.push((
            point.number("at")?,
            Some((row, index)),
            (2 * row, width.min(LABEL_MAX)),
            point.urgency(),
        ));
    }
    for (arrow, [from, to]) in arrows.iter().zip(ends) {
        let lane = if to.0 < from.0 { 2 * from.0 - 1 } else { 2 * from.0 + 1 };
        let width = Font::SMALL.width(&spaced(&arrow.label, &arrow.note)).min(150.0);
        let urgency = if arrow.tone == ItemTone::Marked { arrow.urgency() } else { 0 };
        marks.extend([(from.1, None, (lane, width), 0), (to.1, None, (lane, 0.0), urgency)]);
    }
    let mut moments: Vec<TimelineMoment> = Vec::new();
    for (at, point, label, urgency) in
        order_by(marks.len(), &|index| marks[index].0).into_iter().map(|index| marks[index])
    {
        let has_row = |moment: &TimelineMoment| {
            point.zip(moment.points.last()).is_some_and(|(point, last)| point.0 == last.0)
        };
        let mut moment = moments.pop_if(|last| last.at == at && !has_row(last)).unwrap_or_default();
        (moment.at, moment.urgency) = (at, moment.urgency.max(urgency));
        moment.points.extend(point);
        moment.labels.extend(Some(label).filter(|label| label.1 > 0.0));
        moments.push(moment);
    }
    Ok(moments)
}

/// Shows the latest moments. If an urgent one is older than those, it and the moments before it get half of the room.
fn place(moments: &mut [TimelineMoment], lanes: usize, left: f64, right: f64) {
    let first = place_latest(moments, lanes, left, right);
    let older = (0..first).filter(|index| moments[*index].urgency >= PictureItem::MARKED);
    let most_shown = moments[first..].iter().map(|moment| moment.urgency).max().unwrap_or(0);
    if let Some(urgent) =
        older.max_by_key(|index| moments[*index].urgency).filter(|index| moments[*index].urgency > most_shown)
    {
        let middle = (left + right) / 2.0;
        let (before, after) = moments.split_at_mut(urgent + 1);
        place_latest(before, lanes, left, middle);
        place_latest(after, lanes, middle, right);
    }
}

/// Places moments from the right until the room is full, and returns the index of the first one that is shown.
fn place_latest(moments: &mut [TimelineMoment], lanes: usize, left: f64, right: f64) -> usize {
    moments.iter_mut().for_each(|moment| moment.x = None);
    let (mut free, mut x, mut edge, mut first) =
        (vec![right + 4.0; lanes], right + STEP - 8.0, right, moments.len());
    for (index, moment) in moments.iter_mut().enumerate().rev() {
        x = moment.labels.iter().fold(x - STEP, |x, (lane, width)| x.min(free[*lane] - width / 2.0));
        let reach =
            moment.labels.iter().fold(edge.min(x - 8.0), |edge, (_, width)| edge.min(x - width / 2.0));
        if reach < left + if index > 0 { ELLIPSIS } else { 0.0 } && first < index + 2 && edge < right {
            break;
        }
        moment.labels.iter().for_each(|(lane, width)| free[*lane] = free[*lane].min(x - width / 2.0 - 8.0));
        (moment.x, edge, first) = (Some(x), reach, index);
    }
    let spare = (edge - left - if first > 0 { ELLIPSIS } else { 0.0 }).max(0.0);
    let (start, end) =
        (moments.get(first).map_or(0.0, |moment| moment.at), moments.last().map_or(0.0, |moment| moment.at));
    let count = (moments.len() - first).max(2) as f64 - 1.0;
    for (index, moment) in moments[first..].iter_mut().enumerate() {
        let by_order = index as f64 / count;
        let by_time = if end > start { (moment.at - start) / (end - start) } else { by_order };
        moment.x = moment.x.map(|x| x - spare * (1.0 - 0.7 * by_time - 0.3 * by_order));
    }
    first
}

/// Returns the height of each row that is shown.
fn draw_rows(
    canvas: &mut PictureCanvas<'_>,
    rows: &[PictureRow<'_>],
    left: f64,
    has_labels: bool,
) -> Vec<Option<f64>> {
    let has_notes = rows.iter().flat_map(|row| &row.items).any(|point| !point.note.is_empty());
    let (least, room) = (if has_notes { 46.0 } else { 37.0 }, canvas.bottom - canvas.top - TIMES);
    let parts = PictureCanvas::fold_rows(rows, room, &|_| least);
    let used: f64 =
        parts.iter().map(|part| if matches!(part, FoldedPart::Shown(_)) { least } else { MORE }).sum();
    let air =
        ((room - used) / (parts.len().max(2) - 1) as f64).clamp(0.0, if has_labels { 40.0 } else { 24.0 });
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
        canvas.line("d-axis", &[(left, y), (canvas.right, y)]);
        (heights[row], canvas.top) = (Some(y), canvas.top + least);
    }
    heights
}

fn draw_arrows(
    canvas: &mut PictureCanvas<'_>,
    arrows: &[PictureItem<'_>],
    ends: &ArrowEnds,
    moments: &[TimelineMoment],
    heights: &[Option<f64>],
) {
    let place = |(row, at): (usize, f64)| {
        let same = moments[moments.partition_point(|moment| moment.at < at)..]
            .iter()
            .take_while(|moment| moment.at == at);
        let has_point = |moment: &&TimelineMoment| moment.points.iter().any(|point| point.0 == row);
        let with_point = same.clone().find(has_point);
        Some((StagePoint::new(with_point.or(same.last())?.x?, heights[row]?), with_point.is_some()))
    };
    let urgencies: Vec<u8> = arrows.iter().map(PictureItem::urgency).collect();
    let shown = by_urgency(&urgencies)
        .into_iter()
        .filter_map(|index| Some((index, place(ends[index][0])?, place(ends[index][1])?)));
    for (index, (from, _), (to, has_point)) in shown.take(150) {
        let (arrow, [start, end]) = (&arrows[index], ends[index]);
        let (key, is_lost) = (format!("{} {} {}", start.0, start.1, end.0), arrow.tone == ItemTone::Bad);
        let short = if has_point { 6.0 / from.distance(to).max(6.0) } else { 0.0 };
        let tip = to.towards(from, if is_lost { 0.22 } else { short });
        let mut bend = from.towards(tip, 0.5);
        bend.y += if start.0 == end.0 { 26.0 } else { 0.0 };
        canvas.arrow(&key, arrow, [from, bend, tip], !is_lost);
        if is_lost {
            canvas.cross("d-cross", tip.x, tip.y, 4.0);
        }
        let crossed = start.0.abs_diff(end.0).clamp(1, 4);
        let parts = (0..crossed)
            .flat_map(|space| [0.42, 0.62, 0.24].map(|part| (space as f64 + part) / crossed as f64));
        let places: Vec<StagePoint> =
            parts.map(|part| from.towards(bend, part).towards(bend.towards(to, part), part)).collect();
        canvas.arrow_label(&key, arrow, &places);
    }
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

fn describe(
    canvas: &mut PictureCanvas<'_>,
    rows: &[PictureRow<'_>],
    arrows: &[PictureItem<'_>],
    ends: &ArrowEnds,
) {
    for row in rows {
        canvas.describe(&row.name.describe(), &row.items, &|index| {
            spaced(&row.items[index].describe(), &range_text(&row.items[index]))
        });
    }
    if !arrows.is_empty() {
        canvas.describe("arrows", arrows, &|index| {
            let [from, to] =
                ends[index].map(|(row, at)| format!("{} at {}", rows[row].name.label, number_text(at)));
            let lost = if arrows[index].tone == ItemTone::Bad { " is lost" } else { "" };
            spaced(&arrows[index].describe(), &format!("from {from} to {to}{lost}"))
        });
    }
}
