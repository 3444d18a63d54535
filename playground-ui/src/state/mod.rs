//! The state of the course and the task page, as plain data. It uses no browser APIs, so it is tested natively.

mod course;
mod failures;
mod report;
mod run_view;
mod runs;
mod task;

pub use course::{CourseProgress, CourseTask};
pub use failures::{
    FailureAction, FailureFocus, PlayAction, PlayState, SearchPanel, SeedSweep, StoryAction, StoryPhase,
    StoryState, ToolProblem,
};
pub use report::{SharedReport, join_report_parts};
pub use run_view::{
    EventFilter, IndexedRun, Inspection, RunViewAction, RunViewState, RunViewTab, ViewportChange,
    WitnessCursor, failure_event,
};
pub use runs::{RunConfig, RunFigures, RunResults, RunStatus, ScenarioResult, ScenarioStatus};
pub use task::{EditorNotice, Panel, SolutionVisibility, TaskAction, TaskState};
