//! Finds text that is valid Markdown, but probably means something else: the syntax of other sites, and accidental markup.

use super::{MarkdownProblem, OPTIONS, Placed};
use pulldown_cmark::{BrokenLink, Event, LinkType, Options, Parser, Tag};
use std::ops::Range;

const OTHER_SITES: Options =
    Options::ENABLE_MATH.union(Options::ENABLE_OLD_FOOTNOTES).union(Options::ENABLE_GFM);

#[must_use]
pub fn pitfalls(text: &str) -> Vec<Placed<MarkdownProblem>> {
    let mut found = Vec::new();
    let mut undefined = Vec::new();
    let note_undefined = |link: BrokenLink<'_>| {
        // Brackets alone are ordinary text, and `rows[i][j]` is code.
        if link.link_type != LinkType::Shortcut && !ends_in_word(&text[..link.span.start]) {
            let item = MarkdownProblem::UndefinedLabel(link.reference.to_string());
            undefined.push(Placed { offset: link.span.start, item });
        }
        None
    };
    let parser = Parser::new_with_broken_link_callback(text, OPTIONS | OTHER_SITES, Some(note_undefined));
    let mut events = parser.into_offset_iter();
    let mut used = Vec::new();
    while let Some((event, range)) = events.next() {
        if let Event::Start(Tag::Link { id, .. } | Tag::Image { id, .. }) = &event {
            used.extend(events.reference_definitions().get(id).map(|definition| definition.span.start));
        }
        found.extend(pitfall_of(&event, text, &range).map(|item| Placed { offset: range.start, item }));
    }
    for (label, definition) in events.reference_definitions().iter() {
        // `[//]: # (text)` is a common way to write a comment.
        if !used.contains(&definition.span.start) && &*definition.dest != "#" {
            found.push(Placed {
                offset: definition.span.start,
                item: MarkdownProblem::UnusedLabel(label.to_owned()),
            });
        }
    }
    drop(events);
    found.extend(undefined);
    found.sort_by_key(|problem| problem.offset);
    found
}

fn pitfall_of(event: &Event<'_>, text: &str, range: &Range<usize>) -> Option<MarkdownProblem> {
    let before = &text[..range.start];
    let after = &text[range.end..];
    let first_line = || text[range.start..].lines().next().unwrap_or_default();
    let source = || text[range.clone()].split_whitespace().collect::<Vec<_>>().join(" ");
    Some(match event {
        // Prices such as $5-$10 are no formula.
        Event::InlineMath(_) if !after.starts_with(|letter: char| letter.is_ascii_digit()) => {
            MarkdownProblem::Formula(source())
        }
        Event::DisplayMath(_) => MarkdownProblem::Formula(source()),
        Event::Text(words) if before.ends_with('\\') && opens_formula(words, first_line()) => {
            MarkdownProblem::Formula(format!("that begins with \\{}", &words[..1]))
        }
        Event::Start(Tag::FootnoteDefinition(label)) => MarkdownProblem::Footnote(label.to_string()),
        Event::Start(Tag::BlockQuote(Some(_))) => MarkdownProblem::Alert,
        Event::Start(Tag::Emphasis | Tag::Strong) if ends_in_word(before) && starts_word(after) => {
            MarkdownProblem::AsteriskInWord(source())
        }
        _ => return None,
    })
}

/// LaTeX writes formulas as `\(x\)` and `\[ x \]`, but `\[1\]` is Markdown for brackets.
fn opens_formula(words: &str, line: &str) -> bool {
    (words.starts_with('(') && line.contains("\\)")) || words == "[" || words.starts_with("[ ")
}

/// Other scripts put no spaces around emphasis, so only ASCII counts.
fn ends_in_word(text: &str) -> bool {
    text.ends_with(|letter: char| letter.is_ascii_alphanumeric() || letter == ']')
}

fn starts_word(text: &str) -> bool {
    text.starts_with(|letter: char| letter.is_ascii_alphanumeric())
}
