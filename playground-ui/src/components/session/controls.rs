//! Pointers, buttons and keys all express a [`ViewerIntent`], so each action works in all three ways. The clock
//! stands still while a menu or a dialog is open, because the action belongs to the moment on screen.

use super::SessionViewProps;
use super::code::CodePanelState;
use super::dialogs::DialogKind;
use super::guide::follow_remote;
use super::items::{self, MenuKind};
use crate::components::cluster::ClusterPick;
use crate::components::controls::copy::copy;
use crate::components::controls::dom::{find, focus, has_modifier, is_inside, targets};
use crate::components::controls::keys::shortcut;
use crate::route::Route;
use crate::session::{LiveSession, SessionCommand, SessionOptions};
use crate::strings::session::{problems, status};
use crate::view::is_framed;
use links::SessionLink;
use protocol::live::LiveAction;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Debug, Clone, PartialEq)]
pub enum ViewerIntent {
    Command(SessionCommand),
    Menu(MenuKind),
    Dialog(DialogKind),
    /// Closes the menu or the dialog.
    Close,
    /// Opens the editor for the node with this name, or for all nodes.
    Edit(Option<String>),
    CloseEditor,
    CopyLink,
    /// Enters or leaves presenter mode.
    Present(bool),
    Reload,
}

impl From<SessionCommand> for ViewerIntent {
    fn from(command: SessionCommand) -> Self {
        Self::Command(command)
    }
}

impl From<LiveAction> for ViewerIntent {
    fn from(action: LiveAction) -> Self {
        SessionCommand::Act(vec![action]).into()
    }
}

pub struct SessionControls {
    pub session: Rc<LiveSession>,
    pub root: NodeRef,
    pub can_edit: Cell<bool>,
    pub is_presenting: Cell<bool>,
    pub menu: Cell<Option<MenuKind>>,
    /// The point of the stage at which a pointer opened the menu.
    pub anchor: Cell<Option<(f64, f64)>>,
    pub dialog: RefCell<Option<DialogKind>>,
    /// This is `None` until the viewer opens the editor, so that a demo doesn't download it.
    pub editor: RefCell<Option<CodePanelState>>,
    route: Route,
    was_playing: Cell<bool>,
    /// The element that had the focus when the viewer began the current intent.
    opener: Cell<Option<Element>>,
    update: UseForceUpdateHandle,
}

impl PartialEq for SessionControls {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl SessionControls {
    pub fn new(props: &SessionViewProps, update: UseForceUpdateHandle) -> Self {
        Self {
            session: Rc::clone(&props.session),
            root: NodeRef::default(),
            can_edit: Cell::default(),
            is_presenting: Cell::default(),
            menu: Cell::default(),
            anchor: Cell::default(),
            dialog: RefCell::default(),
            editor: RefCell::new(props.opens_editor.then_some(CodePanelState { node: None, is_open: true })),
            route: props.route.clone(),
            was_playing: Cell::default(),
            opener: Cell::default(),
            update,
        }
    }

    pub fn callback<T: 'static>(self: &Rc<Self>, handle: fn(&Rc<Self>, T)) -> Callback<T> {
        let controls = Rc::clone(self);
        Callback::from(move |input| handle(&controls, input))
    }

    pub fn on_click(self: &Rc<Self>, intent: Option<ViewerIntent>) -> Callback<MouseEvent> {
        let controls = Rc::clone(self);
        Callback::from(move |_| intent.iter().for_each(|intent| controls.follow(intent.clone())))
    }

    /// Without an intent the button is disabled, but it can keep the focus.
    pub fn button(self: &Rc<Self>, class: &'static str, label: &str, intent: Option<ViewerIntent>) -> Html {
        let disabled = intent.is_none().then_some("true");
        html! {
            <button type="button" class={classes!("button", class)} aria-disabled={disabled}
                onclick={self.on_click(intent)}>{ label }</button>
        }
    }

    pub fn follow(self: &Rc<Self>, intent: ViewerIntent) {
        self.prepare(matches!(intent, ViewerIntent::Menu(_) | ViewerIntent::Dialog(_)));
        match intent {
            ViewerIntent::Command(command) => self.session.send(command),
            ViewerIntent::Menu(kind) => self.menu.set(Some(kind)),
            ViewerIntent::Dialog(kind) => *self.dialog.borrow_mut() = Some(kind),
            ViewerIntent::Close => {}
            ViewerIntent::Edit(node) => {
                self.opener.take();
                self.editor.replace(Some(CodePanelState { node, is_open: true }));
            }
            ViewerIntent::CloseEditor => {
                self.editor.borrow_mut().iter_mut().for_each(|editor| editor.is_open = false)
            }
            ViewerIntent::CopyLink if self.route == Route::MakeDemo => {
                self.session.send(SessionCommand::Confirm(status::PUBLISH_FIRST))
            }
            ViewerIntent::CopyLink => self.copy_link(),
            ViewerIntent::Present(is_presenting) => {
                self.session.player.pause();
                self.is_presenting.set(is_presenting);
            }
            ViewerIntent::Reload => crate::view::reload(),
        }
        self.update.force_update();
    }

    /// Closes the menu or dialog, and holds the clock if another one opens.
    fn prepare(&self, opens_popup: bool) {
        let (player, had_popup) = (&self.session.player, self.has_popup());
        if !had_popup {
            self.was_playing.set(player.is_playing());
            self.opener.set(crate::view::document().and_then(|document| document.active_element()));
            self.anchor.set(None);
        }
        if self.menu.take().is_some() {
            // The focused item is about to disappear, and the next key may come before the next render.
            focus(find(&self.root, ".stage"));
        }
        self.dialog.take();
        if opens_popup {
            player.pause();
        } else if had_popup && self.was_playing.get() {
            player.play();
        }
    }

    fn has_popup(&self) -> bool {
        self.menu.get().is_some() || self.dialog.borrow().is_some()
    }

    /// Keeps the keys working after an intent has removed or hidden the focused element.
    pub fn restore_focus(&self) {
        if !self.has_popup()
            && let Some(opener) = self.opener.take()
        {
            let is_usable =
                opener.is_connected() && opener.client_width() > 0 && is_inside(&opener, ".session");
            focus(if is_usable { Some(opener) } else { find(&self.root, ".stage") });
        }
    }

    pub fn handle_pick(self: &Rc<Self>, ClusterPick { target, x, y }: ClusterPick) {
        if let Some(target) = target {
            self.follow(ViewerIntent::Menu(MenuKind::Target(target)));
            self.anchor.set((x > 0.0).then_some((x, y)));
        }
    }

    pub fn handle_key(self: &Rc<Self>, event: KeyboardEvent) {
        if has_modifier(&event) || event.repeat() || targets(&event, ".dialog, form, select, .session-code") {
            return;
        }
        if let Some(intent) = items::intent_of_key(self, &shortcut(&event).to_ascii_uppercase()) {
            event.prevent_default();
            self.follow(intent);
        } else if is_framed() && !self.has_popup() && find(&self.root, ".guide[data-step]").is_some() {
            follow_remote(&self.session, &event);
        }
    }

    fn copy_link(self: &Rc<Self>) {
        let (state, player) = (self.session.state(), &self.session.player);
        let encoded = SessionLink::new(&state.run, state.place()).encode();
        let is_simulating = !state.is_settled() && state.worker.failure.is_none();
        drop(state);
        if is_simulating {
            return self.session.send(SessionCommand::Confirm(status::NOT_COPIED));
        }
        let (link, omits_program) = match encoded {
            // A project and an author's demo have no module that could run in the program's place.
            Ok((_, true))
                if self.session.demo.starter.is_empty() || self.session.demo.own_program().is_some() =>
            {
                return self.session.send(SessionCommand::Warn(Some(problems::PROGRAM_TOO_LONG.to_owned())));
            }
            Ok(encoded) => encoded,
            Err(error) => return self.session.send(SessionCommand::Warn(Some(error.to_string()))),
        };
        self.session.send(SessionCommand::Warn(omits_program.then(|| problems::PROGRAM_OMITTED.to_owned())));
        let query = SessionOptions::link_query(player.slowdown(), &link) + &crate::view::kept_parameters();
        let (address, controls) = (self.route.url(&query), Rc::clone(self));
        wasm_bindgen_futures::spawn_local(async move {
            if copy(&address, None).await {
                controls.session.send(SessionCommand::Confirm(status::COPIED));
            } else {
                controls.follow(ViewerIntent::Dialog(DialogKind::Link(address)));
            }
        });
    }
}

/// After a tap, browsers also send a click. It would hit the menu that the tap has just opened.
pub fn prevent_ghost_click(event: TouchEvent) {
    if event.cancelable() && targets(&event, ".stage") {
        event.prevent_default();
    }
}
