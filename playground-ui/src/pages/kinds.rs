//! The one place that tells the kinds of demos apart. Each kind's code loads only when a page shows that kind.

use super::{AppPart, challenge, puzzle};
use crate::address::{Address, Parameter, Route, SHOWN};
use crate::components::sequence;
use crate::content::ContentError;
use crate::services::AppServices;
use std::rc::Rc;
use tracks::demo::{Demo, DemoKind};
use yew::prelude::*;

/// The downloads that a kind needs beyond those of a cluster.
pub struct KindFiles {
    pub part: Option<AppPart>,
    pub styles: Option<&'static str>,
}

pub const fn files_of(kind: &DemoKind) -> KindFiles {
    let (part, styles) = match kind {
        DemoKind::Cluster => (None, None),
        DemoKind::Run => (Some(AppPart::DirectedRun), None),
        DemoKind::Puzzle(_) => (Some(AppPart::Puzzle), Some(sequence::STYLES)),
        DemoKind::Challenge(_) | DemoKind::FreePlay => (Some(AppPart::Challenge), Some(challenge::STYLES)),
    };
    KindFiles { part, styles }
}

/// Returns the section of the site that lists this kind.
pub const fn section_of(kind: &DemoKind) -> Route {
    match kind {
        DemoKind::Cluster | DemoKind::Run => Route::Demos,
        DemoKind::Puzzle(_) | DemoKind::Challenge(_) => Route::Challenges,
        DemoKind::FreePlay => Route::Sandbox,
    }
}

/// Adds the last place of the demo's script. `step` is the last step that is shown, if the demo has steps.
pub fn at_end(address: Address, demo: &Demo, step: Option<usize>) -> Address {
    match demo.card.kind {
        DemoKind::Puzzle(_) => puzzle::at_end(address, demo),
        DemoKind::Challenge(_) | DemoKind::FreePlay => challenge::at_end(address, demo),
        DemoKind::Cluster | DemoKind::Run => match step {
            Some(step) => {
                address.with_number(Parameter::Step, Some(step as u64)).with(Parameter::Result, SHOWN)
            }
            None => address,
        },
    }
}

/// Returns `None` for a demo that is no game, because a handout draws its steps.
pub async fn game_on_paper(demo: &Rc<Demo>, services: &AppServices) -> Option<Result<Html, ContentError>> {
    match demo.card.kind {
        DemoKind::Puzzle(_) => Some(puzzle::on_paper(demo, services).await),
        DemoKind::Challenge(_) | DemoKind::FreePlay => Some(challenge::on_paper(demo, services).await),
        DemoKind::Cluster | DemoKind::Run => None,
    }
}
