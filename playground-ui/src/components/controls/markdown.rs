//! Renders Markdown as virtual DOM nodes.
//!
//! Architecture Invariant: [`tracks::markdown`] decides what a text shows, and this file drops nothing of it.

use super::code::CodeBlock;
use crate::components::lesson::figure::FigureView;
use std::ops::Range;
use tracks::markdown::{
    CellAlignment, Markdown, MarkdownElement, MarkdownNode, TextPart, split_at_bold, split_at_code,
};
use yew::prelude::*;

pub fn render(text: &str) -> Html {
    render_tree(&Markdown::parse(text).nodes)
}

pub fn render_tree(nodes: &[MarkdownNode]) -> Html {
    render_nodes(nodes, &mut undecorated)
}

/// `decorate` renders the running text, which is all text outside of headings, links, captions and code.
pub fn render_with(text: &str, decorate: &mut dyn FnMut(&str) -> Html) -> Html {
    render_nodes(&Markdown::parse(text).nodes, decorate)
}

/// Returns one line for each paragraph, item and row, without any markup.
pub fn plain_text(text: &str) -> String {
    Markdown::parse(text).nodes.iter().map(MarkdownNode::words).collect()
}

/// Renders plain text in which only `backticks` have a meaning, such as the description of a check.
pub fn render_code_spans(text: &str) -> Html {
    render_around_code_spans(text, undecorated)
}

pub fn render_around_code_spans(text: &str, render_prose: fn(&str) -> Html) -> Html {
    let span = |TextPart { range, is_marked }| {
        if is_marked {
            html! { <code role="none">{ &text[range] }</code> }
        } else {
            render_prose(&text[range])
        }
    };
    split_at_code(text).into_iter().map(span).collect()
}

/// Renders only bold text and code. `render_words` gets each range of the text that has no markup.
pub fn render_caption(text: &str, render_words: &dyn Fn(Range<usize>) -> Html) -> Html {
    let with_code = |outer: Range<usize>| -> Html {
        let span = |TextPart { range, is_marked }| {
            let words = render_words(outer.start + range.start..outer.start + range.end);
            if is_marked {
                html! { <code role="none">{ words }</code> }
            } else {
                words
            }
        };
        split_at_code(&text[outer.clone()]).into_iter().map(span).collect()
    };
    let span = |TextPart { range, is_marked }| {
        if is_marked {
            html! { <strong role="none">{ with_code(range) }</strong> }
        } else {
            with_code(range)
        }
    };
    split_at_bold(text).into_iter().map(span).collect()
}

fn undecorated(words: &str) -> Html {
    Html::from(words)
}

fn render_nodes(nodes: &[MarkdownNode], decorate: &mut dyn FnMut(&str) -> Html) -> Html {
    let render_node = |node: &MarkdownNode| match node {
        MarkdownNode::Text(words) => decorate(words),
        MarkdownNode::Code(text) => html! { <code>{ text.as_str() }</code> },
        MarkdownNode::CodeBlock { language, text } => {
            html! { <CodeBlock text={text.clone()} python={matches!(language.as_str(), "python" | "py" | "json")} /> }
        }
        MarkdownNode::LineBreak => html! { <br /> },
        MarkdownNode::Rule => html! { <hr /> },
        MarkdownNode::Element(MarkdownElement::Paragraph, content)
            if !content.iter().all(MarkdownNode::is_inline) =>
        {
            html! { <div>{ render_nodes(content, decorate) }</div> }
        }
        MarkdownNode::Element(element, content) if has_running_text(element) => {
            render_element(element, render_nodes(content, decorate))
        }
        MarkdownNode::Element(element, content) => {
            render_element(element, render_nodes(content, &mut undecorated))
        }
    };
    nodes.iter().map(render_node).collect()
}

fn has_running_text(element: &MarkdownElement) -> bool {
    use MarkdownElement::{Block, Figure, Heading, Inline, Link, TableHead};
    !matches!(
        element,
        Heading { .. } | Link { .. } | Figure { .. } | TableHead | Block("summary") | Inline("code")
    )
}

fn render_element(element: &MarkdownElement, content: Html) -> Html {
    match element {
        MarkdownElement::Paragraph => html! { <p>{ content }</p> },
        MarkdownElement::Heading { level } => html! { <@{format!("h{level}")}>{ content }</@> },
        MarkdownElement::Inline(name) | MarkdownElement::Block(name) => html! { <@{*name}>{ content }</@> },
        MarkdownElement::NumberedList { start } => html! { <ol start={start.to_string()}>{ content }</ol> },
        MarkdownElement::FoldOut { is_open } => html! { <details open={*is_open}>{ content }</details> },
        MarkdownElement::Link { url, title, is_external } => {
            let title = (!title.is_empty()).then(|| title.clone());
            let (target, rel) = is_external.then_some(("_blank", "noopener noreferrer")).unzip();
            html! { <a href={url.clone()} {title} {target} {rel}>{ content }</a> }
        }
        MarkdownElement::Figure { name } => html! { <FigureView name={name.clone()} caption={content} /> },
        MarkdownElement::Table => {
            html! { <div class="table-frame" tabindex="0"><table>{ content }</table></div> }
        }
        MarkdownElement::TableHead => html! { <thead><tr>{ content }</tr></thead> },
        MarkdownElement::Cell { is_heading, alignment } => cell(*is_heading, *alignment, content),
    }
}

fn cell(is_heading: bool, alignment: CellAlignment, content: Html) -> Html {
    let class = match alignment {
        CellAlignment::End => "is-right",
        CellAlignment::Centre => "is-centred",
        CellAlignment::Start => "",
    };
    if is_heading {
        html! { <th {class} scope="col">{ content }</th> }
    } else {
        html! { <td {class}>{ content }</td> }
    }
}
