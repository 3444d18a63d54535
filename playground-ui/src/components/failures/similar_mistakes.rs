//! The part of a story that explains the known mistakes which fail exactly like the learner's program.

use crate::components::controls::markdown::render_code_spans;
use crate::state::{RunResults, RunStatus, SharedReport};
use crate::store::assignment;
use crate::strings::task::similar_mistakes as texts;
use std::rc::Rc;
use tracks::{FailureSignature, Task, likely_mistakes};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SimilarMistakesProps {
    pub task: Rc<Task>,
    pub runs: RunResults,
}

/// Renders nothing unless the run failed exactly like a known mistake.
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
    // A starter can fail like a mistake, but the learner hasn't made one yet.
    let is_starter = props.runs.is_of_starter();
    if explanations.is_empty() || is_starter || !assignment::offers_hints(&props.task.id) {
        return Html::default();
    }
    let item = |explanation: &String| html! { <li key={explanation.clone()}>{ render_code_spans(explanation) }</li> };
    html! {
        <div class="similar-mistakes" data-test="similar-mistakes">
            <p class="story-guess">{ texts::heading(explanations.len()) }</p>
            <ul>{ for explanations.iter().map(item) }</ul>
        </div>
    }
}

/// Returns nothing until all scenarios have finished, because partial results can match the wrong mistake.
fn failed_reports(runs: &RunResults) -> Vec<SharedReport> {
    let has_failed = matches!(runs.status, RunStatus::Finished { passed: false, .. });
    let is_unassisted = runs.config.as_ref().is_some_and(|config| config.is_unassisted());
    let reports = runs.scenarios.iter().filter_map(|result| result.report.as_ref());
    reports.filter(|report| has_failed && is_unassisted && !report.passed()).cloned().collect()
}
