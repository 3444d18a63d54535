//! The parameters in the address of a demo or of the sandbox. A task uses the seed and the speed.

use super::StepMode;
use crate::view::{PageView, fragment, parameter};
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
    /// Ignores what it doesn't understand, because other sites add their own parameters to links.
    pub fn parse(query: &str) -> Self {
        let value = |name: &str| parameter(query, name);
        let number = |name: &str| value(name)?.parse::<u64>().ok();
        let slowest = SLOWDOWNS[SLOWDOWNS.len() - 1];
        let view = PageView::parse(query);
        let figure_steps =
            view.figure_control().map(|_| value("steps").and_then(step_range).unwrap_or(0..=usize::MAX));
        let step = value("step").and_then(step_index).unwrap_or(0);
        Self {
            seed: number("seed"),
            slowdown: number("speed").map(|factor| factor.clamp(1, slowest.into()) as u32),
            step: figure_steps.as_ref().map_or(step, |range| step.clamp(*range.start(), *range.end())),
            link: value("session").map(str::to_owned),
            step_mode: match (view.is_bare() || figure_steps.is_some(), value("session")) {
                (false, _) => StepMode::Guided,
                (true, None) => StepMode::Silent,
                // A link brings its own actions.
                (true, Some(_)) => StepMode::Off,
            },
            shows_result: figure_steps.is_some(),
            figure_steps,
        }
    }

    pub fn current() -> Self {
        Self::parse(&fragment())
    }

    pub fn link_query(slowdown: Option<u32>, link: &str) -> String {
        let speed = slowdown.map(|slowdown| format!("speed={slowdown}&")).unwrap_or_default();
        format!("?{speed}session={link}")
    }
}

fn step_index(number: &str) -> Option<usize> {
    Some(number.trim().parse::<u64>().ok()?.saturating_sub(1).try_into().unwrap_or(usize::MAX))
}

/// Reads "3" or "2-4".
fn step_range(text: &str) -> Option<RangeInclusive<usize>> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    Some(step_index(first)?..=step_index(last)?).filter(|range| !range.is_empty())
}

#[cfg(test)]
mod tests {
    use super::SessionOptions;

    #[test]
    fn parameters_are_read_in_any_order() {
        let expected =
            SessionOptions { seed: Some(7), slowdown: Some(20), step: 2, ..SessionOptions::default() };
        assert_eq!(SessionOptions::parse("?step=3&utm_source=x&seed=7&speed=20"), expected);
    }

    #[test]
    fn a_figure_opens_within_its_steps() {
        let options = SessionOptions::parse("?view=embed&controls=play&steps=2-4&step=9");
        assert_eq!((options.figure_steps, options.step), (Some(1..=3), 3));
        assert_eq!(
            SessionOptions::parse("?view=embed&controls=host&steps=4-2").figure_steps,
            Some(0..=usize::MAX)
        );
    }

    #[test]
    fn bad_values_are_ignored_or_clamped() {
        assert_eq!(SessionOptions::parse("?step=0&seed=-1&speed=fast&&="), SessionOptions::default());
        assert_eq!(SessionOptions::parse("?speed=0").slowdown, Some(1));
        assert_eq!(SessionOptions::parse("?speed=99999999999").slowdown, Some(2_000));
    }
}
