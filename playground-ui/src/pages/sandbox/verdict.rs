//! The verdict on a session with a load. The viewer ends the load with an action, so links and undo keep the verdict,
//! and another program is judged at once. Only the largest worker has the checks.

use crate::components::{Icon, IconKind, SessionProps, outcome_look};
use crate::hooks::use_session;
use crate::services::AppServices;
use crate::session::{LiveSession, SessionCommand};
use crate::strings::common;
use crate::strings::session::verdict as texts;
use crate::strings::task::results::SHOW;
use crate::supervisor::{JobOutcome, JobUpdate};
use protocol::live::{LiveAction, LoadCheck, LoadVerdict, Place, SessionRecord};
use protocol::{Request, Response};
use std::rc::Rc;
use trace::{CheckReport, Outcome};
use yew::prelude::*;

/// A record that was sent to the worker, with its verdict, or with `None` if the worker failed.
type Judgement = (SessionRecord, Option<LoadVerdict>);

#[component]
pub fn LoadVerdictPanel(SessionProps { session }: &SessionProps) -> Html {
    use_session(session, false);
    let record = session.state().run.record().clone();
    let (judgement, follows_load) = (use_state(|| None::<Judgement>), use_mut_ref(|| false));
    let current = judgement.as_ref().filter(|(judged, _)| *judged == record).map(|(_, verdict)| verdict);
    let is_ended = record.load_end().is_some();
    let (setter, viewed, follows) = (judgement.setter(), Rc::clone(session), Rc::clone(&follows_load));
    let on_judged = Callback::from(move |judgement: Judgement| {
        if let (true, Some(LoadVerdict::Judged { ended_at, .. })) = (follows.take(), &judgement.1) {
            viewed.send(SessionCommand::Seek(Place { at: *ended_at, offset: u32::MAX }));
        }
        setter.set(Some(judgement));
    });
    use_judging((is_ended && current.is_none()).then(|| record.clone()), on_judged);
    let (acted, setter) = (Rc::clone(session), judgement.setter());
    let end_load = Callback::from(move |_| {
        follows_load.replace(true);
        acted.send(SessionCommand::Act(vec![LiveAction::EndLoad]));
    });
    let content = match current {
        _ if record.setup.load.is_none() => return Html::default(),
        _ if !is_ended => status(texts::RUNNING, Some((texts::END, end_load))),
        None => status(texts::CHECKING, None),
        Some(None) => status(texts::FAILED, Some((common::RETRY, Callback::from(move |_| setter.set(None))))),
        Some(Some(verdict)) => render_verdict(session, verdict),
    };
    html! { <div class="session-verdict" role="status" data-test="verdict">{ content }</div> }
}

#[hook]
fn use_judging(record: Option<SessionRecord>, on_judged: Callback<Judgement>) {
    let supervisor = use_context::<AppServices>().map(|services| services.supervisor);
    use_effect_with(record, move |record| {
        let job = supervisor.zip(record.clone()).map(|(supervisor, record)| {
            let request = Request::JudgeLoad(Box::new(record.clone()));
            let on_update = Callback::from(move |update| match update {
                JobUpdate::Response(response) => {
                    if let Response::LoadJudged(verdict) = *response {
                        on_judged.emit((record.clone(), Some(verdict)));
                    }
                }
                JobUpdate::Slow | JobUpdate::Finished(JobOutcome::Completed | JobOutcome::Cancelled) => {}
                JobUpdate::Finished(_) => on_judged.emit((record.clone(), None)),
            });
            (supervisor.submit(&request, on_update), supervisor)
        });
        move || job.into_iter().for_each(|(job, supervisor)| supervisor.cancel(job))
    });
}

fn status(text: &str, button: Option<(&'static str, Callback<MouseEvent>)>) -> Html {
    html! {
        <div class="session-verdict-status">
            <p class="quiet">{ text }</p>
            if let Some((label, onclick)) = button {
                <button type="button" class="button is-small" {onclick}>{ label }</button>
            }
        </div>
    }
}

fn render_verdict(session: &Rc<LiveSession>, verdict: &LoadVerdict) -> Html {
    match verdict {
        LoadVerdict::Unfinished(reason) => status(&texts::unfinished(reason), None),
        LoadVerdict::Judged { checks, are_values_checked, .. } => html! {
            <>
                <ul>{ for checks.iter().map(|check| check_row(session, check)) }</ul>
                if !are_values_checked { { status(texts::VALUES_UNCHECKED, None) } }
            </>
        },
    }
}

fn check_row(session: &Rc<LiveSession>, check: &LoadCheck) -> Html {
    let CheckReport { name, outcome, blind_spots } = &check.report;
    let (icon, label, class, slug) = outcome_look(outcome);
    let blind_spots = blind_spots.join(" ");
    let reason = match outcome {
        Outcome::Pass => (!blind_spots.is_empty()).then_some(&blind_spots),
        Outcome::Fail { reason, .. } | Outcome::Unknown { reason } => Some(reason),
    };
    let show = check.failed_at.map(|place| {
        let session = Rc::clone(session);
        Callback::from(move |_| session.send(SessionCommand::Seek(place)))
    });
    html! {
        <li class={classes!("check", class)} data-check={name.clone()} data-outcome={slug}>
            <span class="verdict"><Icon {icon} /><span>{ label }</span></span>
            <div class="check-text">
                <p class="check-description"><code>{ name }</code>{ " " }{ &check.description }</p>
                if let Some(reason) = reason {
                    <p class="check-reason">
                        { reason }{ " " }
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
