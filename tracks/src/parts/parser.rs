//! Cuts a guided lesson into its parts. It reads as much as it can, so that an author can preview a lesson with errors.

use super::lesson_text::{LessonText, with_blank_recipe};
use super::question::{ChoiceList, choice_lists};
use super::{GuidedLesson, LessonPart, PartQuestion, PartTrap};
use crate::markdown::{BlockKind, MarkdownBlock, MarkdownStructure, line_ranges, line_start};
use crate::{ProgramName, ScenarioSeed, Task};
use std::ops::Range;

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
    /// More choices follow those of the question, so the page would show their `[x]`.
    FurtherChoices,
}

pub fn parse(task: &Task) -> ParsedLesson {
    let source = with_blank_recipe(&task.lesson);
    let text = &LessonText::of(&source);
    let length = text.text().len();
    let title_end = line_ranges(text.text()).next().map_or(0, |line| line.end);
    let headings = Vec::from_iter(text.blocks_in(title_end..length).filter(|block| begins_part(text, block)));
    let start_of = |index: usize| headings.get(index).map_or(length, |heading| heading.range.start);
    let lesson = GuidedLesson { introduction: text.piece(title_end..start_of(0)), ..GuidedLesson::default() };
    let mut parsed = ParsedLesson { lesson, heading_lines: Vec::new(), problems: Vec::new() };
    for (index, heading) in headings.iter().enumerate() {
        let is_last = index + 1 == headings.len();
        let mut part = LessonPart { title: heading.one_line(text.text()), is_last, ..LessonPart::default() };
        parsed.heading_lines.push(text.visible.line_at(heading.range.start));
        let first_line =
            || text.visible.comments_at(heading.range.end).next().filter(|fields| !fields.contains('\n'));
        parsed.read_fields(
            task,
            &mut part,
            fields_under(text, heading).or_else(first_line).unwrap_or_default(),
        );
        parsed.read_body(text, &mut part, heading.range.end..start_of(index + 1));
        parsed.lesson.parts.push(part);
    }
    parsed
}

/// A line of dashes under a sentence is easily an accident, so an underlined heading needs its comment.
fn begins_part(text: &LessonText<'_>, block: &MarkdownBlock) -> bool {
    block.kind == BlockKind::Heading { level: 2 }
        && (text.text()[block.range.clone()].starts_with('#') || fields_under(text, block).is_some())
}

fn fields_under<'a>(text: &LessonText<'a>, heading: &MarkdownBlock) -> Option<&'a str> {
    let has_field = |comment: &&str| {
        ["goal:", "ours:", "trap:"].iter().any(|field| comment.trim_start().starts_with(field))
    };
    text.visible.comments_at(heading.range.end).find(has_field)
}

/// Returns the quote that is the rule. A colon introduces other quotes, such as the lines of a log.
fn rule_in(text: &LessonText<'_>, range: Range<usize>) -> Option<Range<usize>> {
    let quotes = || text.blocks_in(range.clone()).filter(|block| block.kind == BlockKind::Quote);
    let stands_alone = |quote: &&MarkdownBlock| !text.text()[..quote.range.start].trim_end().ends_with(':');
    quotes().find(stands_alone).or_else(|| quotes().next()).map(|quote| quote.range.clone())
}

fn unquoted(quote: &str) -> String {
    let lines = quote.lines().map(|line| line.trim_start().strip_prefix('>').unwrap_or(line));
    Vec::from_iter(lines.map(|line| line.strip_prefix(' ').unwrap_or(line))).join("\n")
}

/// Returns the offset of the first block that follows an empty line.
fn end_of_first_paragraph(text: &str) -> usize {
    let follows_gap = |start: &usize| text[text[..*start].trim_end().len()..*start].matches('\n').count() > 1;
    let structure = MarkdownStructure::of(text);
    let mut starts = structure.outer_blocks().skip(1).map(|block| line_start(text, block.range.start));
    starts.find(follows_gap).unwrap_or(text.len())
}

impl ParsedLesson {
    fn read_body(&mut self, text: &LessonText<'_>, part: &mut LessonPart, body: Range<usize>) {
        let mut lists = choice_lists(text, &body);
        // A question needs a trap. Without one, check boxes after the last quote are a list in the afterword.
        if part.trap.is_none() && rule_in(text, body.clone()).is_some() {
            lists.retain(|list| rule_in(text, list.range.end..body.end).is_some());
        }
        let after_choices = lists.first().map_or(body.start, |list| list.range.end);
        let rule = rule_in(text, after_choices..body.end).unwrap_or(body.end..body.end);
        if lists.iter().skip(1).any(|list| list.range.start < rule.start) {
            self.report(FormatProblem::FurtherChoices);
        }
        let mut marks =
            text.text()[body.clone()].match_indices("[x] ").map(|(offset, _)| body.start + offset);
        let is_shown = |offset: usize| !text.structure.is_code(offset) && !text.is_folded(offset);
        // The choices of this trap are in a quote or a table.
        if part.trap.is_some() && lists.is_empty() && marks.any(is_shown) {
            self.report(FormatProblem::ChoicesWithoutQuestion);
        }
        self.read_text(text, part, lists.into_iter().next(), body.start..rule.start);
        part.rule = text.with_definitions(&unquoted(&text.text()[rule.clone()]));
        let begins_line = |start: &usize| *start == line_start(text.text(), *start);
        let mut fold_outs = text.fold_outs.iter().map(|fold_out| fold_out.start).filter(begins_line);
        let appendix = fold_outs.find(|start| part.is_last && *start >= rule.end).unwrap_or(body.end);
        part.afterword = text.piece(rule.end..appendix);
        self.lesson.appendix = text.piece(appendix..body.end);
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

    /// Reads the text between the heading and the rule.
    fn read_text(
        &mut self,
        text: &LessonText<'_>,
        part: &mut LessonPart,
        list: Option<ChoiceList>,
        range: Range<usize>,
    ) {
        let Some(ChoiceList { range: asking, question, choices, remarks }) = list else {
            part.situation = text.piece(range);
            return;
        };
        if question.is_none() {
            self.report(FormatProblem::ChoicesWithoutQuestion);
        }
        let rest = remarks + "\n" + text.text()[asking.end..range.end].trim();
        let (explanation, challenge) = rest.split_at(end_of_first_paragraph(&rest));
        let explanation = text.with_definitions(explanation);
        part.situation = text.piece(range.start..asking.start);
        part.question = Some(PartQuestion { text: question.unwrap_or_default(), choices, explanation });
        part.challenge = text.with_definitions(challenge);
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
