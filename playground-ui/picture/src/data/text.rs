//! Measures text without a browser.

use super::drawing::Area;

/// The classes of a text.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Font(pub &'static str);

impl Font {
    pub fn area(self, text: &str, x: f64, baseline: f64) -> Area {
        let width = text.chars().count() as f64 * 8.0;
        Area::new(x - width / 2.0, baseline - 10.0, width, 13.0)
    }
}

pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
