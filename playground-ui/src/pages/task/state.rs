//! The task page's state: one value, one enum of what can happen to it, one function that says how.
//! Nothing here touches a browser.

use super::report::Report;
use super::run_view::{Inspected, RunViewAction, RunViewState};
use super::runs::{Order, RunStatus, Runs, SEEDS_A_RUN};
use crate::store::{Draft, Progress};
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use trace::EventId;
use trace::protocol::{NodePrograms, Response};
use yew::Reducible;

/// Everything a task page knows.
#[derive(Debug, Clone, PartialEq)]
pub struct State {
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
    pub runs: Runs,
    /// What is looked at.
    pub run_view: RunViewState,
    /// The panel a narrow screen shows.
    pub panel: Panel,
    /// How many hints are shown.
    pub hints: usize,
    /// Whether the solution is shown.
    pub solution: Solution,
    /// What the editor has to say.
    pub remark: Option<Remark>,
    /// What has been reached.
    pub progress: Progress,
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
pub enum Solution {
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
pub enum Remark {
    /// The starter is back.
    Reset,
}

/// What can happen.
#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// The learner typed.
    Edited(String),
    /// Whether the browser kept the draft.
    Saved(bool),
    /// Another file is shown.
    File(Option<usize>),
    /// The learner switched a function between their own version and the reference.
    Reference(String),
    /// The starter was put back.
    Reset,
    /// The editor's remark was read.
    RemarkRead,
    /// The seed's field was typed into, or a seed was drawn.
    Seed(String),
    /// Others are to play nodes.
    SetNodePrograms(NodePrograms),
    /// A run was asked for.
    RunRequested(Order),
    /// Waiting is fine.
    Wait,
    /// News of the listing.
    Listing(JobUpdate),
    /// News of the run.
    Running(JobUpdate),
    /// News of the variables after an event.
    Inspecting(EventId, JobUpdate),
    /// A run is to be shown.
    Show(Report),
    /// A failed check's events are to be shown.
    Witness(Report, String),
    /// Something else is looked at.
    RunView(RunViewAction),
    /// Another panel.
    Panel(Panel),
    /// Another hint.
    Hint,
    /// The solution's state changes.
    Solution(Solution),
}

impl State {
    /// A page as it opens.
    pub fn new(draft: Draft, seed: u64, progress: Progress) -> Self {
        Self {
            draft,
            saved: true,
            seed_text: seed.to_string(),
            node_programs: NodePrograms::Learner,
            reference: Vec::new(),
            file: None,
            runs: Runs::default(),
            run_view: RunViewState::default(),
            panel: Panel::default(),
            hints: 0,
            solution: Solution::default(),
            remark: None,
            progress,
        }
    }

    /// The seed, when the field holds one.
    pub fn seed(&self) -> Option<u64> {
        self.seed_text.trim().parse().ok()
    }

    /// Whether the program has changed since it was last run.
    pub fn is_changed(&self) -> bool {
        let next = self.order();
        self.runs
            .order
            .as_ref()
            .is_some_and(|order| next.is_some_and(|next| next != Order { seed: next.seed, ..order.clone() }))
    }

    /// What a press of Run asks for; `None` when the field holds no seed.
    pub fn order(&self) -> Option<Order> {
        let program = self.draft.text.as_str().into();
        Some(Order {
            program,
            seed: self.seed()?,
            node_programs: self.node_programs.clone(),
            reference: self.reference.clone(),
        })
    }

    fn apply(&mut self, action: Action) {
        match action {
            Action::Edited(text) => self.draft.text = text,
            Action::Saved(saved) => self.saved = saved,
            Action::File(file) => self.file = file,
            Action::Reference(function) => self.switch_reference(function),
            Action::Reset => self.remark = Some(Remark::Reset),
            Action::RemarkRead => self.remark = None,
            Action::Seed(text) => self.seed_text = text,
            Action::SetNodePrograms(node_programs) => self.node_programs = node_programs,
            Action::RunRequested(order) => {
                self.runs.start(order);
                self.panel = Panel::Results;
            }
            Action::Wait => self.runs.slow = false,
            Action::Listing(update) => self.runs.listing_heard(update),
            Action::Running(update) => self.running(update),
            Action::Inspecting(event, update) => self.inspecting(event, update),
            Action::Panel(panel) => self.panel = panel,
            Action::Hint => self.hints += 1,
            Action::Solution(solution) => self.solution = solution,
            Action::Show(report) => {
                self.run_view.show(&report);
                self.panel = Panel::Run;
            }
            Action::Witness(report, check) => {
                self.run_view.show(&report);
                self.run_view.witness(&check);
                self.panel = Panel::Run;
            }
            Action::RunView(action) => self.run_view.apply(action),
        }
    }

    fn switch_reference(&mut self, function: String) {
        match self.reference.iter().position(|known| *known == function) {
            Some(index) => _ = self.reference.remove(index),
            None => self.reference.push(function),
        }
    }

    fn running(&mut self, update: JobUpdate) {
        let over = matches!(update, JobUpdate::Over(_));
        self.runs.run_heard(update);
        if !over {
            return;
        }
        match self.runs.most_relevant().and_then(|tried| tried.report.as_ref()) {
            Some(report) => self.run_view.show(report),
            // What an earlier program did would only mislead.
            None => self.run_view = RunViewState::default(),
        }
        let own = self.runs.order.as_ref().is_some_and(Order::is_own);
        let solved = own && matches!(self.runs.status, RunStatus::Over { passed: true, .. });
        self.progress = self.progress.with_run(if solved { SEEDS_A_RUN } else { 0 });
    }

    fn inspecting(&mut self, event: EventId, update: JobUpdate) {
        if self.run_view.inspected != Inspected::Pending(event) {
            return;
        }
        match update {
            JobUpdate::Response(response) => {
                self.run_view.inspected = match *response {
                    Response::Inspected { nodes } => Inspected::Known(event, nodes.into()),
                    _ => Inspected::Failed(event),
                };
            }
            JobUpdate::Over(_) => self.run_view.inspected = Inspected::Failed(event),
            JobUpdate::Slow => {}
        }
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        next.apply(action);
        Rc::new(next)
    }
}

#[cfg(test)]
#[path = "state_tests.rs"]
mod tests;
