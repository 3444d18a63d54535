//! The horizontal axis of the diagram. On the time axis, the slope of an arrow shows its delay. On the order
//! axis, simultaneous events each get their own position.

use trace::{EventId, Time, Trace};

/// The unit of the horizontal axis.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Axis {
    /// Microseconds of simulated time.
    #[default]
    Time,
    /// The index of the event in the trace.
    Order,
}

impl Axis {
    /// Returns the position of an event, in the unit of the axis.
    #[must_use]
    pub(crate) fn position(self, trace: &Trace, event: EventId) -> f64 {
        match self {
            Self::Time => trace.events.get(event.index()).map_or(0.0, |event| event.at.0 as f64),
            Self::Order => f64::from(event.0),
        }
    }

    /// Returns the position of any time, even if no event happened then.
    #[must_use]
    pub(crate) fn position_at(self, trace: &Trace, at: Time) -> f64 {
        match self {
            Self::Time => at.0 as f64,
            Self::Order => trace.events.partition_point(|event| event.at < at) as f64,
        }
    }

    /// Returns the position of the last event, but at least 1, so that a viewport always has a width.
    #[must_use]
    pub fn end(self, trace: &Trace) -> f64 {
        let last = EventId(u32::try_from(trace.events.len().saturating_sub(1)).unwrap_or(u32::MAX));
        self.position(trace, last).max(1.0)
    }

    /// Returns the index of the first event at or after `position`, or the number of events if there is none.
    #[must_use]
    pub(crate) fn first_at(self, trace: &Trace, position: f64) -> usize {
        match self {
            Self::Time => trace.events.partition_point(|event| (event.at.0 as f64) < position),
            Self::Order => (position.max(0.0).ceil() as usize).min(trace.events.len()),
        }
    }

    /// Returns the width of the viewport at maximum zoom, in the unit of the axis.
    #[must_use]
    pub const fn span_min(self) -> f64 {
        match self {
            Self::Time => 200.0,
            Self::Order => 8.0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Axis;
    use trace::{Event, EventId, EventKind, ProcessId, Time, Trace};

    fn timers(at: &[u64]) -> Trace {
        let event =
            |at: &u64| Event { at: Time(*at), cause: None, kind: EventKind::Timer { process: ProcessId(0) } };
        Trace { processes: Vec::new(), events: at.iter().map(event).collect() }
    }

    #[test]
    fn simultaneous_events_are_separate_only_on_the_order_axis() {
        let trace = timers(&[0, 50, 50]);
        assert_eq!(Axis::Time.position(&trace, EventId(1)), Axis::Time.position(&trace, EventId(2)));
        assert_eq!(Axis::Order.position(&trace, EventId(2)), 2.0);
    }

    #[test]
    fn finds_the_first_event_of_a_window() {
        let trace = timers(&[0, 50, 50, 80]);
        assert_eq!(Axis::Time.first_at(&trace, 50.0), 1);
        assert_eq!(Axis::Time.first_at(&trace, 81.0), 4);
        assert_eq!(Axis::Order.first_at(&trace, 2.5), 3);
    }

    #[test]
    fn a_time_between_two_events_is_placed_between_them() {
        let trace = timers(&[0, 50, 50, 80]);
        assert_eq!(Axis::Time.position_at(&trace, Time(60)), 60.0);
        assert_eq!(Axis::Order.position_at(&trace, Time(60)), 3.0);
        assert_eq!(Axis::Order.position_at(&trace, Time(90)), 4.0);
    }

    #[test]
    fn an_empty_run_still_has_a_width() {
        assert_eq!(Axis::Time.end(&Trace::default()), 1.0);
    }
}
