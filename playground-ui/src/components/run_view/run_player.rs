//! Plays the run of a task, and keeps the player and the selected event in step with each other.

use super::RunViewProps;
use crate::hooks::prefers_reduced_motion;
use crate::player::{KeyMoment, MomentTone, PictureBox, Player, PlayerEvent};
use crate::session::SessionOptions;
use crate::state::{IndexedRun, RunViewAction, RunViewState, RunViewTab, failure_event};
use crate::strings::cluster as texts;
use picture::RunCursor;
use trace::{CheckReport, Outcome, ScenarioReport};
use yew::prelude::*;

#[hook]
pub fn use_run_player(run: &IndexedRun, view: &RunViewProps) -> Player {
    let RunViewProps { run_view, on_action, has_picture, .. } = view;
    let player = use_memo(run.report.clone(), |report| {
        let player = Player::recorded(report.clone());
        if *has_picture && !report.was_aborted() {
            player.set_picture_box(PictureBox::Reserved);
        }
        player
    });
    let player = (*player).clone();
    use_effect_with((player.clone(), on_action.clone()), |(player, on_action)| {
        if let Some(slowdown) = SessionOptions::current().slowdown {
            player.set_slowdown(slowdown);
        }
        let on_action = on_action.clone();
        let subscription = player.subscribe(player.callback(move |player, event| {
            if let (PlayerEvent::Stopped, Some(event)) = (event, player.cursor().last_event()) {
                on_action.emit(RunViewAction::Follow(event));
            }
        }));
        move || drop(subscription)
    });
    let (selected, is_shown) = (run_view.selected, run_view.tab == RunViewTab::Cluster);
    use_effect_with((player.clone(), run_view.seeks), move |(player, seeks)| {
        let plays = *seeks == 0 && is_shown && !prefers_reduced_motion();
        if let Some(event) = selected {
            player.seek_event(event);
        }
        match (plays, selected) {
            (true, Some(event)) => player.play_up_to(event),
            (true, None) => player.play(),
            (false, _) => player.pause(),
        }
    });
    use_loaded_badges(&player, run_view);
    use_failure_moments(&player, run, run_view);
    player
}

#[hook]
fn use_loaded_badges(player: &Player, run_view: &RunViewState) {
    let badges = run_view.badges.clone();
    use_effect_with((player.clone(), badges.is_some()), move |(player, _)| {
        if let Some(badges) = badges {
            if !badges.links.is_empty() {
                player.set_links(badges.links.clone());
            }
            player.set_badges(badges.names.clone());
            player.add_views(badges.views.clone());
            player.add_pictures(badges.pictures.clone());
            player.set_picture_box(PictureBox::IfNeeded);
        }
    });
}

/// If several checks fail at the same event, the caption names the one that the learner has opened. Until
/// the learner opens one, the clock runs on to the exception, which is more likely the cause.
#[hook]
fn use_failure_moments(player: &Player, run: &IndexedRun, run_view: &RunViewState) {
    let report = run.report.clone();
    let opened = run_view.witness.as_ref().map(|witness| witness.check.clone());
    use_effect_with((player.clone(), opened), move |(player, opened)| {
        let (first, rest): (Vec<_>, Vec<_>) =
            report.checks.iter().partition(|check| Some(&check.name) == opened.as_ref());
        let exception = report.exception().and_then(|(_, event)| event).filter(|_| opened.is_none());
        let failures = first.into_iter().chain(rest).filter_map(|check| failure_moment(&report, check));
        let is_kept = |moment: &KeyMoment| exception.is_none() || moment.cursor.last_event() > exception;
        player.set_moments(failures.filter(is_kept).collect());
    });
}

fn failure_moment(report: &ScenarioReport, check: &CheckReport) -> Option<KeyMoment> {
    let Outcome::Fail { witness, reason } = &check.outcome else { return None };
    // A failure without a witness is about the run as a whole.
    let cursor =
        RunCursor::after(&report.trace, failure_event(witness).map_or(usize::MAX, |event| event.index() + 1));
    Some(KeyMoment {
        cursor,
        tone: MomentTone::Failure,
        title: texts::check_failed(&check.name),
        text: reason.clone(),
    })
}
