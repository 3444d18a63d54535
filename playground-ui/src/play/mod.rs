//! Plays a cluster, a puzzle, a challenge or a slide through one interface.
//!
//! Architecture Invariant: a kind of content is a [`Playable`], and knows neither its host nor the storage. The [`PlayFrame`]
//! around it has the keys, presenter mode, the place in the address, and the rule for what counts as done.

mod action;
mod cluster;
mod frame;
mod game;

pub use action::FrameAction;
pub use cluster::{ClusterPlay, GuideButton, main_button, script_button};
pub use frame::{LectureSeat, PlayFrame, WinCredit};
pub use game::GameHandle;

use crate::address::{Address, Parameter, Route};
use tracks::demo::DemoCard;
use tracks::lecture::StepRange;

pub trait Playable {
    fn card(&self) -> DemoCard;

    /// Returns the address at which this content begins, unless no link can open it.
    fn start(&self, route: &Route) -> Option<Address> {
        Some(Address::current().content_at(route))
    }

    /// Returns `None` while the content is on its way to another place.
    fn place(&self) -> Option<PlayPlace>;

    fn offers(&self, action: FrameAction, stage: PlayStage) -> bool;

    /// Says what [`FrameAction::Advance`] does in this direction. Returns `None` if the script has ended there.
    fn advance_label(&self, forward: bool, stage: PlayStage) -> Option<String>;

    /// The press that leads to such a state also returns the keys, so that a talk around the frame needs no idle press.
    fn has_nothing_to_show(&self) -> bool {
        false
    }

    /// The frame asks only for what is offered.
    fn perform(&self, action: FrameAction, stage: PlayStage);
}

/// The way in which the frame shows its content at the moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PlayStage {
    pub is_presenting: bool,
    /// Slides follow, so the content must end instead of starting again.
    pub has_neighbours: bool,
    /// A lecture shows only these steps of a demo.
    pub steps: Option<StepRange>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlayPlace {
    /// The address holds these, but leaves out those with an empty value.
    pub parameters: Vec<(Parameter, String)>,
    /// Names all that the player has chosen. It is empty at the start.
    pub moves: String,
    pub outcome: PlayOutcome,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlayOutcome {
    Open,
    Done,
    /// The screen doesn't tell whether the moves win.
    Unknown,
}
