//! The verdict on a session with a load. While the load runs, the checks judge the run as if it ended soon after the
//! viewer's last action. Ending it is an action too, so links and undo keep that verdict. Only the largest worker has
//! the checks.

use crate::components::{Icon, IconKind, OutcomeLook, outcome_look, render_message};
use crate::hooks::{use_job, use_session};
use crate::session::{LiveSession, SessionCommand};
use crate::strings::session::verdict as texts;
use crate::strings::task::results::SHOW;
use crate::strings::{common, with_cause};
use crate::supervisor::JobUpdate;
use crate::view::PageView;
use std::cell::RefCell;
use std::rc::Rc;
use trace::{CheckReport, Outcome, Time};
use worker_api::live::{LiveAction, LoadCheck, LoadSetup, LoadVerdict, Place, PlacedAction, SessionRecord};
use worker_api::{Request, Response};
use yew::prelude::*;

/// The viewer's last action has this long to take effect before the assumed end of the load heals it.
const LAST_ACTION_LASTS: Time = Time::from_ms(1_000);

/// A record that was sent to the worker, with its verdict, or with the cause of the worker's failure.
#[derive(Clone)]
struct Judgement {
    record: SessionRecord,
    verdict: Result<LoadVerdict, String>,
}

#[derive(Properties, PartialEq)]
pub struct LoadVerdictPanelProps {
    pub session: Rc<LiveSession>,
    /// The field that chooses the workload.
    pub workload: Option<Html>,
    pub view: PageView,
}

#[component]
pub fn LoadVerdictPanel(LoadVerdictPanelProps { session, workload, view }: &LoadVerdictPanelProps) -> Html {
    use_session(session, false);
    let mut record = session.state().run.record().clone();
    let has_load = load_of(&record).is_some();
    let is_running = record.load_end().is_none();
    record.actions.extend(assumed_end(&record));
    // An embed doesn't make its readers download the checks until they ask for them.
    let is_due = has_load && !(is_running && view.is_embed());
    let follows_load = use_mut_ref(|| false);
    let Judging { latest: judgement, retry } =
        use_judging(session, is_due.then(|| record.clone()), &follows_load);
    let acted = Rc::clone(session);
    let end_load = Callback::from(move |_| {
        follows_load.replace(true);
        acted.send(SessionCommand::Act(vec![LiveAction::EndLoad]));
    });
    let is_current = judgement.as_ref().is_some_and(|judged| judged.record == record);
    let (note, button) = match (has_load, is_running) {
        (false, _) if workload.is_none() => return Html::default(),
        (false, _) => (texts::INVITATION, None),
        (true, true) => {
            (if is_due { texts::ASSUMED } else { texts::RUNNING }, Some(status_button(texts::END, end_load)))
        }
        (true, false) => (texts::ENDED, None),
    };
    // The previous verdict keeps its place until the next one is ready, so that the arena doesn't jump.
    let shown = judgement.filter(|judged| is_current || load_of(&judged.record) == load_of(&record));
    let content = match shown.map(|judged| judged.verdict) {
        _ if !is_due => Html::default(),
        Some(Ok(verdict)) => render_verdict(session, &verdict, is_current),
        Some(Err(cause)) if is_current => {
            status(&with_cause(texts::FAILED, &cause), Some(status_button(common::RETRY, retry)))
        }
        _ => status(texts::CHECKING, None),
    };
    html! {
        <div class="session-verdict" data-test="verdict">
            <div class="session-verdict-head">{ workload.clone() }{ status(note, button) }</div>
            <div role="status" aria-busy={(is_due && !is_current).to_string()}>{ content }</div>
        </div>
    }
}

fn load_of(record: &SessionRecord) -> Option<&LoadSetup> {
    record.start.cluster()?.load.as_ref()
}

/// Returns the action that would end a load that is still running.
fn assumed_end(record: &SessionRecord) -> Option<PlacedAction> {
    let at = record.actions.last().map_or(Time::ZERO, |last| last.place.at + LAST_ACTION_LASTS);
    let end = PlacedAction { place: Place { at, offset: 0 }, action: LiveAction::EndLoad };
    record.load_end().is_none().then_some(end)
}

struct Judging {
    latest: Option<Judgement>,
    retry: Callback<MouseEvent>,
}

/// If `follows_load` is set when a verdict arrives, the session moves to the end of the load.
#[hook]
fn use_judging(
    session: &Rc<LiveSession>,
    record: Option<SessionRecord>,
    follows_load: &Rc<RefCell<bool>>,
) -> Judging {
    let judgement = use_state(|| None::<Judgement>);
    let attempt = use_state(|| 0_u32);
    let setter = judgement.setter();
    let judged = record.clone();
    let is_ended = session.state().run.record().load_end().is_some();
    let session = Rc::clone(session);
    let follows_load = Rc::clone(follows_load);
    let on_update = Callback::from(move |update| {
        let verdict = match update {
            JobUpdate::Response(response) => match *response {
                Response::LoadJudged(verdict) => Ok(verdict),
                _ => return,
            },
            JobUpdate::Slow => return,
            JobUpdate::Finished(outcome) => match outcome.failure_cause() {
                Some(cause) => Err(cause.to_owned()),
                None => return,
            },
        };
        if let (true, Ok(LoadVerdict::Judged { ended_at, .. })) = (follows_load.take(), &verdict) {
            session.send(SessionCommand::Seek(Place { at: *ended_at, offset: u32::MAX }));
        }
        setter.set(judged.clone().map(|record| Judgement { record, verdict }));
    });
    // The viewer may end the load just where it was assumed to end, and the session must follow it then too.
    let key = record.clone().map(|record| (record, is_ended, *attempt));
    use_job(key, on_update, move || Some(Request::JudgeLoad(Box::new(record?))));
    let latest = (*judgement).clone();
    let retry = move |_| {
        judgement.set(None);
        attempt.set(*attempt + 1);
    };
    Judging { latest, retry: Callback::from(retry) }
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

fn render_verdict(session: &Rc<LiveSession>, verdict: &LoadVerdict, is_current: bool) -> Html {
    match verdict {
        LoadVerdict::Unfinished(reason) => status(&texts::unfinished(reason), None),
        LoadVerdict::Judged { checks, are_values_checked, .. } => {
            // On a small screen only the first rows are in view.
            let mut checks: Vec<&LoadCheck> = checks.iter().collect();
            checks.sort_by_key(|check| check.report.outcome == Outcome::Pass);
            html! {
                <>
                    <ul>{ for checks.into_iter().map(|check| check_row(session, check, is_current)) }</ul>
                    if !are_values_checked { { status(texts::VALUES_UNCHECKED, None) } }
                </>
            }
        }
    }
}

fn check_row(session: &Rc<LiveSession>, check: &LoadCheck, is_current: bool) -> Html {
    let CheckReport { name, outcome, blind_spots } = &check.report;
    let OutcomeLook { icon, label, class, slug } = outcome_look(outcome);
    let blind_spots = blind_spots.join(" ");
    let reason = match outcome {
        Outcome::Pass => (!blind_spots.is_empty()).then_some(&blind_spots),
        Outcome::Fail { reason, .. } | Outcome::Unknown { reason } => Some(reason),
    };
    let show = check.failed_at.filter(|_| is_current).map(|place| {
        let session = Rc::clone(session);
        Callback::from(move |_| show_failure(&session, place))
    });
    html! {
        <li class={classes!("check", class)} data-check={name.clone()} data-outcome={slug}>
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
fn show_failure(session: &LiveSession, place: Place) {
    let end = assumed_end(session.state().run.record());
    if let Some(end) = end.filter(|end| end.place <= place) {
        session.send(SessionCommand::Append(end));
    }
    session.send(SessionCommand::Seek(place));
}
