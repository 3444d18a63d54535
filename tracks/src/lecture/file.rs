//! Cuts a lecture's Markdown file into its slides and items.

use super::item_line::{ItemLine, read_item_line};
use super::settings::settings_in;
use super::warning::{SlideProblem, problems_in_file, problems_on};
use super::{Lecture, LectureItem, LecturePart, LectureWarning, PartContent, TextSlide};
use crate::demo::{DemoError, DemoText};
use crate::markdown::{BlockKind, MarkdownStructure, Placed, VisibleText, line_ranges, line_start};
use std::ops::Range;

/// Lines that end a slide.
struct SlideCut {
    range: Range<usize>,
    kind: CutKind,
}

enum CutKind {
    Rule,
    Heading { text: String, is_title: bool },
    Item(LectureItem),
}

struct LectureReader<'a> {
    visible: &'a VisibleText<'a>,
    structure: MarkdownStructure,
    parts: Vec<LecturePart>,
    problems: Vec<Placed<SlideProblem>>,
}

fn visible_text(file: &str) -> VisibleText<'_> {
    let mut visible = VisibleText::of(file);
    visible.hide(settings_in(&visible.text).as_slice());
    visible
}

/// Returns the file as links, single files and sites carry it. It lacks the text of its comments and its settings, but gives the
/// same lecture on the same lines.
#[must_use]
pub fn public_text(file: &str) -> String {
    visible_text(file).redacted_source()
}

/// In Markdown, three dashes under a line of text underline it. In a lecture they always begin a slide.
fn with_plain_rules(text: &str) -> String {
    let plain = |line: &str| if line.trim() == "---" { line.replace('-', "*") } else { line.to_owned() };
    text.split_inclusive('\n').map(plain).collect()
}

impl Lecture {
    /// `is_demo` says whether the site has a demo of this name, which tells `Show: cap` from a sentence.
    pub fn from_file(file: &str, is_demo: &dyn Fn(&str) -> bool) -> Result<Self, DemoError> {
        DemoText::check_size(file.len())?;
        let visible = &visible_text(file);
        let structure = MarkdownStructure::of(&with_plain_rules(&visible.text));
        let problems = problems_in_file(&visible.text, &structure);
        let mut reader = LectureReader { visible, structure, parts: Vec::new(), problems };
        let cuts = reader.cuts(is_demo)?;
        reader.add_parts(cuts);
        // The outline of such a file explains why it has nothing to show.
        if reader.parts.is_empty() && !file.trim().is_empty() {
            reader.parts.push(LecturePart { line: None, content: PartContent::Slide(TextSlide::default()) });
            return Self::new(reader.parts, warnings(visible, &[], Some(SlideProblem::NothingToShow)));
        }
        Self::new(reader.parts, warnings(visible, &reader.problems, None))
    }
}

fn warnings(
    visible: &VisibleText<'_>,
    problems: &[Placed<SlideProblem>],
    of_file: Option<SlideProblem>,
) -> Vec<LectureWarning> {
    let placed = problems.iter().map(|problem| problem.item.at_line(visible.line_at(problem.offset)));
    let mut warnings = Vec::from_iter(of_file.map(|problem| problem.at_line(1)).into_iter().chain(placed));
    warnings.extend(visible.unclosed_line().map(|line| SlideProblem::UnclosedComment.at_line(line)));
    warnings.sort();
    warnings.dedup();
    warnings
}

impl LectureReader<'_> {
    /// Deeper headings stay inside their slide, and so do those in a list or a quote.
    fn cuts(&mut self, is_demo: &dyn Fn(&str) -> bool) -> Result<Vec<SlideCut>, DemoError> {
        let text = &self.visible.text;
        let items = self.items(is_demo)?;
        let mut cuts = Vec::new();
        for block in self.structure.outer_blocks() {
            let range = line_start(text, block.range.start)..block.range.end;
            let has_item = || items.iter().any(|item| range.contains(&item.range.start));
            cuts.push(match block.kind {
                BlockKind::Rule => SlideCut { range, kind: CutKind::Rule },
                // A line under an item doesn't make it a heading.
                BlockKind::Heading { .. } if has_item() => {
                    let underline = line_start(text, text[..range.end].trim_end().len());
                    SlideCut { range: underline..range.end, kind: CutKind::Rule }
                }
                BlockKind::Heading { level: level @ (1 | 2) } => {
                    let kind = CutKind::Heading { text: block.one_line(text), is_title: level == 1 };
                    SlideCut { range, kind }
                }
                _ => continue,
            });
        }
        cuts.extend(items);
        cuts.sort_by_key(|cut| cut.range.start);
        Ok(cuts)
    }

    fn items(&mut self, is_demo: &dyn Fn(&str) -> bool) -> Result<Vec<SlideCut>, DemoError> {
        let text = &self.visible.text;
        let mut items = Vec::new();
        for range in line_ranges(text) {
            let line = &text[range.clone()];
            let offset = range.end - line.trim_start_matches([' ', '\t', '-', '*']).len();
            if self.structure.is_code(offset) {
                continue;
            }
            let begins_block =
                self.structure.block_at(offset).is_none_or(|block| block.range.start >= range.start);
            match read_item_line(line, begins_block, is_demo) {
                ItemLine::Text => {}
                ItemLine::Doubtful => self.problems.push(Placed { offset, item: SlideProblem::ItemAsText }),
                ItemLine::Item(Ok(item)) => items.push(SlideCut { range, kind: CutKind::Item(item) }),
                ItemLine::Item(Err(message)) => {
                    return Err(DemoError { line: Some(self.visible.line_at(offset)), message });
                }
            }
        }
        Ok(items)
    }

    fn add_parts(&mut self, cuts: Vec<SlideCut>) {
        let ends = cuts.iter().map(|cut| cut.range.start).chain([self.visible.text.len()]);
        let ends = Vec::from_iter(ends);
        let top = SlideCut { range: 0..0, kind: CutKind::Rule };
        for (SlideCut { range, kind }, end) in std::iter::once(top).chain(cuts).zip(ends) {
            let mut slide = TextSlide::default();
            match kind {
                CutKind::Rule => {}
                CutKind::Heading { text, is_title } => slide = TextSlide { heading: text, is_title, ..slide },
                CutKind::Item(item) => self.add_part(range.start, PartContent::Item(item)),
            }
            self.add_slide(slide, range.start, range.end..end);
        }
    }

    fn add_slide(&mut self, mut slide: TextSlide, heading_offset: usize, body: Range<usize>) {
        let text = &self.visible.text;
        let first_word = body.end - text[body.clone()].trim_start().len();
        let body = line_start(text, first_word).max(body.start)..body.end;
        let lines = Vec::from_iter(text[body.clone()].trim_end().lines().map(str::trim_end));
        slide.body = lines.join("\n");
        slide.definitions = self.structure.definitions_for(&[&slide.heading, "\n", &slide.body].concat());
        if slide.heading.is_empty() && slide.body_markdown().nodes.is_empty() {
            return;
        }
        let offset = if slide.heading.is_empty() { first_word } else { heading_offset };
        let line_offsets =
            Vec::from_iter(line_ranges(&text[body.clone()]).map(|line| body.start + line.start));
        self.problems.extend(problems_on(&slide, offset, &line_offsets));
        self.add_part(offset, PartContent::Slide(slide));
    }

    fn add_part(&mut self, offset: usize, content: PartContent) {
        self.parts.push(LecturePart { line: Some(self.visible.line_at(offset)), content });
    }
}
