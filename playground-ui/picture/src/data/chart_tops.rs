//! Decides how far the axis of a chart's amounts goes. An axis that followed the data would make 1 look as large as 25.

use super::canvas::PictureCanvas;
use super::chart::amount;
use super::fold::largest;
use super::item::{field, list, number, pairs};
use super::merge::{list_mut, set};
use super::scale::{AxisKind, NumberScale};
use super::text::{number_text, text_of};
use crate::DrawnInterval;
use trace::Value;

/// The author's field. The axis ends there, whatever the numbers are.
const FIXED_TOP: &str = "max";
/// The axis goes at least this far.
const LEAST_TOP: &str = "reach";
/// A title that changes with the data would add a chart at each change.
const CHARTS_MAX: usize = 24;

/// The highest amount of each chart, by its title.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ChartTops(pub Vec<(String, f64)>);

impl ChartTops {
    /// Raises the tops to the amounts of these pictures.
    pub fn raise(&mut self, data: &Value) {
        for picture in list(data) {
            self.raise_one(picture);
        }
    }

    /// Raises the tops, and makes the axes of these pictures reach them.
    pub fn hold(&mut self, data: &mut Value) {
        for picture in list_mut(data) {
            if let Some(top) = self.raise_one(picture) {
                set(picture, LEAST_TOP, Value::Float(top));
            }
        }
    }

    fn raise_one(&mut self, picture: &Value) -> Option<f64> {
        if field(picture, "kind").as_text() != Some("chart") {
            return None;
        }
        let title = text_of(field(picture, "title"));
        let index = self.0.iter().position(|(known, _)| *known == title).unwrap_or(self.0.len());
        if index == self.0.len() && index < CHARTS_MAX {
            self.0.push((title, 0.0));
        }
        let (_, top) = self.0.get_mut(index)?;
        for name in ["values", "bars", "series"] {
            for (_, entry) in pairs(picture, name).unwrap_or_default() {
                for point in list(entry.get("points").unwrap_or(entry)) {
                    *top = top.max(list(point).last().and_then(amount).unwrap_or(0.0));
                }
            }
        }
        Some(*top)
    }
}

pub struct AmountAxis {
    pub scale: NumberScale,
    pub is_fixed: bool,
    /// This is empty unless a fixed axis is too short for a number.
    pub warning: String,
}

impl AmountAxis {
    /// Covers 0 and the `numbers`, or else the `span`. Fails if the chart's fixed top is no positive number.
    pub fn new(
        canvas: &mut PictureCanvas<'_>,
        data: &Value,
        mut numbers: Vec<f64>,
        span: &Value,
    ) -> Result<Self, String> {
        let highest = largest(numbers.iter().copied());
        let fixed = number(field(data, FIXED_TOP)).filter(|top| *top > 0.0);
        if fixed.is_none() && *field(data, FIXED_TOP) != Value::Null {
            return Err(format!("\"{FIXED_TOP}\" must be a number above 0"));
        }
        numbers.push(0.0);
        numbers.push(fixed.or(number(field(data, LEAST_TOP))).unwrap_or(0.0));
        let mut scale = canvas.reader.scale(AxisKind::Amounts, &numbers, span, DrawnInterval::new(0.0, 1.0));
        scale.high = fixed.filter(|top| *top > scale.low).unwrap_or(scale.high);
        let is_cut_off = fixed.is_some_and(|top| highest > top);
        let warning =
            if is_cut_off { format!("off the scale: {}", number_text(highest)) } else { String::new() };
        Ok(Self { scale, is_fixed: fixed.is_some(), warning })
    }
}
