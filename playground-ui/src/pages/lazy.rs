//! The parts of the app that load when they are first used.
//!
//! In a browser, only the loader of the crate `app` names a part's view. So its code can be in a file of its own.

use super::frame::{status_page, when_loaded};
use super::{AssignPage, GradePage, LinearizablePage, MakeDemoPage, ManualPage, SandboxPage, TeachPage};
use crate::components::{Debugger, DebuggerProps};
use crate::content::ContentError;
use crate::hooks::use_load;
use crate::strings::common;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AppPart {
    Assign,
    Debugger,
    DemoEditor,
    Grading,
    Linearizable,
    Manual,
    Sandbox,
    Teach,
}

#[derive(Properties, PartialEq, Clone)]
pub struct LazyProps {
    pub part: AppPart,
    /// The chapter of the manual.
    #[prop_or_default]
    pub slug: String,
    #[prop_or_default]
    pub debugger: Option<DebuggerProps>,
}

pub type PartView = Callback<LazyProps, Html>;
pub type LoadedPart = Result<PartView, Box<dyn std::error::Error>>;
pub type PartLoader = fn(AppPart) -> Pin<Box<dyn Future<Output = LoadedPart>>>;

thread_local! {
    pub static LOADER: Cell<Option<PartLoader>> = const { Cell::new(None) };
}

pub fn assign() -> PartView {
    PartView::from(|_| html! { <AssignPage /> })
}

pub fn debugger() -> PartView {
    PartView::from(
        |LazyProps { debugger, .. }| html! { if let Some(props) = debugger { <Debugger ..props /> } },
    )
}

pub fn demo_editor() -> PartView {
    PartView::from(|_| html! { <MakeDemoPage /> })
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

pub fn teach() -> PartView {
    PartView::from(|_| html! { <TeachPage /> })
}

/// The loader for prerendering, which has all parts at hand.
#[cfg(not(target_arch = "wasm32"))]
pub async fn linked(part: AppPart) -> LoadedPart {
    Ok(match part {
        AppPart::Assign => assign(),
        AppPart::Debugger => debugger(),
        AppPart::DemoEditor => demo_editor(),
        AppPart::Grading => grading(),
        AppPart::Linearizable => linearizable(),
        AppPart::Manual => manual(),
        AppPart::Sandbox => sandbox(),
        AppPart::Teach => teach(),
    })
}

async fn load(part: AppPart) -> Result<Rc<PartView>, ContentError> {
    let loader = LOADER.get().expect("only the site has lazy parts, and it starts with a loader");
    let view = loader(part).await;
    // The loader writes the cause into the console, and its error has none.
    view.map(Rc::new).map_err(|_| ContentError::FetchFailed(common::PART_MISSING.to_owned()))
}

#[component]
pub fn Lazy(props: &LazyProps) -> Html {
    let part = props.part;
    let view = use_load((part as u8).to_string(), move |_| load(part));
    let content = when_loaded(&view, |view| view.emit(props.clone()));
    if view.0.ready().is_some() || part == AppPart::Debugger { content } else { status_page(content) }
}
