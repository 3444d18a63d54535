//! Collects the shapes of one group of the arena.

use crate::data::Font;
use crate::path::SvgPath;
use crate::{DrawnPoint, DrawnShape, DrawnSize, Hue, Seat, ShapeGroup};

/// The room that the shape of a colour takes before a text.
pub(super) const SYMBOL_ROOM: f64 = 10.0;

pub(super) struct ArenaPen(ShapeGroup);

pub(super) fn hue_class(hue: Option<Hue>) -> &'static str {
    hue.map_or("d-color-none", Hue::class)
}

impl ArenaPen {
    /// The coordinates of the shapes are relative to `origin`.
    pub fn new(key: impl Into<String>, classes: &[&str], origin: DrawnPoint) -> Self {
        let class = Vec::from_iter(classes.iter().copied().filter(|class| !class.is_empty())).join(" ");
        Self(ShapeGroup {
            key: key.into(),
            class,
            x: round(origin.x),
            y: round(origin.y),
            ..ShapeGroup::default()
        })
    }

    pub const fn origin(&self) -> DrawnPoint {
        DrawnPoint::new(self.0.x, self.0.y)
    }

    pub fn path(&mut self, class: &'static str, path: SvgPath) {
        if !path.is_empty() {
            self.0.shapes.push(DrawnShape::Path { class, outline: path.into_data() });
        }
    }

    pub fn draw(&mut self, class: &'static str, add: impl FnOnce(&mut SvgPath)) {
        let mut path = SvgPath::default();
        add(&mut path);
        self.path(class, path);
    }

    pub fn outline(&mut self, class: &'static str, seat: Seat) {
        self.draw(class, |path| {
            path.outline(seat.centre, DrawnSize::new(seat.half_width, seat.radius), seat.corner, 1.0)
        });
    }

    /// Centres a text on a point, together with the shape of a colour before it.
    pub fn text(&mut self, font: Font, middle: DrawnPoint, text: &str, symbol: Option<Hue>) {
        let shift = if symbol.is_some() { SYMBOL_ROOM / 2.0 } else { 0.0 };
        if let Some(hue) = symbol {
            let centre = DrawnPoint::new(middle.x - font.width(text) * 0.48 - 1.0, middle.y);
            self.draw("d-symbol", |path| hue.add_shape(path, centre, 3.0));
        }
        let x = round(middle.x + shift);
        let y = round(middle.y + font.drop());
        self.0.shapes.push(DrawnShape::Text { class: font.0, x, y, text: text.to_owned() });
    }

    pub fn finish(self) -> ShapeGroup {
        self.0
    }
}

fn round(number: f64) -> f64 {
    (number * 10.0).round() / 10.0
}
