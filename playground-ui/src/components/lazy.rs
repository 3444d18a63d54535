//! Shows a part of the app that loads when it is first used. `pages::lazy` has the views of the parts.

use super::failures::FocusPaneProps;
use super::loading::{status_page, when_loaded};
use super::run_view::trace_tab::TraceTabProps;
use super::{DebuggerProps, EmbedFormProps, SessionEditorProps, SessionToolProps};
use crate::content::ContentError;
use crate::hooks::{FetchState, use_load};
use crate::strings::common;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use tracks::Task;
use tracks::demo::Demo;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AppPart {
    Assign,
    Assignment,
    BackupForm,
    Debugger,
    DemoEditor,
    /// The text under a demo needs the parser of Markdown, and no embed shows it.
    DemoText,
    /// A demo that starts from the run of a task needs the course's tasks.
    DirectedRun,
    /// The Embed dialog has the encoder of animations.
    EmbedForm,
    FinishedRun,
    FocusPane,
    /// The folder to keep has the package `sim`, and needs the writer of zip files.
    FolderForm,
    Grading,
    Linearizable,
    Manual,
    Sandbox,
    /// Few readers of an embed edit its code.
    SessionEditor,
    /// An author's demo needs the parser of TOML.
    SharedDemo,
    TaskRun,
    Teach,
    Timeline,
    TraceTab,
}

impl AppPart {
    const fn is_page(self) -> bool {
        !matches!(
            self,
            Self::BackupForm
                | Self::Debugger
                | Self::DemoText
                | Self::DirectedRun
                | Self::EmbedForm
                | Self::FocusPane
                | Self::FolderForm
                | Self::SessionEditor
                | Self::TaskRun
                | Self::Timeline
                | Self::TraceTab
        )
    }
}

#[derive(Properties, PartialEq, Clone)]
pub struct DemoProps {
    pub demo: Rc<Demo>,
    /// The page that opens the links to this demo.
    pub route: crate::route::Route,
    #[prop_or_default]
    pub footer: Html,
}

#[derive(Properties, PartialEq, Clone)]
pub struct FolderProps {
    pub task: Rc<Task>,
    pub program: AttrValue,
}

#[derive(Properties, PartialEq, Clone)]
pub struct LazyProps {
    pub part: AppPart,
    /// Stands in for the part during its download.
    #[prop_or_default]
    pub placeholder: Option<Html>,
    /// The chapter of the manual.
    #[prop_or_default]
    pub slug: String,
    #[prop_or_default]
    pub debugger: Option<DebuggerProps>,
    #[prop_or_default]
    pub demo: Option<Rc<Demo>>,
    #[prop_or_default]
    pub directed: Option<DemoProps>,
    #[prop_or_default]
    pub editor: Option<SessionEditorProps>,
    #[prop_or_default]
    pub embed: Option<EmbedFormProps>,
    #[prop_or_default]
    pub focus: Option<FocusPaneProps>,
    #[prop_or_default]
    pub folder: Option<FolderProps>,
    #[prop_or_default]
    pub task: Option<Rc<Task>>,
    #[prop_or_default]
    pub tool: Option<SessionToolProps>,
    #[prop_or_default]
    pub trace_tab: Option<TraceTabProps>,
}

pub type PartView = Callback<LazyProps, Html>;
pub type LoadedPart = Result<PartView, Box<dyn std::error::Error>>;
pub type PartLoader = fn(AppPart) -> Pin<Box<dyn Future<Output = LoadedPart>>>;

thread_local! {
    pub static LOADER: Cell<Option<PartLoader>> = const { Cell::new(None) };
}

async fn load(part: AppPart) -> Result<Rc<PartView>, ContentError> {
    let loader = LOADER.get().expect("the site and the player start with a loader");
    let view = loader(part).await;
    // The loader writes the cause into the console, and its error has none.
    view.map(Rc::new).map_err(|_| ContentError::FetchFailed(common::PART_MISSING.to_owned()))
}

#[component]
pub fn Lazy(props: &LazyProps) -> Html {
    let part = props.part;
    let view = use_load((part as u8).to_string(), move |_| load(part));
    if let (FetchState::Loading, Some(placeholder)) = (&view.0, &props.placeholder) {
        return placeholder.clone();
    }
    let content = when_loaded(&view, |view| view.emit(props.clone()));
    if view.0.ready().is_none() && part.is_page() { status_page(content) } else { content }
}
