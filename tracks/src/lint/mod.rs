//! Static checks of a task's files. The limits defined here are documented in `tracks/README.md`.

mod parts;
mod project;

pub use project::check_project;

use crate::course::{Citation, Mistake, Task};
use crate::error::{AuthorError, LintRule};
use crate::format::TrackFile;
use crate::source;
use std::ops::RangeInclusive;

pub const HINT_COUNT: RangeInclusive<usize> = 3..=5;
pub const MISTAKES_MIN: usize = 3;
/// A lesson of this length fits on one screen. Fold-outs don't count.
pub const LESSON_WORDS_MAX: usize = 600;
/// A task of the highest level has more to explain.
const HARD_LESSON_WORDS_MAX: usize = 900;
const LEVEL_MAX: u8 = 3;
/// `netsplit new` writes this text wherever the author has to fill something in.
pub const PLACEHOLDER: &str = "WRITE ME";
/// The name of the implicit check of every scenario. It passes if enough happened to test the program.
pub const ACTIVITY: &str = "activity";

/// Returns whether a name is kebab-case: lower-case letters and digits in words joined by hyphens.
#[must_use]
pub fn is_slug(name: &str) -> bool {
    let is_word = |word: &str| {
        !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };
    name.split('-').all(is_word)
}

/// Returns whether a name is a slug that begins with two digits, such as `01-messages`.
pub fn is_track_slug(name: &str) -> bool {
    let number = name.split('-').next().unwrap_or_default();
    is_slug(name) && number.len() == 2 && number.bytes().all(|byte| byte.is_ascii_digit()) && name.len() > 3
}

/// Checks `track.toml`, but not the track's tasks.
pub fn check_track(path: &str, file: &TrackFile) -> Vec<AuthorError> {
    let mut linter = FileLinter::new(path);
    linter.require(!file.title.trim().is_empty(), LintRule::Fields, "`title` is empty", "write it");
    linter.require(
        !file.blurb.trim().is_empty(),
        LintRule::Fields,
        "`blurb` is empty",
        "say what learners can build after the track",
    );
    linter.require(!file.tasks.is_empty(), LintRule::TaskList, "`tasks` is empty", "list its tasks in order");
    let has_placeholder = [&file.title, &file.blurb].iter().any(|text| text.contains(PLACEHOLDER));
    linter.require(
        !has_placeholder,
        LintRule::Placeholder,
        &placeholder_message(),
        "replace it with your text",
    );
    for name in &file.electives {
        linter.require(
            file.tasks.contains(name),
            LintRule::TaskList,
            &format!("the elective {name:?} is not among `tasks`"),
            "correct or remove the name",
        );
    }
    check_citations(&mut linter, &file.reading);
    linter.errors
}

pub fn check_task(folder: &str, task: &Task) -> Vec<AuthorError> {
    let mut linter = FileLinter::new(format!("{folder}/task.toml"));
    check_fields(&mut linter, task);
    let hints_min = if task.has_parts() || parts::looks_guided(task) { 0 } else { *HINT_COUNT.start() };
    check_hints(&mut linter, "the task", &task.hints, hints_min..=*HINT_COUNT.end());
    check_descriptions(&mut linter, task);
    check_citations(&mut linter, &task.citations);
    let mut errors = linter.errors;
    errors.extend(check_slugs(folder, task));
    errors.extend(check_functions(folder, task));
    // Each part has its own limit of words.
    let title = task.lesson.lines().next().unwrap_or_default();
    let opening = task.guided_lesson().map(|lesson| format!("{title}\n{}", lesson.introduction));
    let prose = opening.as_ref().unwrap_or(&task.lesson);
    errors.extend(check_lesson(&format!("{folder}/lesson.md"), prose, lesson_words_max(task)));
    errors.extend(parts::check(folder, task));
    errors.extend(check_mistakes(folder, task, MISTAKES_MIN));
    errors.extend(check_duplicates(folder, task));
    errors.extend(check_placeholders(folder, task));
    errors
}

/// Collects the errors of one file.
struct FileLinter {
    path: String,
    errors: Vec<AuthorError>,
}

impl FileLinter {
    fn new(path: impl Into<String>) -> Self {
        Self { path: path.into(), errors: Vec::new() }
    }

    fn require(&mut self, condition: bool, rule: LintRule, message: &str, fix: &str) {
        if !condition {
            self.errors.push(AuthorError::new(rule, &self.path, message, fix));
        }
    }
}

fn check_fields(linter: &mut FileLinter, task: &Task) {
    let card = &task.card;
    linter.require(!card.title.trim().is_empty(), LintRule::Fields, "`title` is empty", "write it");
    linter.require(
        (1..=LEVEL_MAX).contains(&card.level),
        LintRule::Fields,
        "`level` is not 1, 2 or 3",
        "choose one of them",
    );
    linter.require(card.minutes > 0, LintRule::Fields, "`minutes` is 0", "estimate how long the task takes");
    linter.require(
        !task.citations.is_empty(),
        LintRule::Fields,
        "the task cites no source",
        "add one under [[cites]]",
    );
    linter.require(
        !task.concepts.is_empty(),
        LintRule::Fields,
        "`concepts` is empty",
        "list the concepts that the task teaches",
    );
}

fn check_hints(linter: &mut FileLinter, owner: &str, hints: &[String], count: RangeInclusive<usize>) {
    let message =
        format!("{owner} has {} hints, but needs {} to {}", hints.len(), count.start(), count.end());
    linter.require(
        count.contains(&hints.len()),
        LintRule::Hints,
        &message,
        "begin with a general hint and end with nearly the solution",
    );
    let has_empty_hint = hints.iter().any(|hint| hint.trim().is_empty());
    linter.require(!has_empty_hint, LintRule::Hints, "a hint is empty", "write it");
}

fn check_descriptions(linter: &mut FileLinter, task: &Task) {
    let message = "there is no check";
    linter.require(
        !task.checks.is_empty(),
        LintRule::Checks,
        message,
        "describe each check of scenarios.py under [checks]",
    );
    for (name, description) in &task.checks {
        let naming_fix = "use lower-case words joined by hyphens, as in scenarios.py";
        linter.require(is_slug(name), LintRule::Naming, &format!("invalid check name {name:?}"), naming_fix);
        let fix = "describe its requirement in one sentence";
        linter.require(
            !description.trim().is_empty(),
            LintRule::Checks,
            &format!("{name} is not described"),
            fix,
        );
        let reserved = format!("the check {ACTIVITY} is added automatically");
        linter.require(name != ACTIVITY, LintRule::Checks, &reserved, "remove it from [checks]");
    }
}

fn check_citations(linter: &mut FileLinter, citations: &[Citation]) {
    for Citation { title, url } in citations {
        linter.require(
            !title.trim().is_empty(),
            LintRule::Fields,
            "a source has no title",
            "write author, title, year",
        );
        let is_valid_url = url.is_empty() || url.starts_with("https://") || url.starts_with("http://");
        linter.require(
            is_valid_url,
            LintRule::Fields,
            &format!("{url:?} is not an HTTP or HTTPS URL"),
            "use a stable URL, or omit it",
        );
    }
}

fn check_slugs(folder: &str, task: &Task) -> Vec<AuthorError> {
    let naming_fix = "use lower-case words joined by hyphens";
    let mut errors = Vec::new();
    if !is_slug(&task.card.slug) {
        errors.push(AuthorError::new(LintRule::Naming, folder, "invalid task name", naming_fix));
    }
    for mistake in task.mistakes.iter().filter(|mistake| !is_slug(&mistake.slug)) {
        let path = mistake_path(folder, mistake);
        errors.push(AuthorError::new(LintRule::Naming, path, "invalid mistake name", naming_fix));
    }
    errors
}

fn check_functions(folder: &str, task: &Task) -> Vec<AuthorError> {
    let toml = format!("{folder}/task.toml");
    let mut errors = Vec::new();
    if task.functions.is_empty() && task.case.is_none() {
        errors.push(AuthorError::new(
            LintRule::Functions,
            toml,
            "`functions` is empty",
            "name the functions that a learner writes",
        ));
    }
    for (file, text) in [("starter.py", &task.starter), ("solution.py", &task.solution)] {
        let functions = source::functions(text);
        for function in task.functions.iter().filter(|function| !functions.contains(&function.as_str())) {
            let message = format!("this file has no top-level function {function}");
            let fix = "define it, or correct `functions` in task.toml";
            errors.push(AuthorError::new(LintRule::Functions, format!("{folder}/{file}"), message, fix));
        }
    }
    errors
}

pub(crate) fn lesson_words_max(task: &Task) -> usize {
    if task.card.level == LEVEL_MAX { HARD_LESSON_WORDS_MAX } else { LESSON_WORDS_MAX }
}

fn check_lesson(path: &str, lesson: &str, words_max: usize) -> Vec<AuthorError> {
    let mut linter = FileLinter::new(path);
    let has_heading = lesson.lines().next().is_some_and(|line| line.starts_with("# "));
    linter.require(
        has_heading,
        LintRule::Lesson,
        "the first line is not a heading",
        "begin with `# ` and a title",
    );
    let words = crate::prose::words_outside_of_folds(lesson);
    let message = format!("the lesson has {words} words, but the limit is {words_max}");
    linter.require(words <= words_max, LintRule::Lesson, &message, "shorten it, or split the task");
    linter.errors
}

fn check_mistakes(folder: &str, task: &Task, count_min: usize) -> Vec<AuthorError> {
    let mut errors = Vec::new();
    if task.mistakes.len() < count_min {
        let message =
            format!("the task has {} mistakes, but needs at least {count_min}", task.mistakes.len());
        let fix = "add more typical wrong solutions";
        errors.push(AuthorError::new(LintRule::Mistakes, format!("{folder}/mistakes"), message, fix));
    }
    let names: Vec<&str> = task.checks.iter().map(|(name, _)| name.as_str()).chain([ACTIVITY]).collect();
    for mistake in task.mistakes.iter().filter(|mistake| !names.contains(&mistake.failing_check.as_str())) {
        let message = format!("there is no check {:?}", mistake.failing_check);
        let fix = format!("name one of {}", names.join(", "));
        errors.push(
            AuthorError::new(LintRule::MistakeHeader, mistake_path(folder, mistake), message, fix).at_line(1),
        );
    }
    errors
}

fn check_duplicates(folder: &str, task: &Task) -> Vec<AuthorError> {
    let mut programs = vec![(format!("{folder}/solution.py"), source::normalized_code(&task.solution))];
    programs.push((format!("{folder}/starter.py"), source::normalized_code(&task.starter)));
    let mistakes = task
        .mistakes
        .iter()
        .map(|mistake| (mistake_path(folder, mistake), source::normalized_code(&mistake.program)));
    programs.extend(mistakes);
    let mut errors = Vec::new();
    for (index, (path, code)) in programs.iter().enumerate() {
        if let Some((original, _)) = programs[..index].iter().find(|(_, other_code)| other_code == code) {
            let message = format!("this program is a duplicate of {original}");
            errors.push(AuthorError::new(
                LintRule::DuplicateProgram,
                path,
                message,
                "change it, or delete it",
            ));
        }
    }
    errors
}

fn check_placeholders(folder: &str, task: &Task) -> Vec<AuthorError> {
    let toml = [&task.card.title].into_iter().chain(&task.concepts).chain(&task.hints);
    let toml = toml
        .chain(task.checks.iter().map(|(_, description)| description))
        .chain(task.citations.iter().map(|cite| &cite.title));
    let toml = toml.map(|text| ("task.toml".to_owned(), text));
    let files = [("lesson.md", &task.lesson), ("starter.py", &task.starter), ("solution.py", &task.solution)];
    let files = files.into_iter().chain([("scenarios.py", &task.scenarios)]);
    let files = files.map(|(name, text)| (name.to_owned(), text));
    let mistakes = task.mistakes.iter().map(|mistake| (mistake.file(), &mistake.program));
    let mut file_names: Vec<String> = toml
        .chain(files)
        .chain(mistakes)
        .filter(|(_, text)| text.contains(PLACEHOLDER))
        .map(|(name, _)| name)
        .collect();
    file_names.dedup();
    let error = |name| {
        AuthorError::new(
            LintRule::Placeholder,
            format!("{folder}/{name}"),
            placeholder_message(),
            "replace it with your text",
        )
    };
    file_names.into_iter().map(error).collect()
}

fn placeholder_message() -> String {
    format!("this file still contains the placeholder {PLACEHOLDER:?}")
}

fn mistake_path(folder: &str, mistake: &Mistake) -> String {
    format!("{folder}/{}", mistake.file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slugs_are_kebab_case() {
        assert!(is_slug("one-answer") && is_slug("echo") && is_slug("a2"));
        assert!(!is_slug("One") && !is_slug("a_b") && !is_slug("a--b") && !is_slug("-a") && !is_slug(""));
        assert!(is_track_slug("01-messages") && !is_track_slug("messages") && !is_track_slug("1-messages"));
    }

    #[test]
    fn a_lesson_needs_a_heading_and_has_a_word_limit() {
        assert_eq!(lesson_rules("# Echo\nWhy."), []);
        assert_eq!(lesson_rules("Echo"), [LintRule::Lesson]);
        assert_eq!(
            lesson_rules(&format!("# Echo\n{}", "word ".repeat(LESSON_WORDS_MAX))),
            [LintRule::Lesson]
        );
    }

    fn lesson_rules(text: &str) -> Vec<LintRule> {
        check_lesson("lesson.md", text, LESSON_WORDS_MAX).into_iter().map(|error| error.rule).collect()
    }
}
