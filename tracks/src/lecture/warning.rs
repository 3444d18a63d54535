//! Finds what the slides don't show as their author probably meant it. The outline, `single` and `verify` list the same warnings.
//!
//! Architecture Invariant: no warning stops a lecture, and none quotes a comment.

use super::TextSlide;
use crate::markdown::{
    BlockKind, Markdown, MarkdownProblem, MarkdownStructure, Placed, line_ranges, pitfalls,
};

/// A longer slide doesn't fit a projector in type that a room can read.
const SLIDE_CHARS_MAX: usize = 700;
const SLIDE_LINES_MAX: usize = 16;
/// reveal.js, remark, pandoc and Deckset begin a speaker's note with these, in any case and spacing.
const NOTE_MARKS: [&str; 8] = [
    "note:",
    "notes:",
    "???",
    ":::notes",
    ":::{.notes",
    "<asideclass=\"notes",
    "<asideclass='notes",
    "\\note{",
];
/// These lines divide a slide or choose its look in other tools.
const OTHER_LINES: [&str; 4] = ["--", "---v", "+++", ". . ."];
const OTHER_SETTINGS: [&str; 7] =
    [":::", "class: ", "layout: ", "template: ", "name: ", "background-image: ", "transition: "];

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct LectureWarning {
    /// The line of the author's file.
    pub line: u32,
    pub message: String,
    pub fix: &'static str,
}

pub enum SlideProblem {
    Markdown(MarkdownProblem),
    TooLong { count: usize, limit: usize, unit: &'static str },
    SpeakersNote,
    MarkOfOtherTool,
    CheckBox,
    ItemAsText,
    IndentedComment,
    UnclosedComment,
    UnclosedFence,
    NothingToShow,
}

impl SlideProblem {
    pub fn at_line(&self, line: u32) -> LectureWarning {
        let message = match self {
            Self::Markdown(problem) => &problem.message(),
            Self::TooLong { count, limit, unit } => {
                &format!("this slide has {count} {unit}, but {limit} fit a screen")
            }
            Self::SpeakersNote => "this looks like a speaker's note, but the room will see it",
            Self::MarkOfOtherTool => "this looks like a mark of another tool, but the slide shows it as text",
            Self::CheckBox => "the slide shows this check box as brackets, with any x in them",
            Self::ItemAsText => "the slide shows this line as text",
            Self::IndentedComment => "this comment is indented, so the room will see it as code",
            Self::UnclosedComment => "this comment never ends, so it hides the rest of the file",
            Self::UnclosedFence => "this block of code never ends, so it takes the rest of its slide",
            Self::NothingToShow => "the file has neither a slide nor an item",
        };
        LectureWarning {
            line,
            message: Vec::from_iter(message.split_whitespace()).join(" "),
            fix: self.fix(),
        }
    }

    const fn fix(&self) -> &'static str {
        match self {
            Self::Markdown(MarkdownProblem::Picture(_) | MarkdownProblem::UndrawnBlock(_)) => {
                "link to it on the web, or put it into words"
            }
            Self::Markdown(MarkdownProblem::Footnote(_)) => "move its text into the sentence",
            Self::Markdown(problem) => problem.fix(),
            Self::TooLong { .. } => "begin another one with ##",
            Self::SpeakersNote => "put it between <!-- and --> to hide it",
            Self::MarkOfOtherTool => "delete it, or write --- to begin a slide",
            Self::CheckBox => "write a plain list",
            Self::ItemAsText => "to present an item, write show: in lower case, and then only its name",
            Self::IndentedComment => "remove the spaces before it to hide it",
            Self::UnclosedComment => "close it with -->",
            Self::UnclosedFence => "close it with a line that has the same fence",
            Self::NothingToShow => "begin a slide with ##",
        }
    }
}

/// Returns the problems that don't depend on where the slides begin.
pub fn problems_in_file(text: &str, structure: &MarkdownStructure) -> Vec<Placed<SlideProblem>> {
    let of_markdown = |Placed { offset, item }| Placed { offset, item: SlideProblem::Markdown(item) };
    let mut problems = Vec::from_iter(pitfalls(text).into_iter().map(of_markdown));
    let fences = structure.unclosed_fences.iter();
    problems.extend(fences.map(|offset| Placed { offset: *offset, item: SlideProblem::UnclosedFence }));
    let indented = structure.blocks.iter().filter(|block| block.kind == BlockKind::IndentedCode);
    let comments = indented.filter(|block| text[block.range.clone()].trim_start().starts_with("<!--"));
    problems.extend(
        comments.map(|block| Placed { offset: block.range.start, item: SlideProblem::IndentedComment }),
    );
    for line in line_ranges(text) {
        let offset = line.end - text[line.clone()].trim_start().len();
        let problem = problem_of_line(text[line].trim()).filter(|_| !structure.is_code(offset));
        problems.extend(problem.map(|item| Placed { offset, item }));
    }
    // Obsidian writes notes and pictures in these ways.
    let outside_of_code =
        |mark| text.match_indices(mark).map(|(at, _)| at).filter(|at| !structure.is_code(*at));
    problems.extend(
        outside_of_code("%%").step_by(2).map(|offset| Placed { offset, item: SlideProblem::SpeakersNote }),
    );
    for offset in outside_of_code("![[") {
        let name = text[offset + "![[".len()..].split([']', '[', '\n']).next().unwrap_or_default();
        problems.push(of_markdown(Placed { offset, item: MarkdownProblem::Picture(name.to_owned()) }));
    }
    problems
}

fn problem_of_line(line: &str) -> Option<SlideProblem> {
    let squeezed = line.to_lowercase().replace(' ', "").replace("::::", ":::");
    let after_bullet = line.strip_prefix(['-', '*', '+']).unwrap_or_default();
    if NOTE_MARKS.iter().any(|mark| squeezed.starts_with(mark)) || line.starts_with("^ ") {
        Some(SlideProblem::SpeakersNote)
    } else if OTHER_LINES.contains(&line) || OTHER_SETTINGS.iter().any(|mark| line.starts_with(mark)) {
        // A line of colons alone only ends what an earlier warning names.
        line.contains(|letter| letter != ':').then_some(SlideProblem::MarkOfOtherTool)
    } else if [" [ ] ", " [x] ", " [X] "].iter().any(|mark| after_bullet.starts_with(mark)) {
        Some(SlideProblem::CheckBox)
    } else {
        squeezed.starts_with(">[!").then_some(SlideProblem::Markdown(MarkdownProblem::Alert))
    }
}

/// The slide begins at `offset`, and `line_offsets` says where each line of its body begins.
pub fn problems_on(slide: &TextSlide, offset: usize, line_offsets: &[usize]) -> Vec<Placed<SlideProblem>> {
    let mut problems = Vec::new();
    for Placed { item, .. } in lacking(slide.heading_markdown()) {
        problems.push(Placed { offset, item: SlideProblem::Markdown(item) });
    }
    let lines = Vec::from_iter(line_ranges(&slide.body));
    for Placed { offset: in_body, item } in lacking(slide.body_markdown()) {
        // The parser takes a footnote of one word for a link, but it has a warning of its own.
        if !slide.body.get(in_body..).is_some_and(|rest| rest.starts_with("[^")) {
            let line = lines.partition_point(|line| line.start <= in_body) - 1;
            problems.push(Placed { offset: line_offsets[line], item: SlideProblem::Markdown(item) });
        }
    }
    let chars = slide.heading.chars().count() + slide.body.chars().count();
    let lines = lines.iter().filter(|line| !line.is_empty()).count();
    let sizes = [(chars, SLIDE_CHARS_MAX, "characters"), (lines, SLIDE_LINES_MAX, "lines")];
    if let Some((count, limit, unit)) = sizes.into_iter().find(|(count, limit, _)| count > limit) {
        problems.push(Placed { offset, item: SlideProblem::TooLong { count, limit, unit } });
    }
    problems
}

/// A lecture has no figures. One warning is enough for a pair of tags.
fn lacking(Markdown { mut problems, figures, .. }: Markdown) -> Vec<Placed<MarkdownProblem>> {
    problems.retain(
        |problem| !matches!(&problem.item, MarkdownProblem::UnknownTag(tag) if tag.starts_with("</")),
    );
    let as_picture = |Placed { offset, item }| Placed { offset, item: MarkdownProblem::Picture(item) };
    problems.extend(figures.into_iter().map(as_picture));
    problems
}
