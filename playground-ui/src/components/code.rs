//! Code to read: coloured when it is Python, plain otherwise.

use crate::highlight;
use yew::prelude::*;

/// What to show.
#[derive(Properties, PartialEq)]
pub struct CodeBlockProps {
    /// The code.
    pub text: AttrValue,
    /// Whether it is Python (or JSON, whose words are a part of Python's).
    #[prop_or_default]
    pub python: bool,
}

/// A block of code. It scrolls sideways, so it can be focused: no mouse needed.
#[component]
pub fn CodeBlock(props: &CodeBlockProps) -> Html {
    let text = props.text.trim_end_matches('\n');
    let content: Html = if props.python {
        let token = |(kind, token): (highlight::SyntaxKind, &str)| match kind.css_class() {
            Some(class) => html! { <span {class}>{ token.to_owned() }</span> },
            None => html! { { token.to_owned() } },
        };
        highlight::tokenize(text).into_iter().map(token).collect()
    } else {
        html! { { text.to_owned() } }
    };
    html! { <pre class="code" tabindex="0"><code>{ content }</code></pre> }
}
