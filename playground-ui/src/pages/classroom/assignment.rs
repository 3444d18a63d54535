//! An assignment as its student sees it: the list with their progress, and the file to hand in.

use super::hand_in::{HandInForm, HandInTask};
use super::{bad_link, demo_links, site_notice, use_addressed_assignment};
use crate::address::{Address, Route};
use crate::fetch::Freshness;
use crate::hooks::{use_course_progress, use_freshness, use_page};
use crate::pages::course::tasks::{link_row, progress_line, row_to};
use crate::pages::frame::{loading_note, page_frame, when_loaded};
use crate::pages::itinerary::ASSIGNMENT_ROAD;
use crate::pages::outdated::outdated_notice;
use crate::state::CourseProgress;
use crate::store;
use crate::strings::classroom::{assignment as texts, grade};
use crate::strings::widgets;
use links::{Assignment, LinkError};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn AssignmentPage() -> Html {
    let progress = use_course_progress();
    let addressed = use_addressed_assignment();
    let assignment = addressed.unwrap_or(Err(LinkError::Malformed));
    use_memo(assignment.clone().ok(), |valid| {
        if valid.is_some() {
            store::assignment::follow(valid.clone());
        }
    });
    let freshness = use_freshness(assignment.clone().ok());
    use_page(assignment.as_ref().map_or(texts::TITLE, |assignment| &assignment.title));
    match assignment {
        Ok(assignment) => page_frame(
            &assignment.title,
            texts::LEAD,
            when_loaded(&progress, |progress| {
                content(progress, &store::moves::with_new_ids(&assignment), freshness)
            }),
        ),
        Err(error) => page_frame(texts::TITLE, "", bad_link(error)),
    }
}

fn content(progress: &CourseProgress, assignment: &Rc<Assignment>, freshness: Option<Freshness>) -> Html {
    let Some(freshness) = freshness else { return loading_note(widgets::LOADING) };
    let entries = HandInTask::load_all(progress, assignment, freshness);
    // With all its tasks, an outdated page can still save a whole hand-in.
    if freshness == Freshness::Outdated && entries.len() < assignment.tasks.len() {
        return outdated_notice();
    }
    let tasks: Vec<_> = entries.iter().map(|entry| &entry.task).collect();
    let link = |(route, label): (Route, &str)| html! { <a href={Address::of_assignment(route, assignment).to_string()}>{ label }</a> };
    html! {
        <>
            if !assignment.note.is_empty() { <blockquote class="teacher-note" dir="auto">{ &assignment.note }</blockquote> }
            { demo_links(progress, &assignment.demos) }
            { site_notice(progress, assignment, Some(freshness)) }
            { progress_line(texts::PROGRESS, &tasks) }
            <ol class="tasks">{ for tasks.iter().map(|task| row_to(&Address::on_road(&task.id, ASSIGNMENT_ROAD), task, "")) }</ol>
            if assignment.demands_hunt { <p data-test="hunt-demand">{ texts::HUNT }</p> }
            <HandInForm {assignment} entries={&entries} />
            <p class="quiet">
                { texts::help(assignment.offers_hints, assignment.offers_solutions) }{ " " }
                <a href="#/course" onclick={|_| store::assignment::follow(None)}>{ texts::LEAVE }</a>
            </p>
            { link_row(texts::FOR_TEACHERS, [(Route::Grade, grade::TITLE), (Route::Assign, texts::EDIT)].map(link).into()) }
        </>
    }
}

/// The way back to the assignment, for the overview of the course.
pub fn current_assignment(progress: &CourseProgress) -> Option<Html> {
    let assignment = store::assignment::current()?;
    let entries = HandInTask::load_all(progress, &assignment, Freshness::Unknown);
    let tasks: Vec<_> = entries.iter().map(|entry| &entry.task).collect();
    let line = progress_line(&assignment.title, &tasks);
    Some(html! {
        <section class="category" data-test="current-assignment">
            <h2>{ texts::YOURS }</h2><a href={Address::of_assignment(Route::Assignment, &assignment).to_string()}>{ line }</a>
        </section>
    })
}
