//! Lets an author write steps without TOML: go to a moment of the preview, type a sentence, and add it.

use super::state::DraftEdit;
use super::step_buttons::AddButtonsProps;
use crate::components::form::labelled;
use crate::hooks::use_animator;
use crate::session::{LiveSession, SessionCommand, SinceLastStop};
use crate::strings::authoring as texts;
use std::rc::Rc;
use tracks::demo::{DemoStep, EditedStep, SettingsEditor, StepMoment, record_steps};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

pub fn has_only_sentences(settings: &str) -> bool {
    SettingsEditor::new(settings).is_some_and(|editor| editor.steps().all(|step| step.moment.is_some()))
}

#[component]
pub fn SentenceEditor(props: &AddButtonsProps) -> Html {
    let sentence = use_node_ref();
    let refusal = use_state(|| "");
    let Some(settings) = SettingsEditor::new(&props.draft.parts.settings) else {
        return html! { <p class="maker-sentences quiet">{ texts::NO_SENTENCES }</p> };
    };
    let on_title = edit(props, |settings, event: Event| {
        let title = event.target_unchecked_into::<HtmlInputElement>().value();
        (!title.trim().is_empty()).then(|| settings.with_title(&title))
    });
    let adding = props.clone();
    let field = sentence.clone();
    let set_refusal = refusal.setter();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let field: HtmlTextAreaElement = field.cast().expect("the form has this field");
        let added = add(&adding, field.value().trim());
        added.iter().for_each(|()| field.set_value(""));
        set_refusal.set(added.err().unwrap_or_default());
    };
    html! {
        <div class="maker-sentences" data-test="sentences">
            { labelled(texts::DEMO_TITLE, html! { <input class="field" value={settings.title().to_owned()} onchange={on_title} /> }) }
            <form {onsubmit}>
                { labelled(texts::NEW_SENTENCE, html! { <textarea ref={sentence} class="field" rows="3" /> }) }
                if let Some(session) = &props.session { <AddStepButton {session} /> }
                <p class="form-error" role="alert">{ *refusal }</p>
            </form>
            <ol>{ for settings.steps().enumerate().map(|(index, step)| {
                step_item(props, index, step, refusal.setter())
            }) }</ol>
        </div>
    }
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
    props: &AddButtonsProps,
    index: usize,
    EditedStep { result, moment }: EditedStep<'_>,
    set_refusal: UseStateSetter<&'static str>,
) -> Html {
    let on_change = edit(props, move |settings, event: Event| {
        let result = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        (!result.trim().is_empty()).then(|| settings.with_result(index, result.trim()))
    });
    let session = props.session.clone();
    let on_show = move |_| session.iter().for_each(|session| session.send(SessionCommand::ShowResult(index)));
    let moving = props.clone();
    let on_move = move |_| set_refusal.set(move_step(&moving, index).err().unwrap_or_default());
    let field = html! { <textarea class="field" rows="2" value={result.to_owned()} onchange={on_change} /> };
    html! {
        <li>
            { labelled(&texts::step(index, moment.map(String::from)), field) }
            <button type="button" class="link" onclick={on_show}>{ texts::SHOW_STEP }</button>
            if moment.is_some() { <button type="button" class="link" onclick={on_move}>{ texts::MOVE_STEP }</button> }
            <button type="button" class="link" onclick={edit(props, move |settings, _| settings.without_step(index))}>{ texts::REMOVE_STEP }</button>
        </li>
    }
}

/// The change goes through the editor of the settings, so that its undo takes it back.
fn edit<T>(
    props: &AddButtonsProps,
    change: impl Fn(&SettingsEditor<'_>, T) -> Option<String> + 'static,
) -> Callback<T> {
    let AddButtonsProps { draft, editor, .. } = props.clone();
    Callback::from(move |input| {
        if let Some(text) =
            SettingsEditor::new(&draft.parts.settings).and_then(|settings| change(&settings, input))
        {
            editor.replace(&text);
            draft.dispatch(DraftEdit::Settings(text));
        }
    })
}

fn add(
    AddButtonsProps { draft, session, editor }: &AddButtonsProps,
    sentence: &str,
) -> Result<(), &'static str> {
    let session = session.as_ref().filter(|session| session.state().is_settled() && draft.is_current());
    let NewSteps { index, text: steps } = record(session.ok_or(texts::NOT_READY)?, sentence)?;
    let settings = SettingsEditor::new(&draft.parts.settings).ok_or(texts::NO_SENTENCES)?;
    let text = settings.with_steps(index, &steps).ok_or(texts::STEPS_IN_A_LIST)?;
    let added =
        SettingsEditor::new(&text).map_or(1, |longer| longer.steps().count() - settings.steps().count());
    editor.replace(&text);
    draft.dispatch(DraftEdit::Settings(text));
    draft.dispatch(DraftEdit::ApplyAtResult(index + added - 1));
    Ok(())
}

/// Moves a step to the moment that the preview shows.
fn move_step(
    AddButtonsProps { draft, session, editor }: &AddButtonsProps,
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

struct NewSteps {
    /// The index of the first one among the steps of the demo.
    index: usize,
    text: String,
}

fn record(session: &LiveSession, sentence: &str) -> Result<NewSteps, &'static str> {
    let SinceLastStop { ended_steps: index, start, actions } = session.state().since_last_stop();
    let next = session.demo.steps.get(index);
    if sentence.is_empty() {
        return Err(texts::EMPTY_SENTENCE);
    }
    if !next.is_none_or(DemoStep::is_plain_stop) {
        return Err(texts::INSIDE_STEP);
    }
    if next.is_some() && !actions.is_empty() {
        return Err(texts::ACTS_BEFORE_STEP);
    }
    let state = session.state();
    let text = record_steps(&state.run.trace, &actions, start, state.place(), Some(sentence))?;
    Ok(NewSteps { index, text })
}
