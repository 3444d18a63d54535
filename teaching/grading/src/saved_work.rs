//! Reads the name and the programs from a file that the page has saved: a hand-in, or a backup of any version.

use serde::Deserialize;
use std::collections::BTreeMap;

pub const BACKUP_FORMAT: &str = "netsplit-backup";
/// Increase this if an older page would lose something when it reads the new format.
pub const BACKUP_VERSION: u32 = 6;
pub const NAME_CHARS_MAX: usize = 100;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SavedWork {
    version: u32,
    /// A backup has no name.
    pub student: String,
    /// The tasks and stages of a hand-in's assignment. Version 0.3 didn't save them.
    assigned: Vec<String>,
    tasks: BTreeMap<String, SavedTask>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct SavedTask {
    program: SavedProgram,
}

#[derive(Default, Deserialize)]
struct SavedProgram {
    current: Option<String>,
}

impl SavedWork {
    pub fn is_in(text: &str) -> bool {
        text.trim_start().starts_with('{') && text.contains(BACKUP_FORMAT)
    }

    pub fn parse(text: &str) -> Result<Self, String> {
        match serde_json::from_str::<Self>(text) {
            Ok(work) if work.version > BACKUP_VERSION => {
                Err("a newer version of Netsplit saved this file".to_owned())
            }
            Ok(work) => Ok(work),
            Err(error) => Err(format!("this file is damaged or incomplete at line {}", error.line())),
        }
    }

    /// Gives each task the ID that it has in the course today.
    pub fn follow_renumbering(&mut self, course: &[&str]) {
        self.assigned = tracks::follow_renumbering(&self.assigned, course);
        let (ids, tasks): (Vec<_>, Vec<_>) = std::mem::take(&mut self.tasks).into_iter().unzip();
        self.tasks = tracks::follow_renumbering(&ids, course).into_iter().zip(tasks).collect();
    }

    pub fn task_ids(&self) -> Vec<String> {
        if self.assigned.is_empty() { self.tasks.keys().cloned().collect() } else { self.assigned.clone() }
    }

    /// Returns the version that the student's editor showed.
    pub fn program(&self, task: &str) -> Option<String> {
        Some(self.tasks.get(task)?.program.current.as_ref()?.replace("\r\n", "\n"))
    }
}
