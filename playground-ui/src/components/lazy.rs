//! Shows a part of the app that loads when it is first used. `pages::lazy` has the views of the parts.

use super::loading::{status_page, when_loaded};
use crate::content::ContentError;
use crate::hooks::{FetchState, use_load};
use crate::strings::common;
use std::any::Any;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use tracks::Task;
use tracks::demo::Demo;
use yew::prelude::*;
use yew::virtual_dom::VComp;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AppPart {
    ActionDialog,
    Assign,
    Assignment,
    BackupForm,
    Cases,
    Challenge,
    ClusterLegend,
    ClusterText,
    Course,
    /// The home page shows all tracks if the course has no path.
    CourseLibrary,
    Debugger,
    DemoEditor,
    /// The player shows this list only if a demo is missing.
    DemoList,
    Demos,
    /// The text under a demo needs the parser of Markdown, and no embed shows it.
    DemoText,
    /// A demo that starts from the run of a task needs the course's tasks.
    DirectedRun,
    /// The Embed dialog has the encoder of animations.
    EmbedForm,
    EventDetails,
    FailureEvidence,
    FailureText,
    FileButtons,
    FinishedRun,
    FocusPane,
    /// The folder to keep has the package `sim`, and needs the writer of zip files.
    FolderForm,
    GameList,
    Glossary,
    Grading,
    JoinCode,
    /// The starts in Go and Rust have their files, and need the writer of zip files.
    LanguageStarts,
    Lecture,
    Linearizable,
    /// Few embeds act on their running cluster.
    LiveFigure,
    Manual,
    NotFound,
    NudgeProof,
    OperationBars,
    Output,
    Presenter,
    ProjectFigures,
    Projects,
    Puzzle,
    Sandbox,
    Search,
    SearchList,
    SessionDebugger,
    /// Few readers of an embed edit its code.
    SessionEditor,
    SessionSlider,
    /// An author's demo needs the parser of TOML.
    SharedDemo,
    /// An embed has only a bar with the logo.
    SiteHeader,
    Solution,
    TaskRun,
    Teach,
    Timeline,
    TraceTab,
    Track,
    TradeoffChart,
}

impl AppPart {
    const fn is_page(self) -> bool {
        matches!(
            self,
            Self::Assign
                | Self::Assignment
                | Self::Cases
                | Self::Course
                | Self::DemoEditor
                | Self::DemoList
                | Self::Demos
                | Self::FinishedRun
                | Self::GameList
                | Self::Glossary
                | Self::Grading
                | Self::Lecture
                | Self::Linearizable
                | Self::Manual
                | Self::NotFound
                | Self::Projects
                | Self::Sandbox
                | Self::Search
                | Self::SharedDemo
                | Self::Teach
                | Self::Track
        )
    }
}

#[derive(Properties, PartialEq, Clone)]
pub struct DemoProps {
    pub demo: Rc<Demo>,
    /// The page that opens the links to this demo.
    pub route: crate::address::Route,
    #[prop_or_default]
    pub footer: Html,
}

#[derive(Properties, PartialEq, Clone)]
pub struct FolderProps {
    pub task: Rc<Task>,
    pub program: AttrValue,
}

#[derive(Properties, PartialEq)]
pub struct LazyProps {
    pub part: AppPart,
    /// Stands in for the part during its download.
    #[prop_or_default]
    pub placeholder: Option<Html>,
    #[prop_or_default]
    pub props: PartProps,
}

/// The properties of a part's component. Their type is hidden, so that the code which compares them is in the part too.
#[derive(Clone)]
pub struct PartProps(Rc<dyn Any>);

impl PartProps {
    pub fn new(props: impl Any) -> Self {
        Self(Rc::new(props))
    }
}

impl Default for PartProps {
    fn default() -> Self {
        Self::new(())
    }
}

impl PartialEq for PartProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// `props` are those of the component that `pages::lazy` names for this part.
pub fn lazy(part: AppPart, props: impl Any) -> Html {
    html! { <Lazy {part} props={PartProps::new(props)} /> }
}

/// Like [`lazy`], for a part that is only an addition to its page, and so shows nothing during the download.
pub fn quietly(part: AppPart, props: impl Any) -> Html {
    html! { <Lazy {part} props={PartProps::new(props)} placeholder={Some(Html::default())} /> }
}

/// Like [`lazy`], with an empty box of this class during the download. With `session-busy`, a still stays until then.
pub fn awaited(part: AppPart, props: PartProps, class: &'static str) -> Html {
    html! { <Lazy {part} {props} placeholder={html! { <div {class} /> }} /> }
}

pub fn view_of<C: BaseComponent>() -> PartView {
    PartView::from(|PartProps(props)| {
        let props = props.downcast().expect("each part gets the properties of its component");
        VComp::new::<C>(props, None).into()
    })
}

pub type PartView = Callback<PartProps, Html>;
pub type LoadedPart = Result<PartView, Box<dyn std::error::Error>>;
pub type PartLoader = fn(AppPart) -> Pin<Box<dyn Future<Output = LoadedPart>>>;

thread_local! {
    pub static LOADER: Cell<Option<PartLoader>> = const { Cell::new(None) };
}

async fn load(part: AppPart) -> Result<Rc<PartView>, ContentError> {
    let loader = LOADER.get().expect("the site and the player start with a loader");
    let view = loader(part).await.inspect_err(|_| crate::fetch::report_failure());
    // The loader writes the cause into the console, and its error has none.
    view.map(Rc::new).map_err(|_| ContentError::FetchFailed(common::PART_MISSING.to_owned()))
}

#[component]
pub fn Lazy(props: &LazyProps) -> Html {
    let part = props.part;
    let view = use_load((part as u8).to_string(), move |_| load(part));
    if let (FetchState::Loading, Some(placeholder)) = (&view.state, &props.placeholder) {
        return placeholder.clone();
    }
    let content = when_loaded(&view, |view| view.emit(props.props.clone()));
    if view.state.ready().is_none() && part.is_page() { status_page(content) } else { content }
}
