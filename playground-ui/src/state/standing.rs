//! How far the learner has come in a task or a stage. Every place that shows progress starts from here.

use crate::store::HuntRecord;
use tracks::TaskCard;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    NotPassed,
    /// A Run has passed, and no hunt has had a result.
    Passed,
    /// A hunt has found a failure, and no later hunt was survived. The task still counts as passed.
    OpenBug,
    Survived,
}

impl Standing {
    /// `passed` is the highest stage that has passed, or 0. A task is one stage.
    pub fn of_stages(card: &TaskCard, passed: usize, hunts: &HuntRecord) -> Vec<Self> {
        let standing = |stage| match stage {
            _ if stage > passed => Self::NotPassed,
            _ if hunts.has_open_bug(card, stage) => Self::OpenBug,
            _ if stage <= hunts.survived => Self::Survived,
            _ => Self::Passed,
        };
        (1..=card.last_stage()).map(standing).collect()
    }

    /// A project stands as its last stage does, but an open bug shows even before that has passed.
    pub fn of_whole(stages: &[Self]) -> Self {
        let last = *stages.last().expect("every task has a stage");
        if stages.contains(&Self::OpenBug) { Self::OpenBug } else { last }
    }

    pub fn is_passed(self) -> bool {
        self != Self::NotPassed
    }

    /// Returns the identifier for HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::NotPassed => "not-passed",
            Self::Passed => "passed",
            Self::OpenBug => "open-bug",
            Self::Survived => "survived",
        }
    }
}
