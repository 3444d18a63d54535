//! Draws the data of the learner's nodes beside a failure: their messages, their calls and their variables, handler by
//! handler. A worker chooses the rows.

use crate::components::{EvidenceProps, load_failure, render_code_spans};
use crate::hooks::{FetchState, use_load, use_player};
use crate::pages::asking::ask;
use crate::services::use_services;
use crate::state::{RunViewAction, SharedReport};
use crate::strings::evidence as texts;
use std::rc::Rc;
use trace::Outcome;
use worker_api::debug::{DebugAnswer, DebugQuery, DebugRequest, EvidenceRow, EvidenceRowKind, RepeatedRun};
use worker_api::{Request, Response};
use yew::prelude::*;

#[component]
pub fn FailureEvidence(props: &EvidenceProps) -> Html {
    let (rows, retry) = use_rows(props);
    let passed = use_player(&props.player, |player| player.cursor().events);
    let content = match &rows {
        _ if props.is_taken_over => html! { <p>{ texts::TAKEN_OVER }</p> },
        FetchState::Loading => html! { <p data-test="evidence-pending">{ texts::READING }</p> },
        FetchState::Ready(rows) if rows.is_empty() => html! { <p>{ texts::NOTHING }</p> },
        FetchState::Ready(rows) => {
            let steps = rows.chunk_by(|one, other| one.event == other.event);
            html! { <div class="evidence-steps"><ol>{ for steps.map(|rows| step(props, rows, passed)) }</ol></div> }
        }
        FetchState::Failed(reason) => load_failure(texts::UNREAD, reason, &retry),
        FetchState::NotFound => unreachable!("a worker either answers or fails"),
    };
    html! { <><h3>{ texts::TITLE }</h3>{ content }</> }
}

#[hook]
fn use_rows(props: &EvidenceProps) -> (FetchState<Vec<EvidenceRow>>, Callback<()>) {
    let services = use_services();
    let EvidenceProps { report, source, opened_check, opening, .. } = props.clone();
    use_load(format!("{opening} {opened_check:?}"), move |_| {
        let failure = shown_failure(&report, opened_check.as_deref());
        let request = DebugRequest {
            run: RepeatedRun::planned(source.program.clone(), source.plan.clone()),
            events: failure.moment(&report.trace).map_or(0, |moment| u64::from(moment.0) + 1),
            query: DebugQuery::Evidence(failure),
        };
        let services = services.clone();
        async move {
            let response = ask(&services, &Request::Debug(Box::new(request))).await?;
            let Response::Debugged(DebugAnswer::Evidence(rows)) = response else {
                unreachable!("the answer fits its query")
            };
            Ok(Rc::new(rows))
        }
    })
}

/// Returns the failure at which the run stops: the check that the learner has opened, an exception, or the first check.
fn shown_failure(report: &SharedReport, opened: Option<&str>) -> Outcome {
    let checks = report.checks_with_invariant();
    let opened = checks.into_iter().find(|check| Some(check.name.as_str()) == opened);
    let exception = || {
        let (error, event) = report.exception()?;
        Some(Outcome::fail(vec![event?], error.message.clone()))
    };
    let first = || Some(report.first_failure()?.outcome);
    opened.map(|check| check.outcome).or_else(exception).or_else(first).expect("the run has failed")
}

/// `passed` is the number of events that the clock has passed.
fn step(props: &EvidenceProps, rows: &[EvidenceRow], passed: usize) -> Html {
    let EvidenceRow { event, process, .. } = rows[0];
    let trace = &props.report.trace;
    let at = trace.time_of(event).unwrap_or_default();
    let onclick = props.on_action.reform(move |_| RunViewAction::Select(event));
    html! {
        <li class={classes!("evidence-step", (event.index() < passed).then_some("is-past"))}>
            <button type="button" title={texts::GO_THERE} {onclick}>
                <span>{ texts::time(at.as_ms()) }</span>{ " " }<b>{ trace.process_name(process) }</b>
            </button>
            <ul>{ for rows.iter().map(row) }</ul>
        </li>
    }
}

fn row(EvidenceRow { kind, label, old, value, is_wrong, .. }: &EvidenceRow) -> Html {
    let (class, label) = match kind {
        EvidenceRowKind::Received => ("is-message", texts::from(label)),
        EvidenceRowKind::Sent => ("is-message is-sent", texts::to(label)),
        EvidenceRowKind::Lost => ("is-message is-lost", texts::lost(label)),
        EvidenceRowKind::Call => ("is-call", label.clone()),
        EvidenceRowKind::Statement => ("is-statement", label.clone()),
        EvidenceRowKind::Read => ("is-read", label.clone()),
        EvidenceRowKind::Change => ("is-change", label.clone()),
        EvidenceRowKind::Event => ("is-event", label.clone()),
    };
    let is_change = *kind == EvidenceRowKind::Change;
    let value = if is_change && value.is_empty() { texts::REMOVED } else { value };
    // Only an event's value is a sentence. A backtick in any other value is the learner's data.
    let shown = if *kind == EvidenceRowKind::Event { render_code_spans(value) } else { Html::from(value) };
    html! {
        <li class={classes!(class, is_wrong.then_some("is-wrong"))}>
            <span>{ label }</span>{ " " }
            if !old.is_empty() { <samp class="evidence-old">{ old }</samp>{ " " } }
            if is_change { <span role="img" aria-label={texts::BECOMES}>{ "→" }</span>{ " " } }
            if !value.is_empty() { <samp>{ shown }</samp> }
            if *is_wrong { <span class="evidence-cross" role="img" aria-label={texts::WRONG}>{ "×" }</span> }
        </li>
    }
}
