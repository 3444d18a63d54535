//! Turns the parser's events into a tree, and notes what the tree can't express.

use super::html::{HtmlTag, TagMeaning};
use super::{CellAlignment, Markdown, MarkdownElement, MarkdownNode, MarkdownProblem, OPTIONS, Placed};
use crate::FIGURE_SCHEME;
use pulldown_cmark::{Alignment, CodeBlockKind, Event, LinkType, Parser, Tag, TagEnd};
use std::ops::Range;

/// Deeper elements lose their markup, so that a stranger's text can't exhaust the stack.
const DEPTH_MAX: usize = 32;
/// The parser takes a line that begins with this escaped space for a paragraph.
const PARAGRAPH_START: &str = "&#32;";
/// Other sites draw the code blocks in these languages.
const DRAWN_LANGUAGES: [&str; 3] = ["math", "mermaid", "plantuml"];

pub fn build(source: &str) -> Markdown {
    let mut builder = TreeBuilder { source, ..TreeBuilder::default() };
    let mut html_block: Option<Placed<String>> = None;
    for (event, range) in Parser::new_ext(source, OPTIONS).into_offset_iter() {
        match (event, &mut html_block) {
            (Event::Start(Tag::HtmlBlock), _) => {
                html_block = Some(Placed { offset: range.start, item: String::new() });
            }
            (Event::End(TagEnd::HtmlBlock), block) => {
                builder.add_html_block(&block.take().expect("a block ends after it has started"));
            }
            (Event::Html(line), Some(block)) => {
                // Spaces replace the indentation and the marks of a quotation, so that all offsets stay right.
                let gap = range.start.saturating_sub(block.offset + block.item.len());
                block.item += &" ".repeat(gap);
                block.item += &line.replace(['\r', '\n'], " ");
            }
            (_, Some(_)) => {}
            (event, None) => builder.add(event, range),
        }
    }
    builder.close_down_to(0);
    Markdown { nodes: in_paragraphs(builder.children), ..builder.result }
}

enum Container {
    Element(MarkdownElement),
    CodeBlock {
        language: String,
    },
    /// Its content stands in its place.
    Span,
    /// Its content stands in its place, as paragraphs.
    Division,
}

struct OpenContainer {
    container: Container,
    /// The nodes that precede it in its parent.
    siblings: Vec<MarkdownNode>,
    /// This is `None` if Markdown has opened the container.
    tag: Option<OpeningTag>,
}

struct OpeningTag {
    name: String,
    source: Placed<String>,
    has_ignored_attributes: bool,
    /// Its partner stood inside a later element of Markdown, which must end first.
    is_paired: bool,
}

#[derive(Default)]
struct TreeBuilder<'a> {
    source: &'a str,
    result: Markdown,
    stack: Vec<OpenContainer>,
    /// The content of the innermost container.
    children: Vec<MarkdownNode>,
    alignments: Vec<Alignment>,
    last_cell_end: usize,
}

impl TreeBuilder<'_> {
    fn add(&mut self, event: Event<'_>, range: Range<usize>) {
        match event {
            Event::Start(tag) => {
                let container = self.container_of(tag, &range);
                self.open(container, None);
            }
            Event::End(end) => self.end(end, &range),
            Event::Text(text) => self.push_text(&text),
            Event::SoftBreak => self.push_text(" "),
            Event::Code(text) => self.children.push(MarkdownNode::Code(text.into_string())),
            Event::HardBreak => self.children.push(MarkdownNode::LineBreak),
            Event::Rule => self.children.push(MarkdownNode::Rule),
            Event::Html(tag) | Event::InlineHtml(tag) => self.add_tag(&tag, range.start),
            Event::InlineMath(_)
            | Event::DisplayMath(_)
            | Event::FootnoteReference(_)
            | Event::TaskListMarker(_) => {
                unreachable!("the parser's options leave these out")
            }
        }
    }

    /// The parser doesn't look into a block of HTML, so this reads the block again as one paragraph.
    fn add_html_block(&mut self, block: &Placed<String>) {
        if block.item.trim_start().starts_with("<!--") && !block.item.contains("-->") {
            self.report(block.offset, MarkdownProblem::UnpairedTag("<!--".to_owned()));
        }
        let paragraph = format!("{PARAGRAPH_START}{}", block.item);
        let in_source = |offset: usize| block.offset + offset.saturating_sub(PARAGRAPH_START.len());
        for (event, range) in Parser::new_ext(&paragraph, OPTIONS).into_offset_iter() {
            if !matches!(event, Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph)) {
                self.add(event, in_source(range.start)..in_source(range.end));
            }
        }
    }

    fn report(&mut self, offset: usize, problem: MarkdownProblem) {
        self.result.problems.push(Placed { offset, item: problem });
    }

    fn push_text(&mut self, text: &str) {
        match self.children.last_mut() {
            Some(MarkdownNode::Text(earlier)) => earlier.push_str(text),
            _ => self.children.push(MarkdownNode::Text(text.to_owned())),
        }
    }

    // ---- Markdown ------------------------------------------------------------------------------

    fn container_of(&mut self, tag: Tag<'_>, range: &Range<usize>) -> Container {
        Container::Element(match tag {
            Tag::Paragraph => MarkdownElement::Paragraph,
            Tag::Heading { level, .. } => MarkdownElement::Heading { level: (level as u8).clamp(2, 4) },
            Tag::BlockQuote(_) => MarkdownElement::Block("blockquote"),
            Tag::List(Some(start)) => MarkdownElement::NumberedList { start },
            Tag::List(None) => MarkdownElement::Block("ul"),
            Tag::Item => MarkdownElement::Block("li"),
            Tag::Emphasis => MarkdownElement::Inline("em"),
            Tag::Strong => MarkdownElement::Inline("strong"),
            Tag::Strikethrough => MarkdownElement::Inline("del"),
            Tag::Table(alignments) => {
                self.alignments = alignments;
                MarkdownElement::Table
            }
            Tag::TableHead => MarkdownElement::TableHead,
            Tag::TableRow => MarkdownElement::Block("tr"),
            Tag::TableCell => self.cell(),
            Tag::Image { dest_url, title, .. } => self.picture(&dest_url, &title, range.start),
            Tag::Link { link_type, dest_url, title, .. } => {
                let scheme = if link_type == LinkType::Email { "mailto:" } else { "" };
                return self.link(format!("{scheme}{dest_url}"), title.into_string(), range.start);
            }
            Tag::CodeBlock(CodeBlockKind::Fenced(info)) => return self.code_block(&info, range.start),
            Tag::CodeBlock(CodeBlockKind::Indented) => return self.code_block("", range.start),
            other => unreachable!("the parser's options leave out {:?}", other.to_end()),
        })
    }

    fn cell(&self) -> MarkdownElement {
        let row = self.stack.last().map(|open| &open.container);
        let alignment = match self.alignments.get(self.children.len()) {
            Some(Alignment::Right) => CellAlignment::End,
            Some(Alignment::Center) => CellAlignment::Centre,
            Some(Alignment::Left | Alignment::None) | None => CellAlignment::Start,
        };
        MarkdownElement::Cell {
            is_heading: matches!(row, Some(Container::Element(MarkdownElement::TableHead))),
            alignment,
        }
    }

    /// The site loads nothing from other hosts, and a course has no files for pictures.
    fn picture(&mut self, url: &str, title: &str, offset: usize) -> MarkdownElement {
        let Some(name) = url.strip_prefix(FIGURE_SCHEME) else {
            self.report(offset, MarkdownProblem::Picture(url.to_owned()));
            return MarkdownElement::Inline("em");
        };
        if !title.is_empty() {
            self.report(offset, MarkdownProblem::FigureTitle(title.to_owned()));
        }
        self.result.figures.push(Placed { offset, item: name.to_owned() });
        MarkdownElement::Figure { name: name.to_owned() }
    }

    fn link(&mut self, url: String, title: String, offset: usize) -> Container {
        let lower_case = url.trim().to_ascii_lowercase();
        let is_external =
            ["https://", "http://", "mailto:"].iter().any(|scheme| lower_case.starts_with(scheme));
        if url.starts_with("#/") {
            self.result.page_links.push(Placed { offset, item: url.clone() });
        } else if !is_external {
            self.report(offset, MarkdownProblem::UnknownAddress(url));
            return Container::Span;
        }
        Container::Element(MarkdownElement::Link { url, title, is_external })
    }

    fn code_block(&mut self, info: &str, offset: usize) -> Container {
        let (language, rest) = info.split_once(char::is_whitespace).unwrap_or((info, ""));
        if !rest.is_empty() {
            self.report(offset, MarkdownProblem::TextAfterFence(rest.to_owned()));
        }
        if DRAWN_LANGUAGES.contains(&language) {
            self.report(offset, MarkdownProblem::UndrawnBlock(language.to_owned()));
        }
        Container::CodeBlock { language: language.to_owned() }
    }

    fn end(&mut self, end: TagEnd, range: &Range<usize>) {
        let index = self.stack.iter().rposition(|open| open.tag.is_none());
        self.close_down_to(index.expect("an element ends after it has started") + 1);
        match end {
            TagEnd::TableCell => self.last_cell_end = range.end,
            TagEnd::TableRow => self.add_extra_cells(range.end),
            _ => {}
        }
        self.close();
        while self.stack.last().is_some_and(|open| open.tag.as_ref().is_some_and(|tag| tag.is_paired)) {
            self.close();
        }
    }

    /// The parser drops the cells for which the table's heading has no column.
    fn add_extra_cells(&mut self, row_end: usize) {
        let rest = self.source.get(self.last_cell_end..row_end).unwrap_or_default();
        let rest = rest.trim_matches(|letter: char| letter == '|' || letter.is_whitespace());
        if !rest.is_empty() {
            self.report(self.last_cell_end, MarkdownProblem::ExtraCells(rest.to_owned()));
            self.children.push(MarkdownNode::Element(self.cell(), vec![MarkdownNode::Text(rest.to_owned())]));
        }
    }

    // ---- HTML ----------------------------------------------------------------------------------

    fn add_tag(&mut self, source: &str, offset: usize) {
        if source.starts_with("<!--") {
            return;
        }
        let Some(HtmlTag { name, is_closing, has_ignored_attributes, meaning }) = HtmlTag::parse(source)
        else {
            self.report(offset, MarkdownProblem::UnknownTag(source.to_owned()));
            return self.push_text(source);
        };
        let source = Placed { offset, item: source.to_owned() };
        let container = match meaning {
            TagMeaning::Node(node) => return self.children.push(node),
            _ if is_closing => return self.add_closing_tag(&name, source),
            TagMeaning::Element(element) => Container::Element(element),
            TagMeaning::Span => Container::Span,
            TagMeaning::Division => Container::Division,
        };
        self.open(container, Some(OpeningTag { name, source, has_ignored_attributes, is_paired: false }));
    }

    fn add_closing_tag(&mut self, name: &str, source: Placed<String>) {
        let is_partner = |tag: &&mut OpeningTag| tag.name == name && !tag.is_paired;
        let mut containers = self.stack.iter_mut().enumerate().rev();
        let partner =
            containers.find_map(|(index, open)| Some((index, open.tag.as_mut().filter(is_partner)?)));
        let Some((index, tag)) = partner else {
            self.push_text(&source.item);
            return self.report(source.offset, MarkdownProblem::UnpairedTag(source.item));
        };
        tag.is_paired = true;
        if self.stack[index..].iter().all(|open| open.tag.is_some()) {
            self.close_down_to(index);
        }
    }

    /// Closes tags until `depth` containers are left.
    fn close_down_to(&mut self, depth: usize) {
        while self.stack.len() > depth {
            self.close();
        }
    }

    /// A tag without a partner is probably a placeholder, such as `<b>`, so it becomes text. A fold-out just ends here.
    fn end_tag(&mut self, tag: OpeningTag, container: Container) -> Container {
        let Placed { offset, item: source } = tag.source;
        if tag.is_paired {
            if tag.has_ignored_attributes {
                self.report(offset, MarkdownProblem::IgnoredAttributes(source));
            }
            return container;
        }
        self.report(offset, MarkdownProblem::UnpairedTag(source.clone()));
        if matches!(container, Container::Element(MarkdownElement::FoldOut { .. })) {
            return container;
        }
        self.push_text(&source);
        Container::Span
    }

    // ---- the stack -----------------------------------------------------------------------------

    fn open(&mut self, container: Container, tag: Option<OpeningTag>) {
        self.stack.push(OpenContainer { container, siblings: std::mem::take(&mut self.children), tag });
    }

    fn close(&mut self) {
        let OpenContainer { mut container, siblings, tag } = self.stack.pop().expect("a container is open");
        let content = std::mem::replace(&mut self.children, siblings);
        if let Some(tag) = tag {
            container = self.end_tag(tag, container);
        }
        match container {
            Container::CodeBlock { language } => {
                let text = match content.into_iter().next() {
                    Some(MarkdownNode::Text(text)) => text,
                    _ => String::new(),
                };
                self.children.push(MarkdownNode::CodeBlock { language, text });
            }
            _ if self.stack.len() > DEPTH_MAX => self.children.extend(content),
            Container::Span => self.children.extend(content),
            Container::Division => self.children.extend(in_paragraphs(content)),
            Container::Element(element) => self.children.push(MarkdownNode::Element(element, content)),
        }
    }
}

/// Puts the text that stands between blocks into paragraphs.
fn in_paragraphs(nodes: Vec<MarkdownNode>) -> Vec<MarkdownNode> {
    let is_blank = |node: &MarkdownNode| matches!(node, MarkdownNode::Text(text) if text.trim().is_empty());
    let mut nodes = nodes.into_iter().peekable();
    let mut blocks = Vec::new();
    while nodes.peek().is_some() {
        let line: Vec<_> = std::iter::from_fn(|| nodes.next_if(MarkdownNode::is_inline)).collect();
        if !line.iter().all(is_blank) {
            blocks.push(MarkdownNode::Element(MarkdownElement::Paragraph, line));
        }
        blocks.extend(nodes.next());
    }
    blocks
}
