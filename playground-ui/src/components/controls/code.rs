//! A read-only code block with optional syntax highlighting.

use crate::highlight;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct CodeBlockProps {
    pub text: AttrValue,
    /// Enables Python highlighting, which also works for JSON.
    #[prop_or_default]
    pub python: bool,
}

/// The block is focusable, so that keyboard users can scroll it horizontally.
#[component]
pub fn CodeBlock(props: &CodeBlockProps) -> Html {
    let text = props.text.trim_end_matches('\n');
    let content: Html = if props.python {
        let token = |token: highlight::SyntaxToken<'_>| match token.kind.css_class() {
            Some(class) => html! { <span {class}>{ token.text.to_owned() }</span> },
            None => html! { { token.text.to_owned() } },
        };
        highlight::tokenize(text).into_iter().map(token).collect()
    } else {
        html! { { text.to_owned() } }
    };
    html! { <pre class="code" tabindex="0"><code>{ content }</code></pre> }
}
