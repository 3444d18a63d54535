//! The table of students by tasks.

use crate::hand_in::read_hand_ins;
use crate::{Grade, HandIn, Upload};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use tracks::{Task, stage_id};

/// A teacher can ask for this many seeds per scenario.
pub const SEEDS_MAX: u32 = 100;

/// A task, a whole project, or a project up to one stage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GradedTask {
    pub id: String,
    pub title: String,
    pub task: Task,
}

impl GradedTask {
    /// Fails if the task has no such stage.
    pub fn new(task: &Task, stage: Option<usize>) -> Result<Self, String> {
        let number = stage.unwrap_or(task.stages().len());
        Ok(Self {
            id: stage.map_or_else(|| task.id.clone(), |number| stage_id(&task.id, number)),
            title: task.card.title_at(stage).ok_or_else(|| format!("{} has no stage {number}.", task.id))?,
            task: task.at_stage(number),
        })
    }

    /// Returns a name that is short enough for the head of a column.
    #[must_use]
    pub fn label(&self) -> String {
        let stage = tracks::split_stage(&self.id).1.map(|number| format!(" {number}"));
        self.task.card.slug.clone() + &stage.unwrap_or_default()
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StudentRow {
    pub hand_in: HandIn,
    /// One grade per task.
    pub grades: Vec<Grade>,
}

impl StudentRow {
    #[must_use]
    pub fn passed(&self) -> usize {
        self.grades.iter().filter(|grade| grade.has_passed()).count()
    }
}

pub struct CommonFailure<'a> {
    pub task: &'a GradedTask,
    pub check: &'a str,
    pub description: &'a str,
    /// The number of hand-ins that fail the check.
    pub count: usize,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Gradebook {
    pub tasks: Vec<GradedTask>,
    /// The rows are sorted by name, and don't depend on the order of the files.
    pub rows: Vec<StudentRow>,
}

impl Gradebook {
    #[must_use]
    pub fn new<'a>(tasks: Vec<GradedTask>, uploads: impl IntoIterator<Item = &'a Upload>) -> Self {
        let ids = Vec::from_iter(tasks.iter().map(|graded| graded.task.id.as_str()).collect::<BTreeSet<_>>());
        let mut hand_ins: Vec<HandIn> =
            uploads.into_iter().flat_map(|upload| read_hand_ins(upload, &ids)).collect();
        hand_ins.iter_mut().for_each(|hand_in| hand_in.files.sort());
        hand_ins.sort_by_cached_key(|hand_in| (hand_in.student.to_lowercase(), hand_in.files.clone()));
        hand_ins
            .chunk_by_mut(|a, b| a.student.to_lowercase() == b.student.to_lowercase())
            .for_each(note_duplicates);
        let row = |hand_in: HandIn| {
            let has = |graded: &GradedTask| hand_in.programs.contains_key(&graded.task.id);
            let grades = tasks
                .iter()
                .map(|graded| if has(graded) { Grade::Waiting } else { Grade::Missing })
                .collect();
            StudentRow { hand_in, grades }
        };
        Self { rows: hand_ins.into_iter().map(row).collect(), tasks }
    }

    /// Returns the row and the column of each program that has yet to run.
    #[must_use]
    pub fn waiting(&self) -> Vec<(usize, usize)> {
        let cells =
            (0..self.rows.len()).flat_map(|row| (0..self.tasks.len()).map(move |column| (row, column)));
        cells.filter(|&(row, column)| self.rows[row].grades[column] == Grade::Waiting).collect()
    }

    #[must_use]
    pub fn program(&self, (row, column): (usize, usize)) -> &str {
        self.rows[row].hand_in.programs.get(&self.tasks[column].task.id).map_or("", String::as_str)
    }

    /// Returns the five checks that the most hand-ins fail.
    #[must_use]
    pub fn common_failures(&self) -> Vec<CommonFailure<'_>> {
        let mut ranked = BTreeMap::new();
        for (column, task) in self.tasks.iter().enumerate() {
            for (check, description) in &task.task.checks {
                let fails = |row: &&StudentRow| {
                    row.grades[column].failures().iter().any(|run| run.checks.contains(check))
                };
                let count = self.rows.iter().filter(fails).count();
                ranked.insert(
                    (Reverse(count), ranked.len()),
                    CommonFailure { task, check, description, count },
                );
            }
        }
        ranked.into_values().filter(|failure| failure.count > 0).take(5).collect()
    }
}

/// All rows of one name are graded, because only the teacher knows which one counts.
fn note_duplicates(namesakes: &mut [HandIn]) {
    let count = namesakes.len();
    if count > 1 {
        let are_equal = namesakes.iter().all(|hand_in| hand_in.programs == namesakes[0].programs);
        let programs = if are_equal { "the same" } else { "different" };
        for hand_in in namesakes {
            hand_in
                .notes
                .push(format!("Duplicate: {count} hand-ins have this name, with {programs} programs."));
        }
    }
}
