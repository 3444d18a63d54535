//! The parameters in the address of a demo or of the sandbox. A task uses the seed and the speed.

use super::StepMode;
use crate::view::{PageView, fragment, parameter};
use picture::SLOWDOWNS;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SessionOptions {
    pub seed: Option<u64>,
    pub slowdown: Option<u32>,
    /// The index of the step at which the demo opens. Addresses count from 1.
    pub step: usize,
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
        Self {
            seed: number("seed"),
            slowdown: number("speed").map(|factor| factor.clamp(1, slowest.into()) as u32),
            step: number("step").map_or(0, |step| step.saturating_sub(1).try_into().unwrap_or(usize::MAX)),
            link: value("session").map(str::to_owned),
            step_mode: match (PageView::parse(query).is_bare(), value("session")) {
                (false, _) => StepMode::Guided,
                (true, None) => StepMode::Silent,
                // A link brings its own actions.
                (true, Some(_)) => StepMode::Off,
            },
        }
    }

    pub fn current() -> Self {
        Self::parse(&fragment())
    }

    pub fn link_query(slowdown: u32, link: &str) -> String {
        format!("?speed={slowdown}&session={link}")
    }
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
    fn bad_values_are_ignored_or_clamped() {
        assert_eq!(SessionOptions::parse("?step=0&seed=-1&speed=fast&&="), SessionOptions::default());
        assert_eq!(SessionOptions::parse("?speed=0").slowdown, Some(1));
        assert_eq!(SessionOptions::parse("?speed=99999999999").slowdown, Some(2_000));
    }
}
