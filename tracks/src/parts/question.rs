//! Finds the question of a part, and its choices.
//!
//! Architecture Invariant: every line that begins with a check box counts, even where Markdown sees no list. Left in the text,
//! its `[x]` would give the answer away.

use super::PartChoice;
use super::lesson_text::LessonText;
use crate::markdown::{BlockKind, line_ranges, line_start, one_line};
use std::ops::Range;

pub struct ChoiceList {
    /// The bytes from the question to the end of the last choice.
    pub range: Range<usize>,
    /// This is `None` if no bold text stands above the choices.
    pub question: Option<String>,
    pub choices: Vec<PartChoice>,
    /// The further paragraphs and lists under single choices. They wait for the answer, because they could reveal it.
    pub remarks: String,
}

struct ChoiceLine {
    /// The offset of its line.
    start: usize,
    /// The bytes after the check box, up to the end of its paragraph or the next choice.
    text: Range<usize>,
    is_right: bool,
    is_indented_code: bool,
}

/// Returns the lists of choices in these bytes of the lesson.
pub fn choice_lists(lesson: &LessonText<'_>, body: &Range<usize>) -> Vec<ChoiceList> {
    let text = lesson.text();
    let lines = choice_lines(lesson, body);
    let is_same_list = |choice: &ChoiceLine, next: &ChoiceLine| {
        text[choice.text.end..next.start].lines().all(|line| line.is_empty() || line.starts_with([' ', '\t']))
    };
    let mut lists = Vec::new();
    for lines in lines.chunk_by(is_same_list) {
        let question = question_before(text, body.start..lines[0].start);
        if question.is_none() && lines[0].is_indented_code {
            continue;
        }
        let mut list = ChoiceList {
            range: question.as_ref().map_or(lines[0].start, |range| range.start)..lines[0].start,
            question: question.map(|range| one_line(&text[range.start + 2..range.end - 2])),
            choices: Vec::new(),
            remarks: String::new(),
        };
        for (index, line) in lines.iter().enumerate() {
            let remark = text[list.range.end..line.start].trim();
            list.remarks.extend(remark.lines().flat_map(|line| [line.trim(), "\n"]));
            list.range.end = if index + 1 < lines.len() { line.text.end } else { end_of_last(text, line) };
            let choice = one_line(&text[line.text.start..list.range.end]);
            list.choices.push(PartChoice { text: choice, is_right: line.is_right });
        }
        lists.push(list);
    }
    lists
}

fn choice_lines(lesson: &LessonText<'_>, body: &Range<usize>) -> Vec<ChoiceLine> {
    let text = lesson.text();
    let mut choices: Vec<ChoiceLine> = Vec::new();
    for line in line_ranges(text).filter(|line| body.contains(&line.start)) {
        let Some((bullet, rest)) = text[line.clone()].split_once('[') else { continue };
        let Some((mark, words)) = rest.split_once(']') else { continue };
        let offset = line.start + bullet.len();
        let is_box = matches!(mark.trim(), "" | "x" | "X") && !words.starts_with(['(', '[', ':']);
        let block = lesson.structure.block_at(offset).filter(|block| block.kind != BlockKind::FencedCode);
        let Some(block) = block.filter(|_| is_box && is_bullet(bullet.trim()) && !lesson.is_folded(offset))
        else {
            continue;
        };
        if let Some(before) = choices.last_mut() {
            before.text.end = before.text.end.min(line.start);
        }
        choices.push(ChoiceLine {
            start: line.start,
            text: line.end - words.len()..block.range.end.max(line.end),
            is_right: !mark.trim().is_empty(),
            is_indented_code: block.is_code(),
        });
    }
    choices
}

fn is_bullet(text: &str) -> bool {
    let is_number = |number: &str| number.len() == 1 || number.bytes().all(|digit| digit.is_ascii_digit());
    matches!(text, "" | "-" | "*" | "+" | "•") || text.strip_suffix(['.', ')']).is_some_and(is_number)
}

/// Returns the bytes of the bold lines with which `before` ends, with their marks.
fn question_before(text: &str, before: Range<usize>) -> Option<Range<usize>> {
    let end = before.start + text[before.clone()].trim_end().len();
    let mark = ["**", "__"].into_iter().find(|mark| text[before.start..end].ends_with(mark))?;
    let mut line_end = end;
    while line_end > before.start {
        let line = text[line_start(text, line_end)..line_end].trim_start();
        let start = line_end - line.len();
        if line.starts_with(mark) && end - start > 2 * mark.len() {
            return Some(start..end);
        }
        line_end = line_start(text, line_end).checked_sub(1).filter(|_| !line.is_empty())?;
    }
    None
}

/// Markdown adds a line without indentation to the last choice. But if it begins a sentence of its own, it is the explanation.
fn end_of_last(text: &str, choice: &ChoiceLine) -> usize {
    let words = &text[choice.text.clone()];
    let begins_sentence = |line: &Range<usize>| {
        let first_word = words[line.clone()].split([' ', '\t', ',', '.']).next().unwrap_or_default();
        !first_word.chars().all(char::is_lowercase)
    };
    let has_full_stop = words.trim_end().trim_end_matches(['*', '"', ')']).ends_with(['.', '!', '?', ':']);
    let explanation = line_ranges(words).skip(1).find(begins_sentence).filter(|_| has_full_stop);
    explanation.map_or(choice.text.end, |line| choice.text.start + line.start)
}
