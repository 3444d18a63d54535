//! The cards of the paths whose road the page doesn't show, each with the learner's progress.

use super::journey::Journey;
use crate::address::{Link, Route};
use crate::state::CourseTask;
use crate::strings::roads as texts;
use yew::prelude::*;

pub fn section(journeys: &[Journey<'_>]) -> Option<Html> {
    (!journeys.is_empty()).then(|| {
        html! {
            <section data-test="more-roads">
                <h2>{ texts::MORE_ROADS }</h2><ul class="more-roads">{ for journeys.iter().map(card) }</ul>
            </section>
        }
    })
}

fn card(journey: &Journey<'_>) -> Html {
    let dot = |step: &CourseTask| {
        html! { <i data-kind={journey.kind(step).slug()} class={classes!(step.progress.is_solved().then_some("is-done"))} /> }
    };
    html! {
        <li title={journey.path.summary.clone()}>
            <Link to={Route::path(&journey.path.slug)}>
                { journey.cover() }
                <h3>{ journey.title() }</h3>
                <span class="road-dots" aria-hidden="true">{ for journey.steps.iter().map(dot) }</span>
                <p>
                    <span>{ texts::steps(journey.done().count(), journey.steps.len()) }</span>{ " " }
                    <span>{ &journey.road.texts.starts }</span>
                </p>
            </Link>
        </li>
    }
}
