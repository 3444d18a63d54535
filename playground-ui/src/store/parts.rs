//! Remembers the learner's place in a guided lesson, and their answers to its questions. Backups leave both out.

use super::record::TaskRecord;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The field names are part of the saved JSON format. Parts and choices count from 0.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct LessonPlace {
    pub open: usize,
    pub is_one_page: bool,
    pub answers: BTreeMap<usize, PartAnswer>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PartAnswer {
    Chosen(usize),
    Skipped,
}

impl TaskRecord for LessonPlace {
    const KIND: &str = "parts";

    fn merge(mut self, newer: &Self) -> Self {
        for (part, answer) in &newer.answers {
            if *answer != PartAnswer::Skipped || !self.answers.contains_key(part) {
                self.answers.insert(*part, *answer);
            }
        }
        Self { answers: self.answers, ..*newer }
    }
}

impl LessonPlace {
    pub fn load(task: &str) -> Self {
        Self::read(task)
    }

    /// Stores the open part, and the answers that are new since `before`. The others may be older than another tab's.
    pub fn save(&self, task: &str, before: &Self) {
        let mut news = self.clone();
        news.answers.retain(|part, answer| before.answers.get(part) != Some(answer));
        news.add_to(task);
    }
}
