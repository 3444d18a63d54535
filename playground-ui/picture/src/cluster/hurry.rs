//! Fits a long stretch of a run into a few seconds. Its last moments keep their speed, because they lead to the stop.

/// This share of the available time is played at the usual speed.
const CALM_SHARE: f64 = 0.4;

#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Hurry {
    /// How many times faster than usual the first part plays.
    haste: f64,
    /// The real time that this part still takes.
    hurried_ms: f64,
}

impl Hurry {
    /// Plans a stretch that takes `usual_ms` at the usual speed.
    #[must_use]
    pub fn new(usual_ms: f64, available_ms: f64) -> Self {
        if usual_ms <= available_ms {
            return Self::default();
        }
        let calm_ms = available_ms * CALM_SHARE;
        let hurried_ms = available_ms - calm_ms;
        Self { haste: (usual_ms - calm_ms) / hurried_ms, hurried_ms }
    }

    /// Lets real time pass, and returns how long the same part of the run would take at the usual speed.
    pub fn pass(&mut self, elapsed_ms: f64) -> f64 {
        let hurried_ms = elapsed_ms.min(self.hurried_ms);
        self.hurried_ms -= hurried_ms;
        hurried_ms * self.haste + elapsed_ms - hurried_ms
    }
}

#[cfg(test)]
mod tests {
    use super::Hurry;

    #[test]
    fn a_long_stretch_fits_its_time_and_ends_at_the_usual_speed() {
        let mut hurry = Hurry::new(200_000.0, 10_000.0);
        let seconds: Vec<f64> = (0..10).map(|_| hurry.pass(1_000.0)).collect();
        assert!((seconds.iter().sum::<f64>() - 200_000.0).abs() < 1.0);
        assert_eq!(seconds[6..], [1_000.0; 4]);
    }
}
