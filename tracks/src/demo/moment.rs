//! A fixed moment of a run, as a step names it: `"300 ms"`, or `"12.5 ms, event 3"` within one instant.

use serde::{Deserialize, Serialize};
use trace::{Time, Trace};
use worker_api::live::{Place, TIME_MAX};

const WHOLE_INSTANT: u32 = u32::MAX;
const EVENT_WORD: &str = ", event ";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct StepMoment(pub Place);

impl StepMoment {
    /// Returns the moment after all events of this time.
    #[must_use]
    pub const fn after(at: Time) -> Self {
        Self(Place { at, offset: WHOLE_INSTANT })
    }

    /// Leaves out the number of the event if no other one follows in the same instant.
    #[must_use]
    pub fn of_place(trace: &Trace, place: Place) -> Self {
        if place >= Place::after(trace, place.at) { Self::after(place.at) } else { Self(place) }
    }

    /// Returns the moment after the first `events` events.
    #[must_use]
    pub fn of_events(trace: &Trace, events: usize) -> Self {
        let events = events.min(trace.events.len());
        let at = trace.events[..events].last().map_or(Time::ZERO, |event| event.at);
        Self(Place::new(trace, at, events))
    }

    /// Returns the place of this moment among the events that the trace has.
    #[must_use]
    pub fn place_in(self, trace: &Trace) -> Place {
        self.0.min(Place::after(trace, self.0.at))
    }

    /// Returns the moment for which [`Self::place_of_action`] is this place.
    pub(super) const fn of_action(place: Place) -> Self {
        if place.offset == 0 { Self::after(place.at) } else { Self(place) }
    }

    /// Without the number of an event, an action comes first in its instant, as it does after `wait_ms`.
    pub(super) const fn place_of_action(self) -> Place {
        if self.is_whole_instant() { Place { at: self.0.at, offset: 0 } } else { self.0 }
    }

    pub(super) const fn is_whole_instant(self) -> bool {
        self.0.offset == WHOLE_INSTANT
    }

    fn parse(text: &str) -> Option<Self> {
        let (time, offset) = match text.split_once(EVENT_WORD) {
            Some((time, number)) => (time, number.trim().parse().ok()?),
            None => (text, WHOLE_INSTANT),
        };
        // The page groups the digits of a time with spaces.
        let number: String = time.trim().strip_suffix("ms")?.split_whitespace().collect();
        let (whole, fraction) = number.split_once('.').unwrap_or((&number, ""));
        let micros = format!("{whole}{fraction:0<3}")
            .parse()
            .ok()
            .filter(|_| !whole.is_empty() && fraction.len() <= 3)?;
        (Time(micros) <= TIME_MAX).then_some(Self(Place { at: Time(micros), offset }))
    }
}

impl TryFrom<String> for StepMoment {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        Self::parse(&text).ok_or_else(|| {
            format!("{text:?} is not a moment of the first hour, like \"300 ms\" or \"12.5 ms, event 3\"")
        })
    }
}

impl From<StepMoment> for String {
    fn from(StepMoment(Place { at, offset }): StepMoment) -> Self {
        let time = format!("{}.{:03}", at.0 / 1_000, at.0 % 1_000);
        let mut text = time.trim_end_matches('0').trim_end_matches('.').to_owned() + " ms";
        text.extend((offset != WHOLE_INSTANT).then(|| format!("{EVENT_WORD}{offset}")));
        text
    }
}

#[cfg(test)]
mod tests {
    use super::StepMoment;

    #[test]
    fn a_moment_survives_its_text() {
        for text in ["0 ms", "300 ms", "12.5 ms, event 3", "1000.001 ms"] {
            assert_eq!(String::from(StepMoment::parse(text).unwrap()), text);
        }
        assert_eq!(StepMoment::parse("1\u{202f}808ms"), StepMoment::parse("1808 ms"));
        for text in ["300", "ms", "-1 ms", "1.0001 ms", "3600001 ms", "1 ms, event x"] {
            assert_eq!(StepMoment::parse(text), None, "{text}");
        }
    }
}
