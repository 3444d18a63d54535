//! An axis of numbers, with the ticks and bands that charts and intervals share.

use super::canvas::{PaintLayer, PictureCanvas};
use super::drawing::LabelArea;
use super::item::{PictureItem, PictureReader, field, list, number};
use super::text::{Font, number_text, spaced};
use crate::{DrawnInterval, DrawnPoint};
use trace::Value;

/// The height of a horizontal axis with its labels.
pub const AXIS: f64 = 20.0;
/// The ticks of a horizontal axis are at least this far apart.
pub const TICK_DISTANCE: f64 = 64.0;

#[derive(Clone, Copy)]
pub struct NumberScale {
    pub low: f64,
    pub high: f64,
    /// The coordinates of `low` and `high`.
    pub ends: DrawnInterval,
    is_whole: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AxisKind {
    Positions,
    Amounts,
}

/// The numbers that one axis of a picture needs.
#[derive(Debug, Clone, PartialEq)]
pub struct AxisExtent {
    title: String,
    kind: AxisKind,
    ends: [f64; 2],
}

impl PictureReader {
    /// Like [`NumberScale::new`], but also covers the same axis of the picture beside this one. So equal lengths mean equal numbers.
    pub fn scale(
        &mut self,
        kind: AxisKind,
        numbers: &[f64],
        span: &Value,
        ends: DrawnInterval,
    ) -> NumberScale {
        let mut scale = NumberScale::new(numbers, span, ends);
        let has_extent = numbers.iter().any(|number| *number != 0.0);
        if has_extent {
            self.axes.push(AxisExtent { title: self.title.clone(), kind, ends: [scale.low, scale.high] });
        }
        // The titles of a pair can differ, for example in the name of the leader.
        let similar = || self.axes_beside.iter().filter(|other| other.kind == kind);
        let is_only_title = similar().all(|one| similar().all(|other| one.title == other.title));
        if let Some(AxisExtent { ends: [low, high], .. }) =
            similar().find(|other| is_only_title || other.title == self.title)
        {
            scale.low = if has_extent { scale.low.min(*low) } else { *low };
            scale.high = if has_extent { scale.high.max(*high) } else { *high };
        }
        scale
    }
}

pub struct ScaleTick {
    pub number: f64,
    pub text: String,
}

/// A line across an axis at a number, such as a capacity.
pub struct LimitLine {
    pub name: String,
    /// The position as the data spells it.
    pub text: String,
    pub at: f64,
}

impl NumberScale {
    /// Covers the `span` if there is one, or else the numbers. It starts at 0 if that costs little room.
    pub fn new(numbers: &[f64], span: &Value, ends: DrawnInterval) -> Self {
        let span: Vec<f64> = list(span).iter().filter_map(number).collect();
        let covered = if span.len() > 1 { &span } else { numbers };
        let low = covered.iter().copied().reduce(f64::min).unwrap_or(0.0);
        let high = covered.iter().copied().fold(low, f64::max);
        let low = if span.len() < 2 && low > 0.0 && (low < high / 5.0 || low == high) { 0.0 } else { low };
        let high = if high - low > 1e-9 { high } else { low + (low.abs() * 1e-6).max(1.0) };
        Self { low, high, ends, is_whole: numbers.iter().all(|number| number.fract() == 0.0) }
    }

    pub fn at(&self, number: f64) -> f64 {
        self.ends.at(((number - self.low) / (self.high - self.low)).clamp(0.0, 1.0))
    }

    /// Returns round numbers that are at least `distance` apart in the picture, with their texts.
    pub fn ticks(&self, distance: f64) -> Vec<ScaleTick> {
        let least = (self.high - self.low) / (self.ends.length().abs() / distance).max(2.0);
        let mut step = if self.is_whole { 1.0 } else { 1e-9 };
        let mut factors = [2.0, 2.5, 2.0];
        while step < least * 0.999 {
            step *= factors[0];
            factors.rotate_left(1);
        }
        let first = (self.low / step - 1e-6).ceil();
        let numbers = (0..40).map(|index| (first + f64::from(index)) * step);
        let text = |number: f64| match [(1e9, "G"), (1e6, "M")].iter().find(|(size, _)| step * 10.0 >= *size)
        {
            Some((size, suffix)) if number != 0.0 => number_text(number / size) + suffix,
            _ => number_text(number),
        };
        numbers
            .take_while(|number| *number <= self.high + step * 1e-6)
            .map(|number| ScaleTick { number, text: text(number) })
            .collect()
    }

    /// Draws a horizontal axis at the canvas's `top`. The last tick has the unit, and the two ends are labelled first.
    pub fn draw(&self, canvas: &mut PictureCanvas<'_>, ticks: &[ScaleTick], unit: &str) {
        let y = canvas.top;
        canvas.background("axis");
        canvas.line("d-axis", &[DrawnPoint::new(self.ends.from, y), DrawnPoint::new(self.ends.to, y)]);
        for index in (0..ticks.len()).map(|index| (index + ticks.len() - 1) % ticks.len()) {
            let x = self.at(ticks[index].number);
            let unit = if index + 1 == ticks.len() { unit } else { "" };
            let text = Font::SMALL.shorten(&spaced(&ticks[index].text, unit), 130.0);
            let middle = canvas.inside(Font::SMALL, x, &text);
            if canvas.is_free(Font::SMALL.area(&text, middle, y + 13.0).grown(1.0)) {
                canvas.text(Font::SMALL, middle, y + 13.0, &text);
                canvas.line("d-axis", &[DrawnPoint::new(x, y), DrawnPoint::new(x, y + 4.0)]);
            }
        }
        canvas.top += AXIS;
    }

    /// Shades the `bands` from `top` down to the canvas's `top`. A band without an end goes on.
    pub fn draw_bands(&self, canvas: &mut PictureCanvas<'_>, data: &Value, top: f64) -> Result<(), String> {
        for band in canvas.reader.items(field(data, "bands")).iter().rev().take(40) {
            let from = band.number("from")?;
            let to = band.number("to").unwrap_or(self.high);
            let area = LabelArea::new(self.at(from), top, self.at(to) - self.at(from), canvas.top - top);
            canvas.drawing.lines.push(spaced(&band.describe(), &range_text(band)));
            if area.width > 0.0 {
                canvas.group(PaintLayer::Back, " band", &format!("d-shade {}", band.class()), 0.0, 0.0);
                canvas.rectangle("d-band", area, 0.0);
                let text = Font::SMALL.shorten(&band.label, area.width.max(110.0));
                canvas.try_text(
                    Font::INSIDE,
                    canvas.inside(Font::SMALL, area.middle().x, &text),
                    top + 8.0,
                    &text,
                );
            }
        }
        Ok(())
    }
}

/// Returns "from 3 to 7", or "at 3".
pub fn range_text(item: &PictureItem<'_>) -> String {
    let text = |name| super::text::text_of(field(item.value, name));
    match (text("from"), text("to")) {
        (from, to) if from.is_empty() && to.is_empty() => {
            item.value.get("at").map_or(from, |_| format!("at {}", text("at")))
        }
        (from, to) if to.is_empty() => format!("from {from}"),
        (from, to) if from.is_empty() => format!("up to {to}"),
        (from, to) => format!("from {from} to {to}"),
    }
}
