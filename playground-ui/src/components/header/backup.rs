//! The buttons that save all programs and progress to a file, load them again, and remove them from the browser.

use crate::components::controls::confirm::ConfirmButton;
use crate::components::controls::dialog::Dialog;
use crate::components::controls::download::save_or_alert;
use crate::components::controls::file_button::FileButton;
use crate::components::controls::more::{InMenu, MenuGroup};
use crate::components::controls::notice::{Notice, NoticeLevel};
use crate::components::lazy::{AppPart, Lazy};
use crate::hooks::use_course_progress;
use crate::hooks::{announce_change, announce_choice, announce_import};
use crate::state::CourseProgress;
use crate::store::{self, Backup, BackupError, ImportSummary};
use crate::strings::saving::backup as texts;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, FileList};
use yew::prelude::*;

/// This is far more than browsers store for a site. Reading a video that was picked by mistake would freeze
/// the page.
const FILE_BYTES_MAX: f64 = 50e6;

type ImportResult = Result<ImportSummary, BackupError>;

/// A button for the menu, and the dialog that it opens.
#[component]
pub fn BackupMenu() -> Html {
    let is_open = use_state(|| false);
    let set_open = use_callback(is_open.setter(), |open, setter| setter.set(open));
    html! {
        <>
            <InMenu group={MenuGroup::Site}>
                <button type="button" class="button" onclick={set_open.reform(|_| true)}>{ texts::TITLE }</button>
            </InMenu>
            <Dialog title={texts::TITLE} open={*is_open} on_close={set_open.reform(|()| false)} test_id="backup">
                if *is_open {
                    <Lazy part={AppPart::BackupForm} />
                }
            </Dialog>
        </>
    }
}

#[component]
pub fn BackupLink() -> Html {
    html! {
        <button type="button" class="link" title={texts::WHY} onclick={|_| download()}>{ texts::SAVE }</button>
    }
}

#[component]
pub fn BackupForm() -> Html {
    let result = use_state(|| None);
    let course = use_course_progress().state.ready();
    let on_files = use_callback(result.setter(), |files: FileList, result| {
        let Some(file) = files.get(0) else { return };
        let result = result.clone();
        spawn_local(async move { result.set(Some(import(&file).await)) });
    });
    let on_use = use_callback(result.setter(), |mut summary: ImportSummary, result| {
        summary.use_programs();
        announce_choice();
        result.set(Some(Ok(summary)));
    });
    html! {
        <>
            <p>{ texts::WHY }</p>
            <p>{ texts::HOW }</p>
            <p class="saving-buttons">
                <button type="button" class="button is-primary" onclick={|_| download()}>{ texts::SAVE }</button>
                <FileButton label={texts::LOAD} accept=".json,application/json" {on_files} />
            </p>
            { for result.iter().map(|result| result_notice(result, &on_use, course.as_deref())) }
            { lost_task_links(&store::moves::lost_tasks()) }
            <Removal />
        </>
    }
}

/// The address of such a task shows the program.
pub fn lost_task_links(tasks: &[String]) -> Html {
    let item = |task: &String| html! { <li><a href={program_address(task)}>{ task }</a></li> };
    html! { if !tasks.is_empty() { <p>{ texts::LOST }</p><ul data-test="lost-tasks">{ for tasks.iter().map(item) }</ul> } }
}

#[component]
fn Removal() -> Html {
    let has_failed = use_state_eq(|| false);
    let on_confirm = use_callback(has_failed.setter(), |(), has_failed| {
        let has_failed = has_failed.clone();
        spawn_local(async move {
            match store::remove_all().await {
                Ok(()) => store::restart(),
                Err(_) => has_failed.set(true),
            }
        });
    });
    html! {
        <>
            <p>{ texts::SHARED }</p>
            <ConfirmButton label={texts::REMOVE} warning={texts::REMOVE_WARNING} confirmation={texts::REMOVE_NOW} {on_confirm} />
            if *has_failed { <Notice level={NoticeLevel::Error} title={texts::NOT_REMOVED} /> }
        </>
    }
}

fn download() {
    let now = js_sys::Date::new_0();
    let name =
        format!("netsplit-{}-{:02}-{:02}.json", now.get_full_year(), now.get_month() + 1, now.get_date());
    if save_or_alert(&name, Backup::export().as_bytes()) {
        store::mark_backed_up();
        announce_change();
    }
}

async fn import(file: &File) -> ImportResult {
    if file.size() > FILE_BYTES_MAX {
        return Err(BackupError::WrongFormat);
    }
    // The browser removes a byte order mark while it decodes the file.
    let text = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string());
    let summary = Backup::parse(&text.ok_or(BackupError::Unreadable)?)?.import();
    announce_import();
    Ok(summary)
}

fn result_notice(
    result: &ImportResult,
    on_use: &Callback<ImportSummary>,
    course: Option<&CourseProgress>,
) -> Html {
    let reason = match result {
        Ok(summary) => return summary_notice(summary, on_use, course),
        Err(BackupError::Unreadable) => texts::UNREADABLE.to_owned(),
        Err(BackupError::WrongFormat) => texts::WRONG_FORMAT.to_owned(),
        Err(BackupError::NewerVersion) => texts::NEWER_VERSION.to_owned(),
        Err(BackupError::Damaged { line }) => texts::damaged(*line),
    };
    html! { <Notice level={NoticeLevel::Error} title={texts::FAILED}><p>{ reason }</p></Notice> }
}

fn program_address(id: &str) -> String {
    match id.strip_prefix("demos/") {
        Some("sandbox") => "#/sandbox".to_owned(),
        Some(slug) => format!("#/demo/{slug}"),
        None => format!("#/{id}"),
    }
}

fn summary_notice(
    summary: &ImportSummary,
    on_use: &Callback<ImportSummary>,
    course: Option<&CourseProgress>,
) -> Html {
    // The file can be from a site with other tasks.
    let title = |id: &String| {
        let step = course.and_then(|course| course.find_on_path(&id.replacen("demos/", "demo/", 1)));
        step.map_or_else(|| id.clone(), |step| step.card.title)
    };
    let chosen = summary.clone();
    let is_unsaved = store::has_unsaved_work();
    let level = if is_unsaved { NoticeLevel::Warning } else { NoticeLevel::Info };
    html! {
        <Notice {level} title={texts::loaded(summary.changed)}>
            if !summary.conflicts.is_empty() {
                <p>{ texts::CONFLICTS }</p>
                <ul>{ for summary.conflicts.iter().map(|task| html! {
                    <li><a href={program_address(task)}>{ title(task) }</a></li>
                }) }</ul>
            }
            if !summary.unused.is_empty() {
                <p>{ texts::unused(summary.unused.len()) }</p>
                <p><button type="button" class="button is-primary" onclick={on_use.reform(move |_| chosen.clone())}>{ texts::USE_FILE }</button></p>
            } else if !summary.conflicts.is_empty() {
                <p>{ texts::USES_FILE }</p>
            }
            if is_unsaved {
                <p>{ texts::NOT_STORED }</p>
            }
        </Notice>
    }
}
