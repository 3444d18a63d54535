//! Sentences for whoever fails as known mistakes fail. They are offered and not thrust upon anybody: finding out alone is
//! worth more, as long as it is not hopeless.

use crate::pages::task::{RunResults, RunStatus, SharedReport};
use crate::strings::task::similar_mistakes as say;
use std::rc::Rc;
use tracks::{FailureSignature, Task, likely_mistakes};
use yew::prelude::*;

/// What the offer needs.
#[derive(Properties, PartialEq)]
pub struct SimilarMistakesProps {
    /// The task.
    pub task: Rc<Task>,
    /// What was run.
    pub runs: RunResults,
}

/// The offer; nothing when the run has not failed, or as no known mistake does.
#[component]
pub fn SimilarMistakes(props: &SimilarMistakesProps) -> Html {
    let explanations = use_memo((Rc::clone(&props.task), failed_reports(&props.runs)), |(task, failed)| {
        let failures: Vec<FailureSignature> =
            failed.iter().flat_map(|report| FailureSignature::from_report(report)).collect();
        likely_mistakes(task, &failures)
            .into_iter()
            .map(|mistake| mistake.explanation.clone())
            .collect::<Vec<String>>()
    });
    if explanations.is_empty() {
        return Html::default();
    }
    let item = |explanation: &String| html! { <li key={explanation.clone()}>{ explanation.clone() }</li> };
    html! {
        <details class="alike" data-test="alike">
            <summary>{ say::offer(explanations.len()) }</summary>
            <ul>{ for explanations.iter().map(item) }</ul>
        </details>
    }
}

/// The runs that failed, once all of them are over: while some are under way another mistake may look likelier.
fn failed_reports(runs: &RunResults) -> Vec<SharedReport> {
    let has_failed = matches!(runs.status, RunStatus::Finished { passed: false, .. });
    let is_unassisted = runs.config.as_ref().is_some_and(|config| config.is_unassisted());
    let reports = runs.scenarios.iter().filter_map(|result| result.report.as_ref());
    reports.filter(|report| has_failed && is_unassisted && !report.passed()).cloned().collect()
}
