//! The CPU model. `work` occupies a core for a given time and queues when all cores are busy, so load causes
//! delays.

use trace::Time;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Cores {
    free_at: Vec<Time>,
    /// The speed as a percentage of full speed, at least 1.
    percent: u32,
}

impl Cores {
    /// Creates at least one core, at full speed.
    pub fn new(cores: usize) -> Self {
        Self { free_at: vec![Time::ZERO; cores.max(1)], percent: 100 }
    }

    /// Assigns work to the core that is free first and returns its finish time. `cost` is its duration at
    /// full speed.
    pub fn schedule(&mut self, now: Time, cost: Time) -> Time {
        let cost = Time(cost.0.saturating_mul(100) / u64::from(self.percent));
        let earliest = self.free_at.iter_mut().min().expect("there is at least one core");
        *earliest = (*earliest).max(now) + cost;
        *earliest
    }

    /// Sets the speed for future work. Scheduled work keeps its finish time.
    pub const fn set_percent(&mut self, percent: u32) {
        self.percent = if percent == 0 { 1 } else { percent };
    }

    /// Discards all scheduled work, for a crash.
    pub fn clear(&mut self) {
        self.free_at.fill(Time::ZERO);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_queues_for_the_core_that_is_free_first() {
        let mut cores = Cores::new(2);
        let ms = Time::from_ms;
        assert_eq!([10, 10, 5].map(|cost| cores.schedule(ms(0), ms(cost))), [ms(10), ms(10), ms(15)]);
        assert_eq!(cores.schedule(ms(30), ms(1)), ms(31));
    }

    #[test]
    fn a_slow_core_takes_longer() {
        let mut cores = Cores::new(1);
        cores.set_percent(25);
        assert_eq!(cores.schedule(Time::ZERO, Time::from_ms(10)), Time::from_ms(40));
        cores.clear();
        cores.set_percent(100);
        assert_eq!(cores.schedule(Time::ZERO, Time::from_ms(10)), Time::from_ms(10));
    }
}
