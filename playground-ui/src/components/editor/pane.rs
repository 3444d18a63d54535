//! The editor pane, with a tab for the learner's program and a list of the given files.

use super::Editor;
use super::module::ModuleButtons;
use super::versions::SavedVersions;
use crate::components::header::backup::BackupLink;
use crate::components::{InMenu, MenuGroup, PlainGroup};
use crate::editor::{EditorEvent, EditorHandle, EditorMark, FunctionTag, TracedLine};
use crate::hooks::ProgramSlot;
use crate::state::{LineJump, TaskAction};
use crate::store;
use crate::strings::external;
use crate::strings::task::editor as texts;
use std::rc::Rc;
use tracks::{Task, source};
use web_sys::HtmlSelectElement;
use worker_api::debug::CodeLine;
use worker_api::{ExternalFile, GivenFile};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct EditorPaneProps {
    pub task: Rc<Task>,
    pub program: AttrValue,
    /// In a project, this runs in place of the program.
    pub module: Option<ExternalFile>,
    /// The index of the given file to show, or `None` for the learner's program.
    pub file: Option<usize>,
    pub jump: Option<LineJump>,
    pub marks: Vec<EditorMark>,
    pub tags: Vec<FunctionTag>,
    /// The lines of the shown file that the debugger's handler ran.
    pub trace: Vec<TracedLine>,
    pub was_reset: bool,
    pub saved: bool,
    pub editor: EditorHandle,
    pub on_action: Callback<TaskAction>,
    pub on_run: Callback<()>,
    /// This stands at the end of the head.
    pub larger_button: Html,
}

#[component]
pub fn EditorPane(props: &EditorPaneProps) -> Html {
    let given_editor = use_memo((), |()| EditorHandle::default());
    let on_event = {
        let on_action = props.on_action.clone();
        let on_run = props.on_run.clone();
        Callback::from(move |event| match event {
            EditorEvent::Edited(text) => on_action.emit(TaskAction::Edited(text)),
            EditorEvent::Run => on_run.emit(()),
            EditorEvent::GoTo => on_action.emit(TaskAction::ShowFile(None)),
            EditorEvent::ShowFile(file) => on_action.emit(TaskAction::ShowFile(file)),
            EditorEvent::ListVisits(line) => {
                on_action.emit(TaskAction::ListVisits(CodeLine { file: None, line }))
            }
            EditorEvent::EditFunction(_) => {}
        })
    };
    let given = props.file.and_then(|index| props.task.given.get(index));
    html! {
        <section class="pane editor-pane" aria-label={texts::TITLE}>
            <PlainGroup key="files">
                <header key="bar" class="pane-head has-tabs"><FileTabs ..props.clone() />{ props.larger_button.clone() }</header>
                <div key="program" class="editor-file" hidden={given.is_some()}>
                    <Editor text={props.program.clone()} label={texts::LABEL} marks={props.marks.clone()} tags={props.tags.clone()}
                        editor={props.editor.clone()} jump={props.jump.filter(|_| given.is_none())} {on_event}
                        task={Rc::clone(&props.task)} trace={if given.is_none() { props.trace.clone() } else { Vec::new() }} />
                </div>
                if let Some(file) = given {
                    <div key={file.name.clone()} class="editor-file">
                        <Editor text={file.text.clone()} read_only=true label={texts::given_label(&file.name)}
                            marks={Vec::new()} editor={(*given_editor).clone()} jump={props.jump}
                            task={Rc::clone(&props.task)} file={props.file}
                            trace={props.trace.clone()} on_event={on_given_event(props, file)} />
                    </div>
                }
            </PlainGroup>
            <EditorFooter key="footer" ..props.clone() />
        </section>
    }
}

/// "Edit this function" appends a copy to the program, where it overrides the given function. If the program
/// already defines the function, the cursor moves there.
fn on_given_event(props: &EditorPaneProps, file: &GivenFile) -> Callback<EditorEvent> {
    let props = props.clone();
    let GivenFile { name: file, text: given } = file.clone();
    Callback::from(move |event| match event {
        EditorEvent::EditFunction(name) => {
            let program = &props.program;
            let existing = source::function_lines(program, &name);
            let line = if existing.is_empty() {
                let copy = source::function_text(&given, &name).unwrap_or_default();
                let before = program.trim_end();
                let text = if before.is_empty() { copy } else { format!("{before}\n\n\n{copy}") };
                props.editor.replace(&text);
                source::function_lines(&text, &name).start
            } else {
                existing.start
            };
            props.on_action.emit(TaskAction::ShowLine(None, u32::try_from(line + 1).unwrap_or(1)));
        }
        EditorEvent::Run => props.on_run.emit(()),
        EditorEvent::ShowFile(file) => props.on_action.emit(TaskAction::ShowFile(file)),
        EditorEvent::ListVisits(line) => {
            props.on_action.emit(TaskAction::ListVisits(CodeLine { file: Some(file.clone()), line }));
        }
        EditorEvent::Edited(_) | EditorEvent::GoTo => {}
    })
}

#[component]
fn ResetButton(props: &EditorPaneProps) -> Html {
    let reset = {
        let on_action = props.on_action.clone();
        let editor = props.editor.clone();
        let starter = props.task.starter.clone();
        Callback::from(move |_: MouseEvent| {
            editor.replace(&starter);
            on_action.emit(TaskAction::Reset);
        })
    };
    let is_unchanged = props.program == props.task.starter;
    html! {
        <button type="button" class="link" data-test="reset-button" title={texts::RESET_TITLE} disabled={is_unchanged}
            onclick={reset}>{ texts::RESET }</button>
    }
}

#[component]
fn FileTabs(EditorPaneProps { task, file, on_action, .. }: &EditorPaneProps) -> Html {
    let list = use_node_ref();
    // The first option is the list's label.
    use_effect_with((list.clone(), *file), |(list, file)| {
        list.cast::<HtmlSelectElement>()
            .inspect(|list| list.set_selected_index(file.map_or(0, |index| index as i32 + 1)));
    });
    let onchange = on_action.reform(|event: Event| {
        let option = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        TaskAction::ShowFile(usize::try_from(option - 1).ok())
    });
    html! {
        <div class="pane-tabs" role="group" aria-label={texts::FILES}>
            <button type="button" class="pane-tab file-tab" title={texts::LABEL} aria-pressed={file.is_none().to_string()}
                data-file={texts::TITLE} onclick={on_action.reform(|_| TaskAction::ShowFile(None))}>{ texts::TITLE }</button>
            <select ref={list} class={classes!("given-files", file.map(|_| "is-shown"))} aria-label={texts::GIVEN}
                hidden={task.given.is_empty()} {onchange}>
                <option>{ texts::GIVEN }</option>
                { for task.given.iter().map(|given| html! { <option translate="no">{ &given.name }</option> }) }
            </select>
        </div>
    }
}

#[component]
pub fn EditorFooter(props: &EditorPaneProps) -> Html {
    let EditorPaneProps { task, program, editor, on_action, .. } = props;
    let on_switch = use_callback(on_action.clone(), |text, on_action| {
        on_action.emit(TaskAction::Edited(text));
        on_action.emit(TaskAction::ShowFile(None));
    });
    let message = status_message(props);
    let is_routine = message == texts::SAVED;
    html! {
        <>
            <SavedVersions slot={ProgramSlot::new(&task.id, &task.starter)} {program} editor={editor.clone()}
                {on_switch} on_saved={on_action.reform(TaskAction::Saved)} />
            <div class={classes!("editor-status", (!props.saved).then_some("is-unsaved"), is_routine.then_some("is-routine"))}>
                <span role="status" data-test="editor-remark">{ message }</span>
                if task.project.is_none() { <InMenu group={MenuGroup::Task}><ResetButton ..props.clone() /></InMenu> }
                if task.project.is_some() {
                    <InMenu group={MenuGroup::Task} stays={props.module.is_some()}><ModuleButtons has_module={props.module.is_some()} /></InMenu>
                }
                <InMenu group={MenuGroup::Task} stays={!props.saved}><BackupLink /></InMenu>
            </div>
            // The editor renders only the visible lines, so the print styles show this copy instead.
            <div class="printed-program" data-title={texts::TITLE} data-text={program} />
        </>
    }
}

fn status_message(props: &EditorPaneProps) -> &'static str {
    if !props.saved {
        texts::NOT_SAVED
    } else if props.module.is_some() {
        external::PRIVATE
    } else if props.file.is_some() {
        texts::GIVEN_TITLE
    } else if props.was_reset && props.program == props.task.starter {
        texts::RESET_DONE
    } else {
        store::saved_note()
    }
}
