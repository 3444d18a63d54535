//! Tells what the viewer has done to a run, in a view whose steps have taken the place of the caption.
//!
//! The latest key moment can't do that alone. A dropped message is none, and a step's own faults can share the instant of a crash.

use crate::components::cluster::{latest_moment, timed_sentence};
use crate::describe::actions::action_phrase;
use crate::describe::cluster::moment_sentences;
use crate::session::LiveSession;
use crate::strings::cluster::MomentSentences;
use crate::strings::session::status;
use picture::MomentKind;
use worker_api::live::{LiveAction, PlacedAction};
use yew::prelude::*;

/// Names the viewer's last action, until a key moment has followed it.
pub fn latest_deed(session: &LiveSession) -> Option<Html> {
    let state = session.state();
    let playback = session.animator.playback();
    let PlacedAction { place, action } = match state.actions_by_hand() {
        // A button can do many things at once, and the key moment sums them up.
        [.., other, last] if other.place == last.place => return latest_moment(&session.animator),
        [.., last] if playback.latest_moment().is_none_or(|moment| moment.at <= last.place.at) => last,
        _ => return latest_moment(&session.animator),
    };
    let trace = playback.trace();
    let mut moments = playback.index.moments().iter();
    let own = moments.rfind(|(event, kind)| trace.time_of(*event) == Some(place.at) && causes(action, *kind));
    let meaning = own.map(|&(event, kind)| {
        let MomentSentences { title, text } = moment_sentences(trace, event, kind);
        // One more cut link can partition the network.
        if kind == MomentKind::Fault { format!("{title} {text}") } else { text }
    });
    let deed = status::acted(&action_phrase(trace, action), "");
    Some(timed_sentence(place.at, deed.trim_end(), &meaning.unwrap_or_default()))
}

fn causes(action: &LiveAction, moment: MomentKind) -> bool {
    match (action, moment) {
        (LiveAction::Crash(target) | LiveAction::Pause(target), MomentKind::Down(process, _))
        | (LiveAction::Restart(target), MomentKind::Restarted(process))
        | (LiveAction::Resume(target), MomentKind::Resumed(process)) => *target == process,
        (LiveAction::CutLink(..) | LiveAction::Split(_), MomentKind::Fault) => true,
        _ => false,
    }
}
