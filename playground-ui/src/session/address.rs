//! The parameters in the address of a demo or of the sandbox. A task uses the seed and the speed.

use super::StepMode;
use crate::address::{Address, EmbedControls, Parameter};
use picture::SLOWDOWNS;
use std::ops::RangeInclusive;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SessionOptions {
    pub seed: Option<u64>,
    pub slowdown: Option<u32>,
    /// The index of the step at which the demo opens. Addresses count from 1.
    pub step: usize,
    /// The session opens at the end of that step, and not at its start.
    pub shows_result: bool,
    /// The indices of the steps that a small figure shows.
    pub figure_steps: Option<RangeInclusive<usize>>,
    /// An encoded [`links::SessionLink`]. It overrides the seed and the step.
    pub link: Option<String>,
    pub step_mode: StepMode,
}

impl SessionOptions {
    pub fn of(address: &Address) -> Self {
        let slowest = SLOWDOWNS[SLOWDOWNS.len() - 1];
        let figure_steps = address.figure_steps();
        let link = address.get(Parameter::Session).map(str::to_owned);
        let has_no_guide = figure_steps.is_some() || address.embed_controls() == Some(EmbedControls::None);
        Self {
            seed: address.number(Parameter::Seed),
            slowdown: address.number(Parameter::Speed).map(|factor| factor.clamp(1, slowest.into()) as u32),
            step: address.step(),
            step_mode: match (has_no_guide, &link) {
                (false, _) => StepMode::Guided,
                (true, None) => StepMode::Silent,
                // A link brings its own actions.
                (true, Some(_)) => StepMode::Off,
            },
            link,
            shows_result: figure_steps.is_some() || address.has(Parameter::Result),
            figure_steps,
        }
    }

    pub fn current() -> Self {
        Self::of(&Address::current())
    }
}

#[cfg(test)]
mod tests {
    use super::{Address, SessionOptions};

    fn options(query: &str) -> SessionOptions {
        SessionOptions::of(&Address::parse(query))
    }

    #[test]
    fn parameters_are_read_in_any_order() {
        let expected =
            SessionOptions { seed: Some(7), slowdown: Some(20), step: 2, ..SessionOptions::default() };
        assert_eq!(options("?step=3&utm_source=x&seed=7&speed=20"), expected);
    }

    #[test]
    fn a_figure_opens_within_its_steps() {
        let figure = options("?view=embed&controls=play&steps=2-4&step=9");
        assert_eq!((figure.figure_steps, figure.step), (Some(1..=3), 3));
        assert_eq!(options("?view=embed&controls=host&steps=4-2").figure_steps, Some(0..=usize::MAX));
    }

    #[test]
    fn bad_values_are_ignored_or_clamped() {
        assert_eq!(options("?step=0&seed=-1&speed=fast&&="), SessionOptions::default());
        assert_eq!(options("?speed=0").slowdown, Some(1));
        assert_eq!(options("?speed=99999999999").slowdown, Some(2_000));
    }
}
