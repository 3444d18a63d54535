//! A finished drawing: shapes for the page, a standalone SVG, lines of text, and a check of its labels.

use super::NamedPhrase;
use super::scale::AxisExtent;
use super::text::Font;
use super::topic::GroupTopic;
use crate::{DrawnPoint, Palette};
use html_escape::encode_text as escape;

const TOKENS: &str = include_str!("../../../../www/styles/base/tokens.css");
const STYLES: [&str; 5] = [
    include_str!("../../../../www/styles/run/picture.css"),
    include_str!("../../../../www/styles/run/picture-lines.css"),
    include_str!("../../../../www/styles/run/arena-shapes.css"),
    include_str!("../../../../www/styles/run/arena-tiers.css"),
    include_str!("../../../../www/styles/run/emphasis.css"),
];

/// The page renders this as `<svg class="drawing">` with one `<g>` per group, in this order.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Drawing {
    pub width: f64,
    pub height: f64,
    pub groups: Vec<ShapeGroup>,
    /// The labels that the text of [`super::DrawingOptions::named`] has.
    pub names: Vec<NamedPhrase>,
    pub palette: Palette,
    pub(super) axes: Vec<AxisExtent>,
    pub(super) lines: Vec<String>,
    pub(super) error: Option<String>,
    /// How much lower the picture could be drawn without folding more.
    pub(super) spare: f64,
    /// The number of rows, levels, nodes and lines that are folded away.
    pub(super) folded: usize,
    /// The sentence names these rows, but they are folded away.
    pub(super) folded_names: Vec<String>,
}

/// Shapes that move together. Their coordinates are relative to `x` and `y`.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ShapeGroup {
    /// The key is unique within a drawing. An item keeps its key in the next drawing, even if it has moved.
    pub key: String,
    pub x: f64,
    pub y: f64,
    pub class: String,
    /// The whole text of an item, whose label may be shortened or left out.
    pub tooltip: Option<String>,
    pub shapes: Vec<DrawnShape>,
    pub(crate) topic: Option<GroupTopic>,
}

impl ShapeGroup {
    /// Returns all texts of the group, with commas between them.
    #[must_use]
    pub fn texts(&self) -> String {
        let texts = self.shapes.iter().filter_map(|shape| match shape {
            DrawnShape::Text { text, .. } => Some(text.as_str()),
            DrawnShape::Path { .. } => None,
        });
        Vec::from_iter(texts).join(", ")
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum DrawnShape {
    /// `outline` is the attribute `d` of a `<path>`.
    Path { class: &'static str, outline: String },
    /// `x` is the middle of the text and `y` is its baseline, unless the class anchors it at one end.
    Text { class: &'static str, x: f64, y: f64, text: String },
}

/// A rectangle, by its top left corner.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub(crate) struct LabelArea {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl LabelArea {
    pub const fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    pub fn around(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self::new(x - width / 2.0, y - height / 2.0, width, height)
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn middle(self) -> DrawnPoint {
        DrawnPoint::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub fn grown(self, by: f64) -> Self {
        Self::new(self.x - by, self.y - by, self.width + 2.0 * by, self.height + 2.0 * by)
    }

    pub fn contains(self, other: Self) -> bool {
        self.x <= other.x
            && other.right() <= self.right()
            && self.y <= other.y
            && other.bottom() <= self.bottom()
    }

    pub fn overlaps(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }
}

pub(super) struct DrawnLabel<'a> {
    pub text: &'a str,
    pub area: LabelArea,
}

impl Drawing {
    pub(crate) fn of_groups(width: f64, height: f64, groups: Vec<ShapeGroup>, lines: Vec<String>) -> Self {
        Self { width, height, groups, lines, ..Self::default() }
    }

    /// Returns the sentence that stands in place of data that couldn't be read.
    #[must_use]
    pub fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// Describes the data in lines, including most of what the shapes have folded away.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.lines.join("\n")
    }

    /// Returns a file in the light theme.
    #[must_use]
    pub fn to_svg(&self) -> String {
        let Self { width, height, .. } = self;
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" role=\"img\" width=\"{width}\" \
             height=\"{height}\" viewBox=\"0 0 {width} {height}\">\n<desc>{}</desc>\n<style>{}</style>\n\
             <rect class=\"d-paper\" width=\"{width}\" height=\"{height}\"/>\n",
            escape(&self.to_text()),
            escape(&portable_styles())
        );
        for ShapeGroup { x, y, class, tooltip, shapes, .. } in &self.groups {
            svg += &format!("<g class=\"{class}\" transform=\"translate({x} {y})\">");
            svg.extend(tooltip.iter().map(|text| format!("<title>{}</title>", escape(text))));
            svg.extend(shapes.iter().map(|shape| match shape {
                DrawnShape::Path { class, outline } => format!("<path class=\"{class}\" d=\"{outline}\"/>"),
                DrawnShape::Text { class, x, y, text } => {
                    format!("<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text>", escape(text))
                }
            }));
            svg += "</g>\n";
        }
        svg + "</svg>\n"
    }

    pub(super) fn labels(&self) -> Vec<DrawnLabel<'_>> {
        let mut labels = Vec::new();
        for group in &self.groups {
            for shape in &group.shapes {
                if let DrawnShape::Text { class, x, y, text } = shape {
                    let area = Font(class).area(text, group.x + x, group.y + y - Font(class).drop());
                    labels.push(DrawnLabel { text, area });
                }
            }
        }
        labels
    }

    /// Returns a sentence for each label that overlaps another one or leaves the picture.
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        let labels = self.labels();
        for (index, DrawnLabel { text, area }) in labels.iter().enumerate() {
            if !(area.x >= 0.0 && area.y >= 0.0 && area.right() <= self.width && area.bottom() <= self.height)
            {
                problems.push(format!("The label \"{text}\" leaves the picture."));
            }
            for DrawnLabel { text: other, .. } in
                labels[..index].iter().filter(|other| other.area.overlaps(*area))
            {
                problems.push(format!("The labels \"{other}\" and \"{text}\" overlap."));
            }
        }
        problems
    }
}

/// Returns the styles in a form that drawing programs understand. They have no CSS variables, and would paint all in black.
fn portable_styles() -> String {
    // resvg knows only this spelling.
    let mut styles = STYLES.concat().replace("currentcolor", "currentColor");
    let tokens = TOKENS.lines().filter_map(|line| line.trim().strip_suffix(';')?.split_once(": "));
    // The light theme comes first, so nothing is left for the dark one to replace.
    for (name, value) in tokens {
        styles = styles.replace(&format!("var({name})"), value);
    }
    // The labels have room for our font. Arial is about as wide, unlike the default font of many systems.
    styles.replace("\"Plex Sans\"", "\"Plex Sans\", \"IBM Plex Sans\", Arial")
}
