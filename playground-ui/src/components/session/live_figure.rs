//! The bar of a small figure that runs without end. The figure loops its steps until the first touch. From then on, the
//! demo's buttons and its slider act on the running cluster.

use super::figure::{sentence, shown_steps, use_earlier_result};
use super::guide::{phase_name, use_card};
use super::live_slider::{live_slider, use_touches};
use super::looping::{FigureLoop, use_loop};
use crate::components::cluster::latest_moment;
use crate::components::controls::icon::{Icon, IconKind};
use crate::hooks::prefers_reduced_motion;
use crate::session::{DemoButtonState, LiveSession, SessionCommand, SessionOptions, Touch};
use crate::strings::cluster::{PAUSE, PLAY};
use crate::strings::embed::figure as texts;
use crate::strings::session::status::RESTART;
use std::rc::Rc;
use tracks::demo::DemoButton;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LiveFigureProps {
    pub session: Rc<LiveSession>,
    /// The element of the whole figure.
    pub root: NodeRef,
    pub has_popup: bool,
}

#[component]
pub fn LiveFigure(LiveFigureProps { session, root, has_popup }: &LiveFigureProps) -> Html {
    let options = use_memo((), |()| SessionOptions::current());
    let steps = shown_steps(session, &options);
    let first = *steps.start();
    let card = use_card(session);
    let card = use_earlier_result(card);
    let is_touched = session.state().is_touched();
    let looping = use_loop(session, (!is_touched && !has_popup).then_some(steps), root);
    use_touches(session);
    use_free_clock(session);
    let has_restarted = use_restart_before_limit(session, first);
    let Some(card) = card else { return html! { <section class="figure-bar" /> } };
    let mut clock = looping;
    let mut text = sentence(session, &card);
    if is_touched {
        clock = own_clock(session);
        text = latest_moment(&session.animator).or_else(|| Some(html! { <p>{ texts::RUNS_ON }</p> }));
    }
    let restart =
        if prefers_reduced_motion() { SessionCommand::ShowResult } else { SessionCommand::PlayStep };
    let on_restart = is_touched.then(|| sender(session, restart(first)));
    html! {
        <section class="figure-bar" data-test="figure" data-step={(card.index + 1).to_string()}
            data-steps={session.demo.steps.len().to_string()} data-loops={(!is_touched).then_some("")}
            data-phase={if is_touched { "live" } else { phase_name(&card.phase) }}>
            <div class="figure-sentence" aria-live={is_touched.then_some("polite")} tabindex="0">{ text }</div>
            <div class="live-controls">{ controls(session, clock, on_restart) }</div>
            <p class="live-notice" role="status">{ has_restarted.then_some(texts::RESTARTED) }</p>
        </section>
    }
}

/// Returns the controls for the still that all small figures of a step share.
pub fn still_controls(session: &Rc<LiveSession>) -> Html {
    let clock = FigureLoop { is_running: false, on_toggle: Callback::noop() };
    html! { <div class="live-controls" data-fits="controls=live">{ controls(session, clock, None) }</div> }
}

/// Any action ends the steps, also one from a node's menu.
#[hook]
fn use_free_clock(session: &Rc<LiveSession>) {
    let state = session.state();
    let record = state.run.record();
    // A touch that waits needs the clock too.
    let has_begun = record.has_own_actions() || (state.is_touched() && state.is_settled());
    let must_leave = has_begun && !record.steps.is_empty();
    use_effect_with((Rc::clone(session), must_leave), |(session, must_leave)| {
        session.animator.keep_pace();
        if *must_leave {
            session.leave_steps();
        }
    });
}

/// Returns whether the figure has started again by itself since the last touch.
#[hook]
fn use_restart_before_limit(session: &Rc<LiveSession>, first_step: usize) -> bool {
    let has_restarted = use_state_eq(|| false);
    let setter = has_restarted.setter();
    let state = session.state();
    let is_due = state.is_touched().then(|| state.nears_limit());
    use_effect_with((Rc::clone(session), is_due), move |(session, is_due)| {
        is_due.iter().for_each(|is_due| setter.set(*is_due));
        if *is_due == Some(true) {
            session.send(SessionCommand::PlayStep(first_step));
        }
    });
    *has_restarted
}

fn own_clock(session: &LiveSession) -> FigureLoop {
    let on_toggle = session.animator.callback(|animator, _| animator.toggle());
    FigureLoop { is_running: session.animator.is_playing(), on_toggle }
}

fn sender(session: &Rc<LiveSession>, command: SessionCommand) -> Callback<MouseEvent> {
    let session = Rc::clone(session);
    Callback::from(move |_| session.send(command.clone()))
}

fn controls(session: &Rc<LiveSession>, clock: FigureLoop, on_restart: Option<Callback<MouseEvent>>) -> Html {
    let buttons = session.demo.buttons.iter().enumerate();
    let toggle = if clock.is_running { IconKind::Pause } else { IconKind::Play };
    html! {
        <>
            { live_slider(session) }
            { for buttons.map(|(index, button)| demo_button(session, index, button)) }
            <div class="live-clock">
                { clock_button(IconKind::Reset, RESTART, on_restart) }
                { clock_button(toggle, if clock.is_running { PAUSE } else { PLAY }, Some(clock.on_toggle)) }
            </div>
        </>
    }
}

fn demo_button(session: &Rc<LiveSession>, index: usize, button: &DemoButton) -> Html {
    let DemoButtonState { label, is_enabled } = session.state().button(button);
    let session = Rc::clone(session);
    let onclick = is_enabled.then(|| Callback::from(move |_| session.touch(Touch::Press(index))));
    html! {
        <button type="button" class={classes!("button", button.is_fault().then_some("is-stop"))}
            aria-disabled={(!is_enabled).then_some("true")} {onclick}>{ label }</button>
    }
}

/// Without a handler the button is disabled, but it can keep the focus.
fn clock_button(icon: IconKind, label: &'static str, onclick: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <button type="button" class="button is-square is-quiet" aria-label={label} title={label}
            aria-disabled={onclick.is_none().then_some("true")} {onclick}><Icon {icon} /></button>
    }
}
