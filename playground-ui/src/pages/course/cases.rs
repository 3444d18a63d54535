//! The lists of incidents and of the rounds of "Find the bug": on their own pages, and on a track's page.

use super::projects::{card_section, preparation};
use super::tasks::{level, link, task_route};
use crate::components::{render_code_spans, standing_bar, standing_label};
use crate::hooks::{use_course_progress, use_page};
use crate::pages::NotFound;
use crate::pages::frame::{SlugProps, page_frame, when_loaded};
use crate::state::{CourseProgress, CourseTask};
use crate::strings::{cases as texts, home};
use tracks::REPRODUCE_SUFFIX;
use yew::prelude::*;

#[component]
pub fn CasesPage(SlugProps { slug: track }: &SlugProps) -> Html {
    let fetched = use_course_progress();
    let progress = fetched.state.ready();
    let found = progress.iter().flat_map(|progress| &progress.course.tracks).find(|card| card.slug == *track);
    let (title, lead) = found.map_or((texts::TITLE, ""), |card| (&card.title, &card.summary));
    use_page(title);
    if progress.is_some() && found.is_none() {
        return html! { <NotFound /> };
    }
    let list = when_loaded(&fetched, |progress| {
        let cards = cases(progress)
            .filter(|steps| steps[0].track == *track)
            .map(|steps| card(steps, "h2", preparation(progress, &steps[0])));
        html! { <ol class="project-cards">{ for cards }</ol> }
    });
    page_frame(title, lead, list)
}

pub fn track_cases(progress: &CourseProgress, track: &str) -> Option<Html> {
    let of_track = cases(progress).filter(|steps| steps[0].follows(track));
    card_section("track-cases", texts::OF_TRACK, of_track.map(|steps| card(steps, "h3", None)).collect())
}

/// Returns the steps of each case.
pub fn cases(progress: &CourseProgress) -> impl Iterator<Item = &[CourseTask]> {
    progress.cases.chunk_by(|first, _| first.id.ends_with(REPRODUCE_SUFFIX))
}

fn card(steps: &[CourseTask], heading: &'static str, footer: Option<Html>) -> Html {
    let first = &steps[0];
    let last = &steps[steps.len() - 1];
    let next = if first.progress.is_solved() || last.progress.tried { last } else { first };
    let Some(case) = &first.card.case else { return Html::default() };
    let minutes = home::minutes(steps.iter().map(|step| step.card.minutes).sum());
    html! {
        <li class="project-card" data-case={last.id.clone()} data-solved={last.progress.is_solved().to_string()}>
            <@{heading}>{ link(task_route(next), "project-link", &case.title) }</@>
            <p>{ render_code_spans(&case.summary) }</p>
            { footer }
            <div class="progress-line">
                <span class="project-size">{ level(first.card.level) }{ minutes }</span>
                <small>
                    if last.progress.is_solved() { { standing_label(last.standing()) } } else if first.progress.is_solved() { { texts::REPRODUCED } }
                </small>
                { standing_bar(&Vec::from_iter(steps.iter().map(CourseTask::standing))) }
            </div>
        </li>
    }
}
