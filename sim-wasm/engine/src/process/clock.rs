//! The two clocks of a process, which drift at the same rate. The monotonic clock drives timers. The wall
//! clock can also be skewed, jump or be smeared. A process can't read true time.

use trace::Time;

const MILLION: i128 = 1_000_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Clock {
    /// The true time at which the drift rate last changed.
    rate_set_at: Time,
    /// The reading of the monotonic clock at `rate_set_at`.
    monotonic_base: Time,
    /// The drift in parts per million, at least [`Self::PPM_MIN`]. A positive value makes the clocks run fast.
    ppm: i32,
    /// The microseconds that the wall clock adds to the epoch and the monotonic reading.
    wall_offset: i64,
    smear: Option<Smear>,
    /// The bound on the wall clock's error that is reported to the process.
    pub uncertainty: Time,
}

/// A gradual shift of the wall clock by `offset` microseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Smear {
    start: Time,
    duration: Time,
    offset: i64,
}

impl Smear {
    fn offset_at(self, now: Time) -> i64 {
        let elapsed = now.since(self.start).0.min(self.duration.0);
        let total = self.duration.0.max(1);
        saturate(i128::from(self.offset) * i128::from(elapsed) / i128::from(total))
    }
}

impl Clock {
    /// The lowest drift rate. With a stopped clock, timers would never fire.
    pub const PPM_MIN: i32 = -999_999;

    /// Creates a clock without drift or offset.
    pub const fn new() -> Self {
        Self {
            rate_set_at: Time::ZERO,
            monotonic_base: Time::ZERO,
            ppm: 0,
            wall_offset: 0,
            smear: None,
            uncertainty: Time::ZERO,
        }
    }

    /// Reads the monotonic clock at the true time `now`.
    pub fn monotonic(&self, now: Time) -> Time {
        let elapsed = now.since(self.rate_set_at);
        if self.ppm == 0 {
            return self.monotonic_base + elapsed;
        }
        let local = i128::from(elapsed.0) * (MILLION + i128::from(self.ppm)) / MILLION;
        self.monotonic_base + Time(u64::try_from(local).unwrap_or(u64::MAX))
    }

    /// Reads the wall clock, in microseconds since 1970. The run started at `epoch`.
    pub fn wall(&self, now: Time, epoch: Time) -> Time {
        let smeared = self.smear.map_or(0, |smear| smear.offset_at(now));
        let shift = self.wall_offset.saturating_add(smeared);
        Time((epoch + self.monotonic(now)).0.saturating_add_signed(shift))
    }

    /// Converts a duration on the monotonic clock to true time, rounding up.
    pub fn true_duration(&self, span: Time) -> Time {
        if self.ppm == 0 {
            return span;
        }
        let rate = MILLION + i128::from(self.ppm);
        let needed = (i128::from(span.0) * MILLION + rate - 1) / rate;
        Time(u64::try_from(needed).unwrap_or(u64::MAX))
    }

    pub fn set_drift(&mut self, now: Time, ppm: i32) {
        assert!(ppm >= Self::PPM_MIN, "a clock never stops");
        self.monotonic_base = self.monotonic(now);
        self.rate_set_at = now;
        self.ppm = ppm;
    }

    pub const fn jump(&mut self, offset: i64) {
        self.wall_offset = self.wall_offset.saturating_add(offset);
    }

    /// Shifts the wall clock linearly over `duration`. An unfinished earlier smear stops at its current
    /// offset.
    pub fn smear(&mut self, now: Time, offset: i64, duration: Time) {
        self.wall_offset =
            self.wall_offset.saturating_add(self.smear.map_or(0, |smear| smear.offset_at(now)));
        self.smear = Some(Smear { start: now, duration, offset });
    }
}

fn saturate(wide: i128) -> i64 {
    i64::try_from(wide).unwrap_or(if wide < 0 { i64::MIN } else { i64::MAX })
}

#[cfg(test)]
mod tests {
    use super::*;

    const EPOCH: Time = Time(1_000_000_000);
    const SECOND: Time = Time::from_ms(1_000);

    #[test]
    fn drift_affects_both_clocks_and_timers() {
        let mut clock = Clock::new();
        clock.set_drift(SECOND, 200);
        let later = SECOND + SECOND;
        assert_eq!(clock.monotonic(later), Time(2_000_200));
        assert_eq!(clock.wall(later, EPOCH), EPOCH + Time(2_000_200));
        // A second on a fast clock is shorter than a true second.
        assert_eq!(clock.true_duration(SECOND), Time(999_801));
        assert!(clock.monotonic(SECOND + clock.true_duration(SECOND)) >= SECOND + SECOND);
        clock.set_drift(later, -500_000);
        assert_eq!(clock.monotonic(later + SECOND), Time(2_500_200));
    }

    #[test]
    fn the_slowest_clock_still_advances() {
        let mut clock = Clock::new();
        clock.set_drift(Time::ZERO, Clock::PPM_MIN);
        assert_eq!(clock.true_duration(Time(1)), SECOND);
        assert_eq!(clock.monotonic(SECOND), Time(1));
    }

    #[test]
    fn a_jump_moves_only_the_wall_clock() {
        let mut clock = Clock::new();
        clock.jump(-3_000_000);
        assert_eq!(clock.wall(SECOND, EPOCH), Time(EPOCH.0 - 2_000_000));
        assert_eq!(clock.monotonic(SECOND), SECOND);
    }

    #[test]
    fn a_smear_is_gradual_and_permanent() {
        let mut clock = Clock::new();
        clock.smear(Time::ZERO, 1_000, SECOND);
        let half = Time::from_ms(500);
        assert_eq!(clock.wall(half, EPOCH), EPOCH + half + Time(500));
        assert_eq!(clock.wall(SECOND + SECOND, EPOCH), EPOCH + SECOND + SECOND + Time(1_000));
        clock.smear(half, -500, SECOND);
        assert_eq!(clock.wall(half + SECOND, EPOCH), EPOCH + half + SECOND);
    }
}
