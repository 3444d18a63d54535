//! The keys of presenter mode. Remote controls send Page Up and Page Down or the arrows, the full stop or B, and F5.

use crate::components::controls::dom::{find, focus, has_modifier, targets};
use crate::components::controls::keys::shortcut;
use crate::player::Player;
use crate::view::{is_framed, may_take_focus, return_keys};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use picture::SLOWDOWNS;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use trace::{ProcessId, Time};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    type FullScreenElement;

    /// The binding in web-sys drops the promise, so a refusal would be an uncaught error.
    #[wasm_bindgen(method, catch, js_name = requestFullscreen)]
    fn request_full_screen(this: &FullScreenElement) -> Result<js_sys::Promise, JsValue>;
}

/// An input whose meaning depends on the session.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PresenterMove {
    Next,
    Back,
    Start,
    Node(ProcessId),
    ToggleQuestions,
    /// Moves a demo's slider by this many positions.
    Slide(isize),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScreenCover {
    Black,
    Keys,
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
    let (remote, controls) = (remote.clone(), controls.clone());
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
    player: Player,
    on_move: Callback<PresenterMove>,
    update: UseForceUpdateHandle,
}

#[hook]
pub fn use_presenter_controls(player: &Player, on_move: &Callback<PresenterMove>) -> PresenterControls {
    let (dialog, cover, update) = (use_node_ref(), use_memo((), |()| Cell::default()), use_force_update());
    use_effect_with(dialog.clone(), |dialog| {
        dialog.cast().iter().for_each(open);
        focus(find(dialog, ".stage"));
    });
    let controls =
        PresenterControls { dialog, cover, player: player.clone(), on_move: on_move.clone(), update };
    let listening = controls.clone();
    // The window gets each key before the cluster view, wherever the focus is.
    use_effect_with((player.clone(), on_move.clone()), move |_| {
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let handle = move |event: &Event| listening.handle_key(event.unchecked_ref());
        let listener = crate::view::window()
            .map(|window| EventListener::new_with_options(&window, "keydown", options, handle));
        move || drop(listener)
    });
    controls
}

/// A dialog takes the focus when it opens, unless it is inert.
fn open(dialog: &HtmlDialogElement) {
    dialog.set_inert(!may_take_focus());
    // This call fails only if the dialog is already open.
    let _ = dialog.show_modal();
    dialog.set_inert(false);
}

/// The start button of a remote control sends Escape and F5 in turn. So after presenter mode, F5 presents again instead
/// of reloading, until the viewer uses the pointer.
#[hook]
pub fn use_present_again(is_presenting: bool, on_present: Callback<()>) {
    let has_presented = use_memo((), |()| Cell::new(false));
    use_effect_with(is_presenting, move |&is_presenting| {
        has_presented.set(has_presented.get() || is_presenting);
        let handle = move |event: &Event| match event.dyn_ref::<KeyboardEvent>() {
            Some(key) if key.key() == "F5" && has_presented.get() && !has_modifier(key) => {
                event.prevent_default();
                on_present.emit(());
            }
            Some(_) => {}
            None => has_presented.set(false),
        };
        let options = EventListenerOptions::enable_prevent_default();
        let listeners = crate::view::window().filter(|_| !is_presenting).map(|window| {
            ["keydown", "pointerdown"]
                .map(|name| EventListener::new_with_options(&window, name, options, handle.clone()))
        });
        move || drop(listeners)
    });
}

/// There is no full screen on iPhones, or in a frame without that permission.
pub fn has_full_screen() -> bool {
    crate::view::document().is_some_and(|document| document.fullscreen_enabled())
}

/// Leads through a run that has no prepared steps.
pub fn move_by_moments(player: &Player, input: PresenterMove) {
    let has_ended = player.playback().has_ended();
    match input {
        PresenterMove::Next | PresenterMove::Back
            if is_framed() && player.is_at_edge(input == PresenterMove::Next) =>
        {
            return_keys()
        }
        PresenterMove::Next if player.is_playing() => player.jump(true),
        PresenterMove::Next if !has_ended => {
            player.set_stops_at_moments(true);
            player.play();
        }
        PresenterMove::Back => player.jump(false),
        PresenterMove::Start => {
            player.seek(Time::ZERO);
            player.pause();
        }
        _ => {}
    }
}

impl PresenterControls {
    /// Each button stands for a key.
    pub fn on_click(&self, key: &'static str) -> Callback<MouseEvent> {
        let controls = self.clone();
        Callback::from(move |event: MouseEvent| {
            // After a pointer has pressed a button, Space must still play and pause.
            if event.detail() > 0 {
                focus(find(&controls.dialog, ".stage"));
            }
            controls.press(key, false);
        })
    }

    fn handle_key(&self, event: &KeyboardEvent) {
        let key = shortcut(event);
        let is_taken = targets(event, ".menu, .dialog")
            || (key == " " && targets(event, "button"))
            || (key.starts_with("Arrow") && targets(event, ".demo-slider"));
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
        match key {
            _ if self.cover.get().is_some() => self.set_cover(None),
            "ArrowLeft" | "ArrowRight" if has_shift => self.player.step(key == "ArrowRight"),
            "ArrowUp" if has_shift => self.on_move.emit(PresenterMove::Slide(1)),
            "ArrowDown" if has_shift => self.on_move.emit(PresenterMove::Slide(-1)),
            "PageDown" | "ArrowRight" | "ArrowDown" => self.on_move.emit(PresenterMove::Next),
            "PageUp" | "ArrowLeft" | "ArrowUp" => self.on_move.emit(PresenterMove::Back),
            "Home" => self.on_move.emit(PresenterMove::Start),
            "q" | "Q" => self.on_move.emit(PresenterMove::ToggleQuestions),
            "." | " " => self.player.toggle(),
            "+" | "=" | "-" => self.change_speed(key == "-"),
            "b" | "B" => self.set_cover(Some(ScreenCover::Black)),
            "v" | "V" => find(&self.dialog, ".scene-switch")
                .iter()
                .for_each(|switch| switch.unchecked_ref::<HtmlElement>().click()),
            "?" => self.set_cover(Some(ScreenCover::Keys)),
            "f" | "F" | "F5" => _ = self.toggle_full_screen(),
            "Escape" => self.dialog.cast().iter().for_each(HtmlDialogElement::close),
            _ => {
                let Ok(number @ 1..) = key.parse::<usize>() else { return false };
                if let Some(node) = self.player.state().nodes().nth(number - 1) {
                    self.on_move.emit(PresenterMove::Node(node.id));
                }
            }
        }
        true
    }

    fn set_cover(&self, cover: Option<ScreenCover>) {
        self.player.pause();
        self.cover.set(cover);
        self.update.force_update();
    }

    fn change_speed(&self, is_slower: bool) {
        let (current, mut factors) = (self.player.slowdown(), SLOWDOWNS.into_iter());
        let next = if is_slower {
            factors.find(|factor| *factor > current)
        } else {
            factors.rfind(|factor| *factor < current)
        };
        self.player.set_slowdown(next.unwrap_or(current));
    }

    fn toggle_full_screen(&self) -> Option<()> {
        let document = crate::view::document().filter(web_sys::Document::fullscreen_enabled)?;
        if document.fullscreen_element().is_some() {
            document.exit_fullscreen();
        } else {
            let screen: FullScreenElement = find(&self.dialog, ".presenter-screen")?.unchecked_into();
            let request = JsFuture::from(screen.request_full_screen().ok()?);
            // After a refusal, the presentation still fills the window.
            spawn_local(async move { _ = request.await });
        }
        Some(())
    }
}
