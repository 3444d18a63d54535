//! A lecture: demos, puzzles, challenges and runs of tasks in a row, with slides of text between them.
//! `docs/lectures.md` describes its address and its file.

mod check;
mod file;
mod item;
mod item_line;
mod settings;
mod warning;

pub use check::FoundItems;
pub use file::public_text;
pub use item::{LectureItem, StepRange};
pub use warning::LectureWarning;

use crate::demo::DemoError;
use crate::markdown::{Markdown, MarkdownNode};
use serde::{Deserialize, Serialize};

/// The folder of a course's lectures.
pub const LECTURES_FOLDER: &str = "lectures";
/// The file name of the pack that holds all [`CourseLecture`]s.
pub const LECTURES_NAME: &str = "lectures.pack";
pub const PARTS_MAX: usize = 1_000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourseLecture {
    pub slug: String,
    pub title: String,
    /// The [`public_text`] of its file.
    pub text: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lecture {
    /// There is at least one.
    pub parts: Vec<LecturePart>,
    /// They are sorted by their lines.
    pub warnings: Vec<LectureWarning>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LecturePart {
    /// The line on which it begins, if it comes from a file.
    pub line: Option<u32>,
    pub content: PartContent,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PartContent {
    Slide(TextSlide),
    Item(LectureItem),
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TextSlide {
    /// This is one line of Markdown. It is empty for text that has no heading.
    pub heading: String,
    /// The heading is of the first level.
    pub is_title: bool,
    /// This is Markdown.
    pub body: String,
    /// The definitions of its links, from anywhere in the file.
    definitions: String,
}

impl TextSlide {
    /// Its nodes are the content of the heading.
    #[must_use]
    pub fn heading_markdown(&self) -> Markdown {
        let mut markdown = Markdown::parse(&format!("# {} #{}", self.heading, self.definitions));
        if let Some(MarkdownNode::Element(_, content)) = markdown.nodes.first_mut() {
            markdown.nodes = std::mem::take(content);
        }
        markdown
    }

    #[must_use]
    pub fn body_markdown(&self) -> Markdown {
        Markdown::parse(&[self.body.as_str(), &self.definitions].concat())
    }

    /// Returns the heading without its markup, unless it has no words.
    #[must_use]
    pub fn title(&self) -> Option<String> {
        let words: String = self.heading_markdown().nodes.iter().map(MarkdownNode::words).collect();
        Some(words.trim().to_owned()).filter(|words| !words.is_empty())
    }
}

impl Lecture {
    /// Reads a list such as `replication-lag,raft-log:1-5`, as an address has it.
    pub fn from_list(list: &str) -> Result<Self, DemoError> {
        let list = percent_decoded(list);
        let names = list.split(',').map(str::trim).filter(|name| !name.is_empty());
        let parts = names.map(|name| {
            let item = LectureItem::parse(name).map_err(|message| DemoError { line: None, message })?;
            Ok(LecturePart { line: None, content: PartContent::Item(item) })
        });
        Self::new(parts.collect::<Result<_, _>>()?, Vec::new())
    }

    fn new(parts: Vec<LecturePart>, warnings: Vec<LectureWarning>) -> Result<Self, DemoError> {
        if let Some(part) = parts.get(PARTS_MAX) {
            let message = format!("a lecture has at most {PARTS_MAX} slides and items; divide it");
            return Err(DemoError { line: part.line, message });
        }
        if parts.is_empty() {
            return Err(DemoError {
                line: None,
                message: "the lecture has neither a slide nor an item".to_owned(),
            });
        }
        Ok(Self { parts, warnings })
    }

    /// Returns the heading of the first slide that has one.
    #[must_use]
    pub fn title(&self) -> Option<String> {
        self.parts.iter().find_map(|part| match &part.content {
            PartContent::Slide(slide) => slide.title(),
            PartContent::Item(_) => None,
        })
    }
}

/// A percent sign that begins no escape stays.
fn percent_decoded(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = Vec::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        let escaped = piece.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.push(escaped.unwrap_or(b'%'));
        bytes.extend(piece.bytes().skip(if escaped.is_some() { 2 } else { 0 }));
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests;
