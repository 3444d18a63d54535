//! The verdict on a session with a load. While the load runs, the checks judge a copy of the run that ends ahead of the
//! clock. Ending the load is an action too, so links and undo keep that verdict. Only the largest worker has the checks.
//!
//! Architecture Invariant: a check says "Passed" only if it has judged the run on screen beyond the clock, and only if
//! some check has looked at the values.

use super::lookahead::{Judgement, JudgingPlan, Lookahead, wanted_end};
use crate::animator::Animator;
use crate::components::{Icon, IconKind, OutcomeLook, outcome_look, render_message};
use crate::hooks::{use_animator, use_job, use_session};
use crate::host::PageHost;
use crate::session::{LiveSession, SessionCommand};
use crate::strings::session::verdict as texts;
use crate::strings::task::results::SHOW;
use crate::strings::{common, with_cause};
use crate::supervisor::JobUpdate;
use std::cell::RefCell;
use std::rc::Rc;
use trace::{CheckReport, Outcome};
use worker_api::live::{LiveAction, LoadCheck, LoadSetup, LoadVerdict, Place, PlacedAction, SessionRecord};
use worker_api::{Request, Response};
use yew::prelude::*;

/// These checks look only at the types and fields of responses.
const FORMAL_CHECKS: [&str; 2] = ["stats", "format"];
const PENDING: OutcomeLook =
    OutcomeLook { icon: IconKind::Waiting, label: texts::PENDING, class: "is-pending", slug: "pending" };

/// How a verdict relates to the moment on screen.
#[derive(Clone, Copy, PartialEq)]
enum VerdictReach {
    Covering,
    /// The clock has passed the assumed end of the load.
    Overtaken,
    /// The viewer has changed the run since.
    Outdated,
}

#[derive(Properties, PartialEq)]
pub struct LoadVerdictPanelProps {
    pub session: Rc<LiveSession>,
    /// The field that chooses the workload.
    pub workload: Option<Html>,
}

#[component]
pub fn LoadVerdictPanel(LoadVerdictPanelProps { session, workload }: &LoadVerdictPanelProps) -> Html {
    use_session(session, false);
    let host = PageHost::current();
    let workload = workload.clone().filter(|_| host.has_tools());
    let record = session.state().run.record().clone();
    let has_load = load_of(&record).is_some();
    let is_running = record.load_end().is_none();
    // An embed doesn't make its readers download the checks until they ask for them.
    let is_due = has_load && !(is_running && host.is_embed());
    let follows_load = use_mut_ref(|| false);
    let Judging { lookahead, reach, retry } = use_judging(session, is_due, &follows_load);
    if !has_load && workload.is_none() {
        return Html::default();
    }
    let acted = Rc::clone(session);
    let end_load = Callback::from(move |_| {
        follows_load.replace(true);
        acted.send(SessionCommand::Act(vec![LiveAction::EndLoad]));
    });
    let button = (has_load && is_running).then(|| status_button(texts::END, end_load));
    // The previous verdict keeps its place until the next one is ready, so that the arena doesn't jump.
    let shown = lookahead.judgement.filter(|judged| load_of(&judged.plan.record) == load_of(&record));
    let current = shown.as_ref().filter(|_| reach != VerdictReach::Outdated);
    let note = match (has_load, is_due) {
        (false, _) => texts::INVITATION.to_owned(),
        (true, false) => texts::RUNNING.to_owned(),
        (true, true) => coverage_note(&record, current),
    };
    let obstacle = lookahead.obstacle.filter(|_| reach == VerdictReach::Overtaken);
    let content = match shown.as_ref().map(|judged| (&judged.verdict, &judged.plan)) {
        _ if !is_due => Html::default(),
        Some((Ok(LoadVerdict::Judged { checks, are_values_checked, .. }), plan)) => html! {
            <>
                <ul>{ for listed(checks, obstacle.is_none()).map(|check| check_row(session, check, plan, reach)) }</ul>
                if !are_values_checked { { status(texts::VALUES_UNCHECKED, None) } }
                if let Some(reason) = &obstacle { { status(&texts::no_later_verdict(reason), None) } }
            </>
        },
        Some((Ok(LoadVerdict::Unfinished(reason)), _)) => status(&texts::unfinished(reason), None),
        Some((Err(cause), _)) if current.is_some() => {
            status(&with_cause(texts::FAILED, cause), Some(status_button(common::RETRY, retry)))
        }
        _ => status(texts::CHECKING, None),
    };
    let is_busy = is_due && reach != VerdictReach::Covering && obstacle.is_none();
    html! {
        <div class="session-verdict" data-test="verdict">
            <div class="session-verdict-head">{ workload.clone() }{ status(&note, button) }</div>
            <div role="status" aria-busy={is_busy.to_string()}>{ content }</div>
        </div>
    }
}

fn load_of(record: &SessionRecord) -> Option<&LoadSetup> {
    record.start.cluster()?.load.as_ref()
}

/// Says which part of the run the verdict on this record covers.
fn coverage_note(record: &SessionRecord, judgement: Option<&Judgement>) -> String {
    let covered = judgement.and_then(|judged| match judged.verdict {
        Ok(LoadVerdict::Judged { ended_at, .. }) => Some(judged.plan.assumed_end.unwrap_or(ended_at)),
        Ok(LoadVerdict::Unfinished(_)) | Err(_) => None,
    });
    match (record.load_end(), covered) {
        (None, Some(end)) => texts::checked_up_to(end),
        (None, None) => texts::AHEAD.to_owned(),
        (Some(index), Some(end)) if index + 1 < record.actions.len() => texts::ended_at(end),
        (Some(_), _) => texts::ENDED.to_owned(),
    }
}

struct Judging {
    lookahead: Lookahead,
    reach: VerdictReach,
    retry: Callback<MouseEvent>,
}

/// If `follows_load` is set when the verdict on an ended load arrives, the session moves to that end.
#[hook]
fn use_judging(session: &Rc<LiveSession>, is_due: bool, follows_load: &Rc<RefCell<bool>>) -> Judging {
    let state = use_mut_ref(Lookahead::default);
    let update = use_force_update();
    let attempt = use_state(|| 0_u32);
    let wanted = |animator: &Animator| {
        wanted_end(animator.cursor().at, animator.is_playing().then(|| animator.slowdown()))
    };
    if !is_due {
        state.take();
    } else if session.state().is_settled() {
        // Until then, the clock may still show a moment of the previous run.
        state.borrow_mut().follow(session.state().run.record(), wanted(&session.animator));
    }
    let lookahead = state.borrow().clone();
    let planned_end = lookahead.plan.as_ref().and_then(|plan| plan.assumed_end);
    use_animator(&session.animator, move |animator| planned_end.is_some_and(|end| end <= wanted(animator)));
    let judged = lookahead.judgement.as_ref().map(|judged| &judged.plan);
    let judged_end = judged.and_then(|plan| plan.assumed_end);
    let is_overtaken = use_animator(&session.animator, move |animator| {
        judged_end.is_some_and(|end| end <= animator.cursor().at)
    });
    let is_judged = lookahead
        .judgement
        .as_ref()
        .is_some_and(|judged| matches!(judged.verdict, Ok(LoadVerdict::Judged { .. })));
    let reach = match judged {
        Some(plan) if plan.record != *session.state().run.record() => VerdictReach::Outdated,
        Some(_) if is_judged && is_overtaken => VerdictReach::Overtaken,
        Some(_) => VerdictReach::Covering,
        None => VerdictReach::Outdated,
    };
    let plan = lookahead.plan.clone();
    let request = plan.as_ref().map(|plan| Request::JudgeLoad(Box::new(plan.ended_record())));
    let key = plan.clone().map(|plan| (plan, *attempt));
    let session = Rc::clone(session);
    let follows_load = Rc::clone(follows_load);
    let accepting = Rc::clone(&state);
    let on_update = Callback::from(move |job| {
        let Some((plan, verdict)) = plan.clone().zip(verdict_of(job)) else { return };
        if plan.assumed_end.is_none()
            && follows_load.take()
            && let Ok(LoadVerdict::Judged { ended_at, .. }) = &verdict
        {
            session.send(SessionCommand::Seek(Place { at: *ended_at, offset: u32::MAX }));
        }
        accepting.borrow_mut().accept(Judgement { plan, verdict });
        update.force_update();
    });
    use_job(key, on_update, move || request);
    let retry = move |_| {
        state.borrow_mut().judgement = None;
        attempt.set(*attempt + 1);
    };
    Judging { lookahead, reach, retry: Callback::from(retry) }
}

fn verdict_of(update: JobUpdate) -> Option<Result<LoadVerdict, String>> {
    match update {
        JobUpdate::Response(response) => match *response {
            Response::LoadJudged(verdict) => Some(Ok(verdict)),
            _ => None,
        },
        JobUpdate::Slow => None,
        JobUpdate::Finished(outcome) => outcome.failure_cause().map(|cause| Err(cause.to_owned())),
    }
}

fn status_button(label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button is-small" {onclick}>{ label }</button> }
}

fn status(text: &str, button: Option<Html>) -> Html {
    html! {
        <div class="session-verdict-status">
            <p class="quiet">{ text }</p>
            { button }
        </div>
    }
}

/// Returns the checks that get a row. On a small screen only the first rows are in view, so the passes come last.
fn listed(checks: &[LoadCheck], can_pass: bool) -> impl Iterator<Item = &LoadCheck> {
    let has_judged_values = |LoadCheck { report, .. }: &LoadCheck| {
        !FORMAL_CHECKS.contains(&report.name.as_str()) && !matches!(report.outcome, Outcome::Unknown { .. })
    };
    let shows_passes = can_pass && checks.iter().any(has_judged_values);
    let passes = checks.iter().filter(move |check| shows_passes && check.report.outcome == Outcome::Pass);
    checks.iter().filter(|check| check.report.outcome != Outcome::Pass).chain(passes)
}

fn check_row(session: &Rc<LiveSession>, check: &LoadCheck, plan: &JudgingPlan, reach: VerdictReach) -> Html {
    let CheckReport { name, outcome, blind_spots } = &check.report;
    let is_pending = match reach {
        VerdictReach::Covering => false,
        VerdictReach::Overtaken => *outcome == Outcome::Pass,
        VerdictReach::Outdated => true,
    };
    let look = outcome_look(outcome);
    // The row keeps its shape while it waits.
    let class = classes!("check", look.class, is_pending.then_some(PENDING.class));
    let OutcomeLook { icon, label, slug, .. } = if is_pending { PENDING } else { look };
    let blind_spots = blind_spots.join(" ");
    let reason = match outcome {
        Outcome::Pass => (!blind_spots.is_empty()).then_some(&blind_spots),
        Outcome::Fail { reason, .. } | Outcome::Unknown { reason } => Some(reason),
    };
    let show = check.failed_at.filter(|_| !is_pending).map(|place| {
        let session = Rc::clone(session);
        let end = plan.end_action();
        Callback::from(move |_| show_failure(&session, place, end.clone()))
    });
    html! {
        <li {class} data-check={name.clone()} data-outcome={slug}>
            <span class="verdict"><Icon {icon} /><span>{ label }</span></span>
            <div class="check-text">
                <p class="check-description"><code role="none">{ name }</code>{ " " }{ &check.description }</p>
                if let Some(reason) = reason {
                    <p class="check-reason">
                        { render_message(reason) }{ " " }
                        if let Some(onclick) = show {
                            <button type="button" class="check-show" {onclick}>
                                { SHOW }<Icon icon={IconKind::Right} />
                            </button>
                        }
                    </p>
                }
            </div>
        </li>
    }
}

/// A failure that comes after the assumed end of the load happens only if the load really ends there.
fn show_failure(session: &LiveSession, place: Place, assumed_end: Option<PlacedAction>) {
    if let Some(end) = assumed_end.filter(|end| end.place <= place) {
        session.send(SessionCommand::Append(end));
    }
    session.send(SessionCommand::Seek(place));
}
