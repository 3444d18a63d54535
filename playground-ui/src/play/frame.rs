//! The frame around whatever plays. It uses no component, so tests drive it without a browser.
//!
//! Architecture Invariant: moves are the player's own if they changed in this tab outside presenter mode, and don't merely
//! vary a win that wasn't. Only a win with such moves counts. The address never says whose moves it has.

use super::{FrameAction, PlayOutcome, PlayPlace, PlayStage, Playable};
use crate::address::{Address, PRESENT, PageVisit, Parameter, Route, amend};
use crate::browser::{is_framed, return_keys};
use crate::hooks::save_win;
use crate::host::PageHost;
use crate::store::{TaskProgress, own_moves};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use tracks::lecture::StepRange;
use yew::{AttrValue, Callback};

const ALL_STEPS: StepRange = StepRange { first: 1, last: usize::MAX };

/// The context of a page that a lecture presents.
#[derive(Clone, PartialEq)]
pub struct LectureSeat {
    /// A text such as "3 / 24".
    pub place: AttrValue,
    pub steps: Option<StepRange>,
    /// Goes to the next part, or with `false` to the one before.
    pub on_leave: Callback<bool>,
    pub on_exit: Callback<()>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WinCredit {
    Own,
    /// The moves came with a link or a presentation.
    Borrowed,
    /// The same, where an own win would earn a tick that the player still lacks.
    Uncounted,
}

pub struct PlayFrame {
    pub content: Rc<dyn Playable>,
    /// The page that opens the links to this content.
    pub route: Route,
    pub host: PageHost,
    pub lecture: Option<LectureSeat>,
    visit: Rc<PageVisit>,
    /// The page of a task stays in presenter mode when it gets another run, and so another frame.
    is_presenting: Rc<Cell<bool>>,
    on_change: Callback<()>,
    /// The ID under which the course has this content.
    id: String,
    place: RefCell<Option<PlayPlace>>,
    /// The parameters that the address has, or stands for.
    addressed: RefCell<Option<Vec<(Parameter, String)>>>,
    is_own: Cell<bool>,
    follows_borrowed_win: Cell<bool>,
    has_saved_win: Cell<bool>,
}

impl PartialEq for PlayFrame {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl PlayFrame {
    pub fn new(
        content: Rc<dyn Playable>,
        route: Route,
        lecture: Option<LectureSeat>,
        is_presenting: Rc<Cell<bool>>,
        on_change: Callback<()>,
    ) -> Self {
        Self {
            id: format!("demo/{}", content.card().slug),
            content,
            route,
            host: PageHost::current(),
            lecture,
            visit: PageVisit::current(),
            is_presenting,
            on_change,
            place: RefCell::default(),
            addressed: RefCell::default(),
            is_own: Cell::default(),
            follows_borrowed_win: Cell::default(),
            has_saved_win: Cell::default(),
        }
    }

    pub fn is_presenting(&self) -> bool {
        self.is_presenting.get()
    }

    pub fn stage(&self) -> PlayStage {
        PlayStage {
            is_presenting: self.is_presenting(),
            has_neighbours: self.lecture.is_some() || is_framed(),
            steps: self.lecture.as_ref().map(|lecture| lecture.steps.unwrap_or(ALL_STEPS)),
        }
    }

    pub fn offers(&self, action: FrameAction) -> bool {
        self.content.offers(action, self.stage())
    }

    /// Returns whether the content has the action. Beyond the end of its script come the slides around it.
    pub fn perform(&self, action: FrameAction) -> bool {
        let stage = self.stage();
        match action {
            _ if !self.offers(action) => return false,
            FrameAction::Advance { forward } if self.content.advance_label(forward, stage).is_none() => {
                self.leave(forward);
            }
            _ => self.content.perform(action, stage),
        }
        if action == FrameAction::NEXT && self.lecture.is_none() && self.content.has_nothing_to_show() {
            self.leave(true);
        }
        self.on_change.emit(());
        true
    }

    /// Says what the next press does, unless the script has ended.
    pub fn next_label(&self) -> Option<String> {
        self.content.advance_label(true, self.stage())
    }

    fn leave(&self, forward: bool) {
        match &self.lecture {
            Some(lecture) => lecture.on_leave.emit(forward),
            None if is_framed() => return_keys(),
            None => {}
        }
    }

    /// Enters or leaves presenter mode. A lecture is left for its outline.
    pub fn present(&self, is_presenting: bool) {
        self.perform(FrameAction::Pause);
        if let Some(lecture) = &self.lecture {
            return lecture.on_exit.emit(());
        }
        self.is_presenting.set(is_presenting);
        if self.owns_address() {
            amend(Parameter::View, if is_presenting { PRESENT } else { "" });
        }
        self.on_change.emit(());
    }

    fn owns_address(&self) -> bool {
        self.host.content_owns_address && self.visit.is_current()
    }

    /// Returns the address at which the content begins. It holds no answer, so the room gets this one.
    pub fn start(&self) -> Option<Address> {
        self.content.start(&self.route)
    }

    /// Returns the address that opens the present place on the content's own page.
    pub fn link(&self) -> Option<Address> {
        let place = self.place.borrow();
        let parameters = place.iter().flat_map(|place| &place.parameters);
        Some(parameters.fold(self.start()?, |link, (parameter, value)| link.with(*parameter, value)))
    }

    /// Notes whose moves the content has now. It must see each of its places.
    pub fn follow(&self) {
        let Some(place) = self.content.place() else { return };
        let earlier = self.place.replace(Some(place.clone()));
        if earlier.as_ref() == Some(&place) {
            return;
        }
        self.addressed.borrow_mut().get_or_insert_with(|| place.parameters.clone());
        let has_moved = earlier.is_some_and(|earlier| earlier.moves != place.moves);
        if has_moved && !self.is_presenting() && !self.follows_borrowed_win.get() {
            own_moves::add(&self.id, &place.moves);
        }
        self.is_own.set(place.moves.is_empty() || own_moves::contains(&self.id, &place.moves));
        self.follows_borrowed_win.set(!self.is_own.get() && place.outcome != PlayOutcome::Open);
    }

    /// Says whose win it is, or would be, with the present moves.
    pub fn credit(&self) -> WinCredit {
        let lacks_tick = || !TaskProgress::load(&self.id).is_some_and(TaskProgress::is_solved);
        match self.is_own.get() {
            true => WinCredit::Own,
            false if self.counts_wins() && lacks_tick() => WinCredit::Uncounted,
            false => WinCredit::Borrowed,
        }
    }

    fn counts_wins(&self) -> bool {
        self.host.saves_progress && !self.is_presenting()
    }

    /// Brings the address and the progress in line with the place that [`Self::follow`] has seen last.
    pub fn save(&self) {
        let Some(PlayPlace { parameters, outcome, .. }) = self.place.borrow().clone() else { return };
        // Until the content moves, the address keeps what it was opened with, such as a moment within a step.
        if self.addressed.replace(Some(parameters.clone())).as_ref() != Some(&parameters)
            && self.owns_address()
        {
            parameters.iter().for_each(|(parameter, value)| amend(*parameter, value));
        }
        let is_earned = outcome == PlayOutcome::Done && self.is_own.get() && self.counts_wins();
        if is_earned && !self.has_saved_win.replace(true) {
            save_win(&self.id);
        }
    }
}
