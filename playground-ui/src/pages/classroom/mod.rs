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
mod teach;

pub use assign::AssignPage;
pub use assignment::{AssignmentPage, current_assignment};
pub use grade::GradePage;
pub use teach::TeachPage;

use super::course::tasks::{link, link_row};
use crate::components::{Notice, NoticeLevel};
use crate::route::{Route, use_fragment};
use crate::state::CourseProgress;
use crate::strings::classroom as texts;
use crate::view::parameter;
use links::{Assignment, LinkError};
use std::rc::Rc;
use yew::prelude::*;

/// Returns `None` if the address has no assignment.
#[hook]
fn use_addressed_assignment() -> Option<Result<Rc<Assignment>, LinkError>> {
    let link = parameter(&use_fragment(), Assignment::PARAMETER).map(str::to_owned);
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

fn unknown_tasks(progress: &CourseProgress, ids: &[String]) -> Html {
    let unknown: Vec<&str> =
        ids.iter().map(String::as_str).filter(|id| progress.find(id).is_none()).collect();
    html! { if !unknown.is_empty() { <Notice level={NoticeLevel::Warning} title={texts::unknown(&unknown)} test_id="unknown-tasks" /> } }
}

fn demo_links(progress: &CourseProgress, slugs: &[String]) -> Option<Html> {
    let demos = slugs.iter().filter_map(|slug| progress.course.demos.iter().find(|demo| demo.slug == *slug));
    link_row(texts::WATCH, demos.map(|demo| link(Route::demo(&demo.slug), "", &demo.title)).collect())
}
