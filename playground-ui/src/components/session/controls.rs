//! Pointers, buttons and keys all express a [`ViewerIntent`], so each action works in all three ways. The clock
//! stands still while a menu or a dialog is open, because the action belongs to the moment on screen.

use super::code::CodePanelState;
use super::dialogs::DialogKind;
use super::items::{self, MenuKind};
use crate::address::{Address, Parameter, Route};
use crate::components::cluster::ClusterPick;
use crate::components::controls::copy::copy;
use crate::components::controls::dom::{find, focus, has_modifier, is_inside, targets};
use crate::components::controls::keys::shortcut;
use crate::components::frame::{follow_key, use_frame};
use crate::components::presenter::PresenterRemote;
use crate::editor::TracedLine;
use crate::hooks::use_session;
use crate::play::{ClusterPlay, FrameAction, PlayFrame};
use crate::session::{LiveSession, SessionCommand};
use crate::strings::session::{problems, status};
use links::{EncodedSession, LINK_BYTES_MAX, LinkError, SessionLink};
use picture::DrawnPoint;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::Element;
use worker_api::live::LiveAction;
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
    /// Leaves a task's page for the page of its run.
    OpenPage,
    ToggleTimeline,
    ToggleDebugger,
    Present,
    /// Does what this key does in presenter mode.
    PresenterKey(&'static str),
    Play(FrameAction),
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
    pub play: Rc<ClusterPlay>,
    pub frame: Rc<PlayFrame>,
    pub remote: PresenterRemote,
    /// The session is one pane of a task's page, which has its own tabs and its own list of keys.
    pub is_pane: Cell<bool>,
    pub shows_timeline: Cell<bool>,
    pub is_debugging: Cell<bool>,
    /// The debugger's marks for the editor.
    pub traced: RefCell<Vec<TracedLine>>,
    pub menu: Cell<Option<MenuKind>>,
    /// The point of the arena at which a pointer opened the menu.
    pub anchor: Cell<Option<DrawnPoint>>,
    pub dialog: RefCell<Option<DialogKind>>,
    /// This is `None` until the viewer opens the editor, so that a demo doesn't download it.
    pub editor: RefCell<Option<CodePanelState>>,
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

/// Renders the component again when the session or its controls change.
#[hook]
pub fn use_session_controls(session: &Rc<LiveSession>, route: &Route) -> Rc<SessionControls> {
    let update = use_force_update();
    let root = use_node_ref();
    let play = use_memo(Rc::clone(session), ClusterPlay::new);
    let frame = use_frame(Rc::<ClusterPlay>::clone(&play), route);
    use_session(session, frame.is_presenting());
    let controls = use_memo(frame, |frame| SessionControls {
        root,
        ..SessionControls::new(session, play, frame, update)
    });
    let rendered = Rc::clone(&controls);
    use_effect(move || rendered.restore_focus());
    controls
}

impl SessionControls {
    fn new(
        session: &Rc<LiveSession>,
        play: Rc<ClusterPlay>,
        frame: &Rc<PlayFrame>,
        update: UseForceUpdateHandle,
    ) -> Self {
        Self {
            session: Rc::clone(session),
            root: NodeRef::default(),
            can_edit: Cell::default(),
            play,
            frame: Rc::clone(frame),
            remote: PresenterRemote::default(),
            is_pane: Cell::default(),
            shows_timeline: Cell::default(),
            is_debugging: Cell::default(),
            traced: RefCell::default(),
            menu: Cell::default(),
            anchor: Cell::default(),
            dialog: RefCell::default(),
            editor: RefCell::default(),
            was_playing: Cell::default(),
            opener: Cell::default(),
            update,
        }
    }

    pub fn is_presenting(&self) -> bool {
        self.frame.is_presenting()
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
            ViewerIntent::CopyLink => self.copy_link(),
            ViewerIntent::OpenPage => self.open_page(),
            ViewerIntent::ToggleTimeline => self.shows_timeline.update(|shows| !shows),
            ViewerIntent::ToggleDebugger => {
                self.session.animator.pause();
                self.is_debugging.update(|is_open| !is_open);
            }
            ViewerIntent::Present => self.frame.present(true),
            ViewerIntent::PresenterKey(key) => self.remote.press(key),
            ViewerIntent::Play(action) => _ = self.frame.perform(action),
        }
        self.update.force_update();
    }

    /// Closes the menu or dialog, and holds the clock if another one opens.
    fn prepare(&self, opens_popup: bool) {
        let animator = &self.session.animator;
        let had_popup = self.has_popup();
        if !had_popup {
            self.was_playing.set(animator.is_playing());
            self.opener.set(crate::browser::document().and_then(|document| document.active_element()));
            self.anchor.set(None);
        }
        if self.menu.take().is_some() {
            // The focused item is about to disappear, and the next key may come before the next render.
            focus(find(&self.root, ".arena"));
        }
        self.dialog.take();
        if opens_popup {
            self.session.expect_action();
            animator.pause();
        } else if had_popup && self.was_playing.get() {
            animator.play();
        }
    }

    pub fn has_popup(&self) -> bool {
        self.menu.get().is_some() || self.dialog.borrow().is_some()
    }

    /// Keeps the keys working after an intent has removed or hidden the focused element.
    pub fn restore_focus(&self) {
        if !self.has_popup()
            && let Some(opener) = self.opener.take()
        {
            let is_usable = opener.is_connected()
                && opener.client_width() > 0
                && is_inside(&opener, ".session, .run-view, .more");
            focus(if is_usable { Some(opener) } else { find(&self.root, ".arena") });
        }
    }

    pub fn handle_pick(self: &Rc<Self>, ClusterPick { target, x, y }: ClusterPick) {
        if let Some(target) = target.filter(|_| self.session.state().can_act()) {
            self.follow(ViewerIntent::Menu(MenuKind::Target(target)));
            self.anchor.set((x > 0.0).then_some(DrawnPoint::new(x, y)));
        }
    }

    pub fn handle_key(self: &Rc<Self>, event: KeyboardEvent) {
        let has_own_keys = targets(&event, ".dialog, form, select, .session-code, .debugger");
        if has_modifier(&event) || event.default_prevented() || has_own_keys {
            return;
        }
        let key = shortcut(&event).to_ascii_uppercase();
        if let Some(intent) = items::intent_of_key(self, &key).filter(|_| !event.repeat()) {
            event.prevent_default();
            return self.follow(intent);
        }
        if matches!(FrameAction::of_key(&event.key(), false, false), Some(FrameAction::Advance { .. })) {
            // The focus may be on a choice, which the next step removes.
            let guide =
                event.target_unchecked_into::<Element>().closest(".guide").expect("the selector is valid");
            focus(guide.and_then(|guide| guide.last_element_child()));
        }
        follow_key(&self.frame, &event);
    }

    pub fn set_traced(self: &Rc<Self>, lines: Vec<TracedLine>) {
        self.traced.replace(lines);
        self.update.force_update();
    }

    /// Returns the address that opens this moment, or the command that says why there is none.
    fn link(&self) -> Result<Address, SessionCommand> {
        let session = &self.session;
        let state = self.session.state();
        let warn = |text: &str| SessionCommand::Warn(Some(text.to_owned()));
        if !state.is_settled() && state.worker.failure.is_none() {
            return Err(SessionCommand::Confirm(status::NOT_COPIED));
        }
        let EncodedSession { text: link, omits_program } =
            SessionLink::new(&state.run, state.place()).encode().map_err(|error| warn(&error.to_string()))?;
        // A project and an author's demo have no module that could run in the program's place.
        let needs_program = session.demo.starter.is_empty() || session.demo.own_program().is_some();
        let start = self
            .frame
            .start()
            .filter(|_| !(omits_program && needs_program))
            .ok_or_else(|| warn(problems::PROGRAM_TOO_LONG))?;
        if state.judged.is_some() && link.len() + start.to_string().len() > LINK_BYTES_MAX {
            return Err(warn(&LinkError::TooLong.to_string()));
        }
        drop(state);
        session.send(SessionCommand::Warn(omits_program.then(|| problems::PROGRAM_OMITTED.to_owned())));
        let slowdown = (!session.animator.hurries()).then(|| session.animator.slowdown().into());
        Ok(start.with_number(Parameter::Speed, slowdown).with(Parameter::Session, &link))
    }

    fn open_page(&self) {
        match self.link() {
            Ok(link) => link.open(),
            Err(refusal) => self.session.send(refusal),
        }
    }

    fn copy_link(self: &Rc<Self>) {
        let (address, controls) = match self.link() {
            Ok(link) => (link.url(), Rc::clone(self)),
            Err(refusal) => return self.session.send(refusal),
        };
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
    if event.cancelable() && targets(&event, ".arena") {
        event.prevent_default();
    }
}
