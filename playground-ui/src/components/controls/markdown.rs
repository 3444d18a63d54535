//! Renders Markdown as virtual DOM nodes. It drops all raw HTML but fold-outs, and allows only known URL
//! schemes, so a lesson can't inject a script.

use super::code::CodeBlock;
use crate::components::lesson::figure::FigureView;
use pulldown_cmark::{
    Alignment, CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd, TextMergeStream,
};
use tracks::FIGURE_SCHEME;
use yew::prelude::*;

pub fn render(text: &str) -> Html {
    render_with(text, &mut |words| Html::from(words))
}

/// `decorate` renders the running text, which is all text outside of headings, links and code.
pub fn render_with(text: &str, decorate: &mut dyn FnMut(&str) -> Html) -> Html {
    let mut renderer = MarkdownRenderer::default();
    let events = Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH);
    for event in TextMergeStream::new(
        events.map(|event| if matches!(event, Event::SoftBreak) { Event::Text(" ".into()) } else { event }),
    ) {
        match event {
            Event::Text(words) if renderer.is_in_running_text() => renderer.children.push(decorate(&words)),
            other => renderer.handle_event(other),
        }
    }
    renderer.finish()
}

/// Returns one line for each paragraph, item and row, without any markup.
pub fn plain_text(text: &str) -> String {
    let mut plain = String::new();
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        plain += match &event {
            Event::Text(text) | Event::Code(text) => text,
            Event::SoftBreak => " ",
            Event::Start(Tag::TableCell) => " · ",
            Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableHead | TagEnd::TableRow) => "\n",
            _ => "",
        };
    }
    plain
}

/// Renders plain text in which only `backticks` have a meaning, such as the description of a check.
pub fn render_code_spans(text: &str) -> Html {
    render_around_code_spans(text, |prose| prose.into())
}

pub fn render_around_code_spans(text: &str, render_prose: fn(&str) -> Html) -> Html {
    let span = |(index, part): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ part }</code> }
        } else {
            render_prose(part)
        }
    };
    text.split('`').enumerate().map(span).collect()
}

enum OpenElement {
    Node(Tag<'static>),
    Code {
        language: String,
    },
    Image,
    FoldOut,
    /// The element is dropped together with its content.
    Ignored,
}

#[derive(Default)]
struct MarkdownRenderer {
    /// The open elements, each with its preceding siblings.
    stack: Vec<(OpenElement, Vec<Html>)>,
    children: Vec<Html>,
    text: String,
    in_table_head: bool,
    /// The open paragraph has a figure, which is not allowed inside a `<p>`.
    has_figure: bool,
    alignments: Vec<Alignment>,
    column: usize,
}

impl MarkdownRenderer {
    fn handle_event(&mut self, event: Event<'_>) {
        match event {
            Event::Start(Tag::HtmlBlock) | Event::End(TagEnd::HtmlBlock) => {}
            Event::Html(line) => self.handle_html(line.trim()),
            Event::Start(tag) => self.open(tag.into_static()),
            Event::End(end) => self.close(end),
            Event::Text(text) | Event::InlineMath(text) | Event::DisplayMath(text) => self.push_text(&text),
            Event::Code(text) => self.children.push(html! { <code>{ text.to_string() }</code> }),
            Event::SoftBreak => self.push_text("\n"),
            Event::HardBreak => self.children.push(html! { <br /> }),
            Event::Rule => self.children.push(html! { <hr /> }),
            Event::InlineHtml(_) | Event::FootnoteReference(_) | Event::TaskListMarker(_) => {}
        }
    }

    fn is_in_running_text(&self) -> bool {
        self.stack.iter().all(|(open, _)| match open {
            OpenElement::Node(tag) => {
                !matches!(tag, Tag::Heading { .. } | Tag::Link { .. } | Tag::Image { .. } | Tag::TableHead)
            }
            other => matches!(other, OpenElement::FoldOut),
        })
    }

    fn is_in_fold_out(&self) -> bool {
        matches!(self.stack.last(), Some((OpenElement::FoldOut, _)))
    }

    /// Text that follows a tag without a blank line isn't Markdown, so a fold-out shows it as it is.
    fn handle_html(&mut self, mut line: &str) {
        if let Some(rest) = line.strip_prefix("<details>") {
            self.stack.push((OpenElement::FoldOut, std::mem::take(&mut self.children)));
            line = rest.trim_start();
        }
        if !self.is_in_fold_out() {
            return;
        }
        if let Some((summary, rest)) =
            line.strip_prefix("<summary>").and_then(|rest| rest.split_once("</summary>"))
        {
            self.children.push(html! { <summary>{ render_code_spans(summary) }</summary> });
            line = rest;
        }
        self.children.push(render_code_spans(&format!("{} ", line.trim_end_matches("</details>"))));
        if line.ends_with("</details>") {
            self.close_innermost();
        }
    }

    /// Text inside code blocks and images is buffered. Other text becomes a node immediately.
    fn push_text(&mut self, text: &str) {
        match self.stack.last() {
            Some((OpenElement::Code { .. } | OpenElement::Image, _)) => self.text.push_str(text),
            Some((OpenElement::Ignored, _)) => {}
            Some((OpenElement::Node(_) | OpenElement::FoldOut, _)) | None => {
                self.children.push(html! { { text.to_owned() } })
            }
        }
    }

    fn open(&mut self, tag: Tag<'static>) {
        let open = match tag {
            Tag::CodeBlock(kind) => {
                let language = match kind {
                    CodeBlockKind::Fenced(language) => language.to_string(),
                    CodeBlockKind::Indented => String::new(),
                };
                OpenElement::Code { language }
            }
            Tag::Image { dest_url, .. } if !dest_url.starts_with(FIGURE_SCHEME) => OpenElement::Image,
            Tag::MetadataBlock(_) => OpenElement::Ignored,
            other => OpenElement::Node(other),
        };
        match &open {
            OpenElement::Node(Tag::Table(alignments)) => self.alignments.clone_from(alignments),
            OpenElement::Node(Tag::TableHead) => (self.in_table_head, self.column) = (true, 0),
            OpenElement::Node(Tag::TableRow) => self.column = 0,
            _ => {}
        }
        self.stack.push((open, std::mem::take(&mut self.children)));
    }

    fn close(&mut self, end: TagEnd) {
        while self.is_in_fold_out() {
            self.close_innermost();
        }
        self.close_innermost();
        self.in_table_head &= end != TagEnd::TableHead;
    }

    fn close_innermost(&mut self) {
        let Some((open, siblings)) = self.stack.pop() else { return };
        let content = std::mem::replace(&mut self.children, siblings);
        let node = match open {
            OpenElement::Ignored => return,
            OpenElement::FoldOut => html! { <details>{ for content }</details> },
            OpenElement::Image => html! { <em class="picture-text">{ std::mem::take(&mut self.text) }</em> },
            OpenElement::Code { language } => {
                html! { <CodeBlock text={std::mem::take(&mut self.text)} python={is_python(&language)} /> }
            }
            OpenElement::Node(tag) => self.element(tag, content),
        };
        self.children.push(node);
    }

    fn element(&mut self, tag: Tag<'static>, content: Vec<Html>) -> Html {
        let content: Html = content.into_iter().collect();
        match tag {
            Tag::Paragraph if std::mem::take(&mut self.has_figure) => html! { <div>{ content }</div> },
            Tag::Image { dest_url, .. } => {
                self.has_figure = matches!(self.stack.last(), Some((OpenElement::Node(Tag::Paragraph), _)));
                html! { <FigureView name={dest_url[FIGURE_SCHEME.len()..].to_owned()} caption={content} /> }
            }
            Tag::Paragraph => html! { <p>{ content }</p> },
            Tag::Heading { level, .. } => heading(level, content),
            Tag::BlockQuote(_) => html! { <blockquote>{ content }</blockquote> },
            Tag::List(Some(start)) => html! { <ol start={start.to_string()}>{ content }</ol> },
            Tag::List(None) => html! { <ul>{ content }</ul> },
            Tag::Item => html! { <li>{ content }</li> },
            Tag::Emphasis => html! { <em>{ content }</em> },
            Tag::Strong => html! { <strong>{ content }</strong> },
            Tag::Strikethrough => html! { <del>{ content }</del> },
            Tag::Link { dest_url, .. } => link(&dest_url, content),
            Tag::Table(_) => html! { <div class="table-frame" tabindex="0"><table>{ content }</table></div> },
            Tag::TableHead => html! { <thead><tr>{ content }</tr></thead> },
            Tag::TableRow => html! { <tr>{ content }</tr> },
            Tag::TableCell => self.cell(content),
            // These tags are either disabled in the parser or handled in `open`.
            Tag::FootnoteDefinition(_)
            | Tag::DefinitionList
            | Tag::DefinitionListTitle
            | Tag::DefinitionListDefinition
            | Tag::Superscript
            | Tag::Subscript
            | Tag::CodeBlock(_)
            | Tag::HtmlBlock
            | Tag::MetadataBlock(_) => content,
        }
    }

    fn cell(&mut self, content: Html) -> Html {
        let class = match self.alignments.get(self.column) {
            Some(Alignment::Right) => "is-right",
            Some(Alignment::Center) => "is-centred",
            Some(Alignment::Left | Alignment::None) | None => "",
        };
        self.column += 1;
        if self.in_table_head {
            html! { <th {class} scope="col">{ content }</th> }
        } else {
            html! { <td {class}>{ content }</td> }
        }
    }

    fn finish(mut self) -> Html {
        while !self.stack.is_empty() {
            self.close_innermost();
        }
        self.children.into_iter().collect()
    }
}

/// Headings start at `h2`, because the page title is the only `h1`.
fn heading(level: HeadingLevel, content: Html) -> Html {
    match level {
        HeadingLevel::H1 | HeadingLevel::H2 => html! { <h2>{ content }</h2> },
        HeadingLevel::H3 => html! { <h3>{ content }</h3> },
        HeadingLevel::H4 | HeadingLevel::H5 | HeadingLevel::H6 => html! { <h4>{ content }</h4> },
    }
}

fn link(url: &str, content: Html) -> Html {
    match classify_link(url) {
        LinkTarget::Internal => html! { <a href={url.to_owned()}>{ content }</a> },
        LinkTarget::External => {
            html! { <a href={url.to_owned()} target="_blank" rel="noopener noreferrer">{ content }</a> }
        }
        LinkTarget::Forbidden => content,
    }
}

#[derive(Debug, PartialEq, Eq)]
enum LinkTarget {
    Internal,
    External,
    Forbidden,
}

fn classify_link(url: &str) -> LinkTarget {
    let scheme = url.trim().to_ascii_lowercase();
    if url.starts_with("#/") {
        LinkTarget::Internal
    } else if scheme.starts_with("https://") || scheme.starts_with("http://") {
        LinkTarget::External
    } else {
        LinkTarget::Forbidden
    }
}

fn is_python(language: &str) -> bool {
    matches!(language.trim(), "python" | "py" | "json")
}

#[cfg(test)]
mod tests {
    use super::{LinkTarget, classify_link};

    #[test]
    fn only_http_and_internal_links_are_allowed() {
        assert_eq!(classify_link("https://example.org/paper"), LinkTarget::External);
        assert_eq!(classify_link("#/01-messages/echo"), LinkTarget::Internal);
        for unsafe_url in [
            "javascript:alert(1)",
            " JavaScript:x",
            "data:text/html,x",
            "vbscript:x",
            "//host/x",
            "file:///x",
        ] {
            assert_eq!(classify_link(unsafe_url), LinkTarget::Forbidden, "{unsafe_url}");
        }
    }
}
