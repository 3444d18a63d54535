//! Draws the data of the learner's nodes beside a failure: their messages, their calls and their variables, handler by
//! handler. A worker chooses the rows. The same answer tells a nudge which function to name.

use super::controller::TaskController;
use crate::components::{EvidenceProps, load_failure, render_code_spans};
use crate::hooks::{FetchState, Fetched, use_animator, use_load};
use crate::pages::asking::ask_worker;
use crate::services::use_services;
use crate::session::RunSource;
use crate::state::{LeadingException, SharedReport};
use crate::strings::evidence as texts;
use std::rc::Rc;
use trace::{CheckReport, Outcome, UNCAUGHT_ERROR};
use worker_api::debug::{
    DebugAnswer, DebugQuery, DebugRequest, EvidenceRow, EvidenceRowKind, RepeatedRun, RunEvidence,
};
use worker_api::{Request, Response};
use yew::prelude::*;

#[component]
pub fn FailureEvidence(props: &EvidenceProps) -> Html {
    let Fetched { state: evidence, retry } =
        use_evidence(props.report.clone(), props.source.clone(), props.opening, props.opened_check.clone());
    let passed = use_animator(&props.animator, |animator| animator.cursor().events);
    let content = match &evidence {
        _ if props.is_taken_over => html! { <p>{ texts::TAKEN_OVER }</p> },
        FetchState::Loading => html! { <p data-test="evidence-pending">{ texts::READING }</p> },
        FetchState::Ready(evidence) if evidence.rows.is_empty() => html! { <p>{ texts::NOTHING }</p> },
        FetchState::Ready(evidence) => {
            let steps = evidence.rows.chunk_by(|one, other| one.event == other.event);
            html! {
                <div class="evidence-steps" tabindex="0" role="group" aria-label={texts::TITLE}>
                    <ol>{ for steps.map(|rows| step(props, rows, passed)) }</ol>
                </div>
            }
        }
        FetchState::Failed(reason) => load_failure(texts::UNREAD, reason, &retry),
        FetchState::NotFound => unreachable!("a worker either answers or fails"),
    };
    html! { <><h3>{ texts::TITLE }</h3>{ content }</> }
}

#[derive(Properties, PartialEq)]
pub struct NudgeProofProps {
    /// It must show a run that has failed.
    pub controller: TaskController,
}

/// Asks by itself, because a phone may not show the rows. The hint doesn't wait for it, and the rows report its errors.
#[component]
pub fn NudgeProof(NudgeProofProps { controller }: &NudgeProofProps) -> Html {
    let view = &controller.state.run_view;
    let (report, source) = view.judged.clone().zip(controller.source.clone()).expect("a run is shown");
    let opened_check = view.witness.as_ref().map(|witness| witness.check.clone());
    let evidence = use_evidence(report, source, view.openings, opened_check).state;
    let FetchState::Ready(evidence) = evidence else { return Html::default() };
    html! { if let Some(proof) = &evidence.proof { <p data-test="nudge-proof">{ render_code_spans(proof) }</p> } }
}

#[hook]
fn use_evidence(
    report: SharedReport,
    source: Rc<RunSource>,
    opening: u32,
    opened_check: Option<String>,
) -> Fetched<RunEvidence> {
    let services = use_services();
    let key = format!("{opening} {opened_check:?}");
    // The experiment can take many seconds. It has a worker of its own, so that the next Run doesn't wait for it.
    let worker = use_memo(key.clone(), |_| services.supervisor.sibling());
    let closing = Rc::clone(&worker);
    use_effect_with(key.clone(), move |_| move || closing.close());
    use_load(key, move |_| {
        let CheckReport { name: check, outcome: failure, .. } =
            shown_failure(&report, opened_check.as_deref());
        let request = DebugRequest {
            run: RepeatedRun::planned(source.program.clone(), source.plan.clone()),
            events: failure.moment(&report.trace).map_or(0, |moment| u64::from(moment.0) + 1),
            query: DebugQuery::Evidence { check, failure, solution: source.solution.clone() },
        };
        let worker = Rc::clone(&worker);
        async move {
            let response = ask_worker(&worker, &Request::Debug(Box::new(request))).await?;
            let Response::Debugged(DebugAnswer::Evidence(evidence)) = response else {
                unreachable!("the answer fits its query")
            };
            Ok(Rc::new(evidence))
        }
    })
}

/// Returns the failure at which the run stops: the check that the learner has opened, an exception, or the first check.
fn shown_failure(report: &SharedReport, opened: Option<&str>) -> CheckReport {
    let checks = report.checks_with_invariant();
    let opened = checks.into_iter().find(|check| Some(check.name.as_str()) == opened);
    let exception = || {
        let LeadingException { error, event } = report.exception()?;
        Some(CheckReport::new(UNCAUGHT_ERROR, Outcome::fail(vec![event?], error.message.clone())))
    };
    opened.or_else(exception).or_else(|| report.first_failure()).expect("the run has failed")
}

/// `passed` is the number of events that the clock has passed.
fn step(props: &EvidenceProps, rows: &[EvidenceRow], passed: usize) -> Html {
    let EvidenceRow { event, process, .. } = rows[0];
    let trace = &props.report.trace;
    let at = trace.time_of(event).unwrap_or_default();
    html! {
        <li class={classes!("evidence-step", (event.index() < passed).then_some("is-past"))}>
            <p>{ texts::time(at.as_ms()) }{ " " }<b>{ trace.process_name(process) }</b></p>
            <ul>{ for rows.iter().map(row) }</ul>
        </li>
    }
}

fn row(EvidenceRow { kind, label, old, value, is_wrong, stands_out, .. }: &EvidenceRow) -> Html {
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
        <li class={classes!(class, is_wrong.then_some("is-wrong"), stands_out.then_some("is-main"))}>
            <span>{ label }</span>{ " " }
            if !old.is_empty() { <samp class="evidence-old">{ old }</samp>{ " " } }
            if is_change { <span role="img" aria-label={texts::BECOMES}>{ "→" }</span>{ " " } }
            if !value.is_empty() { <samp>{ shown }</samp> }
            if *is_wrong { <span class="evidence-cross" role="img" aria-label={texts::WRONG}>{ "×" }</span> }
        </li>
    }
}
