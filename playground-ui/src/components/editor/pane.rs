//! The editor pane, with a tab for the learner's program and one for each given file.

use super::Editor;
use super::functions::FunctionList;
use super::versions::SavedVersions;
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::header::backup::BackupLink;
use crate::editor::{EditorEvent, EditorHandle, EditorMark};
use crate::hooks::{ProgramSlot, Theme};
use crate::state::{EditorNotice, TaskAction};
use crate::strings::task::editor as texts;
use crate::view::{PageView, has_tab_storage};
use std::rc::Rc;
use tracks::{Task, source};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct EditorPaneProps {
    pub task: Rc<Task>,
    pub program: AttrValue,
    /// The index of the given file to show, or `None` for the learner's program.
    pub file: Option<usize>,
    /// The functions that are switched to the reference solution.
    pub reference: Vec<String>,
    pub marks: Vec<EditorMark>,
    pub notice: Option<EditorNotice>,
    pub saved: bool,
    pub editor: EditorHandle,
    pub on_action: Callback<TaskAction>,
    pub on_run: Callback<()>,
}

#[component]
pub fn EditorPane(props: &EditorPaneProps) -> Html {
    let dark = use_context::<Theme>().is_some_and(|theme| theme.dark);
    let given_editor = use_memo((), |()| EditorHandle::default());
    let on_event = {
        let (on_action, on_run) = (props.on_action.clone(), props.on_run.clone());
        Callback::from(move |event| match event {
            EditorEvent::Edited(text) => on_action.emit(TaskAction::Edited(text)),
            EditorEvent::Run => on_run.emit(()),
            EditorEvent::GoTo => on_action.emit(TaskAction::ShowFile(None)),
            EditorEvent::EditFunction(_) => {}
        })
    };
    let given = props.file.and_then(|index| props.task.given.get(index));
    html! {
        <section class="pane editor-pane" aria-label={texts::TITLE}>
            <EditorBar key="bar" ..props.clone() />
            <FunctionList key="functions" task={Rc::clone(&props.task)} program={&props.program}
                reference={props.reference.clone()} on_toggle={props.on_action.reform(TaskAction::ToggleReference)}
                editor={props.editor.clone()} />
            <div key="program" class="editor-file" hidden={given.is_some()}>
                <Editor text={props.program.clone()} label={texts::LABEL} {dark} marks={props.marks.clone()}
                    editor={props.editor.clone()} {on_event} />
            </div>
            if let Some(file) = given {
                <div key={file.name.clone()} class="editor-file">
                    <Editor text={file.text.clone()} read_only=true label={texts::given_label(&file.name)} {dark}
                        marks={Vec::new()} editor={(*given_editor).clone()}
                        on_event={on_given_event(props, &file.text)} />
                </div>
            }
            <EditorFooter key="footer" ..props.clone() />
        </section>
    }
}

/// "Edit this function" appends a copy to the program, where it overrides the given function. If the program
/// already defines the function, the cursor moves there.
fn on_given_event(props: &EditorPaneProps, given: &str) -> Callback<EditorEvent> {
    let (props, given) = (props.clone(), given.to_owned());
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
            props.editor.go_to(u32::try_from(line + 1).unwrap_or(1));
        }
        EditorEvent::Run => props.on_run.emit(()),
        EditorEvent::Edited(_) | EditorEvent::GoTo => {}
    })
}

#[component]
fn EditorBar(props: &EditorPaneProps) -> Html {
    let reset = {
        let (on_action, editor, starter) =
            (props.on_action.clone(), props.editor.clone(), props.task.starter.clone());
        Callback::from(move |_: MouseEvent| {
            editor.replace(&starter);
            on_action.emit(TaskAction::Reset);
        })
    };
    let is_unchanged = props.program == props.task.starter;
    html! {
        <header class="pane-head">
            if props.task.given.is_empty() {
                <h2>{ texts::TITLE }</h2>
            } else {
                <FileTabs ..props.clone() />
            }
            <span class="pane-note" />
            <button type="button" class="button is-quiet is-small" data-test="reset-button" title={texts::RESET_TITLE}
                disabled={is_unchanged} onclick={reset}>
                <Icon icon={IconKind::Reset} /><span>{ texts::RESET }</span>
            </button>
        </header>
    }
}

#[component]
fn FileTabs(props: &EditorPaneProps) -> Html {
    let tab = |file: Option<usize>, name: String, title: &'static str| {
        let on_click = props.on_action.reform(move |_: MouseEvent| TaskAction::ShowFile(file));
        html! {
            <button key={name.clone()} type="button" class="file-tab" {title}
                aria-pressed={(props.file == file).to_string()}
                data-file={name.clone()} onclick={on_click}>{ name }</button>
        }
    };
    let given = props.task.given.iter().enumerate();
    html! {
        <div class="file-tabs" role="group" aria-label={texts::FILES}>
            { tab(None, texts::TITLE.to_owned(), texts::LABEL) }
            { for given.map(|(index, file)| tab(Some(index), file.name.clone(), texts::GIVEN_TITLE)) }
        </div>
    }
}

#[component]
fn EditorFooter(props: &EditorPaneProps) -> Html {
    let EditorPaneProps { task, program, editor, on_action, .. } = props;
    let on_switch = use_callback(on_action.clone(), |text, on_action| {
        on_action.emit(TaskAction::Edited(text));
        on_action.emit(TaskAction::ShowFile(None));
    });
    let message = match props.notice {
        _ if !props.saved => texts::NOT_SAVED,
        _ if props.file.is_some() => texts::GIVEN_TITLE,
        Some(EditorNotice::Reset) => texts::RESET_DONE,
        None if has_tab_storage() => texts::SAVED_IN_TAB,
        None => texts::saved(PageView::current().is_embed()),
    };
    html! {
        <>
            <SavedVersions slot={ProgramSlot::new(&task.id, &task.starter)} {program} editor={editor.clone()}
                {on_switch} on_saved={on_action.reform(TaskAction::Saved)} />
            <div class={classes!("editor-status", (!props.saved).then_some("is-unsaved"))}>
                <span role="status" data-test="editor-remark">{ message }</span>
                <BackupLink />
            </div>
            // The editor renders only the visible lines, so the print styles show this copy instead.
            <div class="printed-program" data-title={texts::TITLE} data-text={program} />
        </>
    }
}
