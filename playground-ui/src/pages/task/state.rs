//! The task page's state: one value, one enum of what can happen to it, one function that says how.
//! Nothing here touches a browser.

use super::report::SharedReport;
use super::run_view::{Inspection, RunViewAction, RunViewState};
use super::runs::{RunConfig, RunResults, RunStatus, SEEDS_PER_RUN};
use crate::store::{Draft, TaskProgress};
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use trace::EventId;
use trace::protocol::{NodePrograms, Response};
use yew::Reducible;

/// Everything a task page knows.
#[derive(Debug, Clone, PartialEq)]
pub struct TaskState {
    /// The learner's program.
    pub draft: Draft,
    /// Whether the browser keeps it.
    pub saved: bool,
    /// What the seed's field holds.
    pub seed_text: String,
    /// Who is to play nodes in the program's stead.
    pub node_programs: NodePrograms,
    /// Functions that the reference solution is to run in the program's place.
    pub reference: Vec<String>,
    /// The given file that is shown, as a position in the task's list; `None` for the program.
    pub file: Option<usize>,
    /// What was run.
    pub runs: RunResults,
    /// What is looked at.
    pub run_view: RunViewState,
    /// The panel a narrow screen shows.
    pub panel: Panel,
    /// How many hints are shown.
    pub hints_revealed: usize,
    /// Whether the solution is shown.
    pub solution: SolutionVisibility,
    /// What the editor has to say.
    pub notice: Option<EditorNotice>,
    /// What has been reached.
    pub progress: TaskProgress,
}

/// A panel of a narrow screen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Panel {
    /// The lesson.
    #[default]
    Lesson,
    /// The editor.
    Code,
    /// The results.
    Results,
    /// The run.
    Run,
}

impl Panel {
    /// All of them, as the tabs list them.
    pub const ALL: [Self; 4] = [Self::Lesson, Self::Code, Self::Results, Self::Run];

    /// Its name in ids and values.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Code => "code",
            Self::Results => "results",
            Self::Run => "run",
        }
    }
}

/// Whether the solution is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SolutionVisibility {
    /// No.
    #[default]
    Hidden,
    /// The learner is asked whether they mean it.
    Confirming,
    /// Yes.
    Shown,
}

/// What the editor has to say.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EditorNotice {
    /// The starter is back.
    Reset,
}

/// What can happen.
#[derive(Debug, Clone, PartialEq)]
pub enum TaskAction {
    /// The learner typed.
    Edited(String),
    /// Whether the browser kept the draft.
    Saved(bool),
    /// Another file is shown.
    ShowFile(Option<usize>),
    /// The learner switched a function between their own version and the reference.
    ToggleReference(String),
    /// The starter was put back.
    Reset,
    /// The editor's remark was read.
    DismissNotice,
    /// The seed's field was typed into, or a seed was drawn.
    SetSeed(String),
    /// Others are to play nodes.
    SetNodePrograms(NodePrograms),
    /// A run was asked for.
    RunRequested(RunConfig),
    /// Waiting is fine.
    KeepWaiting,
    /// News of the listing.
    ListUpdate(JobUpdate),
    /// News of the run.
    RunUpdate(JobUpdate),
    /// News of the variables after an event.
    InspectUpdate(EventId, JobUpdate),
    /// A run is to be shown.
    ShowRun(SharedReport),
    /// A failed check's events are to be shown.
    ShowWitness(SharedReport, String),
    /// Something else is looked at.
    RunView(RunViewAction),
    /// Another panel.
    ShowPanel(Panel),
    /// Another hint.
    RevealHint,
    /// The solution's state changes.
    SetSolution(SolutionVisibility),
}

impl TaskState {
    /// A page as it opens.
    pub fn new(draft: Draft, seed: u64, progress: TaskProgress) -> Self {
        Self {
            draft,
            saved: true,
            seed_text: seed.to_string(),
            node_programs: NodePrograms::Learner,
            reference: Vec::new(),
            file: None,
            runs: RunResults::default(),
            run_view: RunViewState::default(),
            panel: Panel::default(),
            hints_revealed: 0,
            solution: SolutionVisibility::default(),
            notice: None,
            progress,
        }
    }

    /// The seed, when the field holds one.
    pub fn seed(&self) -> Option<u64> {
        self.seed_text.trim().parse().ok()
    }

    /// Whether the program has changed since it was last run.
    pub fn is_changed(&self) -> bool {
        let next = self.run_config();
        self.runs.config.as_ref().is_some_and(|config| {
            next.is_some_and(|next| next != RunConfig { seed: next.seed, ..config.clone() })
        })
    }

    /// What a press of Run asks for; `None` when the field holds no seed.
    pub fn run_config(&self) -> Option<RunConfig> {
        let program = self.draft.text.as_str().into();
        Some(RunConfig {
            program,
            seed: self.seed()?,
            node_programs: self.node_programs.clone(),
            reference: self.reference.clone(),
        })
    }

    fn apply(&mut self, action: TaskAction) {
        match action {
            TaskAction::Edited(text) => self.draft.text = text,
            TaskAction::Saved(saved) => self.saved = saved,
            TaskAction::ShowFile(file) => self.file = file,
            TaskAction::ToggleReference(function) => self.toggle_reference(function),
            TaskAction::Reset => self.notice = Some(EditorNotice::Reset),
            TaskAction::DismissNotice => self.notice = None,
            TaskAction::SetSeed(text) => self.seed_text = text,
            TaskAction::SetNodePrograms(node_programs) => self.node_programs = node_programs,
            TaskAction::RunRequested(config) => {
                self.runs.start(config);
                self.panel = Panel::Results;
            }
            TaskAction::KeepWaiting => self.runs.is_slow = false,
            TaskAction::ListUpdate(update) => self.runs.handle_list_update(update),
            TaskAction::RunUpdate(update) => self.handle_run_update(update),
            TaskAction::InspectUpdate(event, update) => self.handle_inspect_update(event, update),
            TaskAction::ShowPanel(panel) => self.panel = panel,
            TaskAction::RevealHint => self.hints_revealed += 1,
            TaskAction::SetSolution(solution) => self.solution = solution,
            TaskAction::ShowRun(report) => {
                self.run_view.show(&report);
                self.panel = Panel::Run;
            }
            TaskAction::ShowWitness(report, check) => {
                self.run_view.show(&report);
                self.run_view.show_witness(&check);
                self.panel = Panel::Run;
            }
            TaskAction::RunView(action) => self.run_view.apply(action),
        }
    }

    fn toggle_reference(&mut self, function: String) {
        match self.reference.iter().position(|name| *name == function) {
            Some(index) => _ = self.reference.remove(index),
            None => self.reference.push(function),
        }
    }

    fn handle_run_update(&mut self, update: JobUpdate) {
        let is_finished = matches!(update, JobUpdate::Finished(_));
        self.runs.handle_run_update(update);
        if !is_finished {
            return;
        }
        match self.runs.most_relevant().and_then(|result| result.report.as_ref()) {
            Some(report) => self.run_view.show(report),
            // What an earlier program did would only mislead.
            None => self.run_view = RunViewState::default(),
        }
        let is_unassisted = self.runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
        let solved = is_unassisted && matches!(self.runs.status, RunStatus::Finished { passed: true, .. });
        self.progress = self.progress.with_run(if solved { SEEDS_PER_RUN } else { 0 });
    }

    fn handle_inspect_update(&mut self, event: EventId, update: JobUpdate) {
        if self.run_view.inspection != Inspection::Pending(event) {
            return;
        }
        match update {
            JobUpdate::Response(response) => {
                self.run_view.inspection = match *response {
                    Response::Inspected { nodes } => Inspection::Loaded(event, nodes.into()),
                    _ => Inspection::Failed(event),
                };
            }
            JobUpdate::Finished(_) => self.run_view.inspection = Inspection::Failed(event),
            JobUpdate::Slow => {}
        }
    }
}

impl Reducible for TaskState {
    type Action = TaskAction;

    fn reduce(self: Rc<Self>, action: TaskAction) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        next.apply(action);
        Rc::new(next)
    }
}

#[cfg(test)]
#[path = "state_tests.rs"]
mod tests;
