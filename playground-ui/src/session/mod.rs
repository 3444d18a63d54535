//! A live session in the page. It feeds a [`Player`] with slices from a worker, and turns the viewer's commands
//! into changes of the session's record. The page owns time, and the worker simulates a little ahead of it.
//!
//! The session keeps a `LiveRun`, and every request carries its whole record. So acting in the past, undo, edited
//! code and a replaced worker all take one path: the worker replays from the first difference.
//!
//! `components::SessionView` shows a session. On a task's page, `components::RunView` does.

mod address;
mod card;
mod commands;
mod judged;
mod pair;
mod state;
mod steps;
mod worker;

pub use address::SessionOptions;
pub use card::{StepCard, StepPhase};
pub use commands::SessionCommand;
pub use judged::{JudgedStart, RunSource};
pub use state::SessionState;
pub use steps::StepMode;

use crate::player::{PictureBox, Player, PlayerSubscription};
use crate::services::AppServices;
use std::cell::{Cell, Ref, RefCell};
use std::rc::{Rc, Weak};
use tracks::demo::{Demo, DemoCard};
use yew::Callback;

pub struct LiveSession {
    pub player: Player,
    pub demo: Rc<Demo>,
    services: AppServices,
    state: RefCell<SessionState>,
    revision: Cell<u32>,
    _subscription: PlayerSubscription,
}

impl PartialEq for LiveSession {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl LiveSession {
    /// The session opens paused. Its nodes are visible before the worker has started.
    pub fn open(demo: Rc<Demo>, options: &SessionOptions, services: AppServices) -> Rc<Self> {
        let player = Player::live();
        player.set_badges(demo.badges.clone());
        player.set_roles(demo.cast.roles.clone());
        player.set_hidden(demo.cast.hidden.clone());
        player.set_picture_alone(demo.cast.is_picture_alone);
        if demo.thumbnail_step.is_some() {
            player.set_picture_box(PictureBox::Reserved);
        }
        player.set_slowdown(options.slowdown.unwrap_or(demo.slowdown));
        let session = Self::start(SessionState::new(demo, player, options, None), services);
        if options.step_mode != StepMode::Off && !session.demo.steps.is_empty() {
            let weak = Rc::downgrade(&session);
            let play = move |()| weak.upgrade().iter().for_each(|session| session.send(SessionCommand::Play));
            session.player.set_on_play(play.into());
        }
        session
    }

    /// Opens a judged run. It needs a worker only for its picture, until the viewer acts.
    pub fn of_run(
        judged: JudgedStart,
        card: DemoCard,
        options: &SessionOptions,
        services: AppServices,
    ) -> Rc<Self> {
        let (player, badges) = (Player::recorded(judged.report.clone()), judged.badges_request());
        if badges.is_some() && judged.source.as_ref().is_some_and(|source| source.picture.is_some()) {
            player.set_picture_box(PictureBox::Reserved);
        }
        if let Some(slowdown) = options.slowdown {
            player.set_slowdown(slowdown);
        }
        let demo = Demo { card, setup: judged.setup().unwrap_or_default(), ..Demo::default() };
        let mut state = SessionState::new(Rc::new(demo), player, options, Some(judged));
        state.settle();
        state.show_moments();
        state.worker.badges = badges;
        Self::start(state, services)
    }

    fn start(state: SessionState, services: AppServices) -> Rc<Self> {
        let (player, demo, state) = (state.player.clone(), Rc::clone(&state.demo), RefCell::new(state));
        let session = Rc::new_cyclic(|session: &Weak<Self>| {
            let session = session.clone();
            let follow = Callback::from(move |_| session.upgrade().iter().for_each(Self::follow_player));
            let _subscription = player.subscribe(follow);
            Self { player, demo, services, state, revision: Cell::new(0), _subscription }
        });
        session.follow_player();
        session
    }

    /// A subscriber of the player must not call this, because the session changes the player while it changes
    /// itself. Subscribers watch [`Self::revision`].
    pub fn state(&self) -> Ref<'_, SessionState> {
        self.state.borrow()
    }

    /// Counts the changes of the state. The player tells its subscribers about each one.
    pub fn revision(&self) -> u32 {
        self.revision.get()
    }

    /// Returns the parameters that say whose session this is, or `None` if they are too long for a link.
    pub fn parameters(&self) -> Option<String> {
        self.state()
            .source()
            .map_or_else(|| Some(crate::view::kept_parameters()), |source| source.parameters.clone())
    }

    pub fn send(&self, command: SessionCommand) {
        self.state.borrow_mut().accept(command);
        self.publish();
    }

    fn publish(&self) {
        self.state.borrow_mut().settle();
        self.revision.set(self.revision.get() + 1);
        self.player.refresh();
    }

    /// Runs in every frame, and after every change.
    fn follow_player(self: &Rc<Self>) {
        let Ok(mut state) = self.state.try_borrow_mut() else { return };
        if state.follow_cursor() {
            self.revision.set(self.revision.get() + 1);
        }
        drop(state);
        self.request_slice();
    }
}
