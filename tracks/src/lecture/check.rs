//! Checks that a site has what a lecture names. The page, `single` and `verify` each look the items up, and all decide here.

use super::{Lecture, LectureItem, PartContent};
use crate::Task;
use crate::demo::{Demo, DemoError};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::pluralize;

/// The demos and tasks that a site has for a lecture's items, by the names that the lecture uses.
#[derive(Default)]
pub struct FoundItems {
    pub demos: BTreeMap<String, Rc<Demo>>,
    pub tasks: BTreeMap<String, Rc<Task>>,
}

impl FoundItems {
    #[must_use]
    pub fn has(&self, item: &LectureItem) -> bool {
        match item {
            LectureItem::Demo { slug, .. } => self.demos.contains_key(slug),
            LectureItem::Run(address) => self.tasks.contains_key(&address.task),
        }
    }

    fn check(&self, item: &LectureItem) -> Result<(), String> {
        match item {
            LectureItem::Run(address) => {
                let task = self.tasks.get(&address.task);
                address.check_programs(task.ok_or_else(|| format!("there is no task {}", address.task))?)
            }
            LectureItem::Demo { slug, steps } => {
                let Some(demo) = self.demos.get(slug) else {
                    return Err(format!(
                        "there is no demo, puzzle or challenge called {slug}. Use the last word of its address"
                    ));
                };
                let Some(range) = steps.filter(|range| range.last > demo.steps.len()) else { return Ok(()) };
                let count = pluralize(demo.steps.len(), "step");
                Err(format!("there is no step {} in {slug}, which has {count}", range.last))
            }
        }
    }
}

impl Lecture {
    pub fn items(&self) -> impl Iterator<Item = &LectureItem> {
        self.parts.iter().filter_map(|part| match &part.content {
            PartContent::Item(item) => Some(item),
            PartContent::Slide(_) => None,
        })
    }

    /// Fails at the first item that can't be presented.
    pub fn check(&self, found: &FoundItems) -> Result<(), DemoError> {
        self.check_each(|item| found.check(item))
    }

    /// Fails with the line of the first item that `check` refuses.
    pub fn check_each(&self, check: impl Fn(&LectureItem) -> Result<(), String>) -> Result<(), DemoError> {
        self.parts.iter().try_for_each(|part| match &part.content {
            PartContent::Item(item) => check(item).map_err(|message| DemoError { line: part.line, message }),
            PartContent::Slide(_) => Ok(()),
        })
    }
}
