//! Keeps the learner's program saved. If it has other versions, a line under the editor leads back to them.

use super::version_list::VersionList;
use crate::editor::EditorHandle;
use crate::hooks::{ProgramSlot, use_autosave, use_choice_count, use_import_count};
use crate::state::ProgramVersions;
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
    let replaced = use_autosave(&props.slot, &props.program, &props.editor, props.on_saved.clone());
    use_stored_choice(props);
    let versions = Rc::new(ProgramVersions::load(&props.slot.id, &props.program));
    if versions.others.is_empty() {
        return Html::default();
    }
    let replaced = replaced.filter(|replaced| versions.others.iter().any(|other| replaced == other));
    let is_behind = Draft::load(&props.slot.id).is_some_and(|draft| props.program != draft.text);
    // Another tab has edited this text, or has deleted it.
    let is_dropped = || !DraftVersions::load(&props.slot.id).contains(&props.program);
    let notice = match replaced {
        _ if is_behind && is_dropped() => texts::DROPPED.to_owned(),
        _ if is_behind => texts::BEHIND.to_owned(),
        Some(_) => texts::REPLACED.to_owned(),
        None if versions.other_that_passed(1).is_some() => texts::CHANGED.to_owned(),
        None => texts::notice(versions.others.len()),
    };
    let props = props.clone();
    let on_use = Callback::from(move |text| switch_to(&props, text));
    html! {
        <div class={classes!("editor-status", "versions-line", is_behind.then_some("is-unsaved"), replaced.is_some().then_some("is-replaced"))}
            data-test="other-versions">
            <span role="status">{ notice }</span>
            <VersionList label={texts::SHOW} {versions} on_use={&on_use} />
            if let Some(text) = replaced {
                <button type="button" class="button is-small" onclick={on_use.reform(move |_| text.to_string())}>{ texts::RESTORE }</button>
            }
        </div>
    }
}

/// The editor takes the stored program if the learner has chosen it, or if it is imported over the untouched starter.
#[hook]
fn use_stored_choice(props: &SavedVersionsProps) {
    let is_untouched = props.program == props.slot.starter;
    let props = props.clone();
    let take_if = move |is_wanted: bool| {
        if is_wanted
            && let Some(draft) = Draft::load(&props.slot.id)
            && props.program != draft.text
        {
            switch_to(&props, draft.text);
        }
    };
    let take_import_if = take_if.clone();
    let imports = use_import_count();
    let choices = use_choice_count();
    use_effect_with(imports, move |_| take_import_if(is_untouched));
    use_effect_with(choices, move |count| take_if(*count > 0));
}

fn switch_to(props: &SavedVersionsProps, text: String) {
    // An editor that is still loading reports neither the replacement nor the change.
    props.editor.note_replacement();
    props.editor.replace(&text);
    props.on_switch.emit(text);
}
