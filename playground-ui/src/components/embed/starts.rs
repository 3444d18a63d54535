//! The places at which the embed of a session can open.

use super::EmbedStart;
use crate::session::LiveSession;
use crate::strings::embed as texts;
use crate::strings::session::guide;
use links::{EncodedSession, SessionLink};

pub fn session_starts(session: &LiveSession) -> Vec<EmbedStart> {
    let state = session.state();
    let demo = &session.demo;
    let slowdown = session.animator.slowdown();
    let Some(kept) = session.parameters() else { return Vec::new() };
    let changed =
        |name, value: Option<u64>| value.map(|value| format!("&{name}={value}")).unwrap_or_default();
    let is_chosen = session.animator.playback().has_own_speed();
    let speed = changed("speed", is_chosen.then_some(slowdown.into()));
    let seeds = state.start().cluster().zip(demo.cluster()).map(|(own, usual)| (own.seed, usual.seed));
    let seed = changed("seed", seeds.filter(|(own, usual)| own != usual).map(|(own, _)| own));
    let at_step = |index: usize| EmbedStart {
        label: if index == 0 { texts::AT_START.to_owned() } else { guide::step(index, demo.steps.len()) },
        parameters: kept.clone() + &changed("step", (index > 0).then_some(index as u64 + 1)) + &seed + &speed,
    };
    // An author's demo and a task's run can open at their start, even without steps.
    let count = demo.steps.len().max((demo.card.is_third_party || state.judged.is_some()).into());
    let mut starts: Vec<_> = (0..count).map(at_step).collect();
    if let Ok(EncodedSession { text: link, omits_program: false }) =
        SessionLink::new(&state.run, state.place()).encode()
        && state.is_settled()
    {
        starts.push(EmbedStart {
            label: texts::AT_MOMENT.to_owned(),
            parameters: format!("{kept}{speed}&session={link}"),
        });
    }
    starts
}
