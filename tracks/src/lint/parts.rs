//! Static checks of a guided task: the form of each part, and the names in its comment.

use super::FileLinter;
use crate::error::{AuthorError, LintRule};
use crate::markdown::MarkdownStructure;
use crate::parts::{self, FormatProblem};
use crate::run_names::{hunt_names, scenario_names};
use crate::{ATTEMPTS_FOLDER, LessonPart, PART_SCENARIO_PREFIX, ProgramName, Task};
use std::ops::RangeInclusive;

pub const PART_COUNT: RangeInclusive<usize> = 2..=5;
/// This much text fits beside the run. The question, the rule, code blocks and figures don't count.
pub const PART_WORDS_MAX: usize = 80;

const SEE_MANUAL: &str = "docs/writing-parts.md has an example";

/// Returns whether a lesson without parts was probably meant to have them.
pub fn looks_guided(task: &Task) -> bool {
    task.hints.is_empty() && task.lesson.contains("goal:")
}

pub fn check(folder: &str, task: &Task) -> Vec<AuthorError> {
    let path = format!("{folder}/lesson.md");
    if !task.has_parts() {
        return check_ordinary(folder, task);
    }
    let parsed = parts::parse(task);
    let parts = &parsed.lesson.parts;
    let mut linter = FileLinter::new(&path);
    let count = parts.len();
    let (fewest, most) = PART_COUNT.into_inner();
    let message = format!("the lesson has {count} parts, but needs {fewest} to {most}");
    linter.require(
        PART_COUNT.contains(&count),
        LintRule::Lesson,
        &message,
        "each `## ` heading begins a part",
    );
    let mut errors = linter.errors;
    for (index, (part, line)) in parts.iter().zip(&parsed.heading_lines).enumerate() {
        let mut linter = FileLinter::new(&path);
        let problems = parsed.problems.iter().filter(|(part, _)| *part == index);
        problems.for_each(|(_, problem)| report_format(&mut linter, problem));
        check_texts(&mut linter, part);
        check_names(&mut linter, task, part);
        errors.extend(linter.errors.into_iter().map(|error| error.at_line(*line)));
    }
    errors.extend(check_scenarios(folder, task, parts));
    errors.extend(check_attempts(folder, task, count));
    errors
}

fn check_ordinary(folder: &str, task: &Task) -> Vec<AuthorError> {
    let mut linter = FileLinter::new(format!("{folder}/lesson.md"));
    linter.require(
        !looks_guided(task),
        LintRule::Lesson,
        "the lesson has no parts, because no goal begins with a scenario of scenarios.py",
        "write `<!-- goal: SCENARIO -->` under each `## ` heading",
    );
    linter.errors.extend(check_attempts(folder, task, 0));
    linter.errors
}

fn report_format(linter: &mut FileLinter, problem: &FormatProblem) {
    let (message, fix) = match problem {
        FormatProblem::UnreadableField(field) => (
            format!("this part's comment has the unknown field {field:?}"),
            "write `<!-- goal: SCENARIO ...; ours: FUNCTION ...; trap: MISTAKE at MS until LATER_MS -->`",
        ),
        FormatProblem::ChoicesWithoutQuestion => (
            "this part has choices, but no question".to_owned(),
            "write the choices as a plain list, with the question in `**` directly above it",
        ),
        FormatProblem::FurtherChoices => (
            "this part has a second list of choices, which the page would show with its answer".to_owned(),
            "give each question a part of its own, and put nothing between its choices",
        ),
    };
    linter.require(false, LintRule::Lesson, &message, fix);
}

fn check_texts(linter: &mut FileLinter, part: &LessonPart) {
    let mut require = |holds, message: &str, fix| linter.require(holds, LintRule::Lesson, message, fix);
    require(!part.rule.trim().is_empty(), "this part has no rule", "end it with lines that begin with `> `");
    let explanation = part.question.as_ref().map_or("", |question| &question.explanation);
    let before_rule = words(&part.situation) + words(explanation) + words(&part.challenge);
    for (count, place) in [(before_rule, "before"), (words(&part.afterword), "after")] {
        let message =
            format!("this part has {count} words {place} its rule, but the limit is {PART_WORDS_MAX}");
        require(count <= PART_WORDS_MAX, &message, "shorten it, or split the part");
    }
    let Some(question) = &part.question else { return };
    let right = question.choices.iter().filter(|choice| choice.is_right).count();
    let message = format!("this part's question has {right} right answers");
    require(right == 1, &message, "mark exactly one choice with `- [x]`");
    require(question.choices.len() > 1, "this part's question has only one choice", "add one with `- [ ]`");
    let fix = "add `trap: MISTAKE at MS` or `trap: starter at MS` to its comment";
    require(part.trap.is_some(), "this part has a question, but no run that shows the answer", fix);
}

fn words(text: &str) -> usize {
    let blocks = MarkdownStructure::of(text).blocks;
    let texts = blocks.iter().filter(|block| !block.is_code()).map(|block| &text[block.content.clone()]);
    let prose = texts.flat_map(str::lines).filter(|line| !line.starts_with("!["));
    let is_word = |word: &&str| word.contains(char::is_alphanumeric);
    prose.flat_map(str::split_whitespace).filter(is_word).count()
}

fn check_names(linter: &mut FileLinter, task: &Task, part: &LessonPart) {
    let mut require = |holds, message: &str, fix: &str| linter.require(holds, LintRule::Lesson, message, fix);
    let scenarios = scenario_names(&task.scenarios);
    let fix = "begin it with `<!-- goal: SCENARIO -->`, or use `###` for a heading that begins no part";
    require(part.is_last || !part.goal.is_empty(), "this part has no goal", fix);
    for name in &part.goal {
        let message = format!("this part's goal names {name}, which is no scenario");
        require(
            scenarios.contains(&name.as_str()),
            &message,
            &format!("name some of {}", scenarios.join(", ")),
        );
    }
    for name in &part.ours {
        let message = format!("`ours` names {name}, which the learner doesn't write");
        require(
            task.functions.contains(name),
            &message,
            &format!("name some of {}", task.functions.join(", ")),
        );
    }
    let message = "the last part has `ours`, but its goal is the whole Run";
    require(!part.is_last || part.ours.is_empty(), message, "remove `ours`");
    let Some(trap) = &part.trap else { return };
    if let (ProgramName::Mistake(slug), None) = (&trap.program, task.mistake(&trap.program)) {
        return require(
            false,
            &format!("the trap {slug} is not in mistakes/"),
            "name a mistake, or `starter`",
        );
    }
    let is_in_goal = part.goal.first().is_none_or(|first| *first == trap.scenario);
    let fix = "begin the comment with `goal: SCENARIO`";
    require(is_in_goal && !trap.scenario.is_empty(), "this part's trap has no scenario to play in", fix);
}

/// Run gets the file up to the first scenario of a part.
fn check_scenarios(folder: &str, task: &Task, parts: &[LessonPart]) -> Vec<AuthorError> {
    let mut linter = FileLinter::new(format!("{folder}/scenarios.py"));
    let end = &task.scenarios[task.run_scenarios().len()..];
    let searches = end.lines().filter(|line| line.starts_with("@search") || line.contains("_hunt("));
    let is_of_run = |name: &&str| !name.starts_with(PART_SCENARIO_PREFIX);
    let (of_run, of_parts): (Vec<&str>, Vec<&str>) = scenario_names(end).into_iter().partition(is_of_run);
    for name in of_run.into_iter().chain(hunt_names(end)).chain(searches) {
        let message = format!("`{name}` follows a scenario of a part, so Run would lose it");
        let fix = format!("move the scenarios named {PART_SCENARIO_PREFIX}... to the end of the file");
        linter.require(false, LintRule::Checks, &message, &fix);
    }
    for name in of_parts {
        let is_used = parts.iter().flat_map(|part| &part.goal).any(|goal| goal == name);
        let message = format!("Run skips the scenario {name}, and no part has it as a goal");
        linter.require(is_used, LintRule::Checks, &message, "name it in a goal, or rename it");
    }
    linter.errors
}

fn check_attempts(folder: &str, task: &Task, part_count: usize) -> Vec<AuthorError> {
    let unused = task.attempts.iter().filter(|attempt| !(1..=part_count).contains(&attempt.part));
    let error = |number: usize| {
        let path = format!("{folder}/{ATTEMPTS_FOLDER}/{number}.py");
        AuthorError::new(
            LintRule::UnexpectedFile,
            path,
            format!("the lesson has no part {number}"),
            SEE_MANUAL,
        )
    };
    unused.map(|attempt| error(attempt.part)).collect()
}
