//! The notices above the results, which apply to the whole run: it is slow, ended early, raised an
//! exception or solved the task.

use super::ResultsProps;
use super::diagnostics::Diagnostics;
use super::earlier_code::earlier_fault;
use super::node_programs::SwappedPrograms;
use super::passed::passed_notice;
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::notice::{BugReport, Notice, NoticeLevel};
use crate::components::failures::SimilarMistakes;
use crate::state::{OutputLine, RunConfig, RunStatus, TaskAction};
use crate::strings::common;
use crate::strings::failures::{DEBUG_STEP, invariant};
use crate::strings::task::{node_programs, outcomes, results as texts, run};
use crate::supervisor::JobOutcome;
use trace::Origin;
use worker_api::Submission;
use yew::prelude::*;

#[component]
pub fn RunNotices(props: &ResultsProps) -> Html {
    let runs = &props.runs;
    let passed = matches!(runs.status, RunStatus::Finished { outcome: JobOutcome::Completed, passed: true });
    let is_unassisted = runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
    html! {
        <>
            if runs.is_slow {
                { slow_notice(props) }
            }
            if let RunStatus::Finished { outcome, .. } = &runs.status {
                <OutcomeNotice key="outcome" outcome={outcome.clone()}
                    seed={runs.config.as_ref().map_or(0, |config| config.seed)} />
            }
            { earlier_fault(props).unwrap_or_default() }
            { exception_notice(props).unwrap_or_default() }
            { unchecked_notice(props).filter(|_| passed).unwrap_or_default() }
            // Other failures have a story, which tells the mistake.
            if props.stage.is_none() && (runs.run_with_exception().is_some() || props.task.submission != Submission::Node) {
                <SimilarMistakes key="similar-mistakes" task={&props.task} runs={runs.clone()} />
            }
            if passed && !is_unassisted {
                <Notice key="assisted" level={NoticeLevel::Info}
                    title={assisted_pass_message(runs.config.as_ref())} test_id="assisted-pass" />
            }
            <SwappedPrograms ..props.clone() />
            if passed && is_unassisted {
                { passed_notice(props) }
            }
            { held_notice(props).filter(|_| passed).unwrap_or_default() }
            if let Some(first) = runs.load_errors.first() {
                <Notice key="load-error" level={NoticeLevel::Error} title={load_error_title(first.origin)}
                    test_id="load-failed">
                    <Diagnostics list={runs.load_errors.clone()} editor={props.editor.clone()} on_frame={props.on_frame()} />
                </Notice>
            }
        </>
    }
}

fn slow_notice(props: &ResultsProps) -> Html {
    let on_stop = props.on_stop.reform(|_: MouseEvent| ());
    let on_keep_waiting = props.on_action.reform(|_: MouseEvent| TaskAction::KeepWaiting);
    html! {
        <Notice key="slow" level={NoticeLevel::Warning} title={run::SLOW} test_id="slow-notice">
            <p class="notice-buttons">
                <button type="button" class="button is-small" onclick={on_stop}>{ run::STOP }</button>
                <button type="button" class="button is-small" onclick={on_keep_waiting}>{ run::WAIT }</button>
            </p>
        </Notice>
    }
}

/// An exception comes first, because the failed checks are usually its consequences.
fn exception_notice(props: &ResultsProps) -> Option<Html> {
    let report = props.runs.run_with_exception()?;
    let (exception, event) = report.exception()?;
    let has_lines = report.config().is_some_and(|config| !config.is_external());
    let moment = event.and_then(|event| OutputLine::of(report, event)).map(|line| {
        let action = TaskAction::DebugEvent(report.clone(), line.event);
        html! {
            <p class="exception-moment">
                { texts::raised(line.process, line.at, &report.title) }{ " " }
                <button type="button" class="check-show" onclick={props.on_show.reform(move |_| action.clone())}>
                    { if has_lines { DEBUG_STEP } else { texts::SHOW } }<Icon icon={IconKind::Right} />
                </button>
            </p>
        }
    });
    let is_shown = props.selected.as_ref() == Some(&report.scenario);
    Some(html! {
        <div key="exception" class={classes!("notice", "is-error", is_shown.then_some("is-shown-exception"))} role="alert" data-test="exception">
            <Diagnostics list={vec![exception.clone()]} editor={props.editor.clone()} on_frame={props.on_frame()} />
            { moment }
        </div>
    })
}

/// A scenario that passes is folded, so without this the learner would think that the invariants hold.
fn unchecked_notice(props: &ResultsProps) -> Option<Html> {
    let note = props.runs.unchecked_invariant()?;
    Some(html! {
        <div key="unchecked" class="notice is-warning" role="status" data-test="unchecked-invariant">
            <Diagnostics list={vec![note.clone()]} editor={props.editor.clone()} on_frame={props.on_frame()} />
        </div>
    })
}

fn held_notice(props: &ResultsProps) -> Option<Html> {
    let names = Some(props.runs.held_invariants()).filter(|names| !names.is_empty())?;
    Some(html! { <p key="held" class="notice" data-test="held-invariants">{ invariant::held(&names) }</p> })
}

/// Explains why a run that passed did not solve the task.
fn assisted_pass_message(config: Option<&RunConfig>) -> &'static str {
    let uses_reference = config.is_some_and(|config| !config.reference.is_empty());
    if uses_reference { node_programs::PASSED_WITH_REFERENCE } else { node_programs::PASSED_WITH_MODULES }
}

const fn load_error_title(origin: Origin) -> &'static str {
    match origin {
        Origin::Program => texts::PROGRAM_ERROR,
        Origin::Scenario => texts::SCENARIO_ERROR,
        Origin::Playground => texts::INTERNAL_ERROR,
    }
}

#[derive(Properties, PartialEq)]
pub struct OutcomeNoticeProps {
    pub outcome: JobOutcome,
    pub seed: u64,
}

/// Explains why a run ended early. Renders nothing for a normal completion.
#[component]
pub fn OutcomeNotice(props: &OutcomeNoticeProps) -> Html {
    let owned = |(title, advice): (&str, &str)| (title.to_owned(), advice.to_owned());
    let (level, (title, advice)) = match &props.outcome {
        JobOutcome::Completed => return Html::default(),
        JobOutcome::Cancelled => (NoticeLevel::Info, owned(outcomes::STOPPED)),
        JobOutcome::TimedOut => (NoticeLevel::Error, owned(outcomes::TIMED_OUT)),
        JobOutcome::OutOfMemory => (NoticeLevel::Error, owned(outcomes::OUT_OF_MEMORY)),
        JobOutcome::StackOverflow => (NoticeLevel::Error, owned(outcomes::STACK_OVERFLOW)),
        JobOutcome::Outdated => (NoticeLevel::Warning, owned(outcomes::OUTDATED)),
        JobOutcome::LoadFailed(reason) => (NoticeLevel::Error, outcomes::load_failed(reason)),
        JobOutcome::InternalError(_) => (NoticeLevel::Error, owned(outcomes::BUG)),
    };
    html! {
        <Notice {level} {title} test_id="ending">
            <p>{ advice }</p>
            if let JobOutcome::InternalError(message) = &props.outcome {
                <BugReport cause={outcomes::bug_details(message, props.seed)} />
            }
            if props.outcome == JobOutcome::Outdated {
                <button type="button" class="button is-small" onclick={|_| crate::view::reload()}>{ common::RELOAD }</button>
            }
        </Notice>
    }
}
