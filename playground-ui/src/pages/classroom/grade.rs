//! The page on which a teacher drops hand-ins. Any change of files, tasks or seeds grades them again.

use super::dropped_files::{DroppedFiles, use_drop_zone};
use super::grade_table::{common_failures, details, table};
use super::grader::{Grader, GradingRules};
use super::import::import_card;
use super::picker::TaskPicker;
use super::rules_form::{RulesForm, use_rules_form};
use super::{AssignmentFormProps, bad_link, site_notice, use_addressed_assignment};
use crate::components::{Notice, NoticeLevel, file_stem, load_failure, save_or_alert};
use crate::hooks::{use_course_progress, use_freshness, use_graded_tasks, use_page};
use crate::pages::frame::{page_frame, when_loaded};
use crate::services::use_services;
use crate::state::CourseProgress;
use crate::store::moves::with_new_ids;
use crate::strings::classroom::grade as texts;
use crate::strings::session::problems;
use crate::supervisor::JobOutcome;
use grading::{Grade, Gradebook, GradedTask};
use links::Assignment;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn GradePage() -> Html {
    let progress = use_course_progress();
    let addressed = use_addressed_assignment();
    use_page(texts::TITLE);
    let content = match addressed.transpose().map(Option::unwrap_or_default) {
        Ok(start) => when_loaded(
            &progress,
            |progress| html! { <GradeForm key={start.encode().unwrap_or_default()} {progress} start={with_new_ids(&start)} /> },
        ),
        Err(error) => bad_link(error),
    };
    page_frame(texts::TITLE, texts::LEAD, content)
}

#[component]
fn GradeForm(AssignmentFormProps { progress, start }: &AssignmentFormProps) -> Html {
    let assignment = use_state(|| (**start).clone());
    let files = use_reducer(DroppedFiles::default);
    let RulesForm { form, rules } = use_rules_form(start.demands_hunt);
    let freshness = use_freshness(files.upload.files.len());
    let tasks = use_graded_tasks(assignment.tasks.clone());
    let drop_zone = use_drop_zone(&files);
    let upload_error = use_named_tasks(&files, &assignment, progress);
    let results = when_loaded(&tasks, |tasks| match (files.is_empty(), tasks.is_empty()) {
        (true, _) => Html::default(),
        (_, true) => no_tasks(upload_error.as_deref()),
        _ => {
            html! { <GradeResults {tasks} course={&progress.course} files={files.clone()} {rules} title={start.title.clone()} /> }
        }
    });
    html! {
        <>
            <details class="syllabus" open={start.tasks.is_empty()}>
                <summary><strong>{ texts::tasks(&start.title, assignment.tasks.len()) }</strong></summary>
                <TaskPicker {progress} assignment={assignment.clone()} offers_demos=false />
            </details>
            { site_notice(progress, &assignment, freshness) }
            { form }
            { drop_zone }{ results }
        </>
    }
}

fn no_tasks(upload_error: Option<&str>) -> Html {
    match upload_error {
        Some(reason) => html! { <Notice level={NoticeLevel::Error} title={reason.to_owned()} /> },
        None => html! { <p role="status">{ texts::NO_TASKS }</p> },
    }
}

/// Ticks the tasks that the files name, unless the teacher has chosen others. Returns why the files can't be read.
#[hook]
fn use_named_tasks(
    files: &UseReducerHandle<DroppedFiles>,
    assignment: &UseStateHandle<Assignment>,
    progress: &Rc<CourseProgress>,
) -> Option<String> {
    let error = use_state_eq(|| None);
    let set_error = error.setter();
    let last_named = use_mut_ref(Vec::new);
    let assignment = assignment.clone();
    let progress = Rc::clone(progress);
    use_effect_with(files.clone(), move |files| {
        if !assignment.tasks.is_empty() && assignment.tasks != *last_named.borrow() {
            return;
        }
        let course = progress.tasks.iter().chain(&progress.cases).chain(&progress.projects);
        let ids: Vec<&str> = course.map(|task| task.id.as_str()).collect();
        let named = grading::named_tasks(&files.upload, &ids);
        set_error.set(named.clone().err());
        let Ok(mut tasks) = named else { return };
        tasks.retain(|id| progress.find(id).is_some());
        last_named.replace(tasks.clone());
        assignment.set(Assignment { tasks, ..(*assignment).clone() });
    });
    (*error).clone()
}

#[derive(Properties, PartialEq)]
struct GradeResultsProps {
    tasks: Rc<Vec<GradedTask>>,
    course: Rc<tracks::Course>,
    files: UseReducerHandle<DroppedFiles>,
    /// Without rules, there are no results.
    rules: Option<GradingRules>,
    title: String,
}

#[component]
fn GradeResults(props: &GradeResultsProps) -> Html {
    let services = use_services();
    let update = use_force_update();
    let attempt = use_state(|| 0);
    let open_cell = use_state(|| None);
    let column = use_state(|| None);
    let roster = props.files.roster.as_ref();
    let grader = use_memo((Rc::clone(&props.tasks), props.files.clone(), props.rules, *attempt), |_| {
        let rules = props.rules?;
        let roster = roster.map(|(_, roster)| roster);
        let book =
            Gradebook::new(props.tasks.to_vec(), &props.course.task_ids(), &props.files.upload, roster);
        let redraw = Callback::from(move |()| update.force_update());
        Some(book.map(|book| Grader::start(book, rules, &services.supervisor, redraw)))
    });
    let grader = match &*grader {
        Some(Ok(grader)) => grader,
        Some(Err(reason)) => return html! { <Notice level={NoticeLevel::Error} title={reason.clone()} /> },
        None => return Html::default(),
    };
    let book = grader.book.borrow();
    let total =
        book.rows.iter().flat_map(|row| &row.grades).filter(|grade| **grade != Grade::Missing).count();
    let done = total - book.waiting().len();
    let set_cell = open_cell.setter();
    let retry = Callback::from(move |()| attempt.set(*attempt + 1));
    let on_open = Callback::from(move |cell| set_cell.set(cell));
    let outage = grader.outage.borrow().as_ref().map(|outcome| match outcome {
        JobOutcome::LoadFailed(reason) => load_failure(problems::LOAD_FAILED, reason, &retry),
        _ => load_failure(problems::OUTDATED, "", &retry),
    });
    html! {
        <section class="grades" data-test="grades" data-busy={(done < total).to_string()}>
            <div class="grades-head">
                <h2 aria-live="polite">{ texts::status(book.rows.len(), done == total) }</h2>
                <progress hidden={done == total} aria-label={texts::PROGRESS} max={total.to_string()} value={done.to_string()} />
                { save_button(grader, props, done < total) }
            </div>
            { outage }{ roster.map(|(file, roster)| import_card(file, roster, &book, &props.title, &column)) }
            { common_failures(&book) }{ table(&book, &on_open) }{ details(&book, *open_cell, &on_open) }
        </section>
    }
}

fn save_button(grader: &Rc<Grader>, props: &GradeResultsProps, disabled: bool) -> Html {
    let grader = Rc::clone(grader);
    let name = file_stem(&format!("grades {}", props.title)) + ".csv";
    let onclick = move |_| _ = save_or_alert(&name, grader.book.borrow().to_csv().as_bytes());
    html! { <button type="button" class="button is-primary" {disabled} {onclick}>{ texts::SAVE }</button> }
}
