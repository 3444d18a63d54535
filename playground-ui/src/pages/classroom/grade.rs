//! The page on which a teacher drops hand-ins. Any change of files, tasks or seeds grades them again.

use super::grade_table::{common_failures, details, table};
use super::grader::Grader;
use super::picker::TaskPicker;
use super::{AssignmentFormProps, bad_link, unknown_tasks, use_addressed_assignment};
use crate::components::form::{FormValues, number_field};
use crate::components::{FileButton, file_stem, load_failure, save_or_alert};
use crate::hooks::{read_file, use_course_progress, use_file_drops, use_graded_tasks, use_page};
use crate::pages::frame::{page_frame, when_loaded};
use crate::services::use_services;
use crate::strings::classroom::grade as texts;
use crate::strings::session::problems;
use crate::supervisor::JobOutcome;
use grading::{Grade, Gradebook, GradedTask, SEEDS_MAX, Upload};
use protocol::{FIRST_SEED, SEEDS_PER_RUN};
use std::rc::Rc;
use web_sys::{File, FileList};
use yew::prelude::*;

#[component]
pub fn GradePage() -> Html {
    let (progress, addressed) = (use_course_progress(), use_addressed_assignment());
    use_page(texts::TITLE);
    let content = match addressed.transpose().map(Option::unwrap_or_default) {
        Ok(start) => when_loaded(
            &progress,
            |progress| html! { <GradeForm key={start.encode().unwrap_or_default()} {progress} start={&start} /> },
        ),
        Err(error) => bad_link(error),
    };
    page_frame(texts::TITLE, texts::LEAD, content)
}

/// The files of all drops so far.
#[derive(Default)]
struct DroppedFiles(Vec<Rc<Upload>>);

impl PartialEq for DroppedFiles {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Reducible for DroppedFiles {
    /// `None` removes all files.
    type Action = Option<Vec<Upload>>;

    fn reduce(self: Rc<Self>, added: Self::Action) -> Rc<Self> {
        let all = added.map(|added| self.0.iter().cloned().chain(added.into_iter().map(Rc::new)).collect());
        Rc::new(Self(all.unwrap_or_default()))
    }
}

#[component]
fn GradeForm(AssignmentFormProps { progress, start }: &AssignmentFormProps) -> Html {
    let (assignment, files) = (use_state(|| (**start).clone()), use_reducer(DroppedFiles::default));
    let (seeds, form) = (use_state_eq(|| (FIRST_SEED, SEEDS_PER_RUN)), use_node_ref());
    let (tasks, drop_zone) = (use_graded_tasks(assignment.tasks.clone()), use_drop_zone(&files));
    let onchange = use_callback((seeds.setter(), form.clone()), |_: Event, (seeds, form)| {
        let Some(values) = FormValues::read(form) else { return };
        if let (Some(first), Some(count)) = (values.number(texts::SEED), values.number(texts::SEEDS)) {
            seeds.set((first, count));
        }
    });
    let results = when_loaded(&tasks, |tasks| match (files.0.is_empty(), tasks.is_empty()) {
        (true, _) => Html::default(),
        (_, true) => html! { <p role="status">{ texts::NO_TASKS }</p> },
        _ => {
            html! { <GradeResults {tasks} files={files.clone()} seeds={*seeds} title={start.title.clone()} /> }
        }
    });
    html! {
        <>
            <details class="syllabus" open={start.tasks.is_empty()}>
                <summary><strong>{ texts::tasks(&start.title, assignment.tasks.len()) }</strong></summary>
                <TaskPicker {progress} assignment={assignment.clone()} offers_demos=false />
            </details>
            { unknown_tasks(progress, &assignment.tasks) }
            <form ref={form} class="field-row" {onchange}>
                { number_field(texts::SEED, FIRST_SEED as i64, 0..=u32::MAX.into()) }
                { number_field(texts::SEEDS, SEEDS_PER_RUN.into(), 1..=SEEDS_MAX.into()) }
                <small class="quiet">{ texts::SEED_ADVICE }</small>
            </form>
            { drop_zone }{ results }
        </>
    }
}

#[hook]
fn use_drop_zone(files: &UseReducerHandle<DroppedFiles>) -> Html {
    let on_files = use_callback(files.dispatcher(), |list: FileList, files| {
        let (added, files) = ((0..).map_while(|index| list.get(index)).collect(), files.clone());
        wasm_bindgen_futures::spawn_local(async move { files.dispatch(Some(read_uploads(added).await)) });
    });
    let (is_dragging, dispatcher) = (use_file_drops(on_files.clone(), false), files.dispatcher());
    html! {
        <div class="drop-zone" data-dragging={is_dragging.to_string()}>
            <p>{ texts::DROP }</p>
            <FileButton label={texts::CHOOSE} multiple=true {on_files} />
            <button type="button" class="button is-quiet" hidden={files.0.is_empty()} onclick={move |_| dispatcher.dispatch(None)}>
                { texts::CLEAR }
            </button>
        </div>
    }
}

async fn read_uploads(files: Vec<File>) -> Vec<Upload> {
    let mut contents = Vec::new();
    for file in files {
        let bytes = match Upload::check_size(&file.name(), file.size() as u64) {
            Ok(()) => read_file(&file).await.ok_or_else(|| texts::UNREADABLE.to_owned()),
            Err(reason) => Err(reason),
        };
        contents.push((file.name(), bytes));
    }
    Upload::of_files(contents)
}

#[derive(Properties, PartialEq, Clone)]
struct GradeResultsProps {
    tasks: Rc<Vec<GradedTask>>,
    files: UseReducerHandle<DroppedFiles>,
    seeds: (u64, u32),
    title: String,
}

#[component]
fn GradeResults(props: &GradeResultsProps) -> Html {
    let (services, update) = (use_services(), use_force_update());
    let (attempt, open_cell) = (use_state(|| 0), use_state(|| None));
    let grader = use_memo((props.clone(), *attempt), |(props, _)| {
        let book = Gradebook::new(props.tasks.to_vec(), props.files.0.iter().map(|upload| &**upload));
        let redraw = Callback::from(move |()| update.force_update());
        Grader::start(book, props.seeds, &services.supervisor, redraw)
    });
    let book = grader.book.borrow();
    let saved = Rc::clone(&grader);
    let name = file_stem(&format!("grades {}", props.title)) + ".csv";
    let total =
        book.rows.iter().flat_map(|row| &row.grades).filter(|grade| **grade != Grade::Missing).count();
    let (done, set_cell) = (total - book.waiting().len(), open_cell.setter());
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
                <button type="button" class="button is-primary" disabled={done < total}
                    onclick={move |_| _ = save_or_alert(&name, saved.book.borrow().to_csv().as_bytes())}>{ texts::SAVE }</button>
            </div>
            { outage }{ common_failures(&book) }{ table(&book, &on_open) }{ details(&book, *open_cell, &on_open) }
        </section>
    }
}
