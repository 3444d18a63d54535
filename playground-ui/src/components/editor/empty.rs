//! The invitation in a project's empty editor. If the project continues another one, it offers a copy of that program.

use crate::editor::EditorHandle;
use crate::hooks::use_storage_revision;
use crate::store::Draft;
use crate::strings::project::empty as texts;
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct EmptyProgramProps {
    /// The project that this one starts from.
    pub base: Option<Rc<Task>>,
    pub editor: EditorHandle,
}

#[component]
pub fn EmptyProgram(EmptyProgramProps { base, editor }: &EmptyProgramProps) -> Html {
    use_storage_revision();
    let own =
        base.as_ref().and_then(|base| Draft::load(&base.id)).filter(|draft| !draft.text.trim().is_empty());
    let button = |label: &'static str, program: String| {
        let editor = editor.clone();
        html! { <button type="button" class="button" onclick={move |_| editor.replace(&program)}>{ label }</button> }
    };
    html! {
        <div class="empty-program" data-test="empty-program">
            <strong>{ texts::TITLE }</strong>
            <p>{ texts::TEXT }</p>
            if let Some(base) = base {
                <p>{ texts::base(&base.card.title) }</p>
                <p class="notice-buttons">
                    { own.map(|draft| button(texts::OWN, draft.text)) }{ button(texts::REFERENCE, base.solution.clone()) }
                </p>
            }
        </div>
    }
}
