//! Remembers a task's running hunt, so that it can start again after its tab was closed.

use super::{HuntRecord, local};
use serde::{Deserialize, Serialize};
use worker_api::failure::Recheck;

#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub struct UnfinishedHunt {
    pub stage: Option<usize>,
    pub program: String,
    pub first_seed: u64,
    /// The hunt says nothing about later finds.
    pub record_at_start: HuntRecord,
    pub rechecks: Vec<Recheck>,
}

fn key(task: &str) -> String {
    format!("hunting/{task}")
}

impl UnfinishedHunt {
    pub fn load(task: &str) -> Option<Self> {
        local::read_note(&key(task))
    }

    pub fn save(&self, task: &str) {
        local::write_note(&key(task), Some(self));
    }

    /// Another hunt of the same task stays.
    pub fn remove(&self, task: &str) {
        if Self::load(task).as_ref() == Some(self) {
            local::write_note::<Self>(&key(task), None);
        }
    }
}
