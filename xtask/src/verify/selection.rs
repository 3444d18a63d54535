//! Which tasks a run proves: all of them, those of one track, a sample, or one machine's share of any of these.

use crate::verify::{VerifyOptions, changed};
use std::path::Path;
use trace::Digest;
use tracks::{AuthorError, CourseScan, Task};

/// One part of the work when several machines share it: every `of`-th task, beginning with the `index`-th.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shard {
    /// Which part, from 1.
    pub index: usize,
    /// The number of parts.
    pub of: usize,
}

impl Default for Shard {
    fn default() -> Self {
        Self { index: 1, of: 1 }
    }
}

impl Shard {
    /// Reads `i/n`.
    ///
    /// # Errors
    /// If the text is something else.
    pub fn parse(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse().ok()?)));
        match numbers {
            Some((index, of)) if (1..=of).contains(&index) => Ok(Self { index, of }),
            _ => Err("write i/n, with i from 1 to n".to_owned()),
        }
    }

    const fn contains(self, position: usize) -> bool {
        position % self.of == self.index - 1
    }
}

/// The tasks to prove, in the order of the course.
///
/// # Errors
/// If no track or task has the name that was given.
pub fn chosen<'a>(survey: &'a CourseScan, options: &VerifyOptions) -> Result<Vec<&'a Task>, String> {
    let mut tasks: Vec<&Task> = survey.tracks.iter().flat_map(|track| &track.tasks).collect();
    if let Some(only) = &options.only {
        let named = |task: &&Task| task.id == *only || task.id.starts_with(&format!("{only}/"));
        if !tasks.iter().any(named) && !survey.errors.iter().any(|error| belongs(error, only)) {
            let tracks: Vec<&str> = survey.tracks.iter().map(|track| track.card.slug.as_str()).collect();
            return Err(format!(
                "There is no track or task called {only:?}. The tracks are {}.",
                tracks.join(", ")
            ));
        }
        tasks.retain(named);
    }
    if let Some(size) = options.sample {
        let commit = changed::commit(&options.root).unwrap_or_default();
        let must = must_be_proven(survey, &options.root);
        tasks = sample(tasks, size, &commit, must);
    }
    let mine = tasks.into_iter().enumerate().filter(|(position, _)| options.shard.contains(*position));
    Ok(mine.map(|(_, task)| task).collect())
}

/// Whether a complaint is about a track or a task, or about something in it.
#[must_use]
pub fn belongs(error: &AuthorError, id: &str) -> bool {
    error.path.split_once('/').is_some_and(|(_, path)| {
        path.strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    })
}

/// Which tasks are in every sample: those that changed since the last release, and those whose files have problems. When
/// git can't tell what changed, every task may have.
fn must_be_proven<'a>(survey: &'a CourseScan, root: &Path) -> impl Fn(&Task) -> bool + use<'a> {
    let files = changed::last_release(root).and_then(|release| changed::changed_since(root, &release));
    move |task| {
        let is_changed = files.as_ref().map_or(true, |files| changed::touches(files, task));
        is_changed || survey.errors.iter().any(|error| belongs(error, &task.id))
    }
}

/// The tasks that must be proven, and `size` of the others. Each commit draws others, each with the same chance, and the
/// same commit always draws the same ones.
fn sample<'a>(
    tasks: Vec<&'a Task>,
    size: usize,
    commit: &str,
    must: impl Fn(&Task) -> bool,
) -> Vec<&'a Task> {
    let mut others: Vec<&Task> = tasks.iter().copied().filter(|task| !must(task)).collect();
    others.sort_by_cached_key(|task| Digest::of_text(&format!("{commit} {}", task.id)).to_string());
    let is_left_out = |task: &Task| others.iter().skip(size).any(|other| other.id == task.id);
    tasks.into_iter().filter(|task| !is_left_out(task)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_share_the_tasks_out() {
        let shards = [1, 2, 3].map(|index| Shard { index, of: 3 });
        for position in 0..10 {
            assert_eq!(shards.iter().filter(|shard| shard.contains(position)).count(), 1);
        }
    }

    #[test]
    fn a_shard_is_one_of_some() {
        assert_eq!(Shard::parse("2/3"), Ok(Shard { index: 2, of: 3 }));
        for invalid in ["0/3", "4/3", "1", "a/b", "1/0"] {
            assert!(Shard::parse(invalid).is_err(), "{invalid}");
        }
    }

    fn task(id: &str) -> Task {
        Task { id: id.to_owned(), ..Task::default() }
    }

    #[test]
    fn a_sample_has_what_must_be_proven_and_so_many_others_in_the_order_of_the_course() {
        let course: Vec<Task> = (0..40).map(|number| task(&format!("01-a/t{number:02}"))).collect();
        let must = |task: &Task| task.id.ends_with('7');
        let ids = |size, commit: &str| {
            let drawn = sample(course.iter().collect(), size, commit, must);
            drawn.into_iter().map(|task| task.id.clone()).collect::<Vec<_>>()
        };
        let drawn = ids(5, "one");
        assert_eq!((drawn.len(), drawn.iter().filter(|id| id.ends_with('7')).count()), (9, 4));
        assert!(drawn.is_sorted());
        assert_eq!(drawn, ids(5, "one"), "the same commit draws the same tasks");
        assert_ne!(drawn, ids(5, "two"));
        assert_eq!(ids(100, "one").len(), 40);
    }

    #[test]
    fn every_task_is_drawn_sooner_or_later() {
        let course: Vec<Task> = (0..40).map(|number| task(&format!("01-a/t{number}"))).collect();
        let mut never: Vec<&Task> = course.iter().collect();
        for commit in 0..100 {
            let drawn = sample(course.iter().collect(), 8, &commit.to_string(), |_| false);
            never.retain(|task| !drawn.iter().any(|other| other.id == task.id));
        }
        // One in five is drawn each time, so a task stays out of 100 samples once in 5 billion.
        assert_eq!(never, Vec::<&Task>::new());
    }
}
