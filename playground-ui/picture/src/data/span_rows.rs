//! Rows of boxes along one axis, which ranges, intervals and horizontal bars share. Boxes that would overlap get lanes
//! of their own.

use super::canvas::{MARGIN, PADDING, PaintLayer, PictureCanvas, STACKED};
use super::drawing::LabelArea;
use super::fold::{FoldedPart, by_urgency, most_urgent, order_by};
use super::item::{PictureItem, PictureRow, field, list};
use super::scale::{AXIS, LimitLine, NumberScale};
use super::text::{Font, spaced, text_of};
use crate::{DrawnInterval, DrawnPoint};
use trace::Value;

const LANE_GAP: f64 = 4.0;
const ROW_GAP: f64 = 4.0;
const BARS_MAX: usize = 120;
const BESIDE_MAX: f64 = 170.0;

/// An item with the coordinates of its ends.
pub struct AxisBar {
    pub item: usize,
    pub from: f64,
    pub to: f64,
    pub is_point: bool,
}

/// One way to stack the bars of a row.
#[derive(Clone, Copy)]
struct LanePlan {
    height: f64,
    lanes_max: usize,
    /// Whether a label beside a bar takes room in its lane. Otherwise it is shown only where there happens to be room.
    has_labels: bool,
}

#[derive(Clone)]
struct StackedBar<'a> {
    bar: &'a AxisBar,
    /// The part of the lane that the bar takes.
    stretch: DrawnInterval,
}

struct RowLanes<'a> {
    lanes: Vec<Vec<StackedBar<'a>>>,
    hidden: usize,
}

struct StackedRows<'a> {
    plan: LanePlan,
    lanes: Vec<RowLanes<'a>>,
}

/// The top of a vertical line, below its name.
struct LineStart<'a> {
    name: &'a str,
    x: f64,
    y: f64,
}

pub struct AxisRows<'a> {
    pub rows: &'a [PictureRow<'a>],
    pub bars: &'a [Vec<AxisBar>],
    pub scale: NumberScale,

    pub lines: &'a [LimitLine],
    pub has_labels: bool,
}

impl AxisRows<'_> {
    /// Leaves room for the axis.
    pub fn draw(&self, canvas: &mut PictureCanvas<'_>, data: &Value) -> Result<(), String> {
        let top = canvas.top;
        let left = self.scale.ends.from - 4.0;
        let has_bands = !list(field(data, "bands")).is_empty();
        let tiers = self.draw_line_names(canvas, top + if has_bands { 16.0 } else { 0.0 });
        let room = canvas.bottom - canvas.top - AXIS;
        let StackedRows { plan, lanes } = self.plan(room);
        let height = |row: usize| self.row_height(row, &lanes[row], plan);
        let air =
            ((room - (0..lanes.len()).map(height).sum::<f64>()) / lanes.len().max(1) as f64).clamp(0.0, 8.0);
        let low = LanePlan { height: if plan.height == STACKED { STACKED } else { 18.0 }, ..plan };
        canvas.drawing.spare =
            (0..lanes.len()).map(|row| height(row) + air - self.row_height(row, &lanes[row], low)).sum();
        for part in canvas.fold_rows(self.rows, room, &height) {
            let FoldedPart::Shown(row) = part else {
                canvas.more(part.range().len(), "row");
                continue;
            };
            let y = canvas.top + air / 2.0;
            canvas.top += height(row) + air;
            let height = height(row) - ROW_GAP - self.footer(&lanes[row]);
            canvas.row_name(&self.rows[row], left, y + height / 2.0);
            canvas.taken.push(LabelArea::new(0.0, y, left - 6.0, height));
            self.draw_row(canvas, row, &lanes[row], plan, y);
            if lanes.iter().any(|row| row.lanes.len() > 1) && row + 1 < lanes.len() {
                canvas.background("rule");
                canvas.line(
                    "d-rule",
                    &[
                        DrawnPoint::new(MARGIN, canvas.top - 2.0),
                        DrawnPoint::new(canvas.right, canvas.top - 2.0),
                    ],
                );
            }
        }
        tiers.into_iter().for_each(|LineStart { name, x, y }| draw_line(canvas, name, x, y));
        self.scale.draw_bands(canvas, data, top)
    }

    /// Writes the names of the lines in up to two tiers, and returns where each line starts.
    fn draw_line_names(&self, canvas: &mut PictureCanvas<'_>, top: f64) -> Vec<LineStart<'_>> {
        let mut starts = Vec::new();
        canvas.top = top;
        for LimitLine { name, text, at } in self.lines.iter().take(24) {
            canvas.drawing.lines.push(format!("{name} at {text}"));
            if (self.scale.low..=self.scale.high).contains(at) {
                let x = self.scale.at(*at);
                let label = Font::ON_LINE.shorten(name, 150.0);
                canvas.group(PaintLayer::Front, name, "d-link d-plain", x, top);
                let middle = canvas.inside(Font::ON_LINE, x, &label);
                let y = [top + 6.0, top + 20.0]
                    .into_iter()
                    .find(|y| canvas.try_text(Font::ON_LINE, middle, *y, &label));
                starts.push(LineStart { name, x, y: y.unwrap_or(top + 20.0) + 8.0 });
                canvas.top = canvas.top.max(y.unwrap_or(top) + 13.0);
            }
        }
        starts
    }

    /// Returns the most generous plan that fits.
    fn plan(&self, room: f64) -> StackedRows<'_> {
        let has_notes = self.rows.iter().flat_map(|row| &row.items).any(|item| !item.note.is_empty());
        let plans =
            [(STACKED, 3), (26.0, 4), (18.0, 4), (26.0, 12), (18.0, 12), (18.0, 6), (18.0, 3), (18.0, 2)];
        let stack = |plan| (0..self.rows.len()).map(|row| self.stack(row, plan)).collect::<Vec<_>>();
        for (index, (height, lanes_max)) in plans.into_iter().enumerate().skip(usize::from(!has_notes)) {
            let plan = LanePlan { height, lanes_max, has_labels: self.has_labels && index < 3 };
            let rows = stack(plan);
            let total: f64 =
                rows.iter().enumerate().map(|(row, lanes)| self.row_height(row, lanes, plan)).sum();
            if total <= room && (index > 2 || rows.iter().all(|row| row.hidden == 0)) {
                return StackedRows { plan, lanes: rows };
            }
        }
        let plan = LanePlan { height: 18.0, lanes_max: 1, has_labels: false };
        StackedRows { plan, lanes: stack(plan) }
    }

    fn stack(&self, row: usize, plan: LanePlan) -> RowLanes<'_> {
        let bars = &self.bars[row];
        let items = &self.rows[row].items;
        let urgency = |(index, bar): (usize, &AxisBar)| {
            items[bar.item].urgency().max(u8::from(index + 1 == bars.len()))
        };
        let urgencies: Vec<u8> = bars.iter().enumerate().map(urgency).collect();
        let stack_in = |order: Vec<usize>| {
            let mut row = RowLanes { lanes: Vec::new(), hidden: bars.len() };
            for bar in order.into_iter().map(|index| &bars[index]) {
                let stretch = self.stretch(bar, &items[bar.item], plan);
                let is_free = |lane: &Vec<StackedBar<'_>>| {
                    lane.iter()
                        .rev()
                        .all(|other| other.stretch.to <= stretch.from || stretch.to <= other.stretch.from)
                };
                let lane = row.lanes.iter().position(is_free).unwrap_or(row.lanes.len());
                if lane < plan.lanes_max {
                    row.lanes.resize(row.lanes.len().max(lane + 1), Vec::new());
                    row.lanes[lane].push(StackedBar { bar, stretch });
                    row.hidden -= 1;
                }
            }
            row
        };
        // Stacking from the left keeps bars in their lanes while marks come and go.
        let kept = most_urgent(&urgencies, BARS_MAX);
        let from_left = stack_in(
            order_by(kept.len(), &|index| bars[kept[index]].from).iter().map(|index| kept[*index]).collect(),
        );
        if from_left.hidden + kept.len() == bars.len() {
            return from_left;
        }
        stack_in(by_urgency(&urgencies).into_iter().take(BARS_MAX).collect())
    }

    fn stretch(&self, bar: &AxisBar, item: &PictureItem<'_>, plan: LanePlan) -> DrawnInterval {
        let area = bar.area(0.0, plan.height);
        let beside = bar.beside(item, plan.height);
        if !plan.has_labels || beside.is_empty() {
            return if bar.is_point {
                DrawnInterval::new(bar.from - 2.0, bar.to + 2.0)
            } else {
                DrawnInterval::new(bar.from + 0.01, bar.to.max(bar.from + 1.0) - 0.01)
            };
        }
        let width = Font::BESIDE.width(&beside) + 9.0;
        match area.right() + width <= self.scale.ends.to + MARGIN {
            true => DrawnInterval::new(bar.from.min(area.x + 1.0) + 0.01, area.right() + width),
            false => DrawnInterval::new(area.x - width, area.right()),
        }
    }

    fn footer(&self, lanes: &RowLanes<'_>) -> f64 {
        if lanes.hidden > 0 { 13.0 } else { 0.0 }
    }

    fn row_height(&self, row: usize, lanes: &RowLanes<'_>, plan: LanePlan) -> f64 {
        let least = if self.rows[row].name.note.is_empty() { 18.0 } else { 26.0 };
        let empty = if lanes.lanes.is_empty() { plan.height.min(26.0) } else { 0.0 };
        (lanes.height(plan) - LANE_GAP).max(least).max(empty) + ROW_GAP + self.footer(lanes)
    }

    fn draw_row(
        &self,
        canvas: &mut PictureCanvas<'_>,
        index: usize,
        lanes: &RowLanes<'_>,
        plan: LanePlan,
        top: f64,
    ) {
        let row = &self.rows[index];
        let height = self.row_height(index, lanes, plan) - ROW_GAP - self.footer(lanes);
        let mut y = top + (height - lanes.height(plan) + LANE_GAP) / 2.0;
        let mut placed = Vec::new();
        for lane in &lanes.lanes {
            placed.extend(
                lane.iter().map(|StackedBar { bar, .. }| (*bar, bar.area(y, lane_height(lane, plan)))),
            );
            y += lane_height(lane, plan) + LANE_GAP;
        }
        canvas.taken.extend(placed.iter().map(|(_, area)| *area));
        for (bar, area) in placed {
            let item = &row.items[bar.item];
            let key = match item.value.get("id") {
                Some(_) => item.id(),
                None => format!("{}\t{}", row.name.label, text_of(field(item.value, "from"))),
            };
            bar.draw(canvas, &key, item, area);
        }
        if lanes.hidden > 0 {
            canvas.background("hidden");
            canvas.text(Font::SMALL_END, canvas.right, top + height + 8.0, &format!("+{}", lanes.hidden));
        }
    }
}

/// Draws a vertical line over the bars, with a gap wherever it would cross a label.
fn draw_line(canvas: &mut PictureCanvas<'_>, name: &str, x: f64, mut y: f64) {
    let areas = canvas.drawing.labels().into_iter().map(|label| label.area.grown(1.0));
    let gaps: Vec<LabelArea> = areas.filter(|area| area.x < x && x < area.right()).collect();
    let mut outline = String::new();
    canvas.group(PaintLayer::Front, &format!("line {name}"), "", x, 0.0);
    let gaps = order_by(gaps.len(), &|index| gaps[index].y)
        .into_iter()
        .map(|index| (gaps[index].y, gaps[index].bottom()));
    for (start, end) in gaps.chain([(canvas.top, canvas.top)]) {
        if start > y {
            let [from, to] = [y, start].map(|y| canvas.point(DrawnPoint::new(x, y)));
            outline += &format!("M{from}L{to}");
        }
        y = y.max(end);
    }
    canvas.path("d-limit-back", outline.clone());
    canvas.path("d-limit", outline);
}

fn lane_height(lane: &[StackedBar<'_>], plan: LanePlan) -> f64 {
    if lane.iter().all(|StackedBar { bar, .. }| bar.is_point) { 13.0 } else { plan.height }
}

impl RowLanes<'_> {
    fn height(&self, plan: LanePlan) -> f64 {
        self.lanes.iter().map(|lane| lane_height(lane, plan) + LANE_GAP).sum()
    }
}

impl AxisBar {
    fn area(&self, y: f64, height: f64) -> LabelArea {
        let width = if self.is_point { 14.0 } else { (self.to - self.from - 2.0).max(3.0) };
        LabelArea::new((self.from + self.to - width) / 2.0, y, width, height)
    }

    /// Returns the part of the item's text that doesn't fit into the bar.
    fn beside(&self, item: &PictureItem<'_>, height: f64) -> String {
        let room = if self.is_point { -1.0 } else { self.area(0.0, height).width - PADDING + 2.0 };
        let text = match item.width(height >= STACKED && !item.label.is_empty()) <= room {
            true => String::new(),
            false if item.note.is_empty() && Font::TIGHT.width(&item.label) <= room + 2.0 => String::new(),
            false if Font::LABEL.width(&item.label) <= room && height < STACKED => item.note.clone(),
            false => spaced(&item.label, &item.note),
        };
        Font::BESIDE.shorten(&text, BESIDE_MAX)
    }

    fn draw(&self, canvas: &mut PictureCanvas<'_>, key: &str, item: &PictureItem<'_>, area: LabelArea) {
        let beside = self.beside(item, area.height);
        let y = area.middle().y;
        if self.is_point {
            canvas.dot(key, item, self.from, y);
        } else {
            canvas.item_group(key, item, "", area.x, area.y);
            canvas.item_box(item, area, 3.0);
        }
        let is_beside = !beside.is_empty()
            && (canvas.try_text(Font::BESIDE, area.right() + 5.0, y, &beside)
                || canvas.try_text(Font::BESIDE_END, area.x - 5.0, y, &beside));
        if !self.is_point && (!is_beside || beside == item.note) && (beside.is_empty() || area.width > 16.0) {
            canvas.item_text(item, area);
        }
    }
}
