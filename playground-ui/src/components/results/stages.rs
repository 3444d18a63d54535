//! Lists the scenarios, in a project by stage.

use super::ResultsProps;
use crate::components::{Icon, IconKind};
use crate::state::{RunStatus, ScenarioResult, ScenarioStatus};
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
