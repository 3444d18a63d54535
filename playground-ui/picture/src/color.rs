//! The colours of a run. Each stands for one value, such as a term, and has a shape for readers who can't tell colours apart.

use crate::DrawnPoint;
use crate::path::SvgPath;
use trace::ColorName;

/// This many colours go to any value.
pub const COLORS: usize = 6;
/// Red also means a failure, and grey looks like no colour. So they go only to those who ask for them.
const CLASSES: [&str; COLORS + 2] =
    ["d-color-1", "d-color-2", "d-color-3", "d-color-4", "d-color-5", "d-color-6", "d-color-7", "d-color-8"];

struct ShapeCorner {
    /// This counts clockwise from the top.
    turn: f64,
    /// The distance from the centre, in radii.
    reach: f64,
}

const fn corner(turn: f64, reach: f64) -> ShapeCorner {
    ShapeCorner { turn, reach }
}

/// One quarter of a plus sign.
const PLUS_ARM: [ShapeCorner; 3] = [corner(-0.055, 1.2), corner(0.055, 1.2), corner(0.125, 0.58)];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hue(usize);

impl Hue {
    pub const BLUE: Self = Self(0);

    /// Returns the class that picture.css gives this colour.
    #[must_use]
    pub const fn class(self) -> &'static str {
        CLASSES[self.0]
    }

    pub(crate) const fn next(self) -> Self {
        Self((self.0 + 1) % COLORS)
    }

    /// Returns the colour's shape as SVG path data. It looks about as large as a circle with this radius.
    #[must_use]
    pub fn outline(self, centre: DrawnPoint, radius: f64) -> String {
        let mut path = SvgPath::default();
        self.add_shape(&mut path, centre, radius);
        path.into_data()
    }

    pub(crate) fn add_shape(self, path: &mut SvgPath, centre: DrawnPoint, radius: f64) {
        let (repeats, corners): (u8, &[ShapeCorner]) = match ColorName::NAMES[self.0] {
            "green" => (4, &[corner(0.0, 1.25)]),
            "purple" => (4, &[corner(0.125, 1.27)]),
            "orange" => (3, &[corner(0.0, 1.35)]),
            "teal" => (4, &PLUS_ARM),
            "pink" => (5, &[corner(0.0, 1.35), corner(0.1, 0.62)]),
            "red" => (3, &[corner(0.5, 1.35)]),
            "grey" => (6, &[corner(0.0, 1.1)]),
            _ => return path.circle(centre, radius),
        };
        let part = |number: u8| {
            let start = f64::from(number) / f64::from(repeats);
            corners.iter().map(move |ShapeCorner { turn, reach }| centre.around(start + turn, radius * reach))
        };
        path.polygon(&Vec::from_iter((0..repeats).flat_map(part)));
    }
}

/// The value that each colour stands for.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Palette([Option<String>; COLORS + 2]);

impl Palette {
    /// Gives colours to the values in their order, except that those which ask for a colour come first.
    pub fn extend(&mut self, values: &[String]) {
        let asks = |value: &&String| ColorName::from_name(value).or(ColorName::nearest(value)).is_some();
        let (names, others): (Vec<_>, Vec<_>) = values.iter().partition(asks);
        names.into_iter().chain(others).for_each(|value| _ = self.assign(value));
    }

    pub fn pin(&mut self, value: &str, color: ColorName) {
        self.0[color as usize] = Some(value.to_owned());
    }

    pub fn assign(&mut self, value: &str) -> Hue {
        let hue = self.choose(value);
        self.0[hue.0].get_or_insert_with(|| value.to_owned());
        hue
    }

    /// The first six values get different colours. `n2` and term 2 prefer the second, so that pictures agree.
    pub(crate) fn choose(&self, value: &str) -> Hue {
        let named = ColorName::from_name(value).map(|color| Hue(color as usize));
        let nearest = ColorName::nearest(value).map(|color| Hue(color as usize));
        let nearest = nearest.filter(|hue| self.0[hue.0].is_none());
        if let Some(hue) = named.or_else(|| self.owned_by(value)).or(nearest) {
            return hue;
        }
        let digits = &value[value.trim_end_matches(|character: char| character.is_ascii_digit()).len()..];
        let wish = digits.parse::<u64>().ok().map(|number| (number % COLORS as u64) as usize + COLORS - 1);
        let mut colors = (0..COLORS).map(|step| (wish.unwrap_or(0) + step) % COLORS);
        let shared = || wish.unwrap_or_else(|| value.bytes().map(usize::from).sum()) % COLORS;
        Hue(colors.find(|color| self.0[*color].is_none()).unwrap_or_else(shared))
    }

    #[must_use]
    pub fn owned_by(&self, value: &str) -> Option<Hue> {
        self.0.iter().position(|owner| owner.as_deref() == Some(value)).map(Hue)
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &str> {
        self.0.iter().flatten().map(String::as_str)
    }

    #[must_use]
    pub fn has_numbers(&self) -> bool {
        self.values().any(|value| value.parse::<i64>().is_ok())
    }

    /// Grey only takes something out of the foreground, so the rest can stay blue.
    pub(crate) fn has_only_blue(&self) -> bool {
        self.0[..ColorName::Grey as usize].iter().flatten().all(|value| value == "blue")
    }

    /// Labels carry a shape only if there are colours to tell apart.
    #[must_use]
    pub fn needs_shapes(&self) -> bool {
        self.values().count() > 1
    }
}

/// The first values that have asked for a colour, each with the number of its event. They keep their colours for the whole run.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct FirstValues(Vec<(usize, String)>);

impl FirstValues {
    /// The values may come in any order.
    pub fn note(&mut self, event: usize, value: &str) {
        let place = self.0.partition_point(|(earlier, _)| *earlier <= event);
        if value.is_empty() || place >= COLORS || self.0[..place].iter().any(|(_, known)| known == value) {
            return;
        }
        self.0.retain(|(_, known)| known != value);
        self.0.insert(place, (event, value.to_owned()));
        self.0.truncate(COLORS);
    }

    pub const fn is_full(&self) -> bool {
        self.0.len() == COLORS
    }

    pub fn include(&mut self, other: &Self) {
        other.0.iter().for_each(|(event, value)| self.note(*event, value));
    }

    pub fn truncate(&mut self, events: usize) {
        self.0.retain(|(event, _)| *event < events);
    }

    pub fn into_values(self) -> Vec<String> {
        self.0.into_iter().map(|(_, value)| value).collect()
    }
}
