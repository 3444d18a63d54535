//! Lets the page around an embed set its step, and follow it. `docs/embedding.md` lists the messages.

use super::SessionProps;
use crate::address::use_address;
use crate::browser::{tell_step, window};
use crate::hooks::use_session;
use crate::session::{LiveSession, SessionCommand, SessionOptions, StepPhase};
use gloo::events::EventListener;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn HostSteps(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, true);
    let opened_at = use_address().step();
    use_effect_with(Rc::clone(session), move |session| {
        let session = Rc::clone(session);
        let listener = window().map(|window| {
            // The host may have chosen another step while the run was loading.
            if SessionOptions::current().step != opened_at {
                follow_address(&session);
            }
            EventListener::new(&window, "netsplit-step", move |_| follow_address(&session))
        });
        move || drop(listener)
    });
    let total = session.demo.steps.len();
    use_effect_with(session.state().open_step().filter(|index| *index < total), move |step| {
        step.iter().for_each(|index| tell_step(index + 1, total));
    });
    Html::default()
}

/// `www/boot/host.js` has written the host's step into the address.
fn follow_address(session: &LiveSession) {
    let options = SessionOptions::current();
    let card = session.state().step_card();
    let step = options.step.min(session.demo.steps.len().saturating_sub(1));
    let is_next = step == card.index + 1 && matches!(card.phase, StepPhase::Reached(_) | StepPhase::Running);
    let command = match options.figure_steps {
        _ if session.state().open_step() == Some(step) => return,
        None => SessionCommand::GoToStep(step),
        Some(_) if is_next && !crate::hooks::prefers_reduced_motion() => SessionCommand::PlayStep(step),
        Some(_) => SessionCommand::ShowResult(step),
    };
    session.send(command);
}
