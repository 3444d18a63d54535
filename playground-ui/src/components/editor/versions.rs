//! Keeps the learner's program saved. If it has other versions, this component says so and lets the learner
//! read, use and delete them.

use crate::components::controls::code::CodeBlock;
use crate::components::controls::copy::CopyButton;
use crate::components::controls::dialog::Dialog;
use crate::editor::EditorHandle;
use crate::hooks::{ProgramSlot, use_autosave, use_import_count};
use crate::store::{Draft, DraftVersions};
use crate::strings::saving::versions as texts;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct SavedVersionsProps {
    pub slot: Rc<ProgramSlot>,
    pub program: AttrValue,
    pub editor: EditorHandle,
    /// Receives the version that has replaced the text of the editor.
    pub on_switch: Callback<String>,
    pub on_saved: Callback<bool>,
}

#[component]
pub fn SavedVersions(props: &SavedVersionsProps) -> Html {
    let (others, on_delete) = use_autosave(&props.slot, &props.program, props.on_saved.clone());
    let imports = use_import_count();
    let props = props.clone();
    {
        let props = props.clone();
        use_effect_with(imports, move |_| {
            // An imported program replaces the untouched starter code right away.
            let imported = Draft::load(&props.slot.id).filter(|draft| draft.text != props.slot.starter);
            if let Some(draft) = imported.filter(|_| props.program == props.slot.starter) {
                switch_to(&props, draft.text);
            }
        });
    }
    html! {
        if !others.is_empty() {
            <VersionList {others} on_use={move |text| switch_to(&props, text)} {on_delete} />
        }
    }
}

fn switch_to(props: &SavedVersionsProps, text: String) {
    if props.program != props.slot.starter {
        DraftVersions::update(&props.slot.id, |versions| versions.keep(&props.program));
    }
    props.editor.replace(&text);
    // An editor that is still loading reports no change.
    props.on_switch.emit(text);
}

#[derive(Properties, PartialEq)]
struct VersionListProps {
    others: Vec<String>,
    on_use: Callback<String>,
    on_delete: Callback<String>,
}

#[component]
fn VersionList(props: &VersionListProps) -> Html {
    let is_open = use_state(|| false);
    let set_open = use_callback(is_open.setter(), |open, setter| setter.set(open));
    let on_use = use_callback((props.on_use.clone(), set_open.clone()), |text, (on_use, set_open)| {
        set_open.emit(false);
        on_use.emit(text);
    });
    html! {
        <div class="editor-status is-unsaved" data-test="other-versions">
            <span role="status">{ texts::notice(props.others.len()) }</span>
            <button type="button" class="button is-small" onclick={set_open.reform(|_| true)}>{ texts::SHOW }</button>
            <Dialog title={texts::TITLE} open={*is_open} on_close={set_open.reform(|()| false)}>
                <p>{ texts::INTRO }</p>
                if *is_open {
                    { for props.others.iter().map(|text| version(text, &on_use, &props.on_delete)) }
                }
            </Dialog>
        </div>
    }
}

fn version(text: &str, on_use: &Callback<String>, on_delete: &Callback<String>) -> Html {
    let click = |callback: &Callback<String>| {
        let text = text.to_owned();
        // After a deletion, the second click of a double click would hit the next version.
        callback.filter_reform(move |event: MouseEvent| (event.detail() < 2).then(|| text.clone()))
    };
    let (on_use, on_delete) = (click(on_use), click(on_delete));
    html! {
        <div class="version" data-test="version">
            <CodeBlock text={text.to_owned()} python=true />
            <p class="saving-buttons">
                <button type="button" class="button is-small" onclick={move |event| _ = on_use.emit(event)}>
                    { texts::USE }
                </button>
                <CopyButton text={text.to_owned()} label={texts::COPY} />
                <button type="button" class="button is-small is-stop" onclick={move |event| _ = on_delete.emit(event)}>
                    { texts::DELETE }
                </button>
            </p>
        </div>
    }
}
