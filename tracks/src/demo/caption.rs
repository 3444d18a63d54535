//! Captions for key moments. They depend on one change of one view, so the page can find them as slices arrive.

use super::facts::DemoFacts;
use super::placeholders::fill;
use super::scope::{DemoScope, SelectedItem};
use super::{Demo, Selector};
use serde::{Deserialize, Serialize};
use trace::Trace;
use trace::template::in_words;
use worker_api::live::ViewTransition;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DemoCaption {
    pub when: Selector,
    pub changes: Option<String>,
    pub title: String,
    #[serde(default)]
    pub text: String,
}

/// The words of a caption, with values in place of its placeholders.
pub struct FilledCaption {
    pub title: String,
    pub text: String,
}

impl DemoCaption {
    /// Returns the caption's words if the caption is about this change.
    #[must_use]
    pub fn describe(&self, trace: &Trace, change: &ViewTransition) -> Option<FilledCaption> {
        let [before, after] = [&change.before, &change.after]
            .map(|view| SelectedItem::with_view(change.process, view.as_ref()));
        let facts = DemoFacts::default();
        let scope =
            DemoScope { processes: &trace.processes, facts: &facts, names: vec![("node", vec![after])] };
        let passes =
            |item: SelectedItem<'_>| item.value.is_some() && !scope.filter(&self.when, vec![item]).is_empty();
        let is_new = || match &self.changes {
            Some(path) => before.value.is_some() && before.field(path) != after.field(path),
            None => !passes(before),
        };
        let lookup = |path: &str| after.field(path).as_deref().or(scope.lookup(path).as_ref()).map(in_words);
        (passes(after) && is_new()).then(|| FilledCaption {
            title: fill(&self.title, &lookup).text,
            text: fill(&self.text, &lookup).text,
        })
    }
}

impl Demo {
    /// Returns the words of the first caption that is about this change.
    #[must_use]
    pub fn caption(&self, trace: &Trace, change: &ViewTransition) -> Option<FilledCaption> {
        self.captions.iter().find_map(|caption| caption.describe(trace, change))
    }
}
