//! Shows one run: the diagram, the event table, the selected event and the statistics.

use super::details::EventDetails;
use super::diagram::Diagram;
use super::event_table::EventTable;
use super::icon::{Icon, IconKind};
use super::overview::OverviewStrip;
use super::statistics::StatisticsLine;
use crate::hooks::TaskController;
use crate::pages::task::{IndexedRun, RunViewAction, RunViewState, TaskAction, WitnessCursor};
use crate::strings::task::view as say;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RunViewProps {
    pub controller: TaskController,
}

#[component]
pub fn RunView(props: &RunViewProps) -> Html {
    let run_view = &props.controller.state.run_view;
    let Some(run) = run_view.run.clone() else {
        return html! {
            <section class="pane run-view is-empty" aria-label={say::TITLE} data-test="run-view">
                <h2>{ say::EMPTY }</h2>
                <p class="quiet">{ say::EMPTY_HINT }</p>
                <Placeholder />
            </section>
        };
    };
    html! {
        <section class="pane run-view" aria-label={say::TITLE} data-test="run-view" data-shortcuts="true">
            <header key="head" class="pane-head">
                <h2>{ say::TITLE }</h2>
                <p class="pane-note">{ run.report.title.clone() }{ ", " }{ say::SEED }{ " " }
                    <span class="figure">{ run.report.seed }</span></p>
            </header>
            <div key="bar" class="run-view-bar"><WitnessBar controller={props.controller.clone()} /></div>
            <div key="body" class="run-view-body">
                <div key="picture" class="run-view-picture">
                    <OverviewStrip key="overview" controller={props.controller.clone()} />
                    <Diagram key="diagram" controller={props.controller.clone()} />
                </div>
                <EventTable key="table" controller={props.controller.clone()} run={run.clone()} />
            </div>
            <EventDetails key="details" controller={props.controller.clone()} run={run.clone()} />
            <StatisticsLine key="statistics" {run} />
        </section>
    }
}

/// Steps through the events that show why a check failed.
#[component]
fn WitnessBar(props: &RunViewProps) -> Html {
    let RunViewState {
        witness: Some(WitnessCursor { check, events, position }),
        run: Some(IndexedRun { report, .. }),
        ..
    } = &props.controller.state.run_view
    else {
        return Html::default();
    };
    let dispatch = props.controller.state.dispatcher();
    let on_action = |on_action: RunViewAction| {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(TaskAction::RunView(on_action.clone())))
    };
    let reason =
        report.checks.iter().find(|candidate| candidate.name == *check).and_then(
            |candidate| match &candidate.outcome {
                trace::Outcome::Fail { reason, .. } => Some(reason.clone()),
                trace::Outcome::Pass | trace::Outcome::Unknown { .. } => None,
            },
        );
    html! {
        <div class="witness-bar" role="group" data-test="witness-bar">
            <Icon icon={IconKind::Pin} />
            <p><code>{ check.clone() }</code>{ " " }{ reason }</p>
            <span class="figure">{ say::witness(position + 1, events.len()) }</span>
            <button type="button" class="button is-small" data-test="witness-previous" disabled={*position == 0}
                onclick={on_action(RunViewAction::StepWitness(false))}><Icon icon={IconKind::Left} />{ say::WITNESS_PREVIOUS }</button>
            <button type="button" class="button is-small" data-test="witness-next" disabled={position + 1 >= events.len()}
                onclick={on_action(RunViewAction::StepWitness(true))}>{ say::WITNESS_NEXT }<Icon icon={IconKind::Right} /></button>
            <button type="button" class="button is-quiet is-small" onclick={on_action(RunViewAction::CloseWitness)}>
                { say::WITNESS_CLOSE }
            </button>
        </div>
    }
}

/// Shows a sample diagram before the first run.
#[component]
fn Placeholder() -> Html {
    html! {
        <svg class="sketch" viewBox="0 0 480 150" aria-hidden="true" focusable="false">
            <path class="sketch-lane" d="M40 25h420M40 75h420M40 125h420" />
            <path class="sketch-message" d="M70 25l50 50M120 75l45 50M165 125l40-50M205 75l55-50M300 25l60 100" />
            <path class="sketch-lost" d="M230 125l40-27M263 92l12 12M263 104l12-12" />
            <rect class="sketch-down" x="320" y="66" width="90" height="18" rx="3" />
            <text x="8" y="29">{ "c1" }</text><text x="8" y="79">{ "n1" }</text><text x="8" y="129">{ "n2" }</text>
        </svg>
    }
}
