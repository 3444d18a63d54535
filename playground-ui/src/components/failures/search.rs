//! Lists the searches of a task, and shows how far the current one has come.

use super::ToolContext;
use crate::components::controls::icon::Icon;
use crate::components::dom;
use crate::components::protect_code;
use crate::components::results::check::{OutcomeLook, outcome_look};
use crate::components::results::diagnostics::Diagnostics;
use crate::state::{FailureAction, SearchPanel};
use crate::strings::failures::{self, search as texts};
use trace::Outcome;
use worker_api::ScenarioInfo;
use worker_api::failure::{PropertyReport, SearchEnd};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SearchListProps {
    pub searches: Vec<ScenarioInfo>,
    pub search: Option<SearchPanel>,
    pub context: ToolContext,
}

#[component]
pub fn SearchList(SearchListProps { searches, search, context }: &SearchListProps) -> Html {
    let reduces = use_state(|| true);
    // The green box can start a search from far above.
    use_effect_with(search.as_ref().is_some_and(|search| search.is_running), |is_running| {
        if *is_running {
            dom::go_to(".search-card:has([aria-busy=true])");
        }
    });
    let row = |info: &ScenarioInfo| {
        let current = search.as_ref().filter(|search| search.info == *info);
        let config = context.config.clone();
        let first = if current.is_some_and(|search| search.is_running) {
            context.button(failures::STOP, "", Some(FailureAction::StopSearch))
        } else {
            context.button(
                texts::START,
                "",
                config.clone().map(|config| FailureAction::StartSearch(config, info.clone(), *reduces)),
            )
        };
        let play = config.map(|config| FailureAction::StartPlaying(config, info.clone(), Vec::new()));
        html! {
            <li key={info.name.clone()} class="search-card" data-search={info.name.clone()}>
                <span class="scenario-title">{ &info.title }</span>
                <p class="tool-row">{ first }{ context.button(texts::PLAY, "", play) }</p>
                { current.map(|search| search_result(search, context)) }
            </li>
        }
    };
    let is_checked = *reduces;
    let setter = reduces.setter();
    html! {
        <div class="tool-body" data-test="all-orders">
            <h3>{ texts::TITLE }</h3>
            <p class="quiet">{ texts::INTRO }</p>
            <ul class="tool-results">{ for searches.iter().map(row) }</ul>
            <label class="tool-option">
                <input type="checkbox" checked={is_checked} onchange={move |_| setter.set(!is_checked)} />{ texts::REDUCE }
            </label>
        </div>
    }
}

fn search_result(search: &SearchPanel, context: &ToolContext) -> Html {
    let meter = match &search.report {
        Some(report) => {
            texts::meter(report.states, report.end == Some(SearchEnd::AllStates), search.is_running)
        }
        None if search.is_running => texts::STARTING.to_owned(),
        None => String::new(),
    };
    let edited = context.edited_since(&search.config).map_or("", |_| failures::EDITED);
    html! {
        <>
            <p role="status" aria-busy={search.is_running.to_string()} data-test="search-meter"><strong role="none">{ meter }</strong>{ " " }{ edited }</p>
            if let Some(report) = &search.report {
                <p class="quiet">{ format!("{} {}", report.bounds, texts::details(report.moves, report.depth, &report.symmetric)) }</p>
                <ul class="tool-results">{ for report.properties.iter().map(|property| property_row(property, search, context)) }</ul>
                <Diagnostics list={report.exceptions.clone()} editor={context.editor.clone()} />
            }
            { context.problem(search.problem.as_ref(), search.config.seed) }
        </>
    }
}

fn property_row(property: &PropertyReport, search: &SearchPanel, context: &ToolContext) -> Html {
    let OutcomeLook { icon, label, class, .. } = outcome_look(&property.outcome);
    let reason = match &property.outcome {
        Outcome::Pass => None,
        Outcome::Fail { reason, .. } | Outcome::Unknown { reason } => Some(reason),
    };
    let config = search.config.clone();
    let button = match (search.counterexample(property), property.moves.clone()) {
        (Some(run), _) => Some((failures::EXPLAIN, FailureAction::Explain(config, run))),
        (None, moves) => moves
            .map(|moves| (texts::EXAMPLE, FailureAction::StartPlaying(config, search.info.clone(), moves))),
    };
    html! {
        <li class={classes!("check", class)} data-property={property.name.clone()}>
            <span class="verdict"><Icon {icon} /><span>{ label }</span></span>
            <div class="check-text">
                <p class="check-description tool-row">
                    <code>{ &property.name }</code>{ button.map(|(label, action)| context.button(label, "is-quiet", Some(action))) }
                </p>
                if let Some(reason) = reason { <p class="check-reason">{ protect_code(reason) }</p> }
            </div>
        </li>
    }
}
