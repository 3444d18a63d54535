//! The goals, each with a meter that follows the day.

use super::arena::tone;
use super::game::ChallengeGame;
use crate::components::{Icon, IconKind};
use crate::strings::challenge as texts;
use tracks::challenge::{ChallengeGoal, GoalMeasure};
use yew::prelude::*;

/// These values fill a meter that has no limit.
const WAIT_MS_FULL: f64 = 600.0;
const COST_FULL: f64 = 20.0;
/// This share of wrong answers fills their meter.
const WRONG_SHARE_FULL: f64 = 0.4;

pub fn meters(game: &ChallengeGame) -> Html {
    let goals = game.challenge.goals().into_iter().map(|goal| meter(game, goal));
    html! { <ul class="challenge-goals" aria-label={texts::GOALS} data-test="goals">{ for goals }</ul> }
}

fn meter(game: &ChallengeGame, goal: ChallengeGoal) -> Html {
    let value = match (&game.scene.run, game.known_until()) {
        (Some(run), _) if game.phase.get().is_over() => run.value(goal.measure),
        (Some(run), Some(now)) => run.value_until(goal.measure, now),
        _ => (goal.measure == GoalMeasure::Cost).then(|| game.scene.design.cost.into()),
    };
    let is_met = goal.is_met_by(value);
    // A share can recover while the day runs, but a wrong answer stays.
    let is_final = match goal.measure {
        GoalMeasure::Cost => true,
        GoalMeasure::Wrong(_) => game.phase.get().is_over() || value > Some(0.0),
        GoalMeasure::Served | GoalMeasure::Wait => game.phase.get().is_over(),
    };
    let verdict = (is_final && goal.limit.is_some()).then_some(is_met);
    let class = match verdict {
        Some(true) => "is-met",
        _ if !is_met && value.is_some() => tone(goal.measure),
        Some(false) => "is-missed",
        None => "",
    };
    let full = full_value(game, goal);
    let percent = |value: f64| format!("{:.1}%", (100.0 * value / full).min(100.0));
    html! {
        <li {class}>
            if goal.limit.is_some() { { verdict_mark(verdict) } } else { <i class="goal-mark is-absent" /> }
            <span class="goal-text">{ goal.text(&game.challenge.words) }</span>
            <span class="goal-short" aria-hidden="true">{ goal.short_text() }</span>
            { " " }<b>{ goal.value_text(value) }</b>
            if let Some(is_met) = verdict { <span class="visually-hidden">{ ", " }{ if is_met { texts::MET } else { texts::MISSED } }</span> }
            <svg class="goal-meter" aria-hidden="true">
                <rect width="100%" height="100%" rx="3" />
                <rect class="meter-value" width={percent(value.unwrap_or(0.0))} height="100%" rx="3" />
                if let Some(limit) = goal.limit { <rect class="meter-limit" x={percent(limit.into())} y="-50%" width="2" height="200%" /> }
            </svg>
        </li>
    }
}

fn full_value(game: &ChallengeGame, goal: ChallengeGoal) -> f64 {
    let limit = goal.limit.map(|limit| f64::from(limit.max(1)));
    match goal.measure {
        GoalMeasure::Wrong(_) => {
            game.scene.run.as_ref().map_or(1.0, |run| run.requests.len() as f64 * WRONG_SHARE_FULL)
        }
        GoalMeasure::Served => 100.0,
        GoalMeasure::Wait => limit.map_or(WAIT_MS_FULL, |limit| 3.0 * limit),
        GoalMeasure::Cost => limit.map_or(COST_FULL, |limit| 1.8 * limit),
    }
}

/// An open goal has an empty circle.
pub fn verdict_mark(is_met: Option<bool>) -> Html {
    let icon = is_met.map(|is_met| if is_met { IconKind::Pass } else { IconKind::Fail });
    html! { <i class={classes!("goal-mark", icon.is_some().then_some("is-decided"))}>{ icon.map(|icon| html! { <Icon {icon} /> }) }</i> }
}
