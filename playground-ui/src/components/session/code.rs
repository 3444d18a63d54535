//! The editor beside a session. Its program replaces the module on one node or on all, and the same actions are
//! replayed. The program is saved like that of a task, so a program from a link never replaces it.

use super::SessionProps;
use super::controls::{SessionControls, ViewerIntent};
use crate::components::controls::dom::{find, focus};
use crate::components::controls::form::{labelled, select_option};
use crate::components::controls::icon::{IconKind, icon_button};
use crate::components::controls::notice::{Notice, NoticeLevel};
use crate::components::editor::Editor;
use crate::components::editor::module::{ModuleButtons, module_card};
use crate::components::editor::versions::SavedVersions;
use crate::components::lazy::{AppPart, lazy};
use crate::components::results::diagnostics::Diagnostics;
use crate::describe::actions::action_phrase;
use crate::describe::cluster::shorten;
use crate::editor::{EditorEvent, EditorHandle, EditorMark, TracedLine};
use crate::hooks::{ProgramSlot, use_session};
use crate::services::use_services;
use crate::session::{LiveSession, SessionCommand};
use crate::store::saved_note;
use crate::strings::external;
use crate::strings::session::code as texts;
use crate::strings::task::editor as editor_texts;
use std::rc::Rc;
use trace::EventKind;
use web_sys::HtmlSelectElement;
use worker_api::live::{LiveRun, LiveSetup};
use yew::prelude::*;

const PRINTED_LINES_MAX: usize = 5;
/// The search for printed lines goes back this far, because it runs after every event.
const SEARCHED_EVENTS_MAX: usize = 5_000;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CodePanelState {
    /// The program is for the node with this name, or else for all nodes that can run it.
    pub node: Option<String>,
    pub is_open: bool,
}

#[derive(Properties, PartialEq, Clone)]
pub struct CodePanelProps {
    pub controls: Rc<SessionControls>,
    pub editor: CodePanelState,
    pub traced: Vec<TracedLine>,
}

#[derive(Properties, PartialEq, Clone)]
pub struct SessionEditorProps {
    panel: CodePanelProps,
    editor: EditorHandle,
}

/// The head needs no download, so the viewer can close a panel whose editor fails to load.
#[component]
pub fn CodePanel(props: &CodePanelProps) -> Html {
    let session = &props.controls.session;
    use_session(session, false);
    use_opening(props);
    let editor = (*use_memo((), |()| EditorHandle::default())).clone();
    let class = classes!("session-code", session.state().module().is_some().then_some("has-module"));
    html! {
        <section {class} aria-label={editor_texts::TITLE} hidden={!props.editor.is_open}>
            { head(props, &editor) }
            { lazy(AppPart::SessionEditor, SessionEditorProps { panel: props.clone(), editor }) }
        </section>
    }
}

#[component]
pub fn SessionEditor(SessionEditorProps { panel: props, editor }: &SessionEditorProps) -> Html {
    let controls = &props.controls;
    let session = &props.controls.session;
    use_session(session, false);
    let slot = ProgramSlot::of_demo(&session.demo);
    let program = use_state(|| first_text(session, &slot));
    let is_saved = use_state_eq(|| true);
    let state = session.state();
    let replay = replay_intent(props, &program);
    let module = session.state().module();
    let on_event = on_editor_event(controls, program.setter(), replay.clone());
    // After an edit, the line numbers of the last run may be wrong.
    let is_running = state.setup().program.as_deref() == Some(&program);
    let diagnostics = state.run.diagnostics.iter().filter(|_| is_running);
    let marks = diagnostics.filter_map(EditorMark::from_diagnostic);
    let set_saved = is_saved.setter();
    html! {
        <>
            { module_card(module.as_ref()) }
            <Editor trace={if is_running { props.traced.clone() } else { Vec::new() }} text={&*program} label={editor_texts::LABEL} marks={marks.collect::<Vec<_>>()}
                editor={editor.clone()} on_event={&on_event} />
            <div class="printed-program" data-title={editor_texts::TITLE} data-text={&*program} />
            <div class="session-findings">
                <Diagnostics list={state.run.diagnostics.clone()} editor={editor.clone()} />
                { skipped_actions(&state.run) }
                <PrintedLines {session} />
            </div>
            <SavedVersions {slot} program={&*program} editor={editor.clone()} on_switch={on_event.reform(EditorEvent::Edited)}
                on_saved={move |is_saved| set_saved.set(is_saved)} />
            <div class="session-code-bar">
                { controls.button("is-primary", texts::RUN, Some(replay)) }
                if !session.demo.starter.is_empty() { { controls.button("is-quiet", texts::BUILT_IN, built_in_intent(session)) } }
            </div>
            { status_line(*is_saved, module.is_some()) }
        </>
    }
}

fn status_line(is_saved: bool, has_module: bool) -> Html {
    let saved = if has_module { external::PRIVATE } else { saved_note() };
    html! {
        <p class={classes!("editor-status", (!is_saved).then_some("is-unsaved"))}>
            <span role="status">{ if is_saved { saved } else { editor_texts::NOT_SAVED } }</span>
            <ModuleButtons {has_module} />
        </p>
    }
}

/// Python loads while the viewer reads the code. Taking the focus also scrolls the panel into view.
#[hook]
fn use_opening(props: &CodePanelProps) {
    let services = use_services();
    let root = props.controls.root.clone();
    use_effect_with(props.editor.clone(), move |_| {
        services.supervisor.preload();
        focus(find(&root, ".session-code select"));
    });
}

fn first_text(session: &LiveSession, slot: &ProgramSlot) -> AttrValue {
    let running = session.state().setup().program.clone().filter(|_| session.state().module().is_none());
    running.unwrap_or_else(|| slot.text()).into()
}

fn on_editor_event(
    controls: &Rc<SessionControls>,
    program: UseStateSetter<AttrValue>,
    replay: ViewerIntent,
) -> Callback<EditorEvent> {
    let controls = Rc::clone(controls);
    Callback::from(move |event| match event {
        EditorEvent::Edited(text) => program.set(text.into()),
        EditorEvent::Run => controls.follow(replay.clone()),
        EditorEvent::GoTo
        | EditorEvent::EditFunction(_)
        | EditorEvent::ShowFile(_)
        | EditorEvent::ListVisits(_) => {}
    })
}

/// Returns the names of the nodes that can run the program.
fn candidates(props: &CodePanelProps) -> Vec<String> {
    let session = &props.controls.session;
    let mut names = session.demo.editable.clone();
    names.retain(|name| session.state().setup().nodes.iter().any(|node| node.name == *name));
    names
}

fn chosen_node<'a>(props: &'a CodePanelProps, candidates: &[String]) -> Option<&'a str> {
    let chosen = props.editor.node.as_ref().filter(|name| candidates.contains(name) && has_module(props));
    chosen.map(String::as_str)
}

fn replay_intent(props: &CodePanelProps, program: &str) -> ViewerIntent {
    let names = candidates(props);
    let chosen = chosen_node(props, &names);
    let module = props.controls.session.state().module().map(|file| file.text());
    let program = module.as_deref().unwrap_or(program);
    let is_edited =
        |name: &str| chosen.map_or(names.iter().any(|other| other == name), |chosen| chosen == name);
    let setup = props.controls.session.state().setup().with_program(program, is_edited);
    SessionCommand::Replay(Box::new(setup)).into()
}

/// Without a module for the other nodes, an edit must run on all of them.
fn has_module(props: &CodePanelProps) -> bool {
    props.controls.session.demo.own_program().is_none()
}

fn built_in_intent(session: &LiveSession) -> Option<ViewerIntent> {
    let original =
        || LiveSetup { program: session.demo.own_program().cloned(), ..session.state().setup().clone() };
    session.state().runs_edited_code().then(|| SessionCommand::Replay(Box::new(original())).into())
}

fn head(props: &CodePanelProps, editor: &EditorHandle) -> Html {
    let controls = &props.controls;
    let names = candidates(props);
    let chosen = chosen_node(props, &names);
    let covers_all = names.len() == controls.session.state().setup().nodes.len();
    let all = if covers_all { texts::ALL_NODES.to_owned() } else { names.join(", ") };
    let on_change = controls.callback(|controls, event: Event| {
        controls.follow(ViewerIntent::Edit(Some(event.target_unchecked_into::<HtmlSelectElement>().value())));
    });
    let select = html! {
        <select class="field" onchange={on_change} ~value={chosen.unwrap_or_default()}>
            { select_option("", &all, chosen.is_none()) }
            { for names.iter().filter(|_| has_module(props)).map(|name| select_option(name, name, chosen == Some(name))) }
        </select>
    };
    let editor = editor.clone();
    let demo = Rc::clone(&controls.session.demo);
    html! {
        <div class="session-code-bar">
            { labelled(texts::RUN_ON, select) }
            <button type="button" class="button is-quiet is-small" title={editor_texts::RESET_TITLE}
                hidden={demo.starter.is_empty() || controls.session.state().module().is_some()}
                onclick={move |_| editor.replace(&demo.starter)}>{ editor_texts::RESET }</button>
            { icon_button(IconKind::Close, texts::CLOSE, controls.on_click(Some(ViewerIntent::CloseEditor))) }
        </div>
    }
}

fn skipped_actions(run: &LiveRun) -> Html {
    let sentences = run
        .skipped()
        .map(|skipped| texts::skipped(skipped.place.at.as_ms(), &action_phrase(&run.trace, &skipped.action)));
    html! {
        if run.skipped().next().is_some() {
            <Notice level={NoticeLevel::Warning} title={texts::SKIPPED} test_id="skipped">
                { sentences.collect::<Vec<_>>().join(" ") }
            </Notice>
        }
    }
}

/// Shows what the nodes have printed last before the cursor.
#[component]
pub fn PrintedLines(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, true);
    let state = session.state();
    let trace = &state.run.trace;
    let recent = trace.events[..state.place().event_count(trace)].iter().rev().take(SEARCHED_EVENTS_MAX);
    let lines = recent.filter_map(|event| {
        let EventKind::Log { process, text } = &event.kind else { return None };
        Some(format!(
            "{} ms {}: {}\n",
            event.at.as_ms(),
            trace.process_name(*process),
            shorten(text.trim_end(), 120)
        ))
    });
    let text = lines.take(PRINTED_LINES_MAX).fold(String::new(), |later, line| line + &later);
    html! { if !text.is_empty() { <pre data-test="printed">{ text }</pre> } }
}
