//! Cuts a guided lesson into its parts, line by line. It reads as much as it can, so that an author can preview a lesson with errors.

use super::{GuidedLesson, LessonPart, PartChoice, PartQuestion, PartTrap};
use crate::{ProgramName, ScenarioSeed, Task};

pub struct ParsedLesson {
    pub lesson: GuidedLesson,
    /// The line of each part's heading, from 1.
    pub heading_lines: Vec<u32>,
    /// Each problem comes with the index of its part.
    pub problems: Vec<(usize, FormatProblem)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FormatProblem {
    /// The comment has this text where `goal`, `ours` or `trap` should be.
    UnreadableField(String),
    ChoicesWithoutQuestion,
}

#[derive(Clone, Copy)]
struct LessonLine<'a> {
    number: u32,
    text: &'a str,
    /// The line is in a code block or a fold-out, where no mark of the format counts.
    is_enclosed: bool,
}

impl<'a> LessonLine<'a> {
    fn after(self, mark: &str) -> Option<&'a str> {
        self.text.strip_prefix(mark).filter(|_| !self.is_enclosed)
    }

    fn is_blank(self) -> bool {
        !self.is_enclosed && self.text.trim().is_empty()
    }

    fn choice(self) -> Option<PartChoice> {
        let right = self.after("- [x] ").or_else(|| self.after("- [X] "));
        let text = right.or_else(|| self.after("- [ ] "))?;
        Some(PartChoice { text: text.trim().to_owned(), is_right: right.is_some() })
    }
}

type Lines<'a> = &'a [LessonLine<'a>];

pub fn parse(task: &Task) -> ParsedLesson {
    let text = with_blank_recipe(&task.lesson);
    let lines = lines_of(&text);
    let is_heading = |line: LessonLine<'_>| line.after("## ").is_some();
    let mut rest = lines.get(1..).unwrap_or_default();
    let introduction = join(take_until(&mut rest, is_heading));
    let lesson = GuidedLesson { introduction, ..GuidedLesson::default() };
    let mut parsed = ParsedLesson { lesson, heading_lines: Vec::new(), problems: Vec::new() };
    while let Some(heading) = rest.split_off_first() {
        let body = take_until(&mut rest, is_heading);
        let title = heading.text["## ".len()..].trim().to_owned();
        let part = LessonPart { title, is_last: rest.is_empty(), ..LessonPart::default() };
        parsed.heading_lines.push(heading.number);
        parsed.add_part(task, part, body);
    }
    parsed
}

impl ParsedLesson {
    fn add_part(&mut self, task: &Task, mut part: LessonPart, mut body: Lines<'_>) {
        take_until(&mut body, |line| !line.is_blank());
        let comment = body.first().and_then(|line| line.after("<!--")?.trim_end().strip_suffix("-->"));
        if let Some(fields) = comment {
            self.read_fields(task, &mut part, fields);
            body = &body[1..];
        }
        let text = take_until(&mut body, |line| line.after(">").is_some());
        self.read_text(&mut part, text);
        let quoted =
            take_until(&mut body, |line| line.after(">").is_none()).iter().map(|line| &line.text[1..]);
        part.rule = Vec::from_iter(quoted.map(|line| line.strip_prefix(' ').unwrap_or(line))).join("\n");
        part.afterword =
            join(take_until(&mut body, |line| part.is_last && line.text.starts_with("<details")));
        self.lesson.appendix = join(body);
        self.lesson.parts.push(part);
    }

    fn report(&mut self, problem: FormatProblem) {
        self.problems.push((self.lesson.parts.len(), problem));
    }

    fn read_fields(&mut self, task: &Task, part: &mut LessonPart, fields: &str) {
        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        for field in fields.split(';') {
            match Vec::from_iter(field.split_whitespace()).as_slice() {
                [] => {}
                ["goal:", names @ ..] => part.goal = owned(names),
                ["ours:", names @ ..] => part.ours = owned(names),
                ["trap:", name, "at", time] if let Ok(pause_ms) = time.parse() => {
                    part.trap = Some(trap(task, part, name, pause_ms));
                }
                ["trap:", name, "at", time, "until", end]
                    if let (Ok(pause_ms), Ok(until_ms)) = (time.parse(), end.parse())
                        && pause_ms < until_ms =>
                {
                    let until_ms = Some(until_ms);
                    part.trap = Some(PartTrap { until_ms, ..trap(task, part, name, pause_ms) });
                }
                _ => self.report(FormatProblem::UnreadableField(field.trim().to_owned())),
            }
        }
    }

    /// Reads the text between the comment and the rule.
    fn read_text(&mut self, part: &mut LessonPart, text: Lines<'_>) {
        let mut rest = text;
        let before = take_until(&mut rest, |line| line.choice().is_some());
        let asking = before.iter().rposition(|line| !line.is_blank()).filter(|_| !rest.is_empty());
        let question = asking.and_then(|index| before[index].after("**")?.trim_end().strip_suffix("**"));
        let Some((index, question)) = asking.zip(question) else {
            if !rest.is_empty() {
                self.report(FormatProblem::ChoicesWithoutQuestion);
            }
            part.situation = join(text);
            return;
        };
        let list = take_until(&mut rest, |line| line.choice().is_none() && !line.is_blank());
        let choices = list.iter().filter_map(|line| line.choice()).collect();
        let explanation = join(take_until(&mut rest, |line| line.is_blank()));
        part.situation = join(&before[..index]);
        part.question = Some(PartQuestion { text: question.to_owned(), choices, explanation });
        part.challenge = join(rest);
    }
}

/// A trap plays in the first scenario of the goal. If the goal is just the whole Run, it plays where its program is known to fail.
fn trap(task: &Task, part: &LessonPart, name: &str, pause_ms: u64) -> PartTrap {
    let program =
        if name == "starter" { ProgramName::Starter } else { ProgramName::Mistake(name.to_owned()) };
    let of_goal = part.goal.first().map(|scenario| ScenarioSeed::first_of(scenario));
    let ScenarioSeed { scenario, seed } =
        of_goal.or_else(|| task.mistake(&program)?.failing_run()).unwrap_or(ScenarioSeed::first_of(""));
    PartTrap { scenario: scenario.to_owned(), seed, pause_ms, until_ms: None, program }
}

/// All other lines keep their numbers.
fn with_blank_recipe(lesson: &str) -> String {
    let mut text = lesson.to_owned();
    if let Some(recipe) = Task::find_recipe(lesson) {
        let line_breaks: String = lesson[recipe.fold_out.clone()].matches('\n').collect();
        text.replace_range(recipe.fold_out, &line_breaks);
    }
    text
}

fn lines_of(text: &str) -> Vec<LessonLine<'_>> {
    let mut is_in_code = false;
    let mut open_fold_outs = 0_usize;
    let read = |(number, text): (u32, _)| {
        let line = LessonLine { number, text, is_enclosed: is_in_code || open_fold_outs > 0 };
        is_in_code ^= text.starts_with("```") || text.starts_with("~~~");
        if !is_in_code {
            open_fold_outs += text.matches("<details").count();
            open_fold_outs = open_fold_outs.saturating_sub(text.matches("</details>").count());
        }
        line
    };
    (1..).zip(text.lines()).map(read).collect()
}

/// Removes and returns the lines before the first one that `is_end` accepts.
fn take_until<'a>(lines: &mut Lines<'a>, is_end: impl Fn(LessonLine<'a>) -> bool) -> Lines<'a> {
    let count = lines.iter().position(|line| is_end(*line)).unwrap_or(lines.len());
    let (taken, rest) = lines.split_at(count);
    *lines = rest;
    taken
}

fn join(lines: Lines<'_>) -> String {
    Vec::from_iter(lines.iter().map(|line| line.text)).join("\n").trim().to_owned()
}
