//! The keys of presenter mode. Besides those of the frame, a clicker sends the full stop or B for a black screen, and F5 and
//! Escape in turn from its start button.

use super::FailureKeys;
use super::screen::{is_full_screen, set_full_screen};
use crate::browser::{may_take_focus, window};
use crate::components::controls::dom::{find, focus, has_modifier, targets};
use crate::components::controls::keys::shortcut;
use crate::hooks::use_latest;
use crate::play::{FrameAction, PlayFrame};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScreenCover {
    Black,
    Keys,
    Join,
}

/// Lets the session's menu press the keys of presenter mode.
#[derive(Clone, Default, PartialEq)]
pub struct PresenterRemote(Rc<RefCell<Option<Callback<&'static str>>>>);

impl PresenterRemote {
    pub fn press(&self, key: &'static str) {
        let receiver = self.0.borrow().clone();
        if let Some(receiver) = receiver {
            receiver.emit(key);
        }
    }
}

#[hook]
pub fn use_remote(remote: &PresenterRemote, controls: &PresenterControls) {
    let remote = remote.clone();
    let controls = controls.clone();
    use_effect(move || {
        let receiver = Callback::from(move |key| _ = controls.press(key, false));
        remote.0.replace(Some(receiver));
        move || drop(remote.0.take())
    });
}

#[derive(Clone)]
pub struct PresenterControls {
    pub dialog: NodeRef,
    pub cover: Rc<Cell<Option<ScreenCover>>>,
    frame: Rc<PlayFrame>,
    failure: Rc<FailureKeys>,
    on_digit: Callback<usize>,
    update: UseForceUpdateHandle,
}

#[hook]
pub fn use_presenter_controls(frame: &Rc<PlayFrame>, on_digit: &Callback<usize>) -> PresenterControls {
    let dialog = use_node_ref();
    let cover = use_memo((), |()| Cell::default());
    let failure = use_memo((), |()| FailureKeys::default());
    let on_digit = use_latest(on_digit.clone());
    let update = use_force_update();
    use_effect_with(dialog.clone(), |dialog| {
        dialog.cast().iter().for_each(open);
        focus_content(dialog);
    });
    let controls = PresenterControls { dialog, cover, frame: Rc::clone(frame), failure, on_digit, update };
    let listening = controls.clone();
    // The window gets each key before the page, wherever the focus is.
    use_effect_with(Rc::clone(frame), move |_| {
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let handle = move |event: &Event| {
            event.dyn_ref().map_or_else(|| listening.raise(), |key| listening.handle_key(key))
        };
        let listeners = window().map(|window| {
            ["keydown", "fullscreenchange"]
                .map(|name| EventListener::new_with_options(&window, name, options, handle.clone()))
        });
        move || drop(listeners)
    });
    controls
}

fn focus_content(dialog: &NodeRef) {
    focus(find(dialog, ".presenter-content, .arena"));
}

/// A dialog takes the focus when it opens, unless it is inert.
fn open(dialog: &HtmlDialogElement) {
    dialog.set_inert(!may_take_focus());
    // This call fails only if the dialog is already open.
    let _ = dialog.show_modal();
    dialog.set_inert(false);
}

/// The start button of a remote control sends Escape and F5 in turn. So after presenter mode, F5 presents again instead
/// of reloading, until the viewer uses the pointer. A page that `follows_presenting` opens when presenter mode ends.
#[hook]
pub fn use_present_again(is_presenting: bool, follows_presenting: bool, on_present: Callback<()>) {
    let has_presented = use_memo((), |()| Cell::new(follows_presenting));
    use_effect_with(is_presenting, move |&is_presenting| {
        has_presented.set(has_presented.get() || is_presenting);
        let handle = move |event: &Event| match event.dyn_ref::<KeyboardEvent>() {
            Some(key) if key.key() == "F5" && has_presented.get() && !has_modifier(key) => {
                event.prevent_default();
                set_full_screen(true);
                on_present.emit(());
            }
            Some(_) => {}
            None => has_presented.set(false),
        };
        let options = EventListenerOptions::enable_prevent_default();
        let listeners = window().filter(|_| !is_presenting).map(|window| {
            ["keydown", "pointerdown"]
                .map(|name| EventListener::new_with_options(&window, name, options, handle.clone()))
        });
        move || drop(listeners)
    });
}

impl PresenterControls {
    /// Each button stands for a key.
    pub fn on_click(&self, key: &'static str) -> Callback<MouseEvent> {
        let controls = self.clone();
        Callback::from(move |event: MouseEvent| {
            // After a pointer has pressed a button, Space must still play and pause.
            if event.detail() > 0 {
                focus_content(&controls.dialog);
            }
            controls.press(key, false);
        })
    }

    fn handle_key(&self, event: &KeyboardEvent) {
        let key = shortcut(event);
        let is_taken = targets(event, ".menu, [role=menu], .dialog")
            || (key == " " && targets(event, "button"))
            || (key.starts_with("Arrow") && targets(event, ".demo-slider, .day-strip"));
        if has_modifier(event) || key == "Shift" || (is_taken && self.cover.get().is_none()) {
            return;
        }
        // A button that is held too long must not race through the steps.
        if (event.repeat() && !event.shift_key()) || self.press(&key, event.shift_key()) {
            event.prevent_default();
            event.stop_propagation();
        }
    }

    /// Returns whether the key has a meaning.
    fn press(&self, key: &str, has_shift: bool) -> bool {
        let action = FrameAction::of_key(key, has_shift, true);
        match key {
            _ if self.cover.get().is_some() => self.set_cover(None),
            "b" | "B" | "." => self.set_cover(Some(ScreenCover::Black)),
            "j" | "J" if self.frame.start().is_some() => self.set_cover(Some(ScreenCover::Join)),
            "?" => self.set_cover(Some(ScreenCover::Keys)),
            "f" | "F" => set_full_screen(!is_full_screen()),
            "F5" => set_full_screen(true),
            "Escape" => {
                set_full_screen(false);
                self.dialog.cast().iter().for_each(HtmlDialogElement::close);
            }
            _ if self.failure.follow(action, self.frame.lecture.as_ref()) => {}
            _ if action == Some(FrameAction::SwitchView) => {
                find(&self.dialog, ".scene-switch")
                    .inspect(|switch| switch.unchecked_ref::<HtmlElement>().click());
            }
            _ if let Some(number @ FrameAction::Number(digit)) = action
                && !self.frame.offers(number) =>
            {
                self.on_digit.emit(digit)
            }
            _ => return action.is_some_and(|action| self.frame.perform(action)),
        }
        true
    }

    fn set_cover(&self, cover: Option<ScreenCover>) {
        self.frame.perform(FrameAction::Pause);
        self.cover.set(cover);
        self.update.force_update();
    }

    /// The element that has entered the top layer last lies above the others.
    fn raise(&self) {
        if let Some(dialog) =
            self.dialog.cast::<HtmlDialogElement>().filter(|dialog| dialog.open() && is_full_screen())
        {
            dialog.close();
            open(&dialog);
            focus_content(&self.dialog);
        }
    }
}
