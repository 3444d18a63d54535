//! Text in which the first use of each term leads to the glossary.
//!
//! The page finds the terms when it renders the text, so a lesson doesn't mark them.

use crate::components::markdown;
use std::rc::Rc;
use tracks::glossary::{FoundTerm, Glossary, GlossaryTerm, TermFinder};
use yew::prelude::*;

#[derive(Clone, PartialEq, Default)]
pub struct GlossaryContext {
    pub glossary: Rc<Glossary>,
    /// The ID of the task, which decides between the meanings of a word.
    pub task: AttrValue,
    pub on_open: Callback<GlossaryTerm>,
}

#[derive(Properties, PartialEq)]
pub struct TextWithTermsProps {
    pub markdown: AttrValue,
}

/// Without a [`GlossaryContext`], this is plain Markdown.
#[component]
pub fn TextWithTerms(props: &TextWithTermsProps) -> Html {
    let GlossaryContext { glossary, task, on_open } = use_context().unwrap_or_default();
    let finder = TermFinder::new(&glossary, &task);
    let mut seen = Vec::new();
    markdown::render_with(&props.markdown, &mut |text| {
        let mut parts = Vec::new();
        let mut shown = 0;
        let mut searched = 0;
        while let Some(FoundTerm { place, term }) = finder.find(&text[searched..]) {
            let start = searched + place.start;
            searched += place.end;
            if !seen.contains(&term) {
                seen.push(term);
                parts.extend([
                    Html::from(&text[shown..start]),
                    term_link(&text[start..searched], term.clone(), on_open.clone()),
                ]);
                shown = searched;
            }
        }
        html! { <>{ for parts }{ &text[shown..] }</> }
    })
}

fn term_link(words: &str, term: GlossaryTerm, on_open: Callback<GlossaryTerm>) -> Html {
    let href = format!("#/glossary?term={}", term.name.replace(' ', "+"));
    let onclick = move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            on_open.emit(term.clone());
        }
    };
    html! { <a class="term" {href} aria-haspopup="dialog" {onclick}>{ words }</a> }
}
