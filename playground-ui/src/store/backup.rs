//! A JSON file with all programs and progress. Importing it only adds to what the browser has.

use super::record::TaskRecord as _;
use super::{
    BestResults, DraftVersions, HuntRecord, Passes, RoadMark, TaskProgress, Verdicts, entries, moves,
};
use grading::{BACKUP_FORMAT as FORMAT, BACKUP_VERSION as VERSION};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use tracks::split_stage;

/// A file has the lowest version that holds its content, so that older copies of Netsplit can still load it.
const VERSION_WITHOUT_BEST: u32 = 1;
const VERSION_WITHOUT_HUNTS: u32 = 2;
const VERSION_WITHOUT_BUGS: u32 = 3;
const VERSION_WITHOUT_PASSES: u32 = 4;
const VERSION_WITHOUT_VERDICTS: u32 = 5;

#[derive(Serialize, Deserialize)]
pub struct Backup {
    format: String,
    version: u32,
    /// A hand-in is a backup with its student's name.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    student: String,
    /// The tasks and stages of a hand-in's assignment, so that grading needs no link.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    assigned: Vec<String>,
    /// Tasks that this site doesn't have are kept too, because another copy of Netsplit may have them.
    tasks: BTreeMap<String, TaskBackup>,
    /// For each task, the times of its program's versions in their order, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    saved_ms: BTreeMap<String, Vec<Option<u64>>>,
    /// Earlier releases skip this field, so it needs no higher version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    road: Option<RoadMark>,
}

/// The fields that every version of the format has.
#[derive(Deserialize)]
struct BackupHeader {
    format: String,
    version: u32,
}

#[derive(PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct TaskBackup {
    program: DraftVersions,
    progress: TaskProgress,
    #[serde(skip_serializing_if = "BestResults::is_empty")]
    best: BestResults,
    #[serde(skip_serializing_if = "HuntRecord::is_empty")]
    hunts: HuntRecord,
    #[serde(skip_serializing_if = "Passes::is_empty")]
    passes: Passes,
    #[serde(skip_serializing_if = "Verdicts::is_empty")]
    verdicts: Verdicts,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BackupError {
    Unreadable,
    WrongFormat,
    NewerVersion,
    Damaged { line: usize },
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ImportSummary {
    /// The number of tasks for which the file had something new.
    pub changed: usize,
    /// The tasks whose program got another version.
    pub conflicts: Vec<String>,
    /// Each task that opens with another program than in the file, and the file's program.
    pub unused: Vec<(String, String)>,
}

impl ImportSummary {
    /// Makes the file's programs the current ones. The earlier ones stay as other versions.
    pub fn use_programs(&mut self) {
        for (task, program) in self.unused.drain(..) {
            DraftVersions::select(&task, &program);
        }
    }
}

/// The editor converts line endings, which would make the same program look like another one.
fn as_in_editor(text: &str) -> String {
    text.replace("\r\n", "\n")
}

impl TaskBackup {
    pub(super) fn load(task: &str) -> Self {
        Self {
            program: DraftVersions::load(task),
            progress: TaskProgress::load(task).unwrap_or_default(),
            best: BestResults::load(task),
            hunts: HuntRecord::load(task),
            passes: Passes::load(task),
            verdicts: Verdicts::load(task),
        }
    }

    pub(super) fn add_to(&self, task: &str) {
        for text in self.program.iter() {
            DraftVersions::keep(task, &as_in_editor(text), self.program.saved_ms.get(text).copied());
        }
        self.progress.add_to(task);
        self.best.add_to(task);
        self.hunts.add_to(task);
        self.passes.add_to(task);
        self.verdicts.add_to(task);
    }

    fn version(&self) -> u32 {
        match (self.best.is_empty(), self.hunts.is_empty()) {
            _ if !self.verdicts.is_empty() => VERSION,
            _ if !self.passes.is_empty() || !self.hunts.efforts.is_empty() => VERSION_WITHOUT_VERDICTS,
            (true, true) => VERSION_WITHOUT_BEST,
            (false, true) => VERSION_WITHOUT_HUNTS,
            (_, false) if self.hunts.bugs.is_empty() => VERSION_WITHOUT_BUGS,
            (_, false) => VERSION_WITHOUT_PASSES,
        }
    }
}

impl Backup {
    /// Returns the text of the file. Once the learner has it, the caller calls [`entries::mark_backed_up`].
    pub fn export() -> String {
        let tasks = entries::tasks().into_iter().map(|task| (task.clone(), TaskBackup::load(&task)));
        let tasks: BTreeMap<_, _> = tasks.filter(|(_, backup)| *backup != TaskBackup::default()).collect();
        let version = tasks.values().map(TaskBackup::version).fold(VERSION_WITHOUT_BEST, u32::max);
        Self { road: RoadMark::load(), ..Self::new(version, tasks) }.to_json()
    }

    /// Returns the text of a file that has only the current programs of these tasks and stages.
    pub fn hand_in(student: String, ids: &[String]) -> String {
        let program = |task: &str| DraftVersions {
            current: DraftVersions::load(task).current,
            ..DraftVersions::default()
        };
        let entry =
            |task: &str| (task.to_owned(), TaskBackup { program: program(task), ..TaskBackup::default() });
        let tasks = ids.iter().map(|id| entry(split_stage(id).task)).collect();
        Self { student, assigned: ids.to_vec(), ..Self::new(VERSION_WITHOUT_BEST, tasks) }.to_json()
    }

    fn new(version: u32, tasks: BTreeMap<String, TaskBackup>) -> Self {
        let times = |program: &DraftVersions| {
            program.iter().map(|text| program.saved_ms.get(text).copied()).collect()
        };
        let timed = tasks.iter().filter(|(_, backup)| !backup.program.saved_ms.is_empty());
        let saved_ms = timed.map(|(task, backup)| (task.clone(), times(&backup.program))).collect();
        let format = FORMAT.to_owned();
        Self { format, version, student: String::new(), assigned: Vec::new(), tasks, saved_ms, road: None }
    }

    fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("all keys of a backup are strings") + "\n"
    }

    pub fn parse(text: &str) -> Result<Self, BackupError> {
        let damaged = |error: serde_json::Error| BackupError::Damaged { line: error.line() };
        match serde_json::from_str::<BackupHeader>(text) {
            Ok(header) if header.format != FORMAT => Err(BackupError::WrongFormat),
            Ok(header) if header.version > VERSION => Err(BackupError::NewerVersion),
            Ok(_) => serde_json::from_str(text).map(Self::with_timed_versions).map_err(damaged),
            Err(error) if text.contains(FORMAT) => Err(damaged(error)),
            Err(_) => Err(BackupError::WrongFormat),
        }
    }

    fn with_timed_versions(mut self) -> Self {
        for (task, TaskBackup { program, .. }) in &mut self.tasks {
            let times = program.iter().zip(self.saved_ms.get(task).into_iter().flatten());
            program.saved_ms = times.filter_map(|(text, time)| Some((text.clone(), (*time)?))).collect();
        }
        self
    }

    pub fn import(&self) -> ImportSummary {
        let mut changed = BTreeSet::new();
        let mut conflicts = Vec::new();
        let mut unused = Vec::new();
        let ids = moves::present_ids(&Vec::from_iter(self.tasks.keys().cloned()));
        for (task, backup) in ids.iter().zip(self.tasks.values()) {
            let before = TaskBackup::load(task);
            backup.add_to(task);
            let after = TaskBackup::load(task);
            let program = backup.program.current.as_deref().map(as_in_editor);
            if program != after.program.current {
                unused.extend(program.map(|program| (task.clone(), program)));
            }
            if after != before {
                changed.insert(split_stage(task).task);
            }
            if after.program.others != before.program.others {
                conflicts.push(task.clone());
            }
        }
        moves::copy_work();
        self.road.iter().for_each(RoadMark::save);
        ImportSummary { changed: changed.len(), conflicts, unused }
    }
}
