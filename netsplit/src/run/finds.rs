//! The file beside a program that keeps the finds of its hunts. Each line has a task, a hunt and a seed.

use super::{RunJob, program};
use crate::{files, terminal};
use protocol::NodePrograms;
use protocol::failure::HuntRun;
use std::path::{Path, PathBuf};

const HEADER: &str =
    "# `netsplit run` repeats these runs first, because a hunt once found a failure in each.\n";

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
            && !program::is_in_project(main)
            && !job.options.program.as_deref().is_some_and(program::is_mistake);
        if !is_own || job.programs.own.spec.node_programs != NodePrograms::Learner {
            return Ok(None);
        }
        let path = main.with_extension("finds");
        let text = if path.exists() { files::read(&path)? } else { HEADER.to_owned() };
        Ok(Some(Self { path, task: &job.task.id, text }))
    }

    /// Returns the finds of this task, the latest first.
    pub fn finds(&self) -> Result<Vec<HuntRun>, String> {
        let mut finds = Vec::new();
        for (number, line) in (1..).zip(self.text.lines()) {
            let damaged = || format!("{}:{number}: expected a task, a hunt and a seed.", self.path.display());
            match line.split_whitespace().take_while(|word| !word.starts_with('#')).collect::<Vec<_>>()[..] {
                [task, hunt, seed] if task == self.task => {
                    finds.push((hunt.to_owned(), seed.parse().map_err(|_| damaged())?));
                }
                [] | [_, _, _] => {}
                _ => return Err(damaged()),
            }
        }
        finds.reverse();
        Ok(finds)
    }

    /// A folder that can't be written doesn't change the verdict.
    pub fn keep(&self, (hunt, seed): &HuntRun) {
        let line = format!("{} {hunt} {seed}", self.task);
        if self.text.lines().any(|known| known == line) {
            return;
        }
        terminal::note(&match files::write(&self.path, format!("{}\n{line}\n", self.text.trim_end())) {
            Ok(()) => format!("{} keeps this find, so each later run repeats it first", self.path.display()),
            Err(reason) => format!("this find isn't kept: {reason}"),
        });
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
