//! Removes the comments of a Markdown text, and remembers where the rest stood.
//!
//! Architecture Invariant: outside of code, everything from `<!--` to the next `-->` or to the end is hidden. CommonMark hides less,
//! because a comment that begins inside a line can't outlast its paragraph there. But an author's secret must not depend on that.

use super::structure::{BlockKind, MarkdownStructure, line_end, line_ranges, line_start};
use std::ops::Range;

const OPENING: &str = "<!--";
const CLOSING: &str = "-->";
/// The last reading hides what looks like a comment in code too.
const READINGS_MAX: usize = 200;
const LINK_COMMENT_LINES_MAX: usize = 50;

/// A text as it would be if its author had written no comments.
#[derive(Debug)]
pub struct VisibleText<'a> {
    pub text: String,
    source: &'a str,
    /// The offset in the source for each byte of the text.
    origins: Vec<usize>,
    /// The offset of each line of the source.
    line_starts: Vec<usize>,
    /// The offset in the source of a comment that never ends.
    unclosed: Option<usize>,
}

impl<'a> VisibleText<'a> {
    #[must_use]
    pub fn of(source: &'a str) -> Self {
        let origins = Vec::from_iter(0..source.len());
        let line_starts = line_ranges(source).map(|line| line.start).collect();
        let mut visible = Self { text: source.to_owned(), source, origins, line_starts, unclosed: None };
        for reading in 1..=READINGS_MAX {
            let comments = comments_in(&visible.text, reading == READINGS_MAX);
            let Some(last) = comments.last() else { break };
            let last_text = &visible.text[last.clone()];
            if last_text.starts_with(OPENING) && !last_text.ends_with(CLOSING) {
                visible.unclosed = Some(visible.origins[last.start]);
            }
            visible.hide(&comments);
        }
        visible
    }

    /// Removes these sorted ranges of the text. A line that has nothing else goes too, so that it ends no table or list.
    pub fn hide(&mut self, ranges: &[Range<usize>]) {
        let mut text = String::new();
        let mut origins = Vec::new();
        let mut done = 0;
        for range in ranges {
            text.push_str(&self.text[done..range.start]);
            origins.extend_from_slice(&self.origins[done..range.start]);
            done = range.end;
            let line = line_start(&text, text.len());
            if !matches!(text[line..].trim_start_matches([' ', '\t', '>']).trim_end(), "" | "-" | "*" | "+") {
                continue;
            }
            let rest = self.text[done..].trim_start_matches([' ', '\t', '\r']);
            done = self.text.len() - rest.len();
            if rest.is_empty() || rest.starts_with('\n') {
                done += usize::from(!rest.is_empty());
                text.truncate(line);
                origins.truncate(line);
            }
        }
        origins.extend_from_slice(&self.origins[done..]);
        self.text = text + &self.text[done..];
        self.origins = origins;
    }

    /// Returns the line of the author's file that has this byte of the text, counted from 1.
    #[must_use]
    pub fn line_at(&self, offset: usize) -> u32 {
        self.line_in_source(self.origin(offset))
    }

    /// Returns the line of the comment that never ends.
    #[must_use]
    pub fn unclosed_line(&self) -> Option<u32> {
        self.unclosed.map(|offset| self.line_in_source(offset))
    }

    /// Returns the content of the comments that stood between this offset and the next visible word.
    pub fn comments_at(&self, offset: usize) -> impl Iterator<Item = &'a str> {
        let start = offset.checked_sub(1).map_or(0, |before| self.origins[before] + 1);
        let end = self.origin(self.text.len() - self.text[offset..].trim_start().len());
        self.source[start..end].split(OPENING).filter_map(|rest| Some(rest.split_once(CLOSING)?.0))
    }

    /// Returns the source with an empty comment for everything that is hidden. It has the same visible text on the same lines.
    #[must_use]
    pub fn redacted_source(&self) -> String {
        let mut redacted = String::new();
        let mut done = 0;
        for (offset, letter) in self.text.char_indices() {
            push_empty_comment(&mut redacted, &self.source[done..self.origins[offset]]);
            redacted.push(letter);
            done = self.origins[offset] + letter.len_utf8();
        }
        push_empty_comment(&mut redacted, &self.source[done..self.unclosed.unwrap_or(self.source.len())]);
        redacted.extend(self.unclosed.map(|_| OPENING));
        redacted
    }

    fn origin(&self, offset: usize) -> usize {
        self.origins.get(offset).copied().unwrap_or(self.source.len())
    }

    fn line_in_source(&self, offset: usize) -> u32 {
        self.line_starts.partition_point(|start| *start <= offset) as u32
    }
}

fn push_empty_comment(text: &mut String, hidden: &str) {
    if !hidden.is_empty() {
        let inside = hidden.strip_suffix('\n').unwrap_or(hidden);
        let line_breaks = "\n".repeat(inside.matches('\n').count());
        text.extend([OPENING, &line_breaks, CLOSING, &hidden[inside.len()..]]);
    }
}

/// Stops after a comment whose backticks or tildes may have misled the parser about the code that follows.
fn comments_in(text: &str, is_last_reading: bool) -> Vec<Range<usize>> {
    let mut structure = None;
    let mut comments: Vec<Range<usize>> = Vec::new();
    for (start, _) in text.match_indices(['<', '[']) {
        if comments.last().is_some_and(|last| start < last.end) {
            continue;
        }
        let Some(end) = html_comment_end(text, start).or_else(|| link_comment_end(text, start)) else {
            continue;
        };
        if is_last_reading {
            comments.push(start..end);
        } else if !is_in_code(text, start, structure.get_or_insert_with(|| MarkdownStructure::of(text))) {
            comments.push(start..end);
            let line = &text[start..line_end(text, end)];
            if line.contains('`') || line.contains('~') {
                break;
            }
        }
    }
    comments
}

/// People also indent a comment directly under a heading or a tag, and don't mean code by that.
fn is_in_code(text: &str, offset: usize, structure: &MarkdownStructure) -> bool {
    let block = structure.block_at(offset).filter(|block| block.kind == BlockKind::IndentedCode);
    let Some(block) = block else { return structure.is_code(offset) };
    let before = &text[..block.range.start];
    before[before.trim_end().len()..].matches('\n').count() != 1
}

fn html_comment_end(text: &str, start: usize) -> Option<usize> {
    let backslashes = start - text[..start].trim_end_matches('\\').len();
    if !text[start..].starts_with(OPENING) || backslashes % 2 == 1 {
        return None;
    }
    // The dashes of the opening can also close, as in `<!-->`.
    let dashes = start + "<!".len();
    Some(text[dashes..].find(CLOSING).map_or(text.len(), |length| dashes + length + CLOSING.len()))
}

/// `[//]: # (text)` and `[comment]: <> (text)` define links that nothing uses, which is a common way to write a comment.
fn link_comment_end(text: &str, start: usize) -> Option<usize> {
    let is_mark_of_block = |letter: char| letter.is_ascii_digit() || " \t>-*+.".contains(letter);
    let before = text[..start].trim_end_matches(is_mark_of_block);
    if !before.is_empty() && !before.ends_with('\n') {
        return None;
    }
    let (_, definition) = text[start..line_end(text, start)].strip_prefix('[')?.split_once("]:")?;
    let definition = definition.trim_start();
    let title = definition.strip_prefix("# ").or_else(|| definition.strip_prefix("<> "))?.trim_start();
    let closing = if title.starts_with('(') { ')' } else { title.chars().next()? };
    let mut lines = line_ranges(&text[start..])
        .take(LINK_COMMENT_LINES_MAX)
        .map(|line| start + line.start..start + line.end);
    let is_last = |line: &str| line.is_empty() || line.ends_with(closing);
    let last = lines.find(|line| is_last(text[line.clone()].trim_end())).filter(|line| !line.is_empty());
    "\"')".contains(closing).then(|| last.map_or_else(|| line_end(text, start), |line| line.end))
}
