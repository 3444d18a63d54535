//! An assignment as its student sees it: the list with their progress, and the file to hand in.

use super::{bad_link, demo_links, unknown_tasks, use_addressed_assignment};
use crate::components::form::{FormValues, labelled};
use crate::components::{Notice, NoticeLevel, file_stem, save_bytes};
use crate::hooks::{use_course_progress, use_page};
use crate::pages::course::tasks::{link_row, progress_line, task_row};
use crate::pages::frame::{page_frame, when_loaded};
use crate::route::Route;
use crate::state::CourseProgress;
use crate::store::{self, Backup, Draft};
use crate::strings::classroom::{assignment as texts, grade};
use links::{Assignment, LinkError};
use std::rc::Rc;
use yew::prelude::*;

const NAME_KEY: &str = "student";

#[component]
pub fn AssignmentPage() -> Html {
    let (progress, addressed) = (use_course_progress(), use_addressed_assignment());
    let assignment = addressed.unwrap_or(Err(LinkError::Malformed));
    use_memo(assignment.clone().ok(), |valid| {
        if valid.is_some() {
            store::assignment::follow(valid.clone());
        }
    });
    use_page(assignment.as_ref().map_or(texts::TITLE, |assignment| &assignment.title));
    match assignment {
        Ok(assignment) => page_frame(
            &assignment.title,
            texts::LEAD,
            when_loaded(&progress, |progress| content(progress, &assignment)),
        ),
        Err(error) => page_frame(texts::TITLE, "", bad_link(error)),
    }
}

fn content(progress: &CourseProgress, assignment: &Rc<Assignment>) -> Html {
    let tasks = progress.find_all(&assignment.tasks);
    let link =
        |(route, label): (Route, &str)| html! { <a href={route.with_assignment(assignment)}>{ label }</a> };
    html! {
        <>
            if !assignment.note.is_empty() { <blockquote class="teacher-note" dir="auto">{ &assignment.note }</blockquote> }
            { demo_links(progress, &assignment.demos) }
            { unknown_tasks(progress, &assignment.tasks) }
            { progress_line(texts::PROGRESS, &Vec::from_iter(&tasks)) }
            <ol class="tasks">{ for tasks.iter().map(|task| task_row(task, "")) }</ol>
            if assignment.demands_hunt { <p data-test="hunt-demand">{ texts::HUNT }</p> }
            <HandInForm {assignment} />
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
    let line = progress_line(&assignment.title, &Vec::from_iter(&progress.find_all(&assignment.tasks)));
    Some(html! {
        <section class="category" data-test="current-assignment">
            <h2>{ texts::YOURS }</h2><a href={Route::Assignment.with_assignment(&assignment)}>{ line }</a>
        </section>
    })
}

#[derive(Properties, PartialEq)]
struct HandInFormProps {
    assignment: Rc<Assignment>,
}

#[component]
fn HandInForm(HandInFormProps { assignment }: &HandInFormProps) -> Html {
    let (form, status) = (use_node_ref(), use_state(String::new));
    let has_module =
        assignment.tasks.iter().any(|id| store::module::chosen(tracks::split_stage(id).0).is_some());
    let dependencies = (form.clone(), Rc::clone(assignment), status.setter());
    let onsubmit = use_callback(dependencies, |event: SubmitEvent, (form, assignment, status)| {
        event.prevent_default();
        let Some(name) = FormValues::read(form).and_then(|values| values.text(texts::NAME)) else { return };
        store::write_text(NAME_KEY, &name);
        let file = file_stem(&format!("{name} {}", assignment.title)) + ".json";
        if let Err(message) = save_bytes(&file, Backup::hand_in(name, &assignment.tasks).as_bytes()) {
            return status.set(message);
        }
        let written = assignment.tasks.iter().filter(|id| Draft::load(tracks::split_stage(id).0).is_some());
        status.set(texts::saved(&file, written.count(), assignment.tasks.len()));
    });
    let name = html! {
        <input class="field" name={texts::NAME} required=true pattern=".*\\S.*" autocomplete="name" dir="auto"
            maxlength={grading::NAME_CHARS_MAX.to_string()} ~defaultValue={store::read_text(NAME_KEY).unwrap_or_default()} />
    };
    html! {
        <form ref={form} class="card" {onsubmit} data-test="hand-in">
            <h2>{ texts::HAND_IN }</h2>
            <p>{ texts::HOW }</p>
            if has_module { <Notice level={NoticeLevel::Warning} title={texts::NO_MODULE} /> }
            <div class="field-row">{ labelled(texts::NAME, name) }<button class="button is-primary">{ texts::SAVE }</button></div>
            <p role="status">{ &*status }</p>
        </form>
    }
}
