//! Draws a path as a road. It is one ordered list of links, which the styles wind on a wide screen.

use super::journey::{Journey, StopKind};
use super::winding::{self, StopPlace};
use crate::address::Address;
use crate::components::standing_icon;
use crate::pages::sandbox::ending_address;
use crate::state::CourseTask;
use crate::strings::roads as texts;
use tracks::PATH_END;
use yew::prelude::*;

/// Explains the kinds of steps that the road has. Screen readers get the kind with each step instead.
pub fn legend(journey: &Journey<'_>) -> Html {
    let is_used = |kind: &StopKind| journey.steps.iter().any(|step| journey.kind(step) == *kind);
    let entry = |kind: StopKind| html! { <span>{ kind.mark(Html::default()) }{ kind.name() }</span> };
    html! { <p class="road-legend" aria-hidden="true">{ for StopKind::OF_STEPS.into_iter().filter(is_used).map(entry) }</p> }
}

pub fn list(journey: &Journey<'_>) -> Html {
    let Journey { path, steps, road, .. } = journey;
    let chapters = steps.chunk_by(|_, next| path.chapter_at(&next.id).is_none());
    let mut sizes = Vec::from_iter(chapters.map(<[CourseTask]>::len));
    *sizes.last_mut().expect("a journey has a step") += usize::from(path.ending.is_some());
    let has_labels = steps.iter().all(|step| road.texts.labels.contains_key(&step.id));
    let places = winding::places(&sizes, has_labels);
    let is_roomy = !has_labels || places.last().is_some_and(|last| last.row < 3);
    // Safari treats a list without markers as plain text, unless it has this role.
    html! {
        <ol class={classes!("road", is_roomy.then_some("is-roomy"))} role="list" aria-label={texts::STEPS}>
            { for (0..places.len()).map(|index| stop(journey, index, &places)) }
        </ol>
    }
}

/// A stop also draws the stretch of road to the next one.
fn stop(journey: &Journey<'_>, index: usize, places: &[StopPlace]) -> Html {
    let StopPlace { row, column, columns, room } = places[index];
    let step = journey.steps.get(index);
    let is_done = |index: usize| {
        journey.steps.get(index).map_or(journey.next.is_none(), |step| step.progress.is_solved())
    };
    let is_travelled = is_done(index) && (is_done(index + 1) || journey.next == Some(index + 1));
    let class = classes!(
        (row % 2 == 1).then_some("runs-back"),
        places.get(index + 1).is_some_and(|next| next.row > row).then_some("turns"),
        is_travelled.then_some("is-travelled"),
    );
    html! {
        <li {class} data-column={column.to_string()} data-columns={columns.to_string()} data-room={room.to_string()}
            data-task={step.map(|step| step.id.clone())} data-solved={step.map(|_| is_done(index).to_string())}>
            { step.and_then(|_| chapter_title(journey, index)) }
            { step.map_or_else(|| finish_link(journey), |step| step_link(journey, index, step)) }
        </li>
    }
}

fn chapter_title(journey: &Journey<'_>, index: usize) -> Option<Html> {
    let title_at = |step: &CourseTask| journey.path.chapter_at(&step.id);
    let title = title_at(&journey.steps[index])?;
    let number = journey.steps[1..=index].iter().filter_map(title_at).count() + 1;
    Some(html! { <h2><span>{ texts::chapter(number) }</span>{ title }</h2> })
}

fn step_link(journey: &Journey<'_>, index: usize, step: &CourseTask) -> Html {
    let kind = journey.kind(step);
    let current = (journey.next == Some(index)).then_some("step");
    html! {
        <a href={Address::on_road(&step.id, &journey.path.slug).to_string()} title={step.card.title.clone()} aria-current={current}>
            <span class="visually-hidden">{ texts::stop(index + 1, kind.name()) }</span>
            { names(journey.road.texts.labels.get(&step.id), &step.card.title) }
            { kind.mark(standing_icon(step.standing())) }
        </a>
    }
}

fn finish_link(journey: &Journey<'_>) -> Html {
    let ending = journey.path.ending.as_ref().expect("only an ending follows the steps");
    html! {
        <a href={ending_address(journey.path).to_string()} class="road-finish">
            { names(journey.road.texts.labels.get(PATH_END), &ending.title) }{ StopKind::Finish.mark(Html::default()) }
        </a>
    }
}

/// A winding road shows the label, and a straight one has room for the title.
fn names(label: Option<&String>, title: &str) -> Html {
    html! {
        <>
            if let Some(label) = label { <span class="road-label">{ label }</span> }
            <span class="road-title">{ " " }{ title }</span>
        </>
    }
}
