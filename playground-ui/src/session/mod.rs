//! A live session in the page. It feeds an [`Animator`] with slices from a worker, and turns the viewer's commands
//! into changes of the session's record. The page owns time, and the worker simulates a little ahead of it.
//!
//! The session keeps a `LiveRun`, and every request carries its whole record. So acting in the past, undo, edited
//! code and a replaced worker all take one path: the worker replays from the first difference.
//!
//! An embed takes its slices from the demo's recording for as long as that has them.
//!
//! `components::SessionView` shows a session. On a task's page, its cluster is one tab of `components::RunView`.

mod address;
mod bookmark;
mod card;
mod commands;
mod judged;
mod pair;
mod recorded;
mod state;
mod steps;
mod still_addresses;
mod stops;
mod touches;
mod worker;

pub use address::SessionOptions;
pub use card::{StepCard, StepPhase};
pub use commands::SessionCommand;
pub use judged::{JudgedStart, RunOffer, RunPreview, RunSource};
pub use state::{DemoButtonState, SessionState};
pub use steps::StepMode;
pub use still_addresses::{FIGURE_SHOWS, StillAddresses, ranges_with_button};
pub use touches::Touch;

use crate::address::{Address, Route};
use crate::animator::{Animator, AnimatorSubscription, PictureBox};
use crate::recording::DemoRecording;
use crate::services::AppServices;
use picture::ChartTops;
use std::cell::{Cell, Ref, RefCell};
use std::rc::{Rc, Weak};
use tracks::demo::Demo;
use yew::Callback;

pub struct LiveSession {
    pub animator: Animator,
    pub demo: Rc<Demo>,
    services: AppServices,
    state: RefCell<SessionState>,
    revision: Cell<u32>,
    _subscription: AnimatorSubscription,
}

impl PartialEq for LiveSession {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl LiveSession {
    /// Opens the demo of a cluster. The session is paused, and its nodes are visible before the worker has started.
    pub fn open(demo: Rc<Demo>, options: &SessionOptions, services: AppServices) -> Rc<Self> {
        let animator = Animator::live();
        animator.set_badges(demo.badges.clone());
        if demo.thumbnail_step.is_some() {
            animator.set_picture_box(PictureBox::Reserved);
        }
        Self::start(SessionState::new(demo, animator, options, None), options, services)
    }

    /// Opens a judged run, with the steps of `demo`. It needs a worker only for its picture, until somebody acts.
    pub fn of_run(
        demo: Rc<Demo>,
        judged: JudgedStart,
        options: &SessionOptions,
        services: AppServices,
    ) -> Rc<Self> {
        let animator = Animator::recorded(judged.report.clone());
        let request = judged.badges_request(&demo);
        animator.set_scenario();
        let is_pass = judged.source.as_ref().is_some_and(|source| source.pass.is_some());
        animator.set_stops_at_moments(demo.steps.is_empty() && !is_pass);
        animator.hurry_to_stops();
        if request.is_some() && judged.source.as_ref().is_some_and(|source| source.picture.is_some()) {
            animator.set_picture_box(PictureBox::Pending);
        }
        let mut state = SessionState::new(demo, animator, options, Some(judged));
        match state.judged.as_ref().and_then(|judged| judged.badges.clone()) {
            Some(badges) => state.show_report_badges(Some(badges)),
            None => state.worker.badges = request,
        }
        state.settle();
        state.show_moments();
        Self::start(state, options, services)
    }

    fn start(mut state: SessionState, options: &SessionOptions, services: AppServices) -> Rc<Self> {
        let has_run =
            |recording: &&Rc<DemoRecording>| state.judged.is_none() && recording.has_run(state.start());
        if let Some(recording) = services.recording.as_ref().filter(has_run) {
            state.animator.keep_chart_scales(ChartTops(recording.chart_tops.clone()));
        }
        state.recorded = services.recording.clone().map(recorded::RecordingReader::new);
        let animator = state.animator.clone();
        let demo = Rc::clone(&state.demo);
        let state = RefCell::new(state);
        let session = Rc::new_cyclic(|session: &Weak<Self>| {
            let session = session.clone();
            let follow = Callback::from(move |_| session.upgrade().iter().for_each(Self::follow_animator));
            let _subscription = animator.subscribe(follow);
            Self { animator, demo, services, state, revision: Cell::new(0), _subscription }
        });
        if options.step_mode != StepMode::Off && !session.demo.steps.is_empty() {
            let weak = Rc::downgrade(&session);
            let play = move |()| weak.upgrade().iter().for_each(|session| session.send(SessionCommand::Play));
            session.animator.set_on_play(play.into());
        }
        session.follow_animator();
        session
    }

    /// A subscriber of the animator must not call this, because the session changes the animator while it changes
    /// itself. Subscribers watch [`Self::revision`].
    pub fn state(&self) -> Ref<'_, SessionState> {
        self.state.borrow()
    }

    /// Counts the changes of the state. The animator tells its subscribers about each one.
    pub fn revision(&self) -> u32 {
        self.revision.get()
    }

    /// Returns the address at which this session begins, or `None` if its program is too long for a link.
    pub fn address(&self, route: &Route) -> Option<Address> {
        match self.state().judged.as_ref().filter(|judged| !judged.is_directed) {
            Some(judged) => judged.source.as_ref()?.address.as_ref().map(Address::from),
            None => Some(Address::current().content_at(route)),
        }
    }

    pub fn send(&self, command: SessionCommand) {
        self.state.borrow_mut().accept(command);
        self.publish();
    }

    fn publish(&self) {
        self.state.borrow_mut().settle();
        self.revision.set(self.revision.get() + 1);
        self.animator.refresh();
    }

    /// Runs in every frame, and after every change.
    fn follow_animator(self: &Rc<Self>) {
        let Ok(mut state) = self.state.try_borrow_mut() else { return };
        if state.follow_cursor() {
            self.revision.set(self.revision.get() + 1);
        }
        drop(state);
        self.request_slice();
    }
}
