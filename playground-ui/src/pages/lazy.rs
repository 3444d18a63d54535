//! The views of the parts that load when they are first used.
//!
//! In a browser, only the loaders of the crate `app` name a part's view. So its code can be in a file of its own.

pub use crate::components::lazy::{AppPart, LOADER, LoadedPart, PartLoader, PartView};

use super::challenge::ChallengePage;
use super::demo::{DemoExplanation, SharedDemoPage};
use super::lecture::LecturePage;
use super::puzzle::PuzzlePage;
use super::roads::{CourseLibrary, CoursePage};
use super::task::{FailureEvidence, FailureText, FolderForm, LanguageStarts, NudgeProof, ProjectFigures};
use super::task_run::{DirectedRun, TaskRun};
use super::{
    AssignPage, AssignmentPage, CasesPage, DemoList, DemosPage, FinishedRunPage, GameList, GlossaryPage,
    GradePage, LinearizablePage, MakeDemoPage, ManualPage, NotFound, ProjectsPage, SandboxPage, SearchPage,
    TeachPage, TrackPage,
};
use crate::components::lazy::view_of;
use crate::components::presenter::JoinCode;
use crate::components::{
    ActionDialog, BackupForm, ClusterLegend, ClusterText, Debugger, EmbedForm, EventDetails, FileButtons,
    FocusPane, Header, LiveFigure, OperationBars, Output, SearchList, SessionDebugger, SessionEditor,
    SessionPresenter, SessionSlider, SessionTimeline, SolutionComparison, TraceTab, TradeoffChart,
};

/// Defines a function that returns the view of each part, and the loader for prerendering, which has all parts at hand.
macro_rules! views {
    ($($part:ident => $name:ident: $component:ty,)+) => {
        $(pub fn $name() -> PartView {
            view_of::<$component>()
        })+

        #[cfg(not(target_arch = "wasm32"))]
        pub async fn linked(part: AppPart) -> LoadedPart {
            Ok(match part {
                $(AppPart::$part => $name(),)+
            })
        }
    };
}

views! {
    ActionDialog => action_dialog: ActionDialog,
    Assign => assign: AssignPage,
    Assignment => assignment: AssignmentPage,
    BackupForm => backup_form: BackupForm,
    Cases => cases: CasesPage,
    Challenge => challenge: ChallengePage,
    ClusterLegend => cluster_legend: ClusterLegend,
    ClusterText => cluster_text: ClusterText,
    Course => course: CoursePage,
    CourseLibrary => course_library: CourseLibrary,
    Debugger => debugger: Debugger,
    DemoEditor => demo_editor: MakeDemoPage,
    DemoList => demo_list: DemoList,
    DemoText => demo_text: DemoExplanation,
    Demos => demos: DemosPage,
    DirectedRun => directed_run: DirectedRun,
    EmbedForm => embed_form: EmbedForm,
    EventDetails => event_details: EventDetails,
    FailureEvidence => failure_evidence: FailureEvidence,
    FailureText => failure_text: FailureText,
    FileButtons => file_buttons: FileButtons,
    FinishedRun => finished_run: FinishedRunPage,
    FocusPane => focus_pane: FocusPane,
    FolderForm => folder_form: FolderForm,
    GameList => game_list: GameList,
    Glossary => glossary: GlossaryPage,
    Grading => grading: GradePage,
    JoinCode => join_code: JoinCode,
    LanguageStarts => language_starts: LanguageStarts,
    Lecture => lecture: LecturePage,
    Linearizable => linearizable: LinearizablePage,
    LiveFigure => live_figure: LiveFigure,
    Manual => manual: ManualPage,
    NotFound => not_found: NotFound,
    NudgeProof => nudge_proof: NudgeProof,
    OperationBars => operation_bars: OperationBars,
    Output => output: Output,
    Presenter => presenter: SessionPresenter,
    ProjectFigures => project_figures: ProjectFigures,
    Projects => projects: ProjectsPage,
    Puzzle => puzzle: PuzzlePage,
    Sandbox => sandbox: SandboxPage,
    Search => search: SearchPage,
    SearchList => search_list: SearchList,
    SessionDebugger => session_debugger: SessionDebugger,
    SessionEditor => session_editor: SessionEditor,
    SessionSlider => session_slider: SessionSlider,
    SharedDemo => shared_demo: SharedDemoPage,
    SiteHeader => site_header: Header,
    Solution => solution: SolutionComparison,
    TaskRun => task_run: TaskRun,
    Teach => teach: TeachPage,
    Timeline => timeline: SessionTimeline,
    TraceTab => trace_tab: TraceTab,
    Track => track: TrackPage,
    TradeoffChart => tradeoff_chart: TradeoffChart,
}
