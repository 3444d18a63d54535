//! Takes files that are dropped anywhere on the window.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::Uint8Array;
use std::cell::Cell;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList};
use yew::prelude::*;

/// Returns whether files are being dragged over the window. With `has_editor`, a Python file is left to the editor,
/// which inserts its text.
#[hook]
pub fn use_file_drops(on_drop: Callback<FileList>, has_editor: bool) -> bool {
    let depth = use_memo((), |()| Cell::new(0_u32));
    let is_dragging = use_state_eq(|| false);
    use_effect_with((on_drop, is_dragging.setter()), move |dependencies| {
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        // The browser reports each element that the pointer enters or leaves.
        let changes = [("dragenter", 1), ("dragover", 0), ("dragleave", -1), ("drop", i32::MIN)];
        let listeners = changes.map(|(kind, change)| {
            let (on_drop, is_dragging) = dependencies.clone();
            let depth = depth.clone();
            let window = crate::browser::window()?;
            Some(EventListener::new_with_options(&window, kind, options, move |event| {
                let Some(files) = dragged_files(event) else { return };
                depth.set(depth.get().saturating_add_signed(change));
                is_dragging.set(depth.get() > 0);
                if has_editor && files.get(0).is_some_and(|file| is_python(&file)) {
                    return;
                }
                event.prevent_default();
                event.stop_propagation();
                if kind == "drop" {
                    on_drop.emit(files);
                }
            }))
        });
        move || drop(listeners)
    });
    *is_dragging
}

fn is_python(file: &File) -> bool {
    file.name().to_ascii_lowercase().ends_with(".py")
}

/// The list is empty until the files are dropped.
fn dragged_files(event: &Event) -> Option<FileList> {
    let transfer = event.dyn_ref::<DragEvent>()?.data_transfer()?;
    transfer.files().filter(|_| transfer.types().includes(&"Files".into(), 0))
}

/// Returns `None` for a folder, and for a file that is gone.
pub async fn read_file(file: &File) -> Option<Vec<u8>> {
    Some(Uint8Array::new(&JsFuture::from(file.array_buffer()).await.ok()?).to_vec())
}
