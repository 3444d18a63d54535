//! The conditions that make up the goal of a guided step.

use super::Selector;
use super::scope::{DemoScope, LinkEnds, SelectedItem};
use serde::{Deserialize, Serialize};

/// Exactly one of `nodes`, `responses` and `messages` is set.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StepCondition {
    pub nodes: Option<Selector>,
    pub responses: Option<Selector>,
    pub messages: Option<Selector>,
    pub from: Option<Selector>,
    pub to: Option<Selector>,
    pub count: Option<usize>,
    pub at_least: Option<usize>,
    pub at_most: Option<usize>,
    pub same: Option<String>,
    pub different: Option<String>,
}

impl StepCondition {
    pub fn selectors(&self) -> impl Iterator<Item = &Selector> {
        [&self.nodes, &self.responses, &self.messages, &self.from, &self.to].into_iter().flatten()
    }

    pub(super) fn matches<'a>(&self, scope: &DemoScope<'a>) -> Vec<SelectedItem<'a>> {
        let ends = LinkEnds { from: self.from.as_ref(), to: self.to.as_ref() };
        match (&self.nodes, &self.responses, &self.messages) {
            (Some(nodes), ..) => scope.select(nodes),
            (_, Some(responses), _) => scope.responses(responses, ends),
            (.., Some(messages)) => scope.messages(messages, ends),
            (None, None, None) => Vec::new(),
        }
    }

    pub(super) fn holds(&self, scope: &DemoScope<'_>) -> bool {
        let items = self.matches(scope);
        let min = self.count.or(self.at_least).unwrap_or(usize::from(self.at_most.is_none()));
        let max = self.count.or(self.at_most).unwrap_or(usize::MAX);
        let differs = |path: &str| items.iter().any(|item| item.field(path) != items[0].field(path));
        let is_present = |path: &str| items.iter().all(|item| item.field(path).is_some());
        (min..=max).contains(&items.len())
            && self.same.as_deref().is_none_or(|path| is_present(path) && !differs(path))
            && self.different.as_deref().is_none_or(differs)
    }
}
