//! Finds the settings with which editors of notes and of slides begin a file, between two lines of dashes.
//!
//! The parser takes any text between such lines for settings, but in a lecture they can also enclose the first slide.

use crate::markdown::line_ranges;
use std::ops::Range;

/// Returns the bytes of the settings, without the dashes around them.
pub fn settings_in(text: &str) -> Option<Range<usize>> {
    let line_at = |range: &Range<usize>| text[range.clone()].trim_end();
    let mut lines = line_ranges(text).skip_while(|line| line_at(line).is_empty());
    let start = lines.next().filter(|line| line_at(line) == "---")?.end + 1;
    let last = lines.find(|line| matches!(line_at(line), "---" | "..."))?;
    let end = if line_at(&last) == "..." { last.end } else { last.start - 1 };
    are_settings(&text[start..last.start]).then_some(start..end)
}

fn are_settings(text: &str) -> bool {
    let is_filler =
        |line: &&str| line.trim().is_empty() || (line.starts_with('#') && !line.starts_with("##"));
    let lines = Vec::from_iter(text.lines().filter(|line| !is_filler(line)));
    let goes_on = |line: &str| line.starts_with([' ', '\t', '-', ']', '}']);
    let is_yaml = lines.first().is_some_and(|line| key_of(line.trim_start()).is_some())
        && lines.iter().all(|line| goes_on(line) || key_of(line).is_some());
    // A title and the sentence "Goal: agree" are valid YAML too.
    let is_of_tool = |key: &str| {
        key.eq_ignore_ascii_case("title") || (key.starts_with(char::is_lowercase) && !key.contains(' '))
    };
    let has_filler = lines.len() < text.lines().count();
    is_yaml && (!has_filler || lines.iter().filter_map(|line| key_of(line)).any(is_of_tool))
}

fn key_of(line: &str) -> Option<&str> {
    let (key, value) = line.split_once(':')?;
    let is_name = key.starts_with(|first: char| first.is_alphabetic() || "_$\"'".contains(first));
    (is_name && !key.eq_ignore_ascii_case("show") && !value.starts_with("//")).then_some(key)
}
