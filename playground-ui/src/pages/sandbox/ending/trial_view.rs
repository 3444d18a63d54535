//! The learner's cluster beside its trial. One button leads through the trial, and then to the things to take along.

use super::run::{HandRequest, hand_requests};
use super::trial::{EndingTrial, TrialStep};
use crate::address::Route;
use crate::components::frame::OnPage;
use crate::components::{Icon, IconKind, SessionView, dom};
use crate::hooks::use_session;
use crate::session::{DemoButtonState, LiveSession, SessionCommand};
use crate::strings::ending as texts;
use crate::strings::project::session::CRASH_LEADER;
use std::rc::Rc;
use trace::{Trace, Value};
use tracks::demo::DemoAction;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TrialViewProps {
    pub session: Rc<LiveSession>,
    pub heading: Html,
    pub text: Html,
    /// The cards under the cluster.
    pub keepsakes: Html,
    /// The nodes run the viewer's own program.
    pub is_own: bool,
}

/// The indices of the demo's buttons for the three steps.
type StepButtons = [usize; 3];

#[component]
pub fn TrialView(props: &TrialViewProps) -> Html {
    let session = &props.session;
    use_session(session, true);
    use_effect_with((Rc::clone(session), session.revision()), |(session, _)| add_captions(session));
    let buttons = step_buttons(session);
    let steps = buttons.map(|buttons| steps(session, buttons));
    let is_guided = steps.iter().flatten().any(|step| !step.is_done);
    let panel = match buttons.zip(steps) {
        Some((buttons, steps)) => panel(props, buttons, &steps),
        None => html! { <div class="prose">{ props.text.clone() }</div> },
    };
    html! {
        <>
            <SessionView {session} route={Route::Sandbox} heading={props.heading.clone()} {panel} {is_guided} />
            <OnPage><div class="path-ending" data-test="path-ending">{ props.keepsakes.clone() }</div></OnPage>
        </>
    }
}

/// The trial takes the first two requests of the cluster, or its only one twice. Without a request, there is no trial.
fn step_buttons(session: &LiveSession) -> Option<StepButtons> {
    let buttons = &session.demo.buttons;
    let crash = buttons.iter().position(|button| matches!(button.actions[..], [DemoAction::Crash(_)]))?;
    // The buttons of the requests come before that one.
    let last_request = crash.checked_sub(1)?;
    Some([0, crash, last_request.min(1)])
}

fn request_kind(session: &LiveSession, button: usize) -> String {
    let [DemoAction::Request { body, .. }] = &session.demo.buttons[button].actions[..] else {
        unreachable!("the buttons of the requests come first");
    };
    let body = Value::from_json(body).expect("only a request in JSON gets a button");
    body.get("type").and_then(Value::as_text).expect("only a request with a type gets a button").to_owned()
}

fn requests_of<'a>(session: &LiveSession, trace: &'a Trace, events: usize) -> Vec<HandRequest<'a>> {
    let state = session.state();
    let setup = state.setup();
    let first = setup.nodes.len() + setup.services.len();
    hand_requests(trace, events, first..first + usize::from(setup.clients))
}

fn steps(session: &LiveSession, [first, crash, last]: StepButtons) -> [TrialStep; 3] {
    let kinds = [first, last].map(|button| request_kind(session, button));
    let has_leader = session.demo.buttons[crash].label == CRASH_LEADER;
    let events = session.animator.cursor().events;
    session.animator.read(|trace, index| {
        let requests = requests_of(session, trace, events);
        EndingTrial { trace, index, events, requests: &requests, kinds: [&kinds[0], &kinds[1]], has_leader }
            .steps()
    })
}

/// Makes the end of each request a key moment, so that the caption tells it, also outside the trial.
fn add_captions(session: &LiveSession) {
    let playback = session.animator.playback();
    let requests = requests_of(session, playback.trace(), usize::MAX);
    let moments = requests.iter().filter_map(|request| request.moment(playback.trace()));
    let missing = Vec::from_iter(moments.filter(|moment| playback.moment_at(moment.cursor).is_none()));
    drop(playback);
    if !missing.is_empty() {
        session.animator.add_moments(missing);
    }
}

fn panel(props: &TrialViewProps, buttons: StepButtons, steps: &[TrialStep; 3]) -> Html {
    let session = &props.session;
    let open = steps.iter().position(|step| !step.is_done);
    let latest = steps.iter().rposition(|step| !step.fact.is_empty());
    let row = |(index, step): (usize, &TrialStep)| {
        let class =
            classes!(step.is_done.then_some("is-done"), (latest == Some(index)).then_some("is-latest"));
        html! {
            <li {class} aria-current={(open == Some(index)).then_some("step")}>
                <span aria-hidden="true">if step.is_done { <Icon icon={IconKind::Pass} /> } else { { index + 1 } }</span>
                if step.fact.is_empty() {
                    <p class="quiet">{ &session.demo.buttons[buttons[index]].label }</p>
                } else {
                    <p>{ &step.fact }</p>
                }
            </li>
        }
    };
    html! {
        <section class="guide trial" aria-label={texts::TRIAL} data-test="trial">
            <div class="guide-body" tabindex="0">
                <div class="trial-text">{ props.text.clone() }</div>
                <ol aria-live="polite">{ for steps.iter().enumerate().map(row) }</ol>
            </div>
            { main_button(props, open.map(|index| OpenTrialStep { button: buttons[index], step: &steps[index] })) }
        </section>
    }
}

struct OpenTrialStep<'a> {
    /// The index of the demo's button for this step.
    button: usize,
    step: &'a TrialStep,
}

fn main_button(props: &TrialViewProps, open: Option<OpenTrialStep<'_>>) -> Html {
    let session = Rc::clone(&props.session);
    let (label, onclick) = match open {
        None => {
            let label = if props.is_own { texts::TAKE_ALONG } else { texts::START };
            (label.to_owned(), Some(Callback::from(|_| dom::go_to(".path-ending"))))
        }
        Some(OpenTrialStep { button: index, step }) => {
            let DemoButtonState { label, is_enabled } = session.state().button(&session.demo.buttons[index]);
            if is_enabled && !step.is_waiting {
                (label, Some(Callback::from(move |_| session.send(SessionCommand::Press(index)))))
            } else if session.animator.is_playing() {
                (texts::WAIT.to_owned(), None)
            } else {
                (texts::PLAY.to_owned(), Some(Callback::from(move |_| session.animator.play())))
            }
        }
    };
    let disabled = onclick.is_none().then_some("true");
    html! { <button type="button" class="button is-big is-primary" data-test="proceed" aria-disabled={disabled} {onclick}>{ label }</button> }
}
