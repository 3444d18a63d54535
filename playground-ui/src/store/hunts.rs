//! The finds of a project's hunts, and the highest stage that has survived. The field names are part of the saved
//! JSON format.

use super::local;
use protocol::failure::HuntRun;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct HuntRecord {
    pub finds: BTreeSet<HuntRun>,
    /// The highest stage that has survived, or 0. Its hunt includes those of the earlier stages. A task is one stage.
    pub survived: usize,
}

impl HuntRecord {
    /// The record has its own key, because older releases reject progress with unknown fields.
    fn key(task: &str) -> String {
        format!("hunts:{task}")
    }

    pub fn load(task: &str) -> Self {
        let key = Self::key(task);
        local::read(&key).iter().chain(&local::read_shadowed(&key)).fold(Self::default(), Self::merge)
    }

    /// Adds to the stored record, because another tab may have hunted too. Returns the whole record.
    pub fn save(&self, task: &str) -> Self {
        let all = Self::load(task).merge(self);
        if !self.is_empty() {
            local::write(&Self::key(task), &all);
        }
        all
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    fn merge(self, other: &Self) -> Self {
        Self { finds: &self.finds | &other.finds, survived: self.survived.max(other.survived) }
    }
}
