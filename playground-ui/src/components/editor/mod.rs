//! The component that hosts the editor. Its host element is never recreated while the task is open, because
//! CodeMirror keeps its state there.

mod empty;
pub mod file_dialog;
pub mod files;
pub mod functions;
pub mod module;
pub mod pane;
pub mod version_list;
pub mod versions;
pub mod widgets;

use crate::editor::{
    EditorConfig, EditorEvent, EditorHandle, EditorMark, FunctionTag, TracedLine, load_bundle,
};
use crate::hooks::{Theme, use_latest};
use crate::state::LineJump;
use crate::strings::task::editor as texts;
use js_sys::Reflect;
use std::rc::Rc;
use tracks::Task;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct EditorProps {
    /// The initial text. After opening, the editor owns the text.
    pub text: AttrValue,
    /// Given code is read-only.
    #[prop_or_default]
    pub read_only: bool,
    #[prop_or_default]
    pub is_toml: bool,
    #[prop_or_default]
    pub is_invariants: bool,
    /// Another of the learner's files is shown instead of this one.
    #[prop_or_default]
    pub is_covered: bool,
    /// The editor knows the names in this task's given code.
    #[prop_or_default]
    pub task: Option<Rc<Task>>,
    /// The index of the task's given file that `text` is.
    #[prop_or_default]
    pub file: Option<usize>,
    /// The accessible name, for screen readers.
    pub label: AttrValue,
    pub marks: Vec<EditorMark>,
    #[prop_or_default]
    pub tags: Vec<FunctionTag>,
    #[prop_or_default]
    pub jump: Option<LineJump>,
    #[prop_or_default]
    pub trace: Vec<TracedLine>,
    pub editor: EditorHandle,
    pub on_event: Callback<EditorEvent>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum BundleStatus {
    Loading,
    Loaded,
    Failed,
}

#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let frame = use_node_ref();
    let host = use_node_ref();
    let area = use_node_ref();
    let bundle = use_bundle();
    let dark = use_context::<Theme>().is_some_and(|theme| theme.dark);
    let on_event = use_latest(noting_edits(props));
    let nodes = EditorNodes { host: host.clone(), area: area.clone() };
    use_open_editor(props, dark, *bundle, nodes, &on_event, bundle.setter());
    use_jump(props, *bundle);
    use_test_hook(&frame, &props.editor);
    use_effect_with((props.editor.clone(), dark, *bundle), |(editor, dark, _)| editor.set_dark(*dark));
    let marks = (props.editor.clone(), props.marks.clone(), *bundle);
    use_effect_with(marks, |(editor, marks, _)| editor.set_marks(marks));
    let tags = (props.editor.clone(), props.tags.clone(), *bundle);
    use_effect_with(tags, |(editor, tags, _)| editor.set_tags(tags));
    let on_input = on_event.reform(edited_event);
    let on_key_down = run_shortcut(on_event);
    let state = match *bundle {
        BundleStatus::Loading => "loading",
        BundleStatus::Loaded => "ready",
        BundleStatus::Failed => "plain",
    };
    let own_id = if props.is_covered { "covered-editor" } else { "editor" };
    html! {
        <div ref={frame} class="editor" data-test={if props.read_only { "given-code" } else { own_id }} data-state={state}>
            <div key="host" ref={host} class="editor-host" hidden={*bundle == BundleStatus::Failed} />
            <p key="loading" class="editor-note" hidden={*bundle != BundleStatus::Loading} role="status">
                { texts::LOADING }
            </p>
            <p key="plain" class="editor-note" hidden={*bundle != BundleStatus::Failed}>{ plain_note(&props.marks) }</p>
            <textarea key="area" ref={area} class="editor-plain" hidden={*bundle != BundleStatus::Failed}
                aria-label={props.label.clone()} readonly={props.read_only} spellcheck="false" autocomplete="off"
                oninput={on_input} onkeydown={on_key_down} />
        </div>
    }
}

fn noting_edits(props: &EditorProps) -> Callback<EditorEvent> {
    let editor = props.editor.clone();
    props.on_event.reform(move |event| {
        if let EditorEvent::Edited(text) = &event {
            editor.note_edit(text);
        }
        event
    })
}

/// A text area can't show a message at its line.
fn plain_note(marks: &[EditorMark]) -> &str {
    marks.iter().find(|mark| mark.is_inline).map_or(texts::PLAIN, |mark| &mark.message)
}

#[hook]
fn use_bundle() -> UseStateHandle<BundleStatus> {
    let bundle = use_state(|| BundleStatus::Loading);
    let setter = bundle.setter();
    use_effect_with((), move |()| {
        load_bundle(Callback::from(move |is_loaded| {
            setter.set(if is_loaded { BundleStatus::Loaded } else { BundleStatus::Failed });
        }));
    });
    bundle
}

/// The fallback reports the same events as CodeMirror.
fn edited_event(event: InputEvent) -> EditorEvent {
    EditorEvent::Edited(event.target_unchecked_into::<HtmlTextAreaElement>().value())
}

fn run_shortcut(on_event: Callback<EditorEvent>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            on_event.emit(EditorEvent::Run);
        }
    })
}

fn editor_config(props: &EditorProps, dark: bool, on_event: Callback<EditorEvent>) -> EditorConfig<'_> {
    let task = props.task.as_deref();
    EditorConfig {
        text: &props.text,
        read_only: props.read_only,
        is_invariants: props.is_invariants,
        is_toml: props.is_toml,
        dark,
        label: &props.label,
        edit_label: texts::EDIT_FUNCTION,
        given: task.map_or(&[], |task| &task.given),
        file: props.file,
        submission: task.map(|task| task.submission).unwrap_or_default(),
        opens_at: task.filter(|_| !props.read_only).and_then(|task| first_function(task, &props.text)),
        on_event,
    }
}

/// Returns the first and the last line of the first function that the learner writes.
fn first_function(task: &Task, program: &str) -> Option<(usize, usize)> {
    let functions = task.functions.iter().map(|name| tracks::source::function_lines(program, name));
    functions.filter(|lines| !lines.is_empty()).map(|lines| (lines.start + 1, lines.end)).min()
}

struct EditorNodes {
    /// CodeMirror opens in this element.
    host: NodeRef,
    /// The text area of the fallback.
    area: NodeRef,
}

/// Opens CodeMirror or the fallback once loading has finished, and closes it on unmount.
#[hook]
fn use_open_editor(
    props: &EditorProps,
    dark: bool,
    bundle: BundleStatus,
    nodes: EditorNodes,
    on_event: &Callback<EditorEvent>,
    set_bundle: UseStateSetter<BundleStatus>,
) {
    let on_event = on_event.clone();
    let props = props.clone();
    use_effect_with(bundle, move |bundle| {
        let editor = &props.editor;
        let config = editor_config(&props, dark, on_event);
        match bundle {
            BundleStatus::Loading => {}
            BundleStatus::Loaded => {
                let opened = nodes.host.cast::<Element>().is_some_and(|host| editor.open(&host, &config));
                if !opened {
                    set_bundle.set(BundleStatus::Failed);
                }
            }
            BundleStatus::Failed => {
                if let Some(area) = nodes.area.cast::<HtmlTextAreaElement>() {
                    editor.open_plain(area, &config);
                }
            }
        }
        move || props.editor.close()
    });
}

#[hook]
fn use_jump(props: &EditorProps, bundle: BundleStatus) {
    use_effect_with((props.editor.clone(), props.jump, bundle), |(editor, jump, _)| {
        if let Some(jump) = jump {
            editor.go_to(jump.line);
        }
    });
    use_effect_with((props.editor.clone(), props.trace.clone(), bundle), |(editor, trace, _)| {
        editor.set_trace(trace)
    });
}

/// Lets a browser test set the whole text, exactly as pasting would.
#[hook]
fn use_test_hook(frame: &NodeRef, editor: &EditorHandle) {
    let frame = frame.clone();
    let editor = editor.clone();
    use_effect_with((), move |()| {
        let set_text = Closure::<dyn Fn(String)>::new(move |text: String| editor.replace(&text));
        if let Some(element) = frame.cast::<Element>() {
            // A failure here affects only the browser tests.
            let _ = Reflect::set(&element, &JsValue::from_str("netsplitSetText"), set_text.as_ref());
        }
        move || drop(set_text)
    });
}
