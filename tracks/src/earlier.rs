//! Where a track builds one system, a task's given code contains our solutions of earlier tasks. A learner can run the
//! task with their own solutions in place of them.

use crate::course::Task;
use crate::source;
use protocol::{GivenFile, split_files};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The given file that holds a learner's own solutions. It loads after ours, so its functions replace them.
pub const EARLIER_FILE: &str = "your_earlier_code.py";

/// An earlier task whose solution is part of a task's given code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierTask {
    pub id: String,
    pub title: String,
    /// The functions that the given code has unchanged.
    pub functions: Vec<String>,
}

/// A learner's program for an earlier task.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EarlierSolution {
    pub task: EarlierTask,
    pub program: String,
}

/// Fills in [`Task::earlier`] for a whole course.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn link_tasks(tracks: &mut [crate::Track]) {
    let mut tasks: Vec<&mut Task> = tracks.iter_mut().flat_map(|track| &mut track.tasks).collect();
    let mut teachers: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for index in 0..tasks.len() {
        let mut found: BTreeMap<usize, Vec<String>> = BTreeMap::new();
        for (name, file) in tasks[index].given_functions() {
            let mut candidates = teachers.get(name).into_iter().flatten().rev();
            let teacher = candidates.find(|other| tasks[**other].teaches(name, file, tasks[index]));
            teacher.into_iter().for_each(|other| found.entry(*other).or_default().push(name.to_owned()));
        }
        let earlier = |(other, functions): (usize, Vec<String>)| EarlierTask {
            id: tasks[other].id.clone(),
            title: tasks[other].card.title.clone(),
            functions,
        };
        tasks[index].earlier = found.into_iter().map(earlier).collect();
        tasks[index].functions.iter().for_each(|name| teachers.entry(name.clone()).or_default().push(index));
    }
}

impl Task {
    /// Returns each given function with the file whose definition counts.
    fn given_functions(&self) -> BTreeMap<&str, &GivenFile> {
        let files = self.given.iter();
        files
            .flat_map(|file| source::functions(&file.text).into_iter().map(move |name| (name, file)))
            .collect()
    }

    /// Returns whether this task's solution has the function of a later task's file, and builds the same system.
    #[cfg(not(target_arch = "wasm32"))]
    fn teaches(&self, name: &str, file: &GivenFile, later: &Self) -> bool {
        let is_shared = |own: &GivenFile| later.given.iter().any(|other| other.name == own.name);
        self.given.iter().any(is_shared)
            && source::function_text(&self.solution, name) == source::function_text(&file.text, name)
    }

    /// Returns the task with one more given file for the learner's own solutions, unless there are none.
    #[must_use]
    pub fn with_earlier_code(&self, solutions: &[EarlierSolution]) -> Self {
        let part = |solution: &EarlierSolution| {
            let EarlierTask { id, title, .. } = &solution.task;
            format!("# Your solution of \"{title}\" ({id})\n\n{}\n", self.usable_part(solution))
        };
        let text = solutions.iter().map(part).collect::<Vec<_>>().join("\n\n");
        let mut task = self.clone();
        task.given.extend((!text.is_empty()).then(|| GivenFile { name: EARLIER_FILE.to_owned(), text }));
        task
    }

    /// Keeps the learner's helpers and variables. It leaves out the functions that have changed since the earlier
    /// task, and the statements that the given code runs itself.
    fn usable_part(&self, EarlierSolution { task, program }: &EarlierSolution) -> String {
        let given = self.given_functions();
        let is_outdated = |name: &str| {
            let is_ours = given.contains_key(name) || self.functions.iter().any(|own| own == name);
            is_ours && !task.functions.iter().any(|taught| taught == name)
        };
        let is_usable = |statement: &&str| match source::functions(statement).first() {
            Some(name) => !is_outdated(name),
            None => !self.given.iter().any(|file| {
                source::statements(&file.text).iter().any(|ours| ours.trim() == statement.trim())
            }),
        };
        let mut code = program.clone();
        source::take_docstring(&mut code);
        source::statements(&code).into_iter().filter(is_usable).collect::<String>().trim().to_owned()
    }
}

impl EarlierTask {
    /// Returns `None` unless the program is one file that defines the functions.
    #[must_use]
    pub fn solved_by(&self, program: String) -> Option<EarlierSolution> {
        let defined = source::functions(&program);
        let is_usable = split_files(&program).len() == 1
            && self.functions.iter().all(|name| defined.contains(&name.as_str()));
        is_usable.then(|| EarlierSolution { task: self.clone(), program })
    }
}
