//! The addresses of a lecture, and of each of its parts.

use super::loading::{OpenLecture, OpenPart};
use crate::address::{Address, PRESENT, Parameter, ParameterRole, Route};
use crate::pages::kinds::at_end;

pub const OUTLINE: &str = "outline";
pub const HANDOUT: &str = "handout";

/// Each value is as the address has it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LectureSource {
    List(String),
    /// The slug of one of the course's lectures.
    Course(String),
    /// An encoded file.
    File(String),
}

impl LectureSource {
    pub fn of(address: &Address) -> Option<Self> {
        let value = |parameter| address.get(parameter).map(str::to_owned);
        value(Parameter::Items)
            .map(Self::List)
            .or_else(|| value(Parameter::Name).map(Self::Course))
            .or_else(|| value(Parameter::Slides).map(Self::File))
    }

    pub fn address(&self) -> Address {
        let (parameter, value) = match self {
            Self::List(list) => (Parameter::Items, list),
            Self::Course(slug) => (Parameter::Name, slug),
            Self::File(encoded) => (Parameter::Slides, encoded),
        };
        Address::from(Route::Lecture).with(parameter, value)
    }

    pub fn outline(&self) -> Address {
        self.address().with(Parameter::View, OUTLINE)
    }
}

/// The state in which a part opens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PartEntry {
    Start,
    /// The lecturer comes back from the part after it.
    End,
}

impl OpenLecture {
    /// A number that the lecture lacks opens the nearest part.
    pub fn position_in(&self, address: &Address) -> usize {
        address.number(Parameter::Slide).unwrap_or(1).clamp(1, self.parts.len() as u64) as usize - 1
    }

    pub fn part_address(&self, position: usize, entry: PartEntry) -> Address {
        let part = &self.parts[position];
        let slide = self.source.address().with_number(Parameter::Slide, Some(position as u64 + 1));
        let address = slide.with(Parameter::View, PRESENT);
        match (part, entry) {
            (OpenPart::Slide(_), _) => address,
            (OpenPart::Run { address: run, .. }, _) => {
                address.with_all(&run.into(), &[ParameterRole::Content])
            }
            (OpenPart::Demo { demo, .. }, PartEntry::End) => {
                at_end(address, demo, part.steps().map(|steps| steps.last))
            }
            (OpenPart::Demo { .. }, PartEntry::Start) => {
                address.with_number(Parameter::Step, part.steps().map(|steps| steps.first as u64))
            }
        }
    }

    /// Returns another view of the lecture, which keeps the place that the address has now.
    pub fn in_view(&self, view: &str) -> Address {
        let current = Address::current();
        let part = self.part_address(self.position_in(&current), PartEntry::Start);
        part.with_all(&current, &[ParameterRole::Place]).with(Parameter::View, view)
    }
}
