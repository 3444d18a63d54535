//! The root of the task page's state, and the reducer that applies actions to it.

use super::attention::{Attention, Awaited, LateResult, TouchedPlace};
use super::debugger::{DebuggerAction, DebuggerState};
use super::failures::{FailureAction, FailureTools, PlannedReport};
use super::figure::{AwaitedFigure, FigurePlan};
use super::guide::{GuideAction, LessonGuide};
use super::hunt::{HuntAction, HuntState};
use super::nudges::{NudgeStep, Nudges};
use super::report::SharedReport;
use super::run_config::{RunConfig, RunKind};
use super::run_view::{Inspection, RunViewAction, RunViewState};
use super::runs::RunResults;
use super::task_visits::{BugReplay, VisitAction};
use super::verdict::ToldPass;
use super::workbench::{Column, Workbench, WorkbenchAction};
use crate::store::{BestResults, Draft, TaskProgress};
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use trace::EventId;
use tracks::{EarlierSolution, FailureSignature, PassTable, Task};
use worker_api::debug::{CodeLine, RepeatedRun};
use worker_api::failure::RunPlan;
use worker_api::{ExternalFile, NodePrograms, Response};
use yew::Reducible;

#[derive(Debug, Clone, PartialEq)]
pub struct TaskState {
    pub draft: Draft,
    /// In a project, this runs in place of the draft.
    pub module: Option<ExternalFile>,
    /// Whether the last attempt to save the draft succeeded.
    pub saved: bool,
    /// The content of the seed field, which may not be a valid number.
    pub seed_text: String,
    pub node_programs: NodePrograms,
    /// The functions that the next run takes from the reference solution.
    pub reference: Vec<String>,
    /// The solutions of earlier tasks that the next run uses.
    pub earlier: Rc<[EarlierSolution]>,
    /// The index of the given file in the editor, or `None` for the learner's program.
    pub file: Option<usize>,
    /// The line of `file` that the learner has asked for.
    pub jump: Option<LineJump>,
    pub runs: RunResults,
    /// Only a task with parts has this.
    pub guide: Option<LessonGuide>,
    pub run_view: RunViewState,
    pub failures: FailureTools,
    pub debugger: DebuggerState,
    /// The latest run that a figure or one of the failure tools has opened in the run view.
    pub(super) planned: Option<PlannedReport>,
    pub awaited_figure: Option<AwaitedFigure>,
    pub(super) loaded_figure: Option<(SharedReport, Rc<FigurePlan>)>,
    pub workbench: Workbench,
    pub hints_revealed: usize,
    pub nudges: Nudges,
    /// Whether the dialog of "Copy as text" is open.
    pub shows_failure_text: bool,
    /// The failures of the last Run before the latest one.
    pub(super) earlier_failures: Vec<FailureSignature>,
    pub(super) told_pass: Option<ToldPass>,
    pub solution: SolutionVisibility,
    /// Whether the editor says that the program was replaced with the starter code.
    pub was_reset: bool,
    /// The stage of a project, from 1.
    pub stage: Option<usize>,
    /// In a project, this is the progress of the stage.
    pub progress: TaskProgress,
    /// The best results of the runs that solved the task since the page was opened.
    pub best: BestResults,
    pub hunt: HuntState,
    /// The table `pass` of each stage. A task is one stage.
    pub passes: Rc<[PassTable]>,
    pub attention: Attention,
    /// The result that has arrived while the learner was using the run view.
    pub offer: Option<LateResult>,
    pub bug_replay: Option<BugReplay>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LineJump {
    pub line: u32,
    /// Tells two jumps to the same line apart.
    number: u32,
}

impl LineJump {
    pub fn after(previous: Option<Self>, line: u32) -> Self {
        Self { line, number: previous.map_or(0, |jump| jump.number + 1) }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SolutionVisibility {
    #[default]
    Hidden,
    /// The confirmation dialog is open.
    Confirming,
    Shown,
}

#[derive(Debug, Clone, PartialEq)]
pub enum TaskAction {
    Edited(String),
    SetModule(Option<ExternalFile>),
    /// Reports whether saving the draft succeeded.
    Saved(bool),
    ShowFile(Option<usize>),
    /// Shows the file of the debugger's step, and leaves the panes as they are.
    FollowFile(Option<usize>),
    /// Shows a file, and moves the cursor and the focus to one of its lines.
    ShowLine(Option<usize>, u32),
    /// The learner switched a function between their own version and the reference.
    ToggleReference(String),
    SetEarlierCode(Rc<[EarlierSolution]>),
    /// The program was replaced with the starter code.
    Reset,
    SetSeed(String),
    SetNodePrograms(NodePrograms),
    RunRequested(RunConfig),
    /// The learner dismissed the warning about a slow run.
    KeepWaiting,
    ListUpdate(JobUpdate),
    RunUpdate(JobUpdate),
    WorkerResponse(usize, Box<Response>),
    InspectUpdate(EventId, JobUpdate),
    /// The learner clicked the lesson's figure of this name.
    OpenFigure(String),
    FigureUpdate(Rc<FigurePlan>, JobUpdate),
    ShowRun(SharedReport),
    /// Brings a run into view, and then changes its selection.
    ShowInRun(SharedReport, RunViewAction),
    DebugEvent(SharedReport, EventId),
    /// Shows the witness of the failed check with this name.
    ShowWitness(SharedReport, String),
    /// Tells the story of the failed check with this name.
    Explain(SharedReport, String),
    Failure(FailureAction),
    SearchUpdate(u32, JobUpdate),
    Touched(TouchedPlace),
    AcceptOffer,
    Visit(VisitAction),
    Hunt(HuntAction),
    Guide(GuideAction),
    Debugger(DebuggerAction),
    /// Lists every time that a line of the editor ran.
    ListVisits(CodeLine),
    RunView(RunViewAction),
    Workbench(WorkbenchAction),
    /// Shows another stage of the project, for which this progress is stored.
    OpenStage(usize, TaskProgress),
    RevealHint,
    Nudge(NudgeStep),
    ShowFailureText(bool),
    /// The run in view has passed, and this is what it has achieved.
    TellPass(String),
    SetSolution(SolutionVisibility),
}

/// Everything that a worker needs to repeat a run.
pub struct RunInputs {
    pub config: RunConfig,
    pub plan: RunPlan,
}

impl TaskState {
    pub fn new(draft: Draft, seed: u64, progress: TaskProgress) -> Self {
        Self {
            draft,
            module: None,
            saved: true,
            seed_text: seed.to_string(),
            node_programs: NodePrograms::Learner,
            reference: Vec::new(),
            earlier: Rc::default(),
            file: None,
            jump: None,
            runs: RunResults::default(),
            guide: None,
            run_view: RunViewState::default(),
            failures: FailureTools::default(),
            debugger: DebuggerState::default(),
            planned: None,
            awaited_figure: None,
            loaded_figure: None,
            workbench: Workbench::default(),
            hints_revealed: 0,
            nudges: Nudges::default(),
            shows_failure_text: false,
            earlier_failures: Vec::new(),
            told_pass: None,
            solution: SolutionVisibility::default(),
            was_reset: false,
            stage: None,
            progress,
            best: BestResults::default(),
            hunt: HuntState::default(),
            passes: Rc::default(),
            attention: Attention::awaiting(Awaited::Run),
            offer: None,
            bug_replay: None,
        }
    }

    /// Returns `None` if the seed field is invalid.
    pub fn seed(&self) -> Option<u64> {
        self.seed_text.trim().parse().ok()
    }

    /// Returns whether any input except the seed has changed since the last run.
    pub fn is_changed(&self) -> bool {
        let next = self.run_config();
        self.runs.config.as_ref().is_some_and(|config| {
            next.is_some_and(|next| next != RunConfig { seed: next.seed, ..config.clone() })
        })
    }

    pub(super) fn program(&self) -> String {
        self.module.as_ref().map_or_else(|| self.draft.text.clone(), ExternalFile::text)
    }

    /// Returns the inputs for the next run, or `None` if the seed field is invalid.
    pub fn run_config(&self) -> Option<RunConfig> {
        Some(RunConfig {
            program: self.program().into(),
            seed: self.seed()?,
            node_programs: self.node_programs.clone(),
            reference: self.reference.clone(),
            earlier: Rc::clone(&self.earlier),
            kind: RunKind::Whole,
        })
    }

    fn apply(&mut self, action: TaskAction) {
        // The goals of a guided task follow the worker's verdict, so only the end of its job settles the failures.
        let is_mid_run = matches!(action, TaskAction::RunUpdate(JobUpdate::Response(_)));
        self.route(action);
        if !is_mid_run {
            self.drop_outdated_nudge();
        }
        self.stop_outdated_hunt();
        self.drop_shown_offer();
        self.update_pause();
        self.update_debugger();
        self.leave_closed_tab();
    }

    fn route(&mut self, action: TaskAction) {
        match action {
            TaskAction::Edited(text) => self.draft.text = text,
            TaskAction::SetModule(module) => self.module = module,
            TaskAction::Saved(saved) => self.saved = saved,
            TaskAction::ShowFile(file) => self.show_file(file, None),
            TaskAction::FollowFile(file) => (self.file, self.jump) = (file, None),
            TaskAction::ShowLine(file, line) => self.show_file(file, Some(line)),
            TaskAction::ToggleReference(function) => self.toggle_reference(function),
            TaskAction::SetEarlierCode(earlier) => (self.earlier, self.file) = (earlier, None),
            TaskAction::Reset => self.was_reset = true,
            TaskAction::SetSeed(text) => self.seed_text = text,
            TaskAction::SetNodePrograms(node_programs) => self.node_programs = node_programs,
            TaskAction::RunRequested(config) => {
                self.remember_failures();
                self.start_run(config);
            }
            TaskAction::KeepWaiting => self.active_runs_mut().is_slow = false,
            TaskAction::ListUpdate(update) => self.runs.handle_list_update(update),
            TaskAction::RunUpdate(update) => self.handle_run_update(update),
            TaskAction::WorkerResponse(worker, response) => {
                self.active_runs_mut().handle_response(worker, *response)
            }
            TaskAction::InspectUpdate(event, update) => self.handle_inspect_update(event, update),
            TaskAction::Workbench(action) => self.workbench.apply(action),
            TaskAction::OpenStage(number, progress) => self.open_stage(number, progress),
            TaskAction::RevealHint => self.hints_revealed += 1,
            TaskAction::Nudge(step) => self.nudge(step),
            TaskAction::ShowFailureText(is_shown) => self.shows_failure_text = is_shown,
            TaskAction::TellPass(sentence) => self.tell_pass(sentence),
            TaskAction::SetSolution(solution) => self.solution = solution,
            TaskAction::OpenFigure(name) => self.await_figure(name),
            TaskAction::FigureUpdate(plan, update) => self.handle_figure_update(plan, update),
            TaskAction::ShowRun(report) => self.show_run(&report),
            TaskAction::ShowInRun(report, action) => self.show(&report).apply(action),
            TaskAction::DebugEvent(report, event) => self.debug_event(&report, event),
            TaskAction::ShowWitness(report, check) => self.show(&report).show_witness(&check),
            TaskAction::Explain(report, check) => self.explain(&report, check),
            TaskAction::Failure(action) => self.apply_to_tools(action),
            TaskAction::SearchUpdate(job, update) => self.handle_search_update(job, update),
            TaskAction::Touched(place) => self.touch(place),
            TaskAction::AcceptOffer => self.accept_offer(),
            TaskAction::Visit(action) => self.apply_to_visit(action),
            TaskAction::Hunt(action) => self.apply_to_hunt(action),
            TaskAction::Guide(action) => self.apply_to_guide(action),
            TaskAction::RunView(action) => self.run_view.apply(action),
            TaskAction::Debugger(action) => self.apply_to_debugger(action),
            TaskAction::ListVisits(line) => self.list_visits(line),
        }
    }

    pub(super) fn show_file(&mut self, file: Option<usize>, line: Option<u32>) {
        self.file = file;
        self.jump = line.map(|line| LineJump::after(self.jump, line));
        self.workbench.show(Column::Code);
    }

    /// The editor and the options stay. All results go, because the stage has other scenarios.
    fn open_stage(&mut self, number: usize, progress: TaskProgress) {
        self.stage = Some(number);
        self.progress = progress;
        self.hints_revealed = 0;
        self.nudges = Nudges::default();
        self.debugger.apply(DebuggerAction::Close, &mut self.run_view);
        (self.runs, self.run_view, self.planned, self.awaited_figure) = Default::default();
        self.failures.focus = None;
        self.failures.search = None;
        self.offer = None;
        self.bug_replay = None;
        self.hunt.reset();
        self.workbench.reading = self.workbench.first_reading;
        self.workbench.current = Column::Lesson;
    }

    /// Returns the inputs of the run in the run view.
    pub fn shown_run(&self) -> Option<RunInputs> {
        let report = self.run_view.judged.as_ref()?;
        let plan =
            self.shown_plan().cloned().unwrap_or_else(|| RunPlan::whole(&report.scenario, report.seed));
        Some(RunInputs { config: report.config()?.clone(), plan })
    }

    /// Like [`Self::shown_run`], but with the viewer's actions.
    pub fn repeated_run(&self, task: &Task) -> Option<RepeatedRun> {
        match self.run_view.record.as_deref() {
            Some(record) => Some(RepeatedRun::Live(Box::new(record.clone()))),
            None => self.shown_run().map(|run| RepeatedRun::planned(run.config.programs(task).own, run.plan)),
        }
    }

    /// Returns whether the editor no longer has the program of the run view's run.
    pub fn is_shown_run_edited(&self) -> bool {
        self.shown_run().is_some_and(|run| *run.config.program != self.program())
    }

    /// Returns the plan of the run view's run, if a figure or one of the failure tools has opened it.
    pub fn shown_plan(&self) -> Option<&RunPlan> {
        let report = self.run_view.judged.as_ref()?;
        self.planned.as_ref().filter(|planned| planned.report == *report).map(|planned| &planned.plan)
    }

    fn toggle_reference(&mut self, function: String) {
        match self.reference.iter().position(|name| *name == function) {
            Some(index) => _ = self.reference.remove(index),
            None => self.reference.push(function),
        }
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
#[path = "task_tests.rs"]
mod tests;
