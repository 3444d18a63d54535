//! Saves a learner's system as a folder that runs on their own Python. The dialog's content loads when it is first opened.

use super::panes::Panes;
use crate::address::Address;
use crate::components::lazy::FolderProps;
use crate::components::lazy::lazy;
use crate::components::{Dialog, InMenu, MenuGroup, render_code_spans, save_bytes};
use crate::pages::AppPart;
use crate::pages::sandbox::project_link;
use crate::strings::project::folder as texts;
use links::FailureLink;
use std::rc::Rc;
use tracks::{EARLIER_FILE, ProgramName, RunAddress, Task};
use worker_api::failure::{FailingRun, RunPlan};
use worker_api::{FIRST_SEED, NodePrograms};
use yew::prelude::*;

const ZIP_LEVEL: i64 = 6;

impl Panes<'_> {
    /// A WASI module in place of the program needs no package, and an embed has no menu.
    fn offers_folder(&self) -> bool {
        self.task.cluster().is_some() && self.controller.state.module.is_none() && self.menu.is_some()
    }

    pub fn folder_button(&self, class: &'static str) -> Option<Html> {
        let is_open = self.is_folder_open.setter();
        let onclick = move |_| is_open.set(true);
        self.offers_folder()
            .then(|| html! { <button type="button" {class} {onclick}>{ texts::BUTTON }</button> })
    }

    /// The dialog stands outside the results, because a hunt's find can hide those at any time.
    pub fn folder_menu(&self) -> Option<Html> {
        let button = self.folder_button("button is-quiet is-small")?;
        let open = **self.is_folder_open;
        let is_open = self.is_folder_open.setter();
        let program = &self.controller.state.draft.text;
        let folder =
            open.then(|| FolderProps { task: Rc::clone(self.task), program: program.clone().into() });
        Some(html! {
            <>
                <InMenu group={MenuGroup::Task}>{ button }</InMenu>
                <Dialog title={texts::TITLE} {open} on_close={move |()| is_open.set(false)}>
                    { folder.map(|folder| lazy(AppPart::FolderForm, folder)) }
                </Dialog>
            </>
        })
    }
}

#[component]
pub fn FolderForm(props: &FolderProps) -> Html {
    let status = use_state(String::new);
    let folder = props.clone();
    let report = status.setter();
    let onclick = move |_| report.set(save(&folder).unwrap_or_else(|problem| problem));
    html! {
        <div class="folder-form" data-test="folder">
            <p>{ texts::CONTENT }</p>
            if props.program.trim().is_empty() { <p>{ texts::EMPTY }</p> }
            if let Some(path) = publish::folder::file_to_rename(&props.program) {
                <p>{ render_code_spans(&texts::rename(&path)) }</p>
            }
            <button type="button" class="button is-primary" {onclick}>{ texts::SAVE }</button>
            <p role="status">{ render_code_spans(&status) }</p>
        </div>
    }
}

/// Both results are sentences for the learner.
fn save(FolderProps { task, program }: &FolderProps) -> Result<String, String> {
    let link = if task.project.is_some() { project_link(task, program) } else { task_link(task, program) };
    // A page that was opened from a file has no address that others could use.
    let link = link.filter(|link| link.starts_with("http"));
    let files =
        publish::folder::to_keep(task, program, link.as_deref()).expect("only a system has this button");
    let slug = &task.card.slug;
    let files: Vec<_> =
        files.into_iter().map(|(path, text)| (format!("{slug}/{path}"), text.into_bytes())).collect();
    let archive = publish::zip(&files, ZIP_LEVEL).map_err(|error| texts::failed(&error.to_string()))?;
    save_bytes(&format!("{slug}.zip"), &archive)?;
    Ok(texts::saved(slug))
}

/// Returns `None` if the program is too long for a link.
fn task_link(task: &Task, program: &str) -> Option<String> {
    let earlier = task.given.iter().find(|file| file.name == EARLIER_FILE).map_or("", |file| &file.text);
    let link = FailureLink {
        run: FailingRun {
            plan: RunPlan::whole(task.first_scenario.as_ref()?, FIRST_SEED),
            check: String::new(),
        },
        program: Some(format!("{earlier}{program}")),
        node_programs: NodePrograms::Learner,
        reference: Default::default(),
    };
    let programs = vec![ProgramName::Own];
    let failure = Some(link.encode()?);
    let address = RunAddress { task: task.id.clone(), programs, failure, ..RunAddress::default() };
    Some(Address::from(&address).url())
}
