//! The places at which the embed of a session can open.

use super::EmbedStart;
use crate::address::{Parameter, Route};
use crate::session::LiveSession;
use crate::strings::embed as texts;
use crate::strings::session::guide;
use links::{EncodedSession, SessionLink};

pub fn session_starts(session: &LiveSession, route: &Route) -> Vec<EmbedStart> {
    let Some(start) = session.address(route) else { return Vec::new() };
    let state = session.state();
    let demo = &session.demo;
    let speed = session.animator.playback().has_own_speed().then(|| session.animator.slowdown().into());
    let seeds = state.start().cluster().zip(demo.cluster()).map(|(own, usual)| (own.seed, usual.seed));
    let at_step = |index: usize| {
        let mut address = start.clone().with_number(Parameter::Step, (index > 0).then_some(index as u64 + 1));
        if let Some((own, usual)) = seeds {
            address = address.with_number(Parameter::Seed, (own != usual).then_some(own));
        }
        let label =
            if index == 0 { texts::AT_START.to_owned() } else { guide::step(index, demo.steps.len()) };
        EmbedStart { label, address: address.with_number(Parameter::Speed, speed) }
    };
    // An author's demo and a task's run can open at their start, even without steps.
    let count = demo.steps.len().max((demo.card.is_third_party || state.judged.is_some()).into());
    let mut starts: Vec<_> = (0..count).map(at_step).collect();
    if let Ok(EncodedSession { text: link, omits_program: false }) =
        SessionLink::new(&state.run, state.place()).encode()
        && state.is_settled()
    {
        let address = start.with_number(Parameter::Speed, speed).with(Parameter::Session, &link);
        starts.push(EmbedStart { label: texts::AT_MOMENT.to_owned(), address });
    }
    starts
}
