//! The editor pane of a project, with a tab for each of the learner's files. Each file has an editor of its own, so
//! undo, search, checking and formatting work per file.

use super::Editor;
use super::empty::empty_program;
use super::file_dialog::FileButtonsProps;
use super::module::module_card;
use super::pane::{EditorFooter, EditorPaneProps};
use crate::components::controls::dom::reveal;
use crate::components::lazy::{AppPart, quietly};
use crate::editor::{EditorCommand, EditorEvent, EditorHandle, EditorMark, TracedLine};
use crate::state::{EditorFile, EditorFiles, FileLines, LineInFile, LineJump, TaskAction, file_name};
use crate::store;
use crate::strings::project::files as texts;
use crate::strings::task::editor as editor_texts;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use tracks::Task;
use worker_api::INVARIANTS_FILE;
use worker_api::debug::CodeLine;
use yew::prelude::*;

/// The files with their editors. Edits can arrive faster than the page renders, so they change this state at once.
pub struct FileEditors {
    files: RefCell<EditorFiles>,
    editors: RefCell<BTreeMap<u32, EditorHandle>>,
    /// The key of a file, and the line to which its cursor has to move.
    jump: Cell<Option<(u32, LineJump)>>,
    whole: EditorHandle,
    task: String,
    on_action: Callback<TaskAction>,
    update: UseForceUpdateHandle,
}

impl PartialEq for FileEditors {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl FileEditors {
    /// Stores the files after a change. If the change has removed text that no undo can bring back, the earlier
    /// program stays among the saved versions.
    fn publish(&self, removes_text: bool) {
        let program = self.files.borrow().program();
        if removes_text {
            self.whole.note_replacement();
        }
        if let Some(tabs) = self.files.borrow().hidden_tabs() {
            store::tabs::save(&self.task, &tabs);
        }
        self.whole.note_edit(&program);
        self.on_action.emit(TaskAction::Edited(program));
        self.update.force_update();
    }

    /// Renames the shown file, or adds one. The error is a sentence for the learner.
    pub fn name_file(&self, name: &str, is_new: bool) -> Result<(), &'static str> {
        let name_file = if is_new { EditorFiles::add } else { EditorFiles::rename_shown };
        name_file(&mut self.files.borrow_mut(), name)?;
        self.publish(false);
        Ok(())
    }

    pub fn add_program(&self, project: &str, program: &str) {
        let replaces_file = self.files.borrow_mut().add_program(project, program);
        self.publish(replaces_file);
    }

    pub fn delete_shown(&self) {
        let had_text = self.files.borrow_mut().delete_shown();
        self.publish(had_text);
    }

    pub fn shown_key(&self) -> u32 {
        self.files.borrow().shown().key
    }

    fn show(&self, is_wanted: impl Fn(&EditorFile) -> bool) {
        self.files.borrow_mut().show(is_wanted);
        self.update.force_update();
    }

    fn go_to(&self, LineInFile { path, line }: LineInFile<'_>) {
        self.show(|file| file.path == path);
        let jump = LineJump::after(self.jump.get().map(|(_, jump)| jump), line);
        self.jump.set(Some((self.shown_key(), jump)));
    }

    /// The editor of a new file doesn't exist yet, so it takes the focus by a jump.
    pub fn enter_shown(&self) {
        let path = self.files.borrow().shown().path.clone();
        self.go_to(LineInFile { path: &path, line: 1 });
    }

    fn lines(&self) -> FileLines {
        FileLines::of(&self.files.borrow().program())
    }

    fn editor(&self, key: u32) -> EditorHandle {
        self.editors.borrow_mut().entry(key).or_insert_with(|| self.whole.new_part()).clone()
    }

    fn obey(&self, command: EditorCommand) {
        match command {
            EditorCommand::Replace(text) => {
                let removes_text = !text.starts_with(&self.files.borrow().program());
                self.files.borrow_mut().restore(&text, store::tabs::load(&self.task));
                self.publish(removes_text);
                self.enter_shown();
            }
            EditorCommand::GoTo(line) => self.go_to(self.lines().locate(line)),
            EditorCommand::Focus => self.editor(self.shown_key()).focus(),
        }
    }

    fn edit(&self, key: u32, text: &str) {
        let replaces_file = self.files.borrow_mut().edit(key, text);
        self.publish(replaces_file);
        if self.files.borrow().list().iter().all(|file| file.key != key) {
            self.enter_shown();
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct FilesPaneProps {
    pub pane: EditorPaneProps,
    /// The files of the last run, to which the marks and the jumps refer.
    pub run_lines: FileLines,
    /// The project that this one starts from.
    pub base: Option<Rc<Task>>,
}

#[component]
pub fn FilesPane(props: &FilesPaneProps) -> Html {
    let pane = &props.pane;
    let editors = use_file_editors(props);
    let tabs = use_node_ref();
    let files = editors.files.borrow();
    let lines = editors.lines();
    let shown = files.shown();
    editors.editors.borrow_mut().retain(|key, _| files.list().iter().any(|file| file.key == *key));
    use_effect_with((tabs.clone(), shown.key), |(tabs, key)| {
        // The first file is in view anyway, and an embed must not scroll its article when it opens.
        if *key > 1 {
            reveal(tabs, "[aria-pressed=true]");
        }
    });
    let editor = |file: &EditorFile| {
        let jump = editors.jump.get().filter(|(key, _)| *key == file.key).map(|(_, jump)| jump);
        let is_covered = file.key != shown.key;
        html! {
            <div key={file.key} class="editor-file" hidden={is_covered}>
                <Editor text={file.text.clone()} label={texts::label(file_name(&file.path))} {is_covered} is_invariants={file.path == INVARIANTS_FILE}
                    marks={marks(props, file)} trace={traced_lines(pane, &lines, file)} {jump}
                    editor={editors.editor(file.key)} on_event={on_event(&editors, file, &pane.on_run)} />
            </div>
        }
    };
    html! {
        <section class={classes!("pane", "editor-pane", pane.module.is_some().then_some("has-module"))} aria-label={editor_texts::TITLE}>
            <header class="pane-head has-tabs">
                <div ref={tabs} class="pane-tabs own-files" role="group" aria-label={editor_texts::FILES}>
                    { for files.list().iter().map(|file| tab(props, &editors, file)) }
                </div>
                { quietly(AppPart::FileButtons, FileButtonsProps { editors: Rc::clone(&editors), path: shown.path.clone().into(), base: props.base.clone() }) }
                { pane.larger_button.clone() }
            </header>
            <div class="editor-files">
                <>{ for files.list().iter().map(editor) }</>
                if pane.program.trim().is_empty() { { empty_program(&pane.task, props.base.as_ref(), &pane.editor) } }
            </div>
            { module_card(pane.module.as_ref()) }<EditorFooter ..pane.clone() />
        </section>
    }
}

/// Lets the rest of the page use the files like one editor, and follows its jumps and the debugger's line.
#[hook]
fn use_file_editors(props: &FilesPaneProps) -> Rc<FileEditors> {
    let FilesPaneProps { pane, run_lines, .. } = props;
    let update = use_force_update();
    let editors = use_memo((), |()| {
        let mut files = EditorFiles::default();
        files.restore(&pane.program, store::tabs::load(&pane.task.id));
        let task = pane.task.id.clone();
        let on_action = pane.on_action.clone();
        FileEditors {
            files: files.into(),
            editors: RefCell::default(),
            jump: None.into(),
            whole: pane.editor.clone(),
            task,
            on_action,
            update,
        }
    });
    use_effect_with((pane.editor.clone(), Rc::clone(&editors)), |(whole, editors)| {
        let whole = whole.clone();
        let editors = Rc::clone(editors);
        whole.open_files(Callback::from(move |command| editors.obey(command)));
        move || whole.close()
    });
    let run_lines = run_lines.clone();
    use_effect_with((pane.jump, Rc::clone(&editors)), move |(jump, editors)| {
        if let Some(jump) = jump {
            editors.go_to(run_lines.locate(jump.line));
        }
    });
    let current = pane.trace.iter().find(|traced| traced.is_current).map(|traced| traced.line);
    use_effect_with((current, Rc::clone(&editors)), |(current, editors)| {
        let Some(line) = *current else { return };
        let lines = editors.lines();
        editors.show(|file| file.path == lines.locate(line).path);
    });
    editors
}

fn tab(props: &FilesPaneProps, editors: &Rc<FileEditors>, file: &EditorFile) -> Html {
    let name = file_name(&file.path);
    let key = file.key;
    let editors = Rc::clone(editors);
    let is_shown = editors.shown_key() == key;
    html! {
        <button {key} type="button" class="pane-tab" aria-pressed={is_shown.to_string()} data-file={name.to_owned()}
            onclick={move |_| editors.show(|file| file.key == key)}>
            { name }
            if marks(props, file).iter().any(EditorMark::is_error) {
                <span class="file-error" role="img" aria-label={texts::HAS_ERRORS} />
            }
        </button>
    }
}

fn marks(props: &FilesPaneProps, file: &EditorFile) -> Vec<EditorMark> {
    let in_file = |mark: &EditorMark| {
        let LineInFile { path, line } = props.run_lines.locate(mark.line);
        (path == file.path).then(|| EditorMark { line, ..mark.clone() })
    };
    props.pane.marks.iter().filter_map(in_file).collect()
}

fn traced_lines(pane: &EditorPaneProps, lines: &FileLines, file: &EditorFile) -> Vec<TracedLine> {
    let in_file = |traced: &TracedLine| {
        let LineInFile { path, line } = lines.locate(traced.line);
        (path == file.path).then(|| TracedLine { line, ..traced.clone() })
    };
    pane.trace.iter().filter_map(in_file).collect()
}

fn on_event(editors: &Rc<FileEditors>, file: &EditorFile, on_run: &Callback<()>) -> Callback<EditorEvent> {
    let editors = Rc::clone(editors);
    let key = file.key;
    let path = file.path.clone();
    let on_run = on_run.clone();
    Callback::from(move |event| match event {
        EditorEvent::Edited(text) => editors.edit(key, &text),
        EditorEvent::Run => on_run.emit(()),
        EditorEvent::GoTo => editors.on_action.emit(TaskAction::ShowFile(None)),
        EditorEvent::ListVisits(line) => {
            let line = editors.lines().line_in_program(&path, line);
            editors.on_action.emit(TaskAction::ListVisits(CodeLine { file: None, line }));
        }
        EditorEvent::ShowFile(_) | EditorEvent::EditFunction(_) => {}
    })
}
