//! The state of the course and the task page, as plain data. It uses no browser APIs, so it is tested natively.

mod attention;
mod course;
mod culprit;
mod debugger;
mod failures;
mod figure;
mod files;
mod guide;
mod guide_effects;
mod hunt;
mod invariant_example;
mod nudges;
mod report;
mod run_config;
mod run_effects;
mod run_pause;
mod run_view;
mod runs;
mod standing;
mod task;
mod task_tools;
mod task_visits;
mod verdict;
mod versions;
mod workbench;

pub use attention::{LateResult, TouchedPlace};
pub use course::{CourseProgress, CourseTask, ResumedTask, stages_passed};
pub use culprit::CulpritSearch;
pub use debugger::{
    DebugOutcome, DebugSearch, DebuggerAction, DebuggerState, RunHandlers, ShownStep, StepAnchor, StepTarget,
};
pub use failures::{
    FailureAction, FailureFocus, PlayAction, PlayState, SearchPanel, StoryAction, StoryLink, StoryPhase,
    StoryState, ToolProblem,
};
pub use figure::{AwaitedFigure, FigurePlan};
pub use files::{EditorFile, EditorFiles, FileLines, LineInFile, ShownLine, file_name, program_files};
pub use guide::{GuideAction, LessonGuide, PartVerdict, StandIn};
pub use hunt::{HuntAction, HuntPhase, HuntState};
pub use invariant_example::invariant_example;
pub use nudges::NudgeStep;
pub use report::{LeadingException, OutputLine, SharedReport, with_whole_reports};
pub use run_config::{RunConfig, RunKind};
pub use run_pause::RunPause;
pub use run_view::{
    EventFilter, IndexedRun, Inspection, RunViewAction, RunViewState, RunViewTab, ViewportChange,
    WitnessCursor, failure_event,
};
pub use runs::{RunFigures, RunResults, RunStatus, ScenarioResult, ScenarioStatus};
pub use standing::Standing;
pub use task::{LineJump, RunInputs, SolutionVisibility, TaskAction, TaskState};
pub use task_visits::{BugReplay, VisitAction};
pub use verdict::FailureCause;
pub use versions::ProgramVersions;
pub use workbench::{Column, Reading, Screen, Workbench, WorkbenchAction};
