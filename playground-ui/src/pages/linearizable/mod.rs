//! "Is this history linearizable?": the learner places the linearization points, and the checker in the worker judges.

mod chart;
mod placement;
mod puzzles;

use super::frame::page_frame;
use super::glossary::with_glossary;
use crate::components::{Icon, IconKind, TextWithTerms};
use crate::hooks::use_page;
use crate::services::use_services;
use crate::strings::{linearizable as texts, with_cause};
use crate::supervisor::{JobUpdate, Supervisor};
use placement::PointPlacement;
use puzzles::PUZZLES;
use std::collections::BTreeSet;
use worker_api::{Request, Response};
use yew::prelude::*;

#[derive(Clone)]
enum PuzzleVerdict {
    Right(&'static str),
    /// The call of this index doesn't fit the value at its point.
    WrongPoint(usize, u8),
    Remark(&'static str),
    /// Holds the cause of the worker's failure.
    Failed(String),
}

#[component]
pub fn LinearizablePage() -> Html {
    use_page(texts::TITLE);
    let text = html! { <article class="prose demo-text"><TextWithTerms markdown={include_str!("text.md")} /></article> };
    page_frame(texts::TITLE, texts::LEAD, html! { <><HistoryExercise />{ with_glossary("", text) }</> })
}

#[component]
fn HistoryExercise() -> Html {
    let placement = use_state(|| PointPlacement::new(0));
    let solved = use_mut_ref(BTreeSet::new);
    let PointsChecker { verdict, answer } = use_checker(&placement);
    let current = placement.puzzle;
    let is_right = matches!(verdict, Some(PuzzleVerdict::Right(_)));
    solved.borrow_mut().extend(is_right.then_some(current));
    let open =
        use_callback(placement.setter(), |puzzle, placement| placement.set(PointPlacement::new(puzzle)));
    let wrong = if let Some(PuzzleVerdict::WrongPoint(index, _)) = verdict { Some(index) } else { None };
    let tabs = tabs(current, &solved.borrow(), &open);
    // One button checks and then goes on, so that it keeps the focus.
    let (label, onclick) = if is_right && current + 1 < PUZZLES.len() {
        (texts::NEXT, open.reform(move |_| current + 1))
    } else {
        (texts::CHECK, answer.reform(|_| true))
    };
    html! {
        <section class="history" data-test="history">
            { tabs }
            <p>{ texts::INSTRUCTION }</p>
            <div>{ chart::chart(&placement, wrong) }</div>
            <p class="link-row">
                <button type="button" class="button is-primary" {onclick}>{ label }</button>
                <button type="button" class="button" onclick={answer.reform(|_| false)}>{ texts::IMPOSSIBLE }</button>
            </p>
            <p role="status">{ verdict.map(|verdict| message(verdict, &placement)) }</p>
        </section>
    }
}

fn tabs(current: usize, solved: &BTreeSet<usize>, open: &Callback<usize>) -> Html {
    let tab = |index: usize| {
        html! {
                <button type="button" class="button is-small" aria-pressed={(index == current).to_string()} onclick={open.reform(move |_| index)}>
                    { index + 1 }
                    if solved.contains(&index) { <Icon icon={IconKind::Pass} /><span class="visually-hidden">{ texts::SOLVED }</span> }
                </button>
        }
    };
    html! { <div class="history-tabs" role="group" aria-label={texts::HISTORIES}>{ for (0..PUZZLES.len()).map(tab) }</div> }
}

fn message(verdict: PuzzleVerdict, placement: &PointPlacement) -> Html {
    match verdict {
        PuzzleVerdict::Right(text) => {
            html! { <><strong role="none">{ text }</strong>{ " " }{ PUZZLES[placement.puzzle].explanation }</> }
        }
        PuzzleVerdict::WrongPoint(index, value) => {
            texts::wrong_point(&placement.calls()[index], value).into()
        }
        PuzzleVerdict::Remark(text) => text.into(),
        PuzzleVerdict::Failed(cause) => with_cause(texts::FAILED, &cause).into(),
    }
}

struct PointsChecker {
    /// The verdict on the current points.
    verdict: Option<PuzzleVerdict>,
    /// Takes the learner's claim: do these points work?
    answer: Callback<bool>,
}

#[hook]
fn use_checker(placement: &PointPlacement) -> PointsChecker {
    let services = use_services();
    let judged = use_state(|| None);
    use_effect_with(services.supervisor.clone(), Supervisor::preload);
    let verdict = (*judged).clone().filter(|(asked, _)| asked == placement).map(|(_, verdict)| verdict);
    let placement = placement.clone();
    let answer = move |claims_points: bool| {
        let placement = placement.clone();
        let judged = judged.clone();
        let histories = if claims_points { placement.prefixes() } else { vec![placement.calls().to_vec()] };
        judged.set(Some((placement.clone(), PuzzleVerdict::Remark(texts::CHECKING))));
        let on_update = Callback::from(move |update| {
            if let Some(verdict) = read_verdict(update, &placement, claims_points) {
                judged.set(Some((placement.clone(), verdict)));
            }
        });
        services.supervisor.submit(&Request::CheckHistories(histories), on_update);
    };
    PointsChecker { verdict, answer: answer.into() }
}

fn read_verdict(update: JobUpdate, placement: &PointPlacement, claims_points: bool) -> Option<PuzzleVerdict> {
    let response = match update {
        JobUpdate::Response(response) => *response,
        JobUpdate::Slow => return None,
        JobUpdate::Finished(outcome) => {
            return Some(PuzzleVerdict::Failed(outcome.failure_cause()?.to_owned()));
        }
    };
    let Response::HistoriesChecked(results) = response else { return None };
    Some(match (claims_points, results.iter().position(|is_linearizable| !is_linearizable)) {
        (true, None) => PuzzleVerdict::Right(texts::RIGHT_POINTS),
        (true, Some(rank)) => {
            let call = placement.order()[rank];
            PuzzleVerdict::WrongPoint(call.index, call.value_before)
        }
        (false, None) => PuzzleVerdict::Remark(texts::WRONG_IMPOSSIBLE),
        (false, Some(_)) => PuzzleVerdict::Right(texts::RIGHT_IMPOSSIBLE),
    })
}
