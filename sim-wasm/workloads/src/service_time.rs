//! Models a server: the service time of a request, and the queue for the server's cores.

use crate::sampling::is_one_in;
use engine::Latency;
use rand::{Rng, RngCore};
use trace::Time;

/// A distribution of service times.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceTime {
    /// A constant, uniform or exponential distribution, as for network latency.
    Plain(Latency),
    /// Most requests take the `usual` time, and a few take the `slow` time.
    Bimodal {
        usual: Time,
        slow: Time,
        /// A request is slow with probability `1 / one_in`. The value is at least 1.
        one_in: u64,
    },
}

impl ServiceTime {
    #[must_use]
    pub fn sample(self, rng: &mut dyn RngCore) -> Time {
        match self {
            Self::Plain(distribution) => rng.sample(distribution),
            Self::Bimodal { usual, slow, one_in } => {
                if is_one_in(rng, one_in.max(1)) {
                    slow
                } else {
                    usual
                }
            }
        }
    }
}

/// The cores of a server: each works on one request at a time, in order of arrival.
#[derive(Debug, Clone)]
pub struct ServerCores {
    /// For each core, the time at which it becomes free and its slowdown factor.
    cores: Vec<(Time, u64)>,
}

impl ServerCores {
    /// Creates one core per slowdown factor. Factors below 1 count as 1, and there is always at least one
    /// core.
    #[must_use]
    pub fn new(slowness: &[u64]) -> Self {
        let mut cores: Vec<(Time, u64)> =
            slowness.iter().map(|factor| (Time::ZERO, (*factor).max(1))).collect();
        if cores.is_empty() {
            cores.push((Time::ZERO, 1));
        }
        Self { cores }
    }

    /// Queues a request that takes `work` on a full-speed core, and returns the time at which it finishes.
    pub fn enqueue(&mut self, now: Time, work: Time) -> Time {
        let core = self
            .cores
            .iter_mut()
            .min_by_key(|(free_at, _)| *free_at)
            .expect("the constructor creates at least one core");
        core.0 = core.0.max(now) + Time(work.0.saturating_mul(core.1));
        core.0
    }

    /// Discards all queued work.
    pub fn clear(&mut self) {
        self.cores.iter_mut().for_each(|core| core.0 = Time::ZERO);
    }
}

#[cfg(test)]
mod tests {
    use super::{ServerCores, ServiceTime};
    use rand::rngs::mock::StepRng;
    use trace::Time;

    #[test]
    fn requests_queue_for_the_core_that_is_free_first() {
        let ms = Time::from_ms;
        let mut cores = ServerCores::new(&[1, 4]);
        let done: Vec<Time> = (0..4).map(|_| cores.enqueue(ms(100), ms(10))).collect();
        // The fast core finishes at 110 and the slow one at 140. The fast core then takes both remaining
        // requests.
        assert_eq!(done, [ms(110), ms(140), ms(120), ms(130)]);
        assert_eq!(cores.enqueue(ms(500), ms(10)), ms(510));
    }

    #[test]
    fn a_bimodal_distribution_is_slow_at_the_given_ratio() {
        let distribution = ServiceTime::Bimodal { usual: Time(1), slow: Time(9), one_in: 30 };
        // These words select each of the 30 outcomes once.
        let mut rng = StepRng::new(0, u64::MAX / 30 + 1);
        let slow = (0..30).filter(|_| distribution.sample(&mut rng) == Time(9)).count();
        assert_eq!(slow, 1);
    }
}
