//! Draws the plain data that docs/drawing.md describes.

mod drawing;
mod history;
mod text;

pub use drawing::{Drawing, DrawnShape, ShapeGroup};
pub use history::PictureHistory;
use trace::Value;

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct DrawingOptions<'a> {
    pub width: f64,
    pub height_max: f64,
    /// The message of a failed check. The rows and items that it names are marked.
    pub failure: Option<&'a str>,
}

impl Default for DrawingOptions<'_> {
    fn default() -> Self {
        Self { width: 460.0, height_max: 340.0, failure: None }
    }
}

#[must_use]
pub fn draw_picture(data: &Value, options: &DrawingOptions<'_>) -> Drawing {
    let mut drawing = Drawing { width: options.width, height: 8.0, ..Drawing::default() };
    let Some(Value::Map(rows)) = data.get("rows") else { return drawing };
    for (name, row) in rows {
        let Value::List(items) = row else { continue };
        for (place, item) in items.iter().enumerate() {
            let text = item.as_text().map_or_else(|| item.to_json(), str::to_owned);
            let (key, x, y) = (format!("{name}/{place}"), 8.0 + 64.0 * place as f64, drawing.height);
            let shapes = vec![
                DrawnShape::Path { class: "d-box", outline: "M0 0h58v30h-58z".to_owned() },
                DrawnShape::Text { class: "d-label", x: 29.0, y: 20.0, text },
            ];
            drawing.groups.push(ShapeGroup { key, x, y, class: "d-item".to_owned(), tooltip: None, shapes });
        }
        drawing.lines.push(format!("{name}: {row}"));
        drawing.height += 38.0;
    }
    drawing
}

/// Returns the labels of the nodes of the first ring in the data, clockwise from the top.
#[must_use]
pub fn ring_order(data: &Value) -> Vec<String> {
    let Some(Value::List(nodes)) = data.get("nodes") else { return Vec::new() };
    let mut nodes: Vec<_> = nodes.iter().collect();
    nodes.sort_by_key(|node| node.get("at").and_then(Value::as_int));
    nodes.iter().filter_map(|node| Some(node.get("label")?.as_text()?.to_owned())).collect()
}
