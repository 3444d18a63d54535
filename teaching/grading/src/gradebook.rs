//! The table of students by tasks.

use crate::hand_in::read_hand_ins;
use crate::matching::{self, RosterMatch};
use crate::{Grade, HandIn, Roster, Upload};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use tracks::{Task, stage_id};
use worker_api::failure::HuntReport;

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
        let stage = tracks::split_stage(&self.id).stage.map(|number| format!(" {number}"));
        self.task.card.slug.clone() + &stage.unwrap_or_default()
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StudentRow {
    pub hand_in: HandIn,
    /// One grade per task.
    pub grades: Vec<Grade>,
    /// This is `None` without a [`Roster`].
    pub(crate) roster_match: Option<RosterMatch>,
    /// For each column whose hunt couldn't tell, a note for the teacher.
    hunt_notes: BTreeMap<usize, String>,
}

impl StudentRow {
    /// Returns the notes about the files and the hunts.
    #[must_use]
    pub fn own_notes(&self) -> Vec<String> {
        self.hand_in.notes.iter().chain(self.hunt_notes.values()).cloned().collect()
    }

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

/// The place of one student's grade for one task.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct GradeCell {
    /// An index into [`Gradebook::rows`].
    pub row: usize,
    /// An index into [`Gradebook::tasks`].
    pub column: usize,
}

impl Gradebook {
    /// `course` has the IDs of all tasks, so that hand-ins can follow a renumbered track.
    ///
    /// Fails if the class as a whole can't be read. A fault in a hand-in only gives a note in its row.
    pub fn new(
        tasks: Vec<GradedTask>,
        course: &[String],
        upload: &Upload,
        roster: Option<&Roster>,
    ) -> Result<Self, String> {
        let ids = Vec::from_iter(tasks.iter().map(|graded| graded.task.id.as_str()).collect::<BTreeSet<_>>());
        let course = Vec::from_iter(course.iter().map(String::as_str));
        let hand_ins = read_hand_ins(upload, &ids, &course)?;
        let hand_ins: Vec<_> = match roster {
            Some(roster) => {
                let joined = matching::join(roster, hand_ins);
                joined.into_iter().map(|entry| (entry.hand_in, Some(entry.found))).collect()
            }
            None => hand_ins.into_iter().map(|hand_in| (hand_in, None)).collect(),
        };
        let row = |(hand_in, roster_match): (HandIn, _)| {
            let has = |graded: &GradedTask| hand_in.programs.contains_key(&graded.task.id);
            let grades = tasks
                .iter()
                .map(|graded| if has(graded) { Grade::Waiting } else { Grade::Missing })
                .collect();
            StudentRow { hand_in, grades, roster_match, hunt_notes: BTreeMap::new() }
        };
        let mut rows: Vec<StudentRow> = hand_ins.into_iter().map(row).collect();
        let student = |row: &StudentRow| (row.hand_in.student.to_lowercase(), row.hand_in.id.clone());
        rows.sort_by_cached_key(student);
        rows.chunk_by_mut(|a, b| student(a) == student(b)).for_each(note_duplicates);
        Ok(Self { tasks, rows })
    }

    /// Returns all sentences for the teacher about a row.
    #[must_use]
    pub fn notes(&self, row: &StudentRow) -> Vec<String> {
        row.own_notes().into_iter().chain(self.left_out_note(row)).collect()
    }

    /// Adds a note if a finished hunt couldn't tell. The grade stays as it is.
    pub fn note_hunt(&mut self, GradeCell { row, column }: GradeCell, hunt: &HuntReport) {
        if let Err(reason) = hunt.summary() {
            let note = format!("{} counts as passed. {reason}", self.tasks[column].label());
            self.rows[row].hunt_notes.insert(column, note);
        }
    }

    /// Returns the cell of each program that has yet to run.
    #[must_use]
    pub fn waiting(&self) -> Vec<GradeCell> {
        let cells = (0..self.rows.len())
            .flat_map(|row| (0..self.tasks.len()).map(move |column| GradeCell { row, column }));
        cells.filter(|cell| self.rows[cell.row].grades[cell.column] == Grade::Waiting).collect()
    }

    #[must_use]
    pub fn program(&self, GradeCell { row, column }: GradeCell) -> &str {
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

/// Without IDs, only the teacher knows whether two hand-ins of one name are from one person.
fn note_duplicates(namesakes: &mut [StudentRow]) {
    let count = namesakes.len();
    if count > 1 {
        let are_equal = namesakes.iter().all(|row| row.hand_in.programs == namesakes[0].hand_in.programs);
        let programs = if are_equal { "the same" } else { "different" };
        for StudentRow { hand_in, .. } in namesakes {
            hand_in
                .notes
                .push(format!("Duplicate: {count} hand-ins have this name, with {programs} programs."));
        }
    }
}
