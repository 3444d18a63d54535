//! Lets an author write steps without TOML: go to a moment of the preview, type a sentence, and add it.

use super::state::{DemoDraft, DraftEdit};
use crate::components::form::labelled;
use crate::editor::EditorHandle;
use crate::hooks::use_animator;
use crate::session::{LiveSession, SessionCommand};
use crate::strings::authoring as texts;
use std::rc::Rc;
use tracks::demo::{DemoStep, EditedStep, NewStep, SettingsEditor, StepMoment};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

pub fn has_only_sentences(settings: &str) -> bool {
    SettingsEditor::new(settings).is_some_and(|editor| editor.steps().all(|step| step.moment.is_some()))
}

#[derive(Properties, PartialEq, Clone)]
pub struct SentenceEditorProps {
    pub draft: UseReducerHandle<DemoDraft>,
    pub session: Option<Rc<LiveSession>>,
    /// The editor of the settings.
    pub editor: EditorHandle,
    pub on_edit: Callback<DraftEdit>,
}

/// The fields keep no text of their own. Each key changes the draft, and so it is saved.
#[component]
pub fn SentenceEditor(props: &SentenceEditorProps) -> Html {
    let refusal = use_state(|| "");
    let Some(settings) = SettingsEditor::new(&props.draft.parts.settings) else {
        return html! { <p class="maker-sentences quiet">{ texts::NO_SENTENCES }</p> };
    };
    let on_title = typing(props, |settings, event| {
        Some(settings.with_title(&event.target_unchecked_into::<HtmlInputElement>().value()))
    });
    let on_sentence = props.on_edit.reform(|event: InputEvent| DraftEdit::Sentence(text_of(&event)));
    let adding = props.clone();
    let set_refusal = refusal.setter();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        set_refusal.set(add(&adding).err().unwrap_or_default());
    };
    let sentence = html! { <textarea class="field" rows="3" value={props.draft.sentence.clone()} oninput={on_sentence} /> };
    html! {
        <div class="maker-sentences" data-test="sentences">
            { labelled(texts::DEMO_TITLE, html! { <input class="field" value={settings.title().to_owned()} oninput={on_title} /> }) }
            <form {onsubmit}>
                { labelled(texts::NEW_SENTENCE, sentence) }
                if let Some(session) = &props.session { <AddStepButton {session} /> }
                <p class="form-error" role="alert">{ *refusal }</p>
            </form>
            <ol>{ for settings.steps().enumerate().map(|(index, step)| {
                step_item(props, index, step, refusal.setter())
            }) }</ol>
        </div>
    }
}

fn text_of(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlTextAreaElement>().value()
}

#[derive(Properties, PartialEq)]
struct AddStepButtonProps {
    session: Rc<LiveSession>,
}

#[component]
fn AddStepButton(AddStepButtonProps { session }: &AddStepButtonProps) -> Html {
    let ms = use_animator(&session.animator, |animator| animator.cursor().at.as_ms());
    html! { <button class="button is-primary">{ texts::add_step(ms) }</button> }
}

fn step_item(
    props: &SentenceEditorProps,
    index: usize,
    EditedStep { text, result, moment }: EditedStep<'_>,
    set_refusal: UseStateSetter<&'static str>,
) -> Html {
    let text =
        text.map(|text| text_field(props, text, move |settings, text| settings.with_text(index, text)));
    let result = text_field(props, result, move |settings, result| Some(settings.with_result(index, result)));
    let session = props.session.clone();
    let on_show = move |_| session.iter().for_each(|session| session.send(SessionCommand::ShowResult(index)));
    let moving = props.clone();
    let on_move = move |_| set_refusal.set(move_step(&moving, index).err().unwrap_or_default());
    html! {
        <li>
            { text.map(|field| labelled(&texts::before_step(index), field)) }
            { labelled(&texts::step(index, moment.map(String::from)), result) }
            <button type="button" class="link" onclick={on_show}>{ texts::SHOW_STEP }</button>
            if moment.is_some() { <button type="button" class="link" onclick={on_move}>{ texts::MOVE_STEP }</button> }
            <button type="button" class="link" onclick={edit(props, move |settings, _| settings.without_step(index))}>{ texts::REMOVE_STEP }</button>
        </li>
    }
}

/// Only the preview knows which words in braces are names. Without it, the field has the text as it is in the file.
fn text_field(
    props: &SentenceEditorProps,
    text: &str,
    write: impl Fn(&SettingsEditor<'_>, &str) -> Option<String> + 'static,
) -> Html {
    let session = props.session.clone();
    let value = match &session {
        Some(session) => session.demo.text_as_typed(text, &session.state().run.trace.processes),
        None => text.to_owned(),
    };
    let oninput = typing(props, move |settings, event| {
        let typed = text_of(&event);
        write(settings, &session.as_ref().map_or_else(|| typed.clone(), |session| for_file(session, &typed)))
    });
    html! { <textarea class="field" rows="2" {value} {oninput} /> }
}

fn for_file(session: &LiveSession, typed: &str) -> String {
    session.demo.text_for_file(typed, &session.state().run.trace.processes)
}

/// The change goes through the editor of the settings, so that its undo takes it back.
fn edit<T>(
    props: &SentenceEditorProps,
    change: impl Fn(&SettingsEditor<'_>, T) -> Option<String> + 'static,
) -> Callback<T> {
    let SentenceEditorProps { draft, editor, on_edit, .. } = props.clone();
    Callback::from(move |input| {
        if let Some(text) =
            SettingsEditor::new(&draft.parts.settings).and_then(|settings| change(&settings, input))
        {
            editor.replace(&text);
            on_edit.emit(DraftEdit::Settings(text));
        }
    })
}

/// Like [`edit`], but the text before each key isn't kept as another version.
fn typing(
    props: &SentenceEditorProps,
    change: impl Fn(&SettingsEditor<'_>, InputEvent) -> Option<String> + 'static,
) -> Callback<InputEvent> {
    let edit = edit(props, change);
    let editor = props.editor.clone();
    Callback::from(move |event| {
        edit.emit(event);
        editor.take_replacement();
    })
}

fn add(SentenceEditorProps { draft, session, editor, .. }: &SentenceEditorProps) -> Result<(), &'static str> {
    let sentence = draft.sentence.trim();
    if sentence.is_empty() {
        return Err(texts::EMPTY_SENTENCE);
    }
    let session = session.as_ref().filter(|session| session.state().is_settled() && draft.is_current());
    let session = session.ok_or(texts::NOT_READY)?;
    // After an error, the preview still shows the steps of an earlier file.
    let settings = SettingsEditor::new(&draft.parts.settings).filter(|_| draft.error.is_none());
    let settings = settings.ok_or(texts::NO_SENTENCES)?;
    let NewStep { index, text: step } = session.state().new_step(&for_file(session, sentence))?;
    let text = settings.with_steps(index, &step).ok_or(texts::STEPS_IN_A_LIST)?;
    editor.replace(&text);
    draft.dispatch(DraftEdit::Settings(text));
    draft.dispatch(DraftEdit::Sentence(String::new()));
    draft.dispatch(DraftEdit::ApplyAtResult(index));
    Ok(())
}

/// Moves a step to the moment that the preview shows.
fn move_step(
    SentenceEditorProps { draft, session, editor, .. }: &SentenceEditorProps,
    index: usize,
) -> Result<(), &'static str> {
    let session = session.as_ref().filter(|session| session.state().is_settled() && draft.is_current());
    let session = session.ok_or(texts::NOT_READY)?;
    let moment = StepMoment::of_place(&session.state().run.trace, session.state().place());
    let settings = SettingsEditor::new(&draft.parts.settings).ok_or(texts::NO_SENTENCES)?;
    let new_index = settings.index_at(index, moment);
    let reordered = &session.demo.steps[index.min(new_index)..=index.max(new_index)];
    if new_index != index && !reordered.iter().all(DemoStep::is_plain_stop) {
        return Err(texts::PASSES_ACTION);
    }
    let text = settings.with_moment(index, moment).ok_or(texts::STEPS_IN_A_LIST)?;
    editor.replace(&text);
    draft.dispatch(DraftEdit::Settings(text));
    draft.dispatch(DraftEdit::ApplyAtResult(new_index));
    Ok(())
}
