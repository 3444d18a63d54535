//! Plays the steps of a small figure again and again while it is in view.

use crate::animator::PictureBox;
use crate::components::cluster::ClusterScene;
use crate::components::controls::icon::{Icon, IconKind};
use crate::hooks::{prefers_reduced_motion, use_clock, use_frames, use_is_on_screen, use_session};
use crate::session::{LiveSession, SessionCommand, StepCard, StepPhase};
use crate::strings::cluster::{PAUSE, PLAY};
use gloo::events::EventListener;
use std::ops::RangeInclusive;
use std::rc::Rc;
use yew::prelude::*;

/// The end of each step stays at least this long, and longer if its sentence needs that.
const REST_MS_MIN: u32 = 3_000;

pub struct FigureLoop {
    pub is_running: bool,
    pub on_toggle: Callback<MouseEvent>,
}

/// The loop waits while `steps` is `None`, or while `node` is out of view.
#[hook]
pub fn use_loop(
    session: &Rc<LiveSession>,
    steps: Option<RangeInclusive<usize>>,
    node: &NodeRef,
) -> FigureLoop {
    let state = use_state_eq(|| !prefers_reduced_motion());
    // This is `None` until the first round, which begins without a rest.
    let rested_ms = use_mut_ref(|| None::<f64>);
    use_effect_with(state.setter(), |setter| {
        let setter = setter.clone();
        let listener = crate::browser::window()
            .map(|window| EventListener::new(&window, "netsplit-pause", move |_| setter.set(false)));
        move || drop(listener)
    });
    let is_on_screen = use_is_on_screen(node);
    let is_resting = ended_step(session).is_some();
    // Keys can start and stop the clock too.
    let is_running =
        session.animator.is_playing() || (*state && (is_resting || !session.state().is_settled()));
    let is_due = *state && is_on_screen && is_resting && steps.is_some();
    let played = Rc::clone(session);
    let rest = Callback::from(move |elapsed_ms: f64| {
        let Some(ended) = ended_step(&played) else { return };
        let Some(steps) = &steps else { return };
        let next = match rested_ms.replace(Some(0.0)) {
            Some(before) if before + elapsed_ms < rest_of_step_ms(&played) => {
                rested_ms.replace(Some(before + elapsed_ms));
                return;
            }
            Some(_) if ended < *steps.end() => ended + 1,
            Some(_) => *steps.start(),
            None => ended,
        };
        played.send(SessionCommand::PlayStep(next));
    });
    use_frames(is_due, rest.clone());
    let on_toggle = session.animator.callback(move |animator, _| {
        state.set(!is_running);
        match (is_running, is_resting) {
            (true, _) => animator.pause(),
            (false, true) => rest.emit(f64::INFINITY),
            (false, false) => animator.play(),
        }
    });
    FigureLoop { is_running, on_toggle }
}

fn rest_of_step_ms(session: &LiveSession) -> f64 {
    let sentence = session.animator.sentence().unwrap_or_default();
    picture::rest_ms(&sentence.text).max(REST_MS_MIN).into()
}

/// Returns the index of the step at whose end the clock stands.
fn ended_step(session: &LiveSession) -> Option<usize> {
    if session.animator.is_playing() || !session.state().is_settled() {
        return None;
    }
    let StepCard { index, phase, .. } = session.state().step_card();
    matches!(phase, StepPhase::Reached(_) | StepPhase::Missed).then_some(index)
}

#[derive(Properties, PartialEq)]
pub struct LoopingSceneProps {
    pub session: Rc<LiveSession>,
    pub label: AttrValue,
}

/// Loops the first step of a session as a picture that can only be paused.
#[component]
pub fn LoopingScene(LoopingSceneProps { session, label }: &LoopingSceneProps) -> Html {
    let node = use_node_ref();
    use_memo(Rc::clone(session), |session| session.animator.set_picture_box(PictureBox::Hidden));
    use_session(session, true);
    use_clock(&session.animator, &node);
    let FigureLoop { is_running, on_toggle } = use_loop(session, Some(0..=0), &node);
    let (icon, action) = if is_running { (IconKind::Pause, PAUSE) } else { (IconKind::Play, PLAY) };
    html! {
        <>
            <div ref={node} role="img" aria-label={label}><div inert=true><ClusterScene animator={session.animator.clone()} /></div></div>
            <button type="button" class="button is-square" aria-label={action} title={action} onclick={on_toggle}><Icon {icon} /></button>
        </>
    }
}
