//! Reads an author's Markdown into the tree that the page shows. `tracks/README.md` lists what works.
//!
//! Architecture Invariant: the page renders every node of the tree, and [`Markdown::problems`] names whatever the tree lacks.
//! So `verify` and the page can't disagree. The tree has no raw HTML and only known URL schemes, so a text can't inject a script.

mod builder;
mod comments;
mod html;
mod pitfalls;
mod problem;
mod short_text;
mod structure;

pub use comments::VisibleText;
pub use pitfalls::pitfalls;
pub use problem::{MarkdownProblem, Placed};
pub use short_text::{TextPart, split_at_bold, split_at_code};
pub use structure::{BlockKind, MarkdownBlock, MarkdownStructure, line_ranges, line_start, one_line};

use pulldown_cmark::Options;

const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_STRIKETHROUGH);

#[derive(Debug, Default)]
pub struct Markdown {
    pub nodes: Vec<MarkdownNode>,
    pub problems: Vec<Placed<MarkdownProblem>>,
    /// The addresses of pages, which begin with `#/`. Only the course knows whether they exist.
    pub page_links: Vec<Placed<String>>,
    /// The names of the figures.
    pub figures: Vec<Placed<String>>,
}

impl Markdown {
    #[must_use]
    pub fn parse(text: &str) -> Self {
        builder::build(text)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MarkdownNode {
    Text(String),
    Code(String),
    CodeBlock { language: String, text: String },
    LineBreak,
    Rule,
    Element(MarkdownElement, Vec<Self>),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MarkdownElement {
    Paragraph,
    /// The level is 2 to 4, because the page's title is the only heading of level 1.
    Heading {
        level: u8,
    },
    /// The name of an HTML element that stands in a line, and needs no attributes.
    Inline(&'static str),
    /// The name of any other HTML element that needs no attributes.
    Block(&'static str),
    NumberedList {
        start: u64,
    },
    FoldOut {
        is_open: bool,
    },
    Link {
        url: String,
        title: String,
        is_external: bool,
    },
    /// Its content is the caption.
    Figure {
        name: String,
    },
    Table,
    TableHead,
    Cell {
        is_heading: bool,
        alignment: CellAlignment,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CellAlignment {
    Start,
    Centre,
    End,
}

impl MarkdownNode {
    /// Returns one line for each paragraph, item and row, without any markup.
    #[must_use]
    pub fn words(&self) -> String {
        match self {
            Self::Text(text) | Self::Code(text) | Self::CodeBlock { text, .. } => text.clone(),
            Self::LineBreak | Self::Rule => " ".to_owned(),
            Self::Element(element, content) => {
                let words: String = content.iter().map(Self::words).collect();
                match element {
                    MarkdownElement::Cell { .. } => format!(" · {words}"),
                    _ if self.is_inline() => words,
                    _ => words + "\n",
                }
            }
        }
    }

    /// Returns whether a paragraph of HTML can hold this node.
    #[must_use]
    pub fn is_inline(&self) -> bool {
        match self {
            Self::Text(_) | Self::Code(_) | Self::LineBreak => true,
            Self::Element(MarkdownElement::Inline(_) | MarkdownElement::Link { .. }, _) => true,
            Self::CodeBlock { .. } | Self::Rule | Self::Element(..) => false,
        }
    }
}

#[cfg(test)]
mod tests;
