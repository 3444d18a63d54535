//! Shows one run: the diagram, the event table, the selected event and the statistics.

use super::details::EventDetails;
use super::diagram::Diagram;
use super::event_table::EventTable;
use super::icon::{Icon, IconKind};
use super::overview::OverviewStrip;
use super::statistics::StatisticsLine;
use crate::state::{RunViewAction, RunViewState, SharedReport, WitnessCursor};
use crate::strings::task::view as texts;
use std::rc::Rc;
use trace::{EventId, Outcome};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RunViewProps {
    pub run_view: RunViewState,
    pub on_action: Callback<RunViewAction>,
    pub on_inspect: Callback<EventId>,
}

#[component]
pub fn RunView(props: &RunViewProps) -> Html {
    let RunViewProps { run_view, on_action, on_inspect } = props;
    let Some(run) = run_view.run.clone() else {
        return html! {
            <section class="pane run-view is-empty" aria-label={texts::TITLE} data-test="run-view">
                <h2>{ texts::EMPTY }</h2>
                <p class="quiet">{ texts::EMPTY_HINT }</p>
                <Placeholder />
            </section>
        };
    };
    let witness = run_view.witness.as_ref().map(|witness| Rc::clone(&witness.events));
    html! {
        <section class="pane run-view" aria-label={texts::TITLE} data-test="run-view" data-shortcuts="true">
            <header key="head" class="pane-head">
                <h2>{ texts::TITLE }</h2>
                <p class="pane-note">{ run.report.title.clone() }{ ", " }{ texts::SEED }{ " " }
                    <span class="numeric">{ run.report.seed }</span></p>
            </header>
            <div key="bar" class="run-view-bar">
                { for run_view.witness.iter().map(|cursor| witness_bar(cursor, &run.report, on_action)) }
            </div>
            <div key="body" class="run-view-body">
                <div key="diagram" class="run-view-diagram">
                    <OverviewStrip key="overview" run={run.clone()} viewport={run_view.viewport}
                        witness={witness.clone()} {on_action} />
                    <Diagram key="diagram" run_view={run_view.clone()} {on_action} />
                </div>
                <EventTable key="table" run={run.clone()} filter={run_view.filter.clone()}
                    selected={run_view.selected} {witness} {on_action} />
            </div>
            <EventDetails key="details" run={run.clone()} selected={run_view.selected} {on_inspect}
                inspection={run_view.inspection.clone()} on_select={on_action.reform(RunViewAction::Select)} />
            <StatisticsLine key="statistics" {run} />
        </section>
    }
}

/// Steps through the events that show why a check failed.
fn witness_bar(cursor: &WitnessCursor, report: &SharedReport, on_action: &Callback<RunViewAction>) -> Html {
    let WitnessCursor { check, events, position } = cursor;
    let emit = |action: RunViewAction| on_action.reform(move |_: MouseEvent| action.clone());
    let check_report = report.checks.iter().find(|candidate| candidate.name == *check);
    let reason = check_report.and_then(|check| match &check.outcome {
        Outcome::Fail { reason, .. } => Some(reason.clone()),
        Outcome::Pass | Outcome::Unknown { .. } => None,
    });
    html! {
        <div class="witness-bar" role="group" data-test="witness-bar">
            <Icon icon={IconKind::Pin} />
            <p><code>{ check.clone() }</code>{ " " }{ reason }</p>
            <span class="numeric">{ texts::witness(position + 1, events.len()) }</span>
            <button type="button" class="button is-small" data-test="witness-previous" disabled={*position == 0}
                onclick={emit(RunViewAction::StepWitness(false))}>
                <Icon icon={IconKind::Left} />{ texts::WITNESS_PREVIOUS }
            </button>
            <button type="button" class="button is-small" data-test="witness-next"
                disabled={position + 1 >= events.len()} onclick={emit(RunViewAction::StepWitness(true))}>
                { texts::WITNESS_NEXT }<Icon icon={IconKind::Right} />
            </button>
            <button type="button" class="button is-quiet is-small" onclick={emit(RunViewAction::CloseWitness)}>
                { texts::WITNESS_CLOSE }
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
