//! Records a demo. It plays the steps in the page's own session, so it sends the requests that a reader's page will send.

use super::puzzle::play;
use super::task_run::open_first_session;
use crate::recording::DemoRecording;
use crate::services::AppServices;
use crate::session::{LiveSession, SessionCommand, SessionOptions, StepPhase};
use picture::ChartTops;
use std::cell::RefCell;
use std::rc::Rc;
use std::task::Poll;
use tracks::demo::{Demo, PuzzleAttempt};
use worker_api::live::PuzzleMoves;
use yew::Callback;

/// The big button runs a step, skips to its result, and opens the next one.
const PRESSES_PER_STEP_MAX: usize = 3;

/// Returns the recording as text. A demo has none if it is too long, or if it can't be played, which its page then explains.
///
/// The workers of `services` must have no other session, because a worker sends only what is new to it.
pub async fn record(demo: Demo, build: &str, services: AppServices) -> Option<String> {
    let recorder = Rc::new(RefCell::new(DemoRecording::new(demo.clone(), build)));
    let services = AppServices { recorder: Some(Rc::clone(&recorder)), ..services };
    if demo.card.is_puzzle() {
        record_moves(&demo, &services).await?;
        return recorder.borrow().encode();
    }
    if let Some(challenge) = demo.challenge() {
        super::challenge::play(&challenge, &challenge.start_setting(), &services).await.ok()?;
        return recorder.borrow().encode();
    }
    let session = match demo.run().cloned() {
        Some(address) => open_first_session(address, Rc::new(demo), services).await.ok()?,
        None => LiveSession::open(Rc::new(demo), &SessionOptions::default(), services),
    };
    until_idle(&session).await?;
    for _ in 0..PRESSES_PER_STEP_MAX * session.demo.steps.len() {
        if session.state().step_card().phase == StepPhase::Finished {
            break;
        }
        session.send(SessionCommand::Proceed);
        until_idle(&session).await?;
    }
    let mut tops = ChartTops::default();
    raise_tops(&session, &mut tops);
    let step_slices = recorder.borrow().slice_count();
    // A folder from the page has no stills, so without these runs its slider would load Python for every reader.
    let keeps_slider = session.demo.card.is_third_party;
    if keeps_slider || !tops.0.is_empty() {
        play_slider(&session, &mut tops).await?;
    }
    let mut recording = recorder.borrow_mut();
    recording.chart_tops = tops.0;
    let with_slider = keeps_slider.then(|| recording.encode()).flatten();
    recording.truncate(step_slices);
    with_slider.or_else(|| recording.encode())
}

async fn play_slider(session: &Rc<LiveSession>, tops: &mut ChartTops) -> Option<()> {
    for position in 0..session.demo.slider.len() {
        session.send(SessionCommand::Slide(position));
        until_idle(session).await?;
        raise_tops(session, tops);
    }
    Some(())
}

/// The run is known beyond the clock, but the demo doesn't show that part.
fn raise_tops(session: &LiveSession, tops: &mut ChartTops) {
    let events = session.animator.cursor().events;
    session.animator.playback().index.pictures.raise_tops(tops, events);
}

/// Plays every single move and every part of the solution, and each win on the mended program too.
async fn record_moves(demo: &Demo, services: &AppServices) -> Option<()> {
    let puzzle = demo.puzzle()?;
    let mut sets = vec![PuzzleMoves::new()];
    for (name, kind) in &puzzle.solution {
        let larger = sets.iter().map(|set| set.clone().into_iter().chain([(name.clone(), *kind)]).collect());
        sets.extend(Vec::from_iter(larger));
    }
    for message in play(demo, &PuzzleAttempt::default(), services).await.ok()?.messages() {
        let singles =
            puzzle.table.moves.iter().map(|kind| PuzzleMoves::from([(message.name.clone(), *kind)]));
        sets.extend(Vec::from_iter(singles.filter(|single| !sets.contains(single))));
    }
    for moves in sets.into_iter().skip(1) {
        let attempt = PuzzleAttempt { moves, is_mended: false };
        if play(demo, &attempt, services).await.ok()?.is_broken {
            play(demo, &PuzzleAttempt { is_mended: true, ..attempt }, services).await.ok()?;
        }
    }
    Some(())
}

/// Returns `None` if the worker has failed.
pub(super) async fn until_idle(session: &LiveSession) -> Option<()> {
    let mut subscription = None;
    let check = std::future::poll_fn(|context| {
        let waker = context.waker().clone();
        subscription.replace(session.animator.subscribe(Callback::from(move |_| waker.wake_by_ref())));
        match session.state() {
            state if state.worker.failure.is_some() => Poll::Ready(None),
            state if state.is_idle() => Poll::Ready(Some(())),
            _ => Poll::Pending,
        }
    });
    check.await
}
