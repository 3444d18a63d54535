//! The pages for a class: syllabi, making an assignment, working on it, and grading it.
//!
//! A class needs no server. An assignment is a link (`links::Assignment`), and a hand-in is a backup with a name. The
//! crate `grading` does everything but run programs. `grader` runs them, in the same order of scenarios and seeds as
//! the command line.

mod assign;
mod assignment;
mod dropped_files;
mod grade;
mod grade_table;
mod grader;
mod hand_in;
mod import;
mod picker;
mod rules_form;
mod teach;

pub use assign::AssignPage;
pub use assignment::{AssignmentPage, current_assignment};
pub use grade::GradePage;
pub use teach::TeachPage;

use super::course::tasks::{link, link_row};
use super::outdated::{outdated_notice, unless_outdated};
use crate::address::{Parameter, Route, use_address};
use crate::components::{Notice, NoticeLevel, lost_task_links};
use crate::fetch::Freshness;
use crate::state::CourseProgress;
use crate::store;
use crate::strings::classroom as texts;
use links::{Assignment, LinkError};
use std::rc::Rc;
use yew::prelude::*;

/// Returns `None` if the address has no assignment.
#[hook]
fn use_addressed_assignment() -> Option<Result<Rc<Assignment>, LinkError>> {
    let link = use_address().get(Parameter::Assignment).map(str::to_owned);
    (*use_memo(link, |link| Some(Assignment::decode(link.as_ref()?).map(Rc::new)))).clone()
}

#[derive(Properties, PartialEq)]
struct AssignmentFormProps {
    progress: Rc<CourseProgress>,
    /// The assignment with which the form opens.
    start: Rc<Assignment>,
}

fn bad_link(error: LinkError) -> Html {
    html! { <Notice level={NoticeLevel::Error} title={error.to_string()} test_id="bad-link" /> }
}

/// Says that the site has been updated, or else which of the assignment's tasks and demos it doesn't have.
fn site_notice(progress: &CourseProgress, assignment: &Assignment, freshness: Option<Freshness>) -> Html {
    if freshness == Some(Freshness::Outdated) {
        return outdated_notice();
    }
    let tasks = assignment.tasks.iter().filter(|id| progress.find(id).is_none());
    let is_demo = |slug: &&String| progress.course.demos.iter().any(|demo| demo.slug == **slug);
    let demos = assignment.demos.iter().filter(|slug| !is_demo(slug));
    let unknown: Vec<String> = tasks.cloned().chain(demos.map(|slug| format!("demos/{slug}"))).collect();
    if unknown.is_empty() {
        return Html::default();
    }
    let mut lost = store::moves::lost_tasks();
    lost.retain(|task| unknown.contains(task));
    let notice = html! {
        <Notice level={NoticeLevel::Warning} title={texts::unknown(&unknown)} test_id="unknown-tasks">{ lost_task_links(&lost) }</Notice>
    };
    unless_outdated(freshness, notice)
}

fn demo_links(progress: &CourseProgress, slugs: &[String]) -> Option<Html> {
    let demos = slugs.iter().filter_map(|slug| progress.course.demos.iter().find(|demo| demo.slug == *slug));
    link_row(texts::WATCH, demos.map(|demo| link(Route::demo(&demo.slug), "", &demo.title)).collect())
}
