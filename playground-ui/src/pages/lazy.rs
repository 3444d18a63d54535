//! The views of the parts that load when they are first used.
//!
//! In a browser, only the loaders of the crate `app` name a part's view. So its code can be in a file of its own.

pub use crate::components::lazy::{AppPart, LOADER, LazyProps, LoadedPart, PartLoader, PartView};

use super::demo::{SharedDemoPage, explanation};
use super::task::FolderForm;
use super::task_run::{DirectedRun, TaskRun};
use super::{
    AssignPage, AssignmentPage, FinishedRunPage, GradePage, LinearizablePage, MakeDemoPage, ManualPage,
    SandboxPage, TeachPage,
};
use crate::components::{
    BackupForm, Debugger, EmbedForm, FocusPane, SessionDebugger, SessionEditor, SessionTimeline, TraceTab,
};
use yew::prelude::*;

pub fn assign() -> PartView {
    PartView::from(|_| html! { <AssignPage /> })
}

pub fn assignment() -> PartView {
    PartView::from(|_| html! { <AssignmentPage /> })
}

pub fn backup_form() -> PartView {
    PartView::from(|_| html! { <BackupForm /> })
}

pub fn debugger() -> PartView {
    PartView::from(|LazyProps { debugger, tool, .. }| match tool {
        Some(props) => html! { <SessionDebugger ..props /> },
        None => html! { if let Some(props) = debugger { <Debugger ..props /> } },
    })
}

pub fn demo_editor() -> PartView {
    PartView::from(|_| html! { <MakeDemoPage /> })
}

pub fn demo_text() -> PartView {
    PartView::from(|LazyProps { demo, .. }| demo.iter().map(|demo| explanation(demo)).collect())
}

pub fn directed_run() -> PartView {
    PartView::from(
        |LazyProps { directed, .. }| html! { if let Some(props) = directed { <DirectedRun ..props /> } },
    )
}

pub fn embed_form() -> PartView {
    PartView::from(|LazyProps { embed, .. }| html! { if let Some(props) = embed { <EmbedForm ..props /> } })
}

pub fn finished_run() -> PartView {
    PartView::from(|_| html! { <FinishedRunPage /> })
}

pub fn focus_pane() -> PartView {
    PartView::from(|LazyProps { focus, .. }| html! { if let Some(props) = focus { <FocusPane ..props /> } })
}

pub fn folder_form() -> PartView {
    PartView::from(
        |LazyProps { folder, .. }| html! { if let Some(props) = folder { <FolderForm ..props /> } },
    )
}

pub fn grading() -> PartView {
    PartView::from(|_| html! { <GradePage /> })
}

pub fn linearizable() -> PartView {
    PartView::from(|_| html! { <LinearizablePage /> })
}

pub fn manual() -> PartView {
    PartView::from(|LazyProps { slug, .. }| html! { <ManualPage {slug} /> })
}

pub fn sandbox() -> PartView {
    PartView::from(|_| html! { <SandboxPage /> })
}

pub fn session_editor() -> PartView {
    PartView::from(
        |LazyProps { editor, .. }| html! { if let Some(props) = editor { <SessionEditor ..props /> } },
    )
}

pub fn shared_demo() -> PartView {
    PartView::from(|_| html! { <SharedDemoPage /> })
}

pub fn task_run() -> PartView {
    PartView::from(|LazyProps { task, .. }| html! { if let Some(task) = task { <TaskRun {task} /> } })
}

pub fn teach() -> PartView {
    PartView::from(|_| html! { <TeachPage /> })
}

pub fn timeline() -> PartView {
    PartView::from(
        |LazyProps { tool, .. }| html! { if let Some(props) = tool { <SessionTimeline ..props /> } },
    )
}

pub fn trace_tab() -> PartView {
    PartView::from(
        |LazyProps { trace_tab, .. }| html! { if let Some(props) = trace_tab { <TraceTab ..props /> } },
    )
}

/// The loader for prerendering, which has all parts at hand.
#[cfg(not(target_arch = "wasm32"))]
pub async fn linked(part: AppPart) -> LoadedPart {
    Ok(match part {
        AppPart::Assign => assign(),
        AppPart::Assignment => assignment(),
        AppPart::BackupForm => backup_form(),
        AppPart::Debugger => debugger(),
        AppPart::DemoEditor => demo_editor(),
        AppPart::DemoText => demo_text(),
        AppPart::DirectedRun => directed_run(),
        AppPart::EmbedForm => embed_form(),
        AppPart::FinishedRun => finished_run(),
        AppPart::FocusPane => focus_pane(),
        AppPart::FolderForm => folder_form(),
        AppPart::Grading => grading(),
        AppPart::Linearizable => linearizable(),
        AppPart::Manual => manual(),
        AppPart::Sandbox => sandbox(),
        AppPart::SessionEditor => session_editor(),
        AppPart::SharedDemo => shared_demo(),
        AppPart::TaskRun => task_run(),
        AppPart::Teach => teach(),
        AppPart::Timeline => timeline(),
        AppPart::TraceTab => trace_tab(),
    })
}
