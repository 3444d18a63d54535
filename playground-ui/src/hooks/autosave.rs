//! Connects an open editor to the storage. Every change of an editor reaches [`OpenProgram`] here.

use super::use_storage_revision;
use crate::editor::EditorHandle;
use crate::store::{self, Draft, DraftVersions, OpenProgram, carried};
use gloo::events::EventListener;
use js_sys::Reflect;
use std::rc::Rc;
use tracks::demo::{DEMOS_FOLDER, Demo};
use wasm_bindgen::JsCast as _;
use web_sys::MessageEvent;
use yew::prelude::*;

/// The place in the storage for the program of a task or a demo.
#[derive(PartialEq, Eq)]
pub struct ProgramSlot {
    pub id: String,
    pub starter: String,
}

impl ProgramSlot {
    pub fn new(id: &str, starter: &str) -> Rc<Self> {
        Rc::new(Self { id: id.to_owned(), starter: starter.to_owned() })
    }

    /// The session of a project has the project's ID as its slug, and shares the program with the project's page.
    pub fn of_demo(demo: &Demo) -> Rc<Self> {
        let slug = &demo.card.slug;
        let id = if slug.contains('/') { slug.clone() } else { format!("{DEMOS_FOLDER}/{slug}") };
        Self::new(&id, &demo.starter)
    }

    /// Returns the saved program, or else the starter.
    pub fn text(&self) -> String {
        Draft::load(&self.id).map_or_else(|| self.starter.clone(), |draft| draft.text)
    }

    /// Returns the program for the nodes, which is a WASI module if the learner has chosen one.
    pub fn program(&self) -> String {
        store::module::chosen(&self.id).map_or_else(|| self.text(), |file| file.text())
    }
}

/// Responds to `www/browser/links.js`, which asks for the program when a link leaves an embed.
#[hook]
pub fn use_carried_program(slot: Rc<ProgramSlot>) {
    use_effect_with(slot, |slot| {
        let slot = Rc::clone(slot);
        let respond = move |event: &Event| {
            let Some(draft) = Draft::load(&slot.id).filter(|draft| draft.text != slot.starter) else {
                return;
            };
            let parameters = event.unchecked_ref::<MessageEvent>().data();
            let value = carried::encode(&slot.id, &draft.text);
            Reflect::set(&parameters, &crate::address::Parameter::Draft.name().into(), &value.into())
                .expect("the event has an object");
        };
        let listener =
            crate::browser::window().map(|window| EventListener::new(&window, "netsplit-leaving", respond));
        move || drop(listener)
    });
}

/// Saves `program` whenever it changes, and tells `on_saved` whether that succeeded. Returns the text that the last
/// change has replaced.
#[hook]
pub fn use_autosave(
    slot: &Rc<ProgramSlot>,
    program: &AttrValue,
    editor: &EditorHandle,
    on_saved: Callback<bool>,
) -> Option<AttrValue> {
    let open = use_mut_ref(|| OpenProgram::new(&slot.id, &slot.starter, program));
    let revision = use_storage_revision();
    let save = {
        let open = Rc::clone(&open);
        let editor = editor.clone();
        Callback::from(move |program: AttrValue| {
            let mut open = open.borrow_mut();
            if program == open.text() {
                open.save_if_missing();
            } else {
                open.change(&program, editor.take_replacement());
            }
        })
    };
    // This saves while rendering. Yew postpones effects after a slow render, so a reload could come first.
    use_memo((program.clone(), revision), |(program, _)| {
        editor.take_edit();
        save.emit(program.clone());
    });
    // After a slow render, Yew also postpones the next one. A link or a reload in between must not lose the last keys.
    let editor = editor.clone();
    use_leaving(Callback::from(move |()| {
        if let Some(text) = editor.take_edit() {
            save.emit(text.into());
        }
    }));
    let slot = Rc::clone(slot);
    use_effect_with((program.clone(), revision), move |_| on_saved.emit(DraftVersions::is_saved(&slot.id)));
    open.borrow().replaced().map(|text| text.to_owned().into())
}

/// Calls the first render's `on_leave` when the component or the whole page goes away.
#[hook]
fn use_leaving(on_leave: Callback<()>) {
    use_effect_with((), move |()| {
        let on_hide = on_leave.clone();
        let listener = crate::browser::window()
            .map(|window| EventListener::new(&window, "pagehide", move |_| on_hide.emit(())));
        move || {
            drop(listener);
            on_leave.emit(());
        }
    });
}
