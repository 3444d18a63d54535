//! The cluster at the top of the home page. It runs by itself, has two faults as buttons, and restarts crashed nodes.

use super::controls::{SessionControls, ViewerIntent, prevent_ghost_click, use_session_controls};
use super::{plain_cluster, presented};
use crate::address::Route;
use crate::animator::PictureBox;
use crate::hooks::{prefers_reduced_motion, use_animator, use_new_session, use_session};
use crate::session::{DemoButtonState, LiveSession, SessionCommand, SessionOptions, StepMode};
use crate::strings::home::hero as texts;
use std::rc::Rc;
use trace::{ProcessId, Time};
use tracks::demo::{Demo, DemoCast};
use worker_api::live::{LiveAction, SessionRecord};
use yew::prelude::*;

/// The indices of the demo's buttons.
const CRASH: usize = 0;
const SPLIT: usize = 1;
/// An election then takes a few seconds, and its messages can still be followed.
const SLOWDOWN: u32 = 40;
/// The others usually have a new leader by then.
const DOWNTIME: Time = Time::from_ms(450);

#[derive(Properties, PartialEq)]
pub struct HeroSessionProps {
    pub demo: Rc<Demo>,
}

/// Opens at the end of the demo's first step, so that there is a leader to crash.
#[component]
pub fn HeroSession(HeroSessionProps { demo }: &HeroSessionProps) -> Html {
    let demo = use_memo(Rc::clone(demo), |demo| without_script(demo));
    let options = SessionOptions {
        step_mode: StepMode::Off,
        shows_result: true,
        slowdown: Some(SLOWDOWN),
        ..SessionOptions::default()
    };
    let session = use_new_session(Some(demo), options).expect("there is a demo");
    use_memo(Rc::clone(&session), |session| session.animator.set_picture_box(PictureBox::Hidden));
    let controls = use_session_controls(&session, &Route::demo(&session.demo.card.slug));
    use_session(&session, true);
    use_autoplay(&session);
    use_restarts(&session);
    let mut cluster = plain_cluster(&controls, None);
    cluster.actions = buttons(&controls);
    html! {
        <div ref={&controls.root} class="session is-hero" data-test="session" data-settled={session.state().is_settled().to_string()}
            onkeydown={controls.callback(SessionControls::handle_key)} ontouchend={prevent_ghost_click}>
            { presented(&controls, cluster) }
        </div>
    }
}

/// An action that equals a later step would stop the clock at the end of that step. Without its picture of votes, the demo
/// gets the usual colours of terms.
fn without_script(demo: &Demo) -> Demo {
    let cast = DemoCast { hidden: vec!["c1".to_owned()], ..DemoCast::default() };
    Demo { steps: demo.steps.iter().take(1).cloned().collect(), cast, ..demo.clone() }
}

#[hook]
fn use_autoplay(session: &Rc<LiveSession>) {
    let has_begun = use_mut_ref(prefers_reduced_motion);
    use_effect_with((Rc::clone(session), session.state().is_settled()), move |(session, is_settled)| {
        if *is_settled && !has_begun.replace(true) {
            session.animator.play();
        }
    });
}

#[hook]
fn use_restarts(session: &Rc<LiveSession>) {
    let crash = first_crash(session.state().run.record());
    let overdue = use_animator(&session.animator, move |animator| {
        let is_overdue =
            |crash: &NodeCrash| animator.is_playing() && crash.at + DOWNTIME <= animator.cursor().at;
        crash.filter(is_overdue).map(|crash| crash.node)
    });
    use_effect_with((Rc::clone(session), overdue), |(session, overdue)| {
        if let Some(node) = overdue {
            session.send(SessionCommand::Act(vec![LiveAction::Restart(*node)]));
        }
    });
}

#[derive(Clone, Copy)]
struct NodeCrash {
    node: ProcessId,
    at: Time,
}

/// Returns the earliest crash that no restart follows.
fn first_crash(record: &SessionRecord) -> Option<NodeCrash> {
    record.actions.iter().enumerate().find_map(|(index, placed)| {
        let LiveAction::Crash(node) = placed.action else { return None };
        let is_over = record.actions[index..].iter().any(|later| later.action == LiveAction::Restart(node));
        (!is_over).then_some(NodeCrash { node, at: placed.place.at })
    })
}

fn buttons(controls: &Rc<SessionControls>) -> Html {
    let session = &controls.session;
    let press = |index: usize| {
        let DemoButtonState { label, is_enabled } = session.state().button(session.demo.buttons.get(index)?);
        let can_press = is_enabled || !session.state().is_settled();
        Some(controls.button("", &label, can_press.then(|| SessionCommand::Press(index).into())))
    };
    let heal = || controls.button("", texts::HEAL, Some(ViewerIntent::from(LiveAction::HealNetwork)));
    let is_split = !session.animator.state().cuts.is_empty();
    html! { <>{ press(CRASH) }{ if is_split { Some(heal()) } else { press(SPLIT) } }</> }
}
