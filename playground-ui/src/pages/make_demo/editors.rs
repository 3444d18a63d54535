//! The two editors of a demo's file, one for the settings and one for the program, with their errors.

use super::changes::ChangedSteps;
use super::sentences::{SentenceEditor, has_only_sentences};
use super::state::{DemoDraft, DraftEdit};
use super::step_buttons::AddButtons;
use crate::components::{
    ApiReference, Diagnostics, Editor, PrintedLines, SavedVersions, pane_tab, render_code_spans,
};
use crate::editor::{EditorEvent, EditorHandle, EditorMark};
use crate::hooks::{ProgramSlot, use_session};
use crate::session::LiveSession;
use crate::strings::authoring as texts;
use crate::strings::task::editor as editor_texts;
use std::rc::Rc;
use tracks::demo::DemoError;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq)]
enum MakerTab {
    Settings,
    Program,
    Reference,
    Sentences,
}

#[derive(Properties, PartialEq)]
pub struct DemoEditorsProps {
    pub slot: Rc<ProgramSlot>,
    pub draft: UseReducerHandle<DemoDraft>,
    pub session: Option<Rc<LiveSession>>,
}

#[component]
pub fn DemoEditors(DemoEditorsProps { slot, draft, session }: &DemoEditorsProps) -> Html {
    // A draft that has come from Embed has no steps yet, or only those at fixed moments.
    let tab = use_state_eq(|| {
        let writes_sentences = has_only_sentences(&draft.parts.settings) || !draft.sentence.is_empty();
        if writes_sentences { MakerTab::Sentences } else { MakerTab::Settings }
    });
    let is_saved = use_state_eq(|| true);
    let version = use_state(|| 0);
    let whole = use_memo((), |()| EditorHandle::default());
    let (settings, program) = (*use_memo(*version, |_| (whole.new_part(), whole.new_part()))).clone();
    let set_saved = is_saved.setter();
    let on_switch = use_callback((draft.dispatcher(), version.clone()), |text, (draft, version)| {
        draft.dispatch(DraftEdit::File(text));
        version.set(**version + 1);
    });
    let on_edit = noting_edits(draft, &whole);
    html! {
        <section class="session-code" aria-label={texts::FILE}>
            { tabs(&tab) }
            <div key={*version} class="maker-editors" data-tab={(*tab as u8).to_string()}>
                <Editor text={draft.parts.settings.clone()} is_toml=true is_covered={*tab != MakerTab::Settings} label={texts::SETTINGS_LABEL}
                    marks={Vec::from_iter(draft.error.as_ref().and_then(mark))} editor={settings.clone()}
                    on_event={on_event(&on_edit, &tab, MakerTab::Settings)} />
                <Editor text={draft.parts.program.clone()} is_covered={*tab != MakerTab::Program} label={editor_texts::LABEL}
                    marks={Vec::new()} editor={program.clone()} on_event={on_event(&on_edit, &tab, MakerTab::Program)} />
                if *tab == MakerTab::Sentences { <SentenceEditor draft={draft.clone()} session={session.clone()} editor={settings.clone()} {on_edit} /> }
                if *tab == MakerTab::Reference { <ApiReference submission={worker_api::Submission::Node} /> }
            </div>
            <div class="session-findings">
                { draft.error.as_ref().map(|error| error_notice(error, settings.clone())) }
                <ChangedSteps demo={draft.demo.clone()} preview={session.clone()} />
                if let Some(session) = session { <RunFindings key={Rc::as_ptr(session).addr()} {session} editor={program} /> }
            </div>
            if *tab != MakerTab::Sentences { <AddButtons draft={draft.clone()} session={session.clone()} editor={settings} /> }
            <SavedVersions {slot} program={draft.saved_text()} editor={(*whole).clone()} {on_switch} on_saved={move |is_saved| set_saved.set(is_saved)} />
            <p class={classes!("editor-status", (!*is_saved).then_some("is-unsaved"))}>
                <span role="status">{ if *is_saved { editor_texts::SAVED } else { editor_texts::NOT_SAVED } }</span>
                <span>{ for texts::HELP.map(|(href, label)| html! { <>{ " " }<a {href} target="_blank">{ label }</a></> }) }</span>
            </p>
        </section>
    }
}

fn tabs(selected: &UseStateHandle<MakerTab>) -> Html {
    let tab = |(tab, label)| {
        let setter = selected.setter();
        pane_tab(label, Html::default(), **selected == tab, Callback::from(move |_| setter.set(tab)))
    };
    let all = [MakerTab::Sentences, MakerTab::Settings, MakerTab::Program, MakerTab::Reference]
        .into_iter()
        .zip(texts::TABS);
    html! { <div class="pane-head has-tabs"><div class="pane-tabs">{ for all.map(tab) }</div></div> }
}

/// The editor's handle keeps each edit, in case the page is left before it renders again.
fn noting_edits(draft: &UseReducerHandle<DemoDraft>, whole: &EditorHandle) -> Callback<DraftEdit> {
    let draft = draft.clone();
    let whole = whole.clone();
    Callback::from(move |edit: DraftEdit| {
        whole.note_edit(&(*draft).clone().edit(edit.clone()).saved_text());
        draft.dispatch(edit);
    })
}

fn on_event(
    on_edit: &Callback<DraftEdit>,
    selected: &UseStateHandle<MakerTab>,
    tab: MakerTab,
) -> Callback<EditorEvent> {
    let on_edit = on_edit.clone();
    let selected = selected.setter();
    Callback::from(move |event| match event {
        EditorEvent::Edited(text) if tab == MakerTab::Settings => on_edit.emit(DraftEdit::Settings(text)),
        EditorEvent::Edited(text) => on_edit.emit(DraftEdit::Program(text)),
        EditorEvent::GoTo => selected.set(tab),
        _ => {}
    })
}

fn mark(error: &DemoError) -> Option<EditorMark> {
    Some(EditorMark {
        line: error.line?,
        column: 0,
        column_end: 0,
        severity: "error",
        message: error.message.clone(),
        is_inline: false,
    })
}

fn error_notice(error: &DemoError, editor: EditorHandle) -> Html {
    html! {
        <p class="form-error" role="alert" data-test="demo-error">
            if let Some(line) = error.line {
                <button type="button" class="link" onclick={move |_| editor.go_to(line)}>{ crate::strings::task::results::line(line) }</button>{ ": " }
            }
            { render_code_spans(&error.message) }
        </p>
    }
}

#[derive(Properties, PartialEq)]
struct RunFindingsProps {
    session: Rc<LiveSession>,
    editor: EditorHandle,
}

#[component]
fn RunFindings(RunFindingsProps { session, editor }: &RunFindingsProps) -> Html {
    use_session(session, false);
    let list = session.state().run.diagnostics.clone();
    let marks: Vec<_> = list.iter().filter_map(EditorMark::from_diagnostic).collect();
    use_effect_with((editor.clone(), marks), |(editor, marks)| editor.set_marks(marks));
    html! { <><Diagnostics {list} editor={editor.clone()} /><PrintedLines {session} /></> }
}
