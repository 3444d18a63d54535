//! The invitation in a project's empty editor. It offers the brief's first lines of Python, and the starts in other
//! languages. If the project continues another one, it also offers a copy of that program.

use crate::components::Dialog;
use crate::components::lazy::{AppPart, Lazy};
use crate::editor::EditorHandle;
use crate::hooks::use_storage_revision;
use crate::store::{Draft, assignment};
use crate::strings::project::{empty as texts, starts};
use std::rc::Rc;
use tracks::Task;
use tracks::markdown::{Markdown, MarkdownNode};
use yew::prelude::*;

/// Every program begins with this import.
const IMPORT: &str = "from sim import node, reply";

/// `base` is the project that this one starts from.
pub fn empty_program(task: &Rc<Task>, base: Option<&Rc<Task>>, editor: &EditorHandle) -> Html {
    let task = Rc::clone(task);
    let editor = editor.clone();
    let on_copy = Callback::from(move |program: String| editor.replace(&program));
    let on_start = on_copy.reform(move |_| first_lines(&task.lesson));
    html! {
        <div class="empty-program" data-test="empty-program">
            <strong>{ texts::TITLE }</strong>
            <p>{ texts::TEXT }</p>
            <button type="button" class="button is-primary" onclick={on_start}>{ texts::PYTHON }</button>
            if let Some(base) = base {
                <p>{ texts::base(&base.card.title) }</p>
                <CopyButtons {base} {on_copy} />
            }
            <OtherLanguages />
        </div>
    }
}

/// Returns the first program in a brief, or only its import if the brief shows none.
fn first_lines(brief: &str) -> String {
    let program = Markdown::parse(brief).nodes.into_iter().find_map(|node| match node {
        MarkdownNode::CodeBlock { text, .. } if text.contains(IMPORT) => Some(text),
        _ => None,
    });
    format!("{}\n", program.as_deref().unwrap_or(IMPORT).trim_end())
}

#[component]
fn OtherLanguages() -> Html {
    let is_open = use_state(|| false);
    let set_open = use_callback(is_open.setter(), |open, setter| setter.set(open));
    html! {
        <>
            <button type="button" class="button is-quiet is-small" onclick={set_open.reform(|_| true)}>{ starts::TITLE }</button>
            <Dialog title={starts::TITLE} open={*is_open} on_close={set_open.reform(|()| false)}>
                if *is_open { <Lazy part={AppPart::LanguageStarts} /> }
            </Dialog>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct CopyButtonsProps {
    pub base: Rc<Task>,
    /// Receives the learner's program for the project, or its reference solution.
    pub on_copy: Callback<String>,
}

#[component]
pub fn CopyButtons(CopyButtonsProps { base, on_copy }: &CopyButtonsProps) -> Html {
    use_storage_revision();
    let own = Draft::load(&base.id).filter(|draft| !draft.text.trim().is_empty());
    let button = |label: &'static str, program: String| {
        html! { <button type="button" class="button" onclick={on_copy.reform(move |_| program.clone())}>{ label }</button> }
    };
    html! {
        <p class="notice-buttons">
            { own.map(|draft| button(texts::OWN, draft.text)) }
            if assignment::offers_solution(&base.id) { { button(texts::REFERENCE, base.solution.clone()) } }
        </p>
    }
}
