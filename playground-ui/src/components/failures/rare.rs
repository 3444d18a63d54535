//! The pane below the results, in which the learner tries many seeds or all orders.

use super::ToolContext;
use super::search::SearchList;
use crate::components::controls::icon::{Icon, IconKind};
use crate::state::{FailureAction, SearchPanel, SeedSweep};
use crate::strings::failures::{self, seeds as texts};
use crate::strings::task::results;
use protocol::ScenarioInfo;
use protocol::failure::RunPlan;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RareFailuresProps {
    /// A hunt takes the place of the sweep.
    pub has_hunt: bool,
    pub sweep: Option<Rc<SeedSweep>>,
    pub searches: Vec<ScenarioInfo>,
    pub search: Option<SearchPanel>,
    pub context: ToolContext,
}

#[component]
pub fn RareFailures(
    RareFailuresProps { has_hunt, sweep, searches, search, context }: &RareFailuresProps,
) -> Html {
    let button = if sweep.as_ref().is_some_and(|sweep| sweep.is_running) {
        context.button(failures::STOP, "", Some(FailureAction::StopSweep))
    } else {
        context.button(
            &texts::start(SeedSweep::SEEDS),
            "",
            context.config.clone().map(FailureAction::StartSweep),
        )
    };
    html! {
        <section class="rare-failures" aria-label={texts::PANE} data-test="rare-failures">
            <header class="pane-head"><h2>{ texts::PANE }</h2></header>
            <div class="tool-body" hidden={*has_hunt} data-test="many-seeds">
                <h3>{ texts::TITLE }</h3>
                <p class="quiet">{ texts::INTRO }</p>
                <p class="tool-row">{ button }{ sweep.as_deref().map(|sweep| progress(sweep, context)) }</p>
                { sweep.as_deref().map(|sweep| sweep_results(sweep, context)) }
            </div>
            if !searches.is_empty() {
                <SearchList searches={searches.clone()} search={search.clone()} context={context.clone()} />
            }
        </section>
    }
}

/// Only the result is announced, because the progress changes many times a second.
fn progress(sweep: &SeedSweep, context: &ToolContext) -> Html {
    let edited = context.edited_since(&sweep.config).map_or("", |_| failures::EDITED);
    let result = (!sweep.is_running)
        .then(|| format!("{} {edited}", texts::result(sweep.done, sweep.runs, sweep.failures.len())));
    html! {
        <>
            <span role="status" data-test="seeds-result">{ result }</span>
            if sweep.is_running {
                <progress value={sweep.done.to_string()} max={SeedSweep::SEEDS.to_string()} aria-label={texts::TITLE} />
                <span class="quiet" data-test="seeds-progress">{ texts::progress(sweep.done, sweep.runs, sweep.seconds_left()) }</span>
            }
        </>
    }
}

fn sweep_results(sweep: &SeedSweep, context: &ToolContext) -> Html {
    let rows = sweep.failures.iter().map(|failure| {
        let RunPlan::Seeded { seed, .. } = failure.run.plan else { return Html::default() };
        let explain = FailureAction::Explain(sweep.config.clone(), failure.run.clone());
        html! {
            <li class="check is-fail" data-failed-check={failure.run.check.clone()} data-seed={seed.to_string()}>
                <span class="verdict"><Icon icon={IconKind::Fail} /><span>{ results::FAIL }</span></span>
                <div class="check-text">
                    <p class="check-description"><code>{ &failure.run.check }</code>{ " " }{ texts::failed(failure.count, seed) }</p>
                    <p class="check-reason">{ &failure.reason }</p>
                    <p>{ context.button(failures::EXPLAIN, "", Some(explain)) }</p>
                </div>
            </li>
        }
    });
    html! { <>{ context.problem(sweep.problem.as_ref(), sweep.config.seed) }<ul class="tool-results">{ for rows }</ul></> }
}
