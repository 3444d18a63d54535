//! The parts of the results that only a project has: scenarios by stage, and the notice about a passed stage.

use super::ResultsProps;
use crate::components::lesson::stages::break_link;
use crate::components::{Icon, IconKind, achievement};
use crate::route::Destination;
use crate::state::{RunStatus, ScenarioResult, ScenarioStatus, SolutionVisibility, TaskAction};
use crate::store::assignment;
use crate::strings::project as texts;
use std::cmp::Reverse;
use yew::prelude::*;

fn has_failed(result: &ScenarioResult) -> bool {
    matches!(result.status, ScenarioStatus::Failed | ScenarioStatus::Unknown)
}

/// Lists the scenarios with the most urgent first. A project has one group per stage, with the latest stage first.
/// An earlier stage is folded, unless it has failed.
pub fn scenario_list(props: &ResultsProps, row: &dyn Fn(&ScenarioResult) -> Html) -> Html {
    let results = props.runs.by_urgency();
    let list = |results: &[&ScenarioResult]| html! { <ol class="scenarios">{ for results.iter().map(|result| row(result)) }</ol> };
    let Some(current) = props.stage else { return list(&results) };
    let stage_of = |result: &ScenarioResult| props.task.stage_of(&result.info.name).unwrap_or(current);
    let mut stages: Vec<_> = (1..=current).zip(props.task.stages()).collect();
    stages.sort_by_cached_key(|(number, _)| {
        let failure = results.iter().position(|result| stage_of(result) == *number && has_failed(result));
        (failure.filter(|_| !props.runs.is_busy()).unwrap_or(usize::MAX), Reverse(*number))
    });
    let group = |(number, stage): (usize, &tracks::Stage)| {
        let own: Vec<_> = results.iter().copied().filter(|result| stage_of(result) == number).collect();
        let passed = own.iter().filter(|result| result.status == ScenarioStatus::Passed).count();
        let is_failed = own.iter().any(|result| has_failed(result));
        let (class, icon) = match passed {
            _ if is_failed => ("is-fail", Some(IconKind::Fail)),
            1.. if passed == own.len() => ("is-pass", Some(IconKind::Pass)),
            _ => ("", None),
        };
        html! {
            <details key={number} class="stage-results" data-stage={number.to_string()} open={number == current || is_failed}>
                <summary {class}>
                    <span>{ texts::stage(number, &stage.title) }</span>
                    <span class="verdict">
                        { icon.map(|icon| html! { <Icon {icon} /> }) }
                        { texts::scenarios(passed, own.len(), props.runs.status != RunStatus::Idle) }
                    </span>
                </summary>
                { list(&own) }
            </details>
        }
    };
    html! { <div class="scenarios">{ for stages.into_iter().map(group) }</div> }
}

pub fn passed_notice(props: &ResultsProps, number: usize) -> Html {
    let is_last = number == props.task.stages().len();
    let (title, detail) = if is_last {
        (texts::SOLVED.to_owned(), texts::SOLVED_DETAIL)
    } else {
        (texts::stage_passed(number), texts::STAGE_DETAIL)
    };
    let on_read = props.on_action.reform(|_| TaskAction::SetSolution(SolutionVisibility::Shown));
    html! {
        <div key="solved" class="notice is-solved" data-test="solved">
            <p class="solved-title"><Icon icon={IconKind::Pass} /><span><strong>{ title }</strong>{ " " }{ detail }</span></p>
            if is_last { { achievement(&props.task.card, true) } }
            <p class="notice-buttons">
                if is_last {
                    { break_link(&props.task, "button is-primary") }
                    <button type="button" class="button" hidden={!assignment::offers_solution(&props.task.id)}
                        onclick={on_read}>{ texts::SOLUTION_READ }</button>
                }
                if let Some(next) = &props.next {
                    <a href={&next.href} class="button is-primary">
                        { format!("{}: {}", label_of(next), next.title) }<Icon icon={IconKind::Right} />
                    </a>
                }
                { props.search.clone() }
            </p>
            { props.hunt.clone() }
        </div>
    }
}

/// In an assignment, something else than a stage can come next.
fn label_of(next: &Destination) -> &'static str {
    if tracks::split_stage(&next.href).1.is_some() {
        texts::NEXT_STAGE
    } else {
        crate::strings::task::UP_NEXT
    }
}
