//! The file beside a program that keeps the finds of its hunts. Each line has a task, a hunt and a seed.
//! While its bug is open, the number of events that finding it took follows.

use super::RunJob;
use crate::{files, local_program, terminal};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use worker_api::NodePrograms;
use worker_api::failure::HuntRun;

const HEADER: &str =
    "# `netsplit run` repeats these runs first, because a hunt once found a failure in each.\n";

struct FindLine {
    index: usize,
    run: HuntRun,
    effort: Option<u64>,
}

pub(super) struct FindsFile<'a> {
    path: PathBuf,
    task: &'a str,
    text: String,
}

impl<'a> FindsFile<'a> {
    /// Returns `None` unless all nodes run the learner's own program.
    pub fn open(job: &RunJob<'a>) -> Result<Option<Self>, String> {
        let main = Path::new(job.file.main());
        let is_own = main.is_file()
            && !local_program::is_in_project(main)
            && !job.options.program.as_deref().is_some_and(local_program::is_mistake);
        if !is_own || job.programs.own.spec.node_programs != NodePrograms::Learner {
            return Ok(None);
        }
        let path = main.with_extension("finds");
        let text = if path.exists() { files::read(&path)? } else { HEADER.to_owned() };
        Ok(Some(Self { path, task: &job.task.id, text }))
    }

    /// Returns the finds of this task, the latest first.
    pub fn finds(&self) -> Result<Vec<HuntRun>, String> {
        Ok(self.lines()?.into_iter().rev().map(|line| line.run).collect())
    }

    /// Returns each hunt with an open bug, and the most events that one of its finds took.
    pub fn open_bugs(&self) -> Result<BTreeMap<String, u64>, String> {
        let mut lines = self.lines()?;
        lines.sort_by_key(|line| line.effort);
        Ok(lines.into_iter().filter_map(|line| Some((line.run.0, line.effort?))).collect())
    }

    fn lines(&self) -> Result<Vec<FindLine>, String> {
        let mut finds = Vec::new();
        for (index, line) in self.text.lines().enumerate() {
            let damaged =
                || format!("{}:{}: expected a task, a hunt and a seed.", self.path.display(), index + 1);
            let number = |word: &str| word.parse::<u64>().map_err(|_| damaged());
            let words: Vec<_> = line.split_whitespace().take_while(|word| !word.starts_with('#')).collect();
            match words[..] {
                [task, hunt, seed] | [task, hunt, seed, _] if task == self.task => {
                    let effort = words.get(3).copied().map(number).transpose()?;
                    finds.push(FindLine { index, run: (hunt.to_owned(), number(seed)?), effort });
                }
                [] | [_, _, _] | [_, _, _, _] => {}
                _ => return Err(damaged()),
            }
        }
        Ok(finds)
    }

    /// A folder that can't be written doesn't change the verdict.
    pub fn keep(&self, find: &HuntRun, effort: u64) -> Result<(), String> {
        if self.lines()?.iter().any(|line| line.run == *find && line.effort.is_some()) {
            return Ok(());
        }
        let (hunt, seed) = find;
        let text = format!("{}\n{} {hunt} {seed} {effort}\n", self.text.trim_end(), self.task);
        terminal::note(&match files::write(&self.path, text) {
            Ok(()) => format!("{} keeps this find, so each later run repeats it first", self.path.display()),
            Err(reason) => format!("this find isn't kept: {reason}"),
        });
        Ok(())
    }

    /// The finds stay, and so do the user's comments.
    pub fn close_bug(&mut self, hunt: &str) -> Result<(), String> {
        let mut lines: Vec<_> = self.text.lines().map(str::to_owned).collect();
        for find in self.lines()?.iter().filter(|find| find.run.0 == hunt && find.effort.is_some()) {
            let mut words: Vec<_> = lines[find.index].split_whitespace().collect();
            words.remove(3);
            lines[find.index] = words.join(" ");
        }
        self.text = lines.join("\n") + "\n";
        if let Err(reason) = files::write(&self.path, &self.text) {
            terminal::note(&format!("the next hunt will look for this bug again: {reason}"));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_find_of_the_task_comes_first() {
        let text = "echo hunt 1\ncall hunt 2\necho hunt 3\n".to_owned();
        let file = FindsFile { path: PathBuf::new(), task: "echo", text };
        assert_eq!(file.finds().unwrap(), [("hunt".to_owned(), 3), ("hunt".to_owned(), 1)]);
    }
}
