//! The buttons that add to a demo's settings what the author has done in the preview.

use super::state::{DemoDraft, DraftEdit};
use crate::editor::EditorHandle;
use crate::session::LiveSession;
use crate::strings::authoring as texts;
use std::rc::Rc;
use tracks::demo::{record_button, record_steps};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct AddButtonsProps {
    pub draft: UseReducerHandle<DemoDraft>,
    pub session: Option<Rc<LiveSession>>,
    /// The editor of the settings.
    pub editor: EditorHandle,
}

#[component]
pub fn AddButtons(props: &AddButtonsProps) -> Html {
    let status = use_state(|| texts::RECORD_ADVICE);
    let button = |label: &str, is_step: bool| {
        let disabled = props.draft.error.is_some();
        let props = props.clone();
        let status = status.setter();
        let onclick = move |_| status.set(add(&props, is_step).err().unwrap_or(texts::RECORDED));
        html! { <button type="button" class="button is-small" {disabled} {onclick}>{ label }</button> }
    };
    html! {
        <div class="session-code-bar">
            { button(texts::RECORD_STEP, true) }{ button(texts::RECORD_BUTTON, false) }
            <small role="status" data-test="recording">{ *status }</small>
        </div>
    }
}

fn add(
    AddButtonsProps { draft, session, editor }: &AddButtonsProps,
    is_step: bool,
) -> Result<(), &'static str> {
    let session = session.as_ref().ok_or(texts::NO_PREVIEW)?;
    let added = record(session, is_step)?;
    let settings = draft.parts.settings.trim_end();
    editor.replace(&format!("{settings}\n{added}"));
    // The cursor goes to the first text that the author has to write.
    editor.go_to(settings.lines().count() as u32 + 3);
    draft.dispatch(DraftEdit::Apply(if is_step { session.demo.steps.len() } else { 0 }));
    Ok(())
}

fn record(session: &LiveSession, is_step: bool) -> Result<String, &'static str> {
    let state = session.state();
    let start = state.halt_time();
    let actions = state.actions_by_hand();
    let now = state.place().at;
    if actions.is_empty() && (!is_step || now <= start) {
        Err(texts::NOTHING_DONE)
    } else if is_step {
        record_steps(&state.run.trace, actions, start, now)
    } else {
        record_button(&state.run.trace, actions)
    }
}
