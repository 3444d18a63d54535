//! One interface for two editors: CodeMirror, and a plain text area as a fallback if the CodeMirror bundle
//! fails to load.

mod marks;

pub use marks::{EditorMark, FunctionTag, TracedLine};

use crate::fetch;
use gloo::events::EventListener;
use serde::{Deserialize, Serialize};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlTextAreaElement};
use worker_api::{GivenFile, Submission};
use yew::Callback;

/// This path is relative to the page.
const BUNDLE_PATH: &str = "generated/editor.js";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = netsplitEditor, js_name = create, catch)]
    fn create(
        host: &Element,
        config: &JsValue,
        on_event: &EditorListener,
        on_replacement: &EditorListener,
    ) -> Result<View, JsValue>;
    #[wasm_bindgen(js_namespace = netsplitEditor, js_name = mount, catch)]
    fn mount(host: &Element, widget: &JsValue) -> Result<View, JsValue>;

    /// The object that `create` in `www/editor/main.js` returns. That of `mount` has only `destroy`.
    type View;
    #[wasm_bindgen(method, catch)]
    fn replace(this: &View, text: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = setDark)]
    fn set_dark(this: &View, dark: bool) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = setMarks)]
    fn set_marks(this: &View, marks: &JsValue) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = setTags)]
    fn set_tags(this: &View, tags: &JsValue) -> Result<(), JsValue>;

    #[wasm_bindgen(method, catch, js_name = goTo)]
    fn go_to(this: &View, line: u32) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch)]
    fn focus(this: &View) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = setTrace)]
    fn set_trace(this: &View, lines: &JsValue) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch)]
    fn destroy(this: &View) -> Result<(), JsValue>;
}

/// JavaScript sends these as `{ edited: text }`, `"run"`, `{ editFunction: name }` and so on.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum EditorEvent {
    Edited(String),
    /// The run shortcut was pressed.
    Run,
    /// The learner wants their own copy of a given function.
    EditFunction(String),
    /// The learner followed a link to a line, so the editor must become visible.
    GoTo,
    /// A definition is in the given file with this index, or else in the learner's program. The editor of that
    /// file moves its cursor there when it becomes visible.
    ShowFile(Option<usize>),
    /// The learner wants to see every time that this line ran.
    ListVisits(u32),
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EditorConfig<'a> {
    pub text: &'a str,
    /// Given code is read-only.
    pub read_only: bool,
    /// The text is the settings of a demo, and not Python.
    pub is_toml: bool,
    pub is_invariants: bool,
    pub dark: bool,
    /// The accessible name, for screen readers.
    pub label: &'a str,
    /// The text of the button next to each given function.
    pub edit_label: &'a str,
    /// All given files of the task, whose names the program can use.
    pub given: &'a [GivenFile],
    /// The index of the given file that this editor shows.
    pub file: Option<usize>,
    /// This decides which names `sim` has.
    pub submission: Submission,
    /// The first and the last line that should be in view when the editor opens.
    pub opens_at: Option<(usize, usize)>,
    #[serde(skip)]
    pub on_event: Callback<EditorEvent>,
}

enum EditorBackend {
    CodeMirror {
        view: View,
        on_event: Callback<EditorEvent>,
        _listeners: [EditorListener; 2],
    },
    TextArea {
        area: HtmlTextAreaElement,
        on_event: Callback<EditorEvent>,
        _listener: EventListener,
    },
    /// Each file of the program has an editor of its own.
    Files(Callback<EditorCommand>),
}

/// A command for a program of several files. Texts and lines are those of the whole program.
pub enum EditorCommand {
    Replace(String),
    GoTo(u32),
    Focus,
}

/// JavaScript can call the closure only as long as Rust keeps it alive.
type EditorListener = Closure<dyn Fn(JsValue)>;

/// A shared handle to an editor. Commands have no effect until the editor is open.
#[derive(Clone, Default)]
pub struct EditorHandle {
    backend: Rc<RefCell<Option<EditorBackend>>>,
    /// Whether the text was replaced, and not just edited, since it was last saved.
    was_replaced: Rc<Cell<bool>>,
    /// The text after the last edit, until it is saved.
    unsaved: Rc<Cell<Option<String>>>,
}

impl PartialEq for EditorHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.backend, &other.backend)
    }
}

/// Loads the CodeMirror bundle unless it is already loaded. `on_done` receives whether it is available.
pub fn load_bundle(on_done: Callback<bool>) {
    if is_loaded() {
        on_done.emit(true);
    } else if let Some(download) = fetch::attach(BUNDLE_PATH) {
        spawn_local(async move { on_done.emit(download.await.is_ok() && is_loaded()) });
    }
}

fn is_loaded() -> bool {
    crate::browser::window().is_some_and(|window| window.get("netsplitEditor").is_some())
}

impl EditorHandle {
    /// Returns a handle for the editor of one part of this text. Replacing that part counts as replacing the whole.
    pub fn new_part(&self) -> Self {
        Self { was_replaced: Rc::clone(&self.was_replaced), ..Self::default() }
    }

    /// Makes the next save keep the earlier text as another version.
    pub fn note_replacement(&self) {
        self.was_replaced.set(true);
    }

    pub fn take_replacement(&self) -> bool {
        self.was_replaced.take()
    }

    /// Keeps an edited text, in case the page is left before it renders that text.
    pub fn note_edit(&self, text: &str) {
        self.unsaved.set(Some(text.to_owned()));
    }

    pub fn take_edit(&self) -> Option<String> {
        self.unsaved.take()
    }

    /// Opens CodeMirror inside `host`, and returns whether that succeeded.
    pub fn open(&self, host: &Element, config: &EditorConfig<'_>) -> bool {
        let listener = event_listener(config.on_event.clone());
        let was_replaced = Rc::clone(&self.was_replaced);
        let on_replacement = Closure::new(move |_: JsValue| was_replaced.set(true));
        let Ok(view) = to_js(config).and_then(|config| create(host, &config, &listener, &on_replacement))
        else {
            return false;
        };
        let on_event = config.on_event.clone();
        *self.backend.borrow_mut() =
            Some(EditorBackend::CodeMirror { view, on_event, _listeners: [listener, on_replacement] });
        true
    }

    /// Uses a text area as the editor.
    pub fn open_plain(&self, area: HtmlTextAreaElement, config: &EditorConfig<'_>) {
        area.set_value(config.text);
        let was_replaced = Rc::clone(&self.was_replaced);
        let watched = area.clone();
        let listener = EventListener::new(&area, "beforeinput", move |_| {
            if is_mostly_selected(&watched) {
                was_replaced.set(true);
            }
        });
        *self.backend.borrow_mut() =
            Some(EditorBackend::TextArea { area, on_event: config.on_event.clone(), _listener: listener });
    }

    pub fn open_files(&self, on_command: Callback<EditorCommand>) {
        *self.backend.borrow_mut() = Some(EditorBackend::Files(on_command));
    }

    pub fn close(&self) {
        if let Some(EditorBackend::CodeMirror { view, .. }) = self.backend.borrow_mut().take() {
            ignore_error(view.destroy());
        }
    }

    /// Replaces the whole text as a single undo step. The earlier text stays as another version.
    pub fn replace(&self, text: &str) {
        // The change callback runs synchronously and may use this handle again, so the borrow must be shared.
        let backend = self.backend.borrow();
        match backend.as_ref() {
            Some(EditorBackend::CodeMirror { view, .. }) => ignore_error(view.replace(text)),
            Some(EditorBackend::TextArea { area, on_event, .. }) => {
                self.note_replacement();
                area.set_value(text);
                on_event.emit(EditorEvent::Edited(text.to_owned()));
            }
            Some(EditorBackend::Files(on_command)) => {
                on_command.emit(EditorCommand::Replace(text.to_owned()))
            }
            None => {}
        }
    }

    pub fn set_dark(&self, dark: bool) {
        self.with_view(|view| ignore_error(view.set_dark(dark)));
    }

    pub fn set_marks(&self, marks: &[EditorMark]) {
        self.with_view(|view| ignore_error(to_js(&marks).and_then(|marks| view.set_marks(&marks))));
    }

    pub fn set_tags(&self, tags: &[FunctionTag]) {
        self.with_view(|view| ignore_error(to_js(&tags).and_then(|tags| view.set_tags(&tags))));
    }

    /// Moves the cursor to a line and the focus into the editor.
    pub fn go_to(&self, line: u32) {
        match self.backend.borrow().as_ref() {
            Some(EditorBackend::CodeMirror { view, on_event, .. }) => {
                on_event.emit(EditorEvent::GoTo);
                ignore_error(view.go_to(line));
            }
            Some(EditorBackend::TextArea { area, on_event, .. }) => {
                on_event.emit(EditorEvent::GoTo);
                // The cursor stays where it was if it cannot be moved.
                ignore_error(area.focus());
                let start = offset_of_line(&area.value(), line);
                ignore_error(area.set_selection_range(start, start));
            }
            Some(EditorBackend::Files(on_command)) => on_command.emit(EditorCommand::GoTo(line)),
            None => {}
        }
    }

    pub fn set_trace(&self, lines: &[TracedLine]) {
        self.with_view(|view| ignore_error(to_js(&lines).and_then(|lines| view.set_trace(&lines))));
    }

    pub fn focus(&self) {
        match self.backend.borrow().as_ref() {
            Some(EditorBackend::CodeMirror { view, .. }) => ignore_error(view.focus()),
            Some(EditorBackend::TextArea { area, .. }) => ignore_error(area.focus()),
            Some(EditorBackend::Files(on_command)) => on_command.emit(EditorCommand::Focus),
            None => {}
        }
    }

    fn with_view(&self, action: impl FnOnce(&View)) {
        if let Some(EditorBackend::CodeMirror { view, .. }) = self.backend.borrow().as_ref() {
            action(view);
        }
    }
}

/// The other parts of the page that the bundle draws.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum BundleWidget {
    Reference(Submission),
    Diff { own: String, reference: String },
    VersionDiff { own: String, reference: String },
}

impl BundleWidget {
    /// Draws the widget inside `host`, and returns a function that removes it.
    pub fn mount(&self, host: &Element) -> Option<impl FnOnce() + use<>> {
        let view = to_js(self).and_then(|widget| mount(host, &widget)).ok()?;
        Some(move || ignore_error(view.destroy()))
    }
}

/// If an editor command throws, the learner sees that it had no effect. No other state depends on it.
fn ignore_error(result: Result<(), JsValue>) {
    drop(result);
}

fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(serde_wasm_bindgen::to_value(value)?)
}

fn event_listener(on_event: Callback<EditorEvent>) -> EditorListener {
    Closure::new(move |value: JsValue| {
        // Only a bundle from another release can send an unknown event.
        if let Ok(event) = serde_wasm_bindgen::from_value(value) {
            on_event.emit(event);
        }
    })
}

fn is_mostly_selected(area: &HtmlTextAreaElement) -> bool {
    let Ok(Some(start)) = area.selection_start() else {
        return false;
    };
    let Ok(Some(end)) = area.selection_end() else {
        return false;
    };
    2 * (end - start) >= area.text_length()
}

/// Returns the offset of a line's first character in UTF-16 code units, which text areas use.
fn offset_of_line(text: &str, line: u32) -> u32 {
    let before = text.split_inclusive('\n').take(line.saturating_sub(1) as usize);
    before.map(|line| u32::try_from(line.encode_utf16().count()).unwrap_or(0)).sum()
}
