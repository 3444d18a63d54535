//! Says where the blocks and the code of a Markdown text are. Everything that cuts a text into slides, parts or sections asks here.
//!
//! Architecture Invariant: only a comment can enclose other blocks. The page shows most HTML as text, so a heading under a tag
//! is still a heading. A fence without a partner encloses nothing either.

use super::OPTIONS;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use std::ops::Range;

/// Each fence without a partner costs another reading of the text.
const UNCLOSED_FENCES_MAX: usize = 8;
const FENCE_MARKS_MIN: usize = 3;
/// The parser takes a line that begins with this for a whole block of HTML.
const ONE_LINE_TAG: &str = "<?>";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BlockKind {
    Heading {
        level: usize,
    },
    /// The text of a list's item is a paragraph too.
    Paragraph,
    Quote,
    List,
    Item,
    FencedCode,
    IndentedCode,
    Rule,
    Table,
    Html,
}

#[derive(Debug, Clone)]
pub struct MarkdownBlock {
    pub kind: BlockKind,
    /// The number of quotes, lists and items around it.
    pub depth: usize,
    pub range: Range<usize>,
    /// Its text without the marks of the block. This is empty for a block that holds other blocks.
    pub content: Range<usize>,
}

/// All ranges are bytes of the text.
#[derive(Debug, Default)]
pub struct MarkdownStructure {
    /// A block comes before those that it holds.
    pub blocks: Vec<MarkdownBlock>,
    pub code_spans: Vec<Range<usize>>,
    /// The offsets of the fences that no line closes.
    pub unclosed_fences: Vec<usize>,
    definitions: Vec<LinkDefinition>,
}

#[derive(Debug)]
struct LinkDefinition {
    /// It is in lower case, and has its brackets.
    label: String,
    source: String,
}

impl MarkdownBlock {
    #[must_use]
    pub const fn is_code(&self) -> bool {
        matches!(self.kind, BlockKind::FencedCode | BlockKind::IndentedCode)
    }

    /// Returns the content as one line of Markdown.
    #[must_use]
    pub fn one_line(&self, text: &str) -> String {
        // The parser leaves out the backslash of an escape.
        let start = self.content.start - usize::from(text[..self.content.start].ends_with('\\'));
        one_line(&text[start..self.content.end])
    }
}

impl MarkdownStructure {
    #[must_use]
    pub fn of(text: &str) -> Self {
        let mut plain = without_tags(text);
        let mut unclosed_fences = Vec::new();
        loop {
            let structure = Self::read(&plain, text);
            let last = structure.blocks.last().filter(|_| unclosed_fences.len() < UNCLOSED_FENCES_MAX);
            let Some(fence) = last.filter(|block| is_unclosed(block, text)) else {
                return Self { unclosed_fences, ..structure };
            };
            let marks = text[fence.range.clone()].bytes().take_while(|mark| b"`~".contains(mark)).count();
            // The author may have closed a longer fence with three marks.
            let kept = if marks > FENCE_MARKS_MIN { FENCE_MARKS_MIN } else { 0 };
            plain.replace_range(
                fence.range.start + kept..fence.range.start + marks,
                &"x".repeat(marks - kept),
            );
            unclosed_fences.push(fence.range.start);
        }
    }

    /// `plain` has the same offsets as `text`.
    fn read(plain: &str, text: &str) -> Self {
        let mut structure = Self::default();
        let mut events = Parser::new_ext(plain, OPTIONS).into_offset_iter();
        let mut depth = 0;
        let mut is_block_open = false;
        for (event, range) in events.by_ref() {
            if let Some(kind) = kind_begun_by(&event) {
                structure.add(kind, depth, range);
                let is_container = matches!(kind, BlockKind::Quote | BlockKind::List | BlockKind::Item);
                is_block_open = !is_container && kind != BlockKind::Rule;
                depth += usize::from(is_container);
            } else if let Event::End(end) = event {
                let is_container = matches!(end, TagEnd::BlockQuote(_) | TagEnd::List(_) | TagEnd::Item);
                is_block_open &= !is_container && !ends_block(end);
                depth -= usize::from(is_container);
            } else {
                if !std::mem::replace(&mut is_block_open, true) {
                    structure.add(BlockKind::Paragraph, depth, range.clone());
                }
                structure.add_content(&event, range);
            }
        }
        for (label, definition) in events.reference_definitions().iter() {
            let label = ["[", label, "]"].concat().to_lowercase();
            let place = structure.definitions.partition_point(|other| other.label < label);
            let source = text[definition.span.clone()].to_owned();
            structure.definitions.insert(place, LinkDefinition { label, source });
        }
        structure
    }

    fn add(&mut self, kind: BlockKind, depth: usize, range: Range<usize>) {
        self.blocks.push(MarkdownBlock { kind, depth, content: range.start..range.start, range });
    }

    fn add_content(&mut self, event: &Event<'_>, range: Range<usize>) {
        let block = self.blocks.last_mut().expect("content has a block");
        if block.content.is_empty() {
            block.content.start = range.start;
        }
        block.content.end = block.content.end.max(range.end);
        block.range.end = block.range.end.max(range.end);
        if matches!(event, Event::Code(_)) {
            self.code_spans.push(range);
        }
    }

    /// Returns the blocks that are in no quote and no list.
    pub fn outer_blocks(&self) -> impl Iterator<Item = &MarkdownBlock> {
        self.blocks.iter().filter(|block| block.depth == 0)
    }

    /// Returns the last block that begins at or before this byte, if it includes the byte.
    #[must_use]
    pub fn block_at(&self, offset: usize) -> Option<&MarkdownBlock> {
        let count = self.blocks.partition_point(|block| block.range.start <= offset);
        self.blocks[..count].last().filter(|block| offset < block.range.end)
    }

    #[must_use]
    pub fn is_code(&self, offset: usize) -> bool {
        let count = self.code_spans.partition_point(|span| span.start <= offset);
        self.code_spans[..count].last().is_some_and(|span| offset < span.end)
            || self.block_at(offset).is_some_and(MarkdownBlock::is_code)
    }

    /// Returns the definitions that a piece of the text uses. With them at its end, its links work when it stands alone.
    #[must_use]
    pub fn definitions_for(&self, piece: &str) -> String {
        let piece = one_line(piece).to_lowercase();
        // Footnotes look like definitions.
        let is_used = |link: &&LinkDefinition| !link.label.starts_with("[^") && piece.contains(&link.label);
        self.definitions.iter().filter(is_used).flat_map(|link| ["\n\n", &link.source]).collect()
    }
}

fn kind_begun_by(event: &Event<'_>) -> Option<BlockKind> {
    Some(match event {
        Event::Rule => BlockKind::Rule,
        Event::Start(Tag::Heading { level, .. }) => BlockKind::Heading { level: *level as usize },
        Event::Start(Tag::Paragraph) => BlockKind::Paragraph,
        Event::Start(Tag::BlockQuote(_)) => BlockKind::Quote,
        Event::Start(Tag::List(_)) => BlockKind::List,
        Event::Start(Tag::Item) => BlockKind::Item,
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => BlockKind::FencedCode,
        Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => BlockKind::IndentedCode,
        Event::Start(Tag::Table(_)) => BlockKind::Table,
        Event::Start(Tag::HtmlBlock) => BlockKind::Html,
        _ => return None,
    })
}

const fn ends_block(end: TagEnd) -> bool {
    matches!(
        end,
        TagEnd::Paragraph | TagEnd::Heading(_) | TagEnd::CodeBlock | TagEnd::Table | TagEnd::HtmlBlock
    )
}

fn is_unclosed(block: &MarkdownBlock, text: &str) -> bool {
    let after_code = line_end(text, block.range.start).max(block.content.end).min(block.range.end);
    block.kind == BlockKind::FencedCode
        && block.depth == 0
        && text[after_code..block.range.end].trim().is_empty()
}

/// Returns a text with the same offsets, in which only comments and the lines of fold-outs are HTML.
/// Word processors and Asian keyboards put other spaces after the `#` of a heading, so these become plain ones.
fn without_tags(text: &str) -> String {
    let mut plain = String::new();
    for (offset, letter) in text.char_indices() {
        let rest = &text[offset..];
        if offset < plain.len() || rest.starts_with("<!--") {
            plain.extend((offset == plain.len()).then_some(letter));
        } else if rest.starts_with("<details") || rest.starts_with("</details") {
            plain.push_str(ONE_LINE_TAG);
        } else if letter == '<' {
            plain.push('x');
        } else if letter.is_whitespace() && !letter.is_ascii() && plain.ends_with('#') {
            plain.push_str(&" ".repeat(letter.len_utf8()));
        } else {
            plain.push(letter);
        }
    }
    plain
}

/// Returns the offset of the line that has this byte.
#[must_use]
pub fn line_start(text: &str, offset: usize) -> usize {
    text[..offset].rfind('\n').map_or(0, |end| end + 1)
}

/// Returns the offset of the next line break, or else the length of the text.
#[must_use]
pub fn line_end(text: &str, offset: usize) -> usize {
    text[offset..].find('\n').map_or(text.len(), |length| offset + length)
}

/// Returns the bytes of each line, without its line break.
pub fn line_ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let starts = std::iter::once(0).chain(text.match_indices('\n').map(|(offset, _)| offset + 1));
    starts.filter(|start| *start < text.len()).map(|start| start..line_end(text, start))
}

/// Joins the lines of a paragraph.
#[must_use]
pub fn one_line(text: &str) -> String {
    Vec::from_iter(text.trim().lines().map(str::trim)).join(" ")
}
