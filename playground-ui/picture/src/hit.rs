//! Hit testing: finds the event nearest to the pointer. It uses geometry, so the page doesn't need a DOM
//! element for each message.

use crate::DrawnPoint;
use trace::EventId;

/// A line between two events, in pixels. For a single event, both ends are equal.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct HitTarget {
    pub from: DrawnPoint,
    pub to: DrawnPoint,
    /// The event at `from`.
    pub first: EventId,
    /// The event at `to`.
    pub last: EventId,
}

struct HitCandidate {
    /// The distance from the pointer to the line, in pixels.
    distance: f64,
    /// The event at the nearer end.
    event: EventId,
}

impl HitTarget {
    #[must_use]
    pub const fn at(point: DrawnPoint, event: EventId) -> Self {
        Self { from: point, to: point, first: event, last: event }
    }

    fn candidate(&self, point: DrawnPoint) -> HitCandidate {
        let DrawnPoint { x, y } = point;
        let dx = self.to.x - self.from.x;
        let dy = self.to.y - self.from.y;
        let length_squared = dx * dx + dy * dy;
        let fraction = if length_squared < 0.01 {
            0.0
        } else {
            ((x - self.from.x) * dx + (y - self.from.y) * dy) / length_squared
        };
        let fraction = fraction.clamp(0.0, 1.0);
        let px = self.from.x + fraction * dx - x;
        let py = self.from.y + fraction * dy - y;
        let event = if fraction < 0.5 { self.first } else { self.last };
        HitCandidate { distance: (px * px + py * py).sqrt(), event }
    }
}

/// Returns the nearest event within `radius`. In a tie, the target drawn last wins, because it is on top.
#[must_use]
pub fn nearest(hits: &[HitTarget], point: DrawnPoint, radius: f64) -> Option<EventId> {
    let mut best: Option<HitCandidate> = None;
    for candidate in hits.iter().map(|hit| hit.candidate(point)) {
        if candidate.distance <= radius
            && best.as_ref().is_none_or(|best| candidate.distance <= best.distance)
        {
            best = Some(candidate);
        }
    }
    best.map(|best| best.event)
}

#[cfg(test)]
mod tests {
    use super::{DrawnPoint, HitTarget, nearest};
    use trace::EventId;

    #[test]
    fn selects_the_nearer_end_of_the_nearest_line() {
        let line = HitTarget {
            from: DrawnPoint::new(0.0, 0.0),
            to: DrawnPoint::new(100.0, 0.0),
            first: EventId(1),
            last: EventId(2),
        };
        let hits = [line, HitTarget::at(DrawnPoint::new(50.0, 40.0), EventId(3))];
        assert_eq!(nearest(&hits, DrawnPoint::new(10.0, 4.0), 8.0), Some(EventId(1)));
        assert_eq!(nearest(&hits, DrawnPoint::new(90.0, 4.0), 8.0), Some(EventId(2)));
        assert_eq!(nearest(&hits, DrawnPoint::new(52.0, 39.0), 8.0), Some(EventId(3)));
        assert_eq!(nearest(&hits, DrawnPoint::new(50.0, 20.0), 8.0), None);
    }
}
