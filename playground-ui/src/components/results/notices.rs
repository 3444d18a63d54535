//! The notices above the results, which apply to the whole run: it ended early, raised an
//! exception or solved the task.

use super::ResultsProps;
use super::diagnostics::Diagnostics;
use super::node_programs::SwappedPrograms;
use super::passed::passed_notice;
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::notice::{BugReport, Notice, NoticeLevel};
use crate::state::{LeadingException, OutputLine, RunConfig, RunStatus, TaskAction};
use crate::strings::common;
use crate::strings::failures::{DEBUG_STEP, invariant};
use crate::strings::task::{node_programs, outcomes, results as texts};
use crate::supervisor::JobOutcome;
use trace::Origin;
use yew::prelude::*;

#[component]
pub fn RunNotices(props: &ResultsProps) -> Html {
    let runs = &props.runs;
    let passed = matches!(runs.status, RunStatus::Finished { outcome: JobOutcome::Completed, passed: true });
    let is_unassisted = runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
    html! {
        <>
            if let RunStatus::Finished { outcome, .. } = &runs.status {
                <OutcomeNotice key="outcome" is_told=true outcome={outcome.clone()}
                    seed={runs.config.as_ref().map_or(0, |config| config.seed)} />
            }
            { exception_notice(props).unwrap_or_default() }
            { unchecked_notice(props).filter(|_| passed).unwrap_or_default() }
            if passed && !is_unassisted {
                <Notice key="assisted" level={NoticeLevel::Info}
                    title={assisted_pass_message(runs.config.as_ref())} test_id="assisted-pass" is_told=true />
            }
            <SwappedPrograms ..props.clone() />
            if passed && is_unassisted {
                { passed_notice(props) }
            }
            { held_notice(props).filter(|_| passed).unwrap_or_default() }
            if let Some(first) = runs.load_errors.first() {
                <Notice key="load-error" level={NoticeLevel::Error} title={load_error_title(first.origin)}
                    test_id="load-failed" is_told=true>
                    <Diagnostics list={runs.load_errors.clone()} editor={props.editor.clone()} on_frame={props.on_frame()} />
                </Notice>
            }
        </>
    }
}

/// An exception comes first, because the failed checks are usually its consequences.
fn exception_notice(props: &ResultsProps) -> Option<Html> {
    let report = props.runs.run_with_exception()?;
    let LeadingException { error: exception, event } = report.exception()?;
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
    Some(html! {
        <div key="exception" class="notice is-error" data-test="exception">
            <Diagnostics list={vec![exception.clone()]} editor={props.editor.clone()} on_frame={props.on_frame()} />
            { moment }
        </div>
    })
}

/// A scenario that passes is folded, so without this the learner would think that the invariants hold.
fn unchecked_notice(props: &ResultsProps) -> Option<Html> {
    let note = props.runs.unchecked_invariant()?;
    Some(html! {
        <div key="unchecked" class="notice is-warning" data-test="unchecked-invariant">
            <Diagnostics list={vec![note.clone()]} editor={props.editor.clone()} on_frame={props.on_frame()} />
        </div>
    })
}

fn held_notice(props: &ResultsProps) -> Option<Html> {
    let names = Some(props.runs.held_invariants()).filter(|names| !names.is_empty())?;
    Some(html! { <p key="held" class="notice" data-test="held-invariants">{ invariant::held(&names) }</p> })
}

/// Explains why a run that passed did not solve the task.
pub fn assisted_pass_message(config: Option<&RunConfig>) -> &'static str {
    let uses_reference = config.is_some_and(|config| !config.reference.is_empty());
    if uses_reference { node_programs::PASSED_WITH_REFERENCE } else { node_programs::PASSED_WITH_MODULES }
}

pub const fn load_error_title(origin: Origin) -> &'static str {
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
    /// The verdict says the same.
    #[prop_or_default]
    pub is_told: bool,
}

/// Explains why a run ended early. Renders nothing for a normal completion.
#[component]
pub fn OutcomeNotice(props: &OutcomeNoticeProps) -> Html {
    let Some(EarlyEnd { level, title, advice }) = early_end(&props.outcome) else { return Html::default() };
    html! {
        <Notice {level} {title} test_id="ending" is_told={props.is_told}>
            <p>{ advice }</p>
            if let JobOutcome::InternalError(message) = &props.outcome {
                <BugReport cause={outcomes::bug_details(message, props.seed)} />
            }
            if props.outcome == JobOutcome::Outdated {
                <button type="button" class="button is-small" onclick={|_| crate::address::reload()}>{ common::RELOAD }</button>
            }
        </Notice>
    }
}

pub struct EarlyEnd {
    pub level: NoticeLevel,
    pub title: String,
    pub advice: String,
}

pub fn early_end(outcome: &JobOutcome) -> Option<EarlyEnd> {
    let owned = |(title, advice): (&str, &str)| (title.to_owned(), advice.to_owned());
    let (level, (title, advice)) = match outcome {
        JobOutcome::Completed => return None,
        JobOutcome::Cancelled => (NoticeLevel::Info, owned(outcomes::STOPPED)),
        JobOutcome::TimedOut => (NoticeLevel::Error, owned(outcomes::TIMED_OUT)),
        JobOutcome::OutOfMemory => (NoticeLevel::Error, owned(outcomes::OUT_OF_MEMORY)),
        JobOutcome::StackOverflow => (NoticeLevel::Error, owned(outcomes::STACK_OVERFLOW)),
        JobOutcome::Outdated => (NoticeLevel::Warning, owned(outcomes::OUTDATED)),
        JobOutcome::LoadFailed(reason) => {
            (NoticeLevel::Error, (outcomes::LOAD_FAILED.to_owned(), outcomes::load_advice(reason)))
        }
        JobOutcome::InternalError(_) => (NoticeLevel::Error, owned(outcomes::BUG)),
    };
    Some(EarlyEnd { level, title, advice })
}
