//! The card beside a road: the next step with its picture, the button that leads there, and what the learner's code can do.

use super::journey::{Journey, StopKind};
use crate::address::{Address, Link};
use crate::components::{Icon, IconKind, render_code_spans};
use crate::pages::itinerary::after_path;
use crate::state::CourseTask;
use crate::strings::roads as texts;
use yew::prelude::*;

/// The sentence names only the latest abilities, so that it fits the card.
const ABILITIES_MAX: usize = 3;

pub fn card(journey: &Journey<'_>) -> Html {
    html! {
        <section class="road-next" aria-label={texts::NEXT_STEP} data-test="next-step">
            { journey.next.map_or_else(|| finished(journey), |index| open_step(journey, index)) }
            <p class="road-so-far">{ so_far(journey).unwrap_or_else(|| journey.path.summary.as_str().into()) }</p>
        </section>
    }
}

fn open_step(journey: &Journey<'_>, index: usize) -> Html {
    let step = &journey.steps[index];
    let kind = journey.kind(step);
    let has_begun = index > 0 || journey.steps.iter().any(|step| step.progress.tried);
    let summary = journey.demo(step).map_or("", |demo| &demo.summary);
    html! {
        <>
            { heading(&texts::position(index + 1, kind.name(), step.card.minutes), &step.card.title) }
            { journey.picture(&step.id).unwrap_or_else(|| in_place_of_picture(kind, summary)) }
            { button(Address::on_road(&step.id, &journey.path.slug), if has_begun { texts::CONTINUE } else { texts::START }) }
        </>
    }
}

fn finished(journey: &Journey<'_>) -> Html {
    let onward = after_path(journey.progress, journey.path);
    html! {
        <>
            { heading(texts::PATH_DONE, onward.as_ref().map_or(journey.title(), |onward| onward.title.as_str())) }
            { journey.cover().unwrap_or_else(|| in_place_of_picture(StopKind::Finish, "")) }
            { onward.map(|onward| button(onward.to, texts::OPEN)) }
        </>
    }
}

fn heading(position: &str, title: &str) -> Html {
    html! { <div class="road-next-head"><p>{ position }</p><h2>{ title }</h2></div> }
}

fn in_place_of_picture(kind: StopKind, summary: &str) -> Html {
    html! { <div class="road-picture is-text">{ kind.mark(Html::default()) }<p>{ render_code_spans(summary) }</p></div> }
}

fn button(to: Address, label: &str) -> Html {
    html! { <Link {to} classes="button is-primary is-big">{ label }<Icon icon={IconKind::Right} /></Link> }
}

/// A step with an open bug proves nothing.
fn so_far(journey: &Journey<'_>) -> Option<Html> {
    let ability = |step: &CourseTask| journey.road.texts.abilities.get(&step.id).map(String::as_str);
    let proved = Vec::from_iter(journey.done().filter(|step| !step.needs_work()).filter_map(ability));
    let latest = &proved[proved.len().saturating_sub(ABILITIES_MAX)..];
    (!latest.is_empty()).then(|| html! { <><b>{ texts::SO_FAR }</b>{ texts::abilities(latest) }</> })
}
