//! The timeline and the debugger of a live session. Both follow its clock, and load when they are first used.

use super::step_messages::StepMessages;
use crate::components::debugger::{Debugger, traced_lines};
use crate::components::diagram::Diagram;
use crate::editor::TracedLine;
use crate::hooks::{use_animator, use_debugger_jobs, use_trace_copies, use_width};
use crate::session::LiveSession;
use crate::state::{DebuggerAction, DebuggerState, RunViewAction, RunViewState};
use picture::{Axis, Viewport};
use std::rc::Rc;
use trace::Trace;
use worker_api::debug::RepeatedRun;
use yew::prelude::*;

/// The timeline opens with this much room per event, in pixels.
const EVENT_WIDTH: f64 = 13.0;
/// The timeline has no room to scroll, and the nodes matter most.
const CLIENT_LANES_MAX: usize = 4;

#[derive(Properties, PartialEq, Clone)]
pub struct SessionToolProps {
    pub session: Rc<LiveSession>,
    #[prop_or_default]
    pub is_projected: bool,
    /// Receives the debugger's marks for the editor.
    #[prop_or_default]
    pub on_trace: Callback<Vec<TracedLine>>,
}

/// An action is a function, so that the timeline needs none of the code of the debugger.
#[derive(Clone, Default)]
struct InspectedRun {
    run_view: RunViewState,
    debugger: DebuggerState,
}

impl Reducible for InspectedRun {
    type Action = Box<dyn FnOnce(&mut Self)>;

    fn reduce(mut self: Rc<Self>, change: Self::Action) -> Rc<Self> {
        change(Rc::make_mut(&mut self));
        self
    }
}

struct InspectedRunHandle {
    state: UseReducerHandle<InspectedRun>,
    on_action: Callback<RunViewAction>,
}

/// Keeps the selected event and the clock in step. `settle` completes each change.
#[hook]
fn use_inspected_run(
    session: &Rc<LiveSession>,
    follows_play: bool,
    settle: fn(&mut InspectedRun),
) -> InspectedRunHandle {
    let state = use_reducer(|| {
        let judged = session.state().judged.as_ref().map(|judged| judged.report.clone());
        // On this axis, idle time takes no room, and messages without latency don't overlap.
        InspectedRun {
            run_view: RunViewState {
                judged,
                axis: Axis::Order,
                client_lanes_max: Some(CLIENT_LANES_MAX),
                ..RunViewState::default()
            },
            ..InspectedRun::default()
        }
    });
    let on_action = use_callback(state.dispatcher(), move |action, dispatcher| {
        dispatcher.dispatch(Box::new(move |state| {
            state.run_view.apply(action);
            settle(state);
        }));
    });
    use_trace_copies(session, &on_action);
    let event = use_animator(&session.animator, move |animator| {
        animator.cursor().last_event().filter(|_| follows_play || !animator.is_playing())
    });
    use_effect_with((event, state.run_view.run.clone(), on_action.clone()), |(event, _, on_action)| {
        event.iter().for_each(|event| on_action.emit(RunViewAction::Follow(*event)));
    });
    let animator = session.animator.clone();
    let selected = state.run_view.selected;
    use_effect_with(state.run_view.seeks, move |seeks| {
        if let Some(event) = selected.filter(|_| *seeks > 0) {
            animator.seek_event(event);
            animator.pause();
        }
    });
    InspectedRunHandle { state, on_action }
}

#[component]
pub fn SessionTimeline(props: &SessionToolProps) -> Html {
    if props.is_projected {
        html! { <StepMessages session={&props.session} /> }
    } else {
        html! { <LaneTimeline ..props.clone() /> }
    }
}

#[component]
fn LaneTimeline(SessionToolProps { session, .. }: &SessionToolProps) -> Html {
    let InspectedRunHandle { state, on_action } = use_inspected_run(session, true, |_| {});
    let node = use_node_ref();
    let width = use_width(&node, 0.0);
    let span = width / EVENT_WIDTH;
    let dispatcher = state.dispatcher();
    use_effect_with(span, move |&span| {
        dispatcher.dispatch(Box::new(move |state| show_events(&mut state.run_view, span)))
    });
    html! {
        <div ref={node} class="session-timeline" data-test="timeline">
            if width > 0.0 {
                <Diagram run_view={state.run_view.clone()} {on_action} is_live=true />
            }
        </div>
    }
}

/// Shows this many events, most of them before the selected one.
fn show_events(run_view: &mut RunViewState, span: f64) {
    let empty = Trace::default();
    let mut viewport =
        Viewport::full_run(run_view.run.as_ref().map_or(&empty, |run| &run.report.trace), Axis::Order);
    let now = run_view.selected.map_or(0.0, |event| f64::from(event.0));
    viewport.from = (now - 0.9 * span).max(-1.0);
    viewport.to = viewport.from + span.max(Axis::Order.span_min());
    run_view.axis = Axis::Order;
    run_view.viewport = Some(viewport);
}

#[component]
pub fn SessionDebugger(SessionToolProps { session, on_trace, .. }: &SessionToolProps) -> Html {
    let InspectedRunHandle { state, .. } =
        use_inspected_run(session, false, |InspectedRun { run_view, debugger }| {
            debugger.is_open = true;
            debugger.follow(run_view);
        });
    let on_action = use_callback(state.dispatcher(), |action: DebuggerAction, dispatcher| {
        dispatcher.dispatch(Box::new(move |state| state.debugger.apply(action, &mut state.run_view)));
    });
    let record = state.run_view.record.clone();
    let source = session.state().source().cloned();
    let has_given = source.as_ref().is_some_and(|source| !source.program.spec.given.is_empty());
    let run = Callback::from(move |()| match record.as_deref() {
        Some(record) => Some(RepeatedRun::Live(Box::new(record.clone()))),
        None => {
            source.as_ref().map(|source| RepeatedRun::planned(source.program.clone(), source.plan.clone()))
        }
    });
    use_debugger_jobs(&state.debugger, &on_action, &run);
    let on_trace = on_trace.clone();
    use_effect_with(state.debugger.clone(), move |debugger| on_trace.emit(traced_lines(debugger, None)));
    html! { <Debugger debugger={state.debugger.clone()} {has_given} is_edited=false {on_action} /> }
}
