//! The HTML tags that have a meaning in a text. No attribute reaches the page.

use super::{MarkdownElement, MarkdownNode};

const INLINE_TAGS: [&str; 13] =
    ["b", "code", "del", "em", "i", "ins", "kbd", "s", "small", "strong", "sub", "sup", "u"];

#[derive(Debug)]
pub enum TagMeaning {
    Element(MarkdownElement),
    /// The tag has neither content nor a partner.
    Node(MarkdownNode),
    /// Only the content counts, which goes on in the same line.
    Span,
    /// Only the content counts, which forms paragraphs of its own.
    Division,
}

#[derive(Debug)]
pub struct HtmlTag {
    pub name: String,
    pub is_closing: bool,
    pub has_ignored_attributes: bool,
    pub meaning: TagMeaning,
}

impl HtmlTag {
    /// Returns `None` for a tag without a meaning.
    pub fn parse(source: &str) -> Option<Self> {
        let inside = source.strip_prefix('<')?.trim_end_matches(['/', '>']).to_ascii_lowercase();
        let mut words = inside.trim_start_matches('/').split_whitespace();
        let name = words.next()?;
        let is_open = |word: &str| name == "details" && word.split('=').next() == Some("open");
        let meaning = match name {
            "br" => TagMeaning::Node(MarkdownNode::LineBreak),
            "hr" => TagMeaning::Node(MarkdownNode::Rule),
            "a" | "abbr" | "font" | "mark" | "span" => TagMeaning::Span,
            "center" | "div" | "p" => TagMeaning::Division,
            "details" => {
                TagMeaning::Element(MarkdownElement::FoldOut { is_open: words.clone().any(is_open) })
            }
            "summary" => TagMeaning::Element(MarkdownElement::Block("summary")),
            _ => TagMeaning::Element(MarkdownElement::Inline(
                INLINE_TAGS.into_iter().find(|tag| *tag == name)?,
            )),
        };
        let has_ignored_attributes = !words.all(is_open);
        Some(Self {
            name: name.to_owned(),
            is_closing: inside.starts_with('/'),
            has_ignored_attributes,
            meaning,
        })
    }
}
