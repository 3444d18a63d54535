//! The controller of the task page. It connects the page's state to the supervisor and to local storage.

use super::debugger_jobs::{use_task_debugger, use_traced_file};
use super::failure_jobs::{use_failure_jobs, worker_count};
use super::guide_jobs::use_guide;
use super::opening::initial_state;
use super::page_hunt::use_page_hunt;
use super::parallel_run::ParallelRun;
use super::run_source::use_run_source;
use super::saved_verdict::use_saved_verdict;
use super::stages::{addressed_stage, load_progress, use_saved_progress};
use super::visits::{use_bug_replay, use_visits};
use crate::hooks::{ProgramSlot, use_carried_program, use_storage_revision};
use crate::services::use_services;
use crate::session::RunSource;
use crate::state::{Inspection, RunConfig, RunViewAction, Standing, TaskAction, TaskState};
use crate::store::{self, BestResults, HuntRecord};
use crate::supervisor::{JobId, JobOutcome, JobUpdate, Supervisor};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use trace::EventId;
use tracks::Task;
use worker_api::{FailureRequest, Request, SEEDS_PER_RUN, TaskSpec};
use yew::prelude::*;

/// The state of the page, and the commands that have side effects.
#[derive(Clone, PartialEq)]
pub struct TaskController {
    /// A project has only the scenarios and the hints of its current stage.
    pub task: Rc<Task>,
    /// The standing of each stage. A task is one stage.
    pub stages: Rc<Vec<Standing>>,
    pub state: UseReducerHandle<TaskState>,
    pub source: Option<Rc<RunSource>>,
    /// The best results of all visits and tabs.
    pub best: Rc<BestResults>,
    /// This callback and the next keep their identity, so components with unchanged data skip rendering.
    pub on_action: Callback<TaskAction>,
    pub on_view_action: Callback<RunViewAction>,
    /// Runs every scenario.
    pub run: Callback<()>,
    /// Cancels the current run.
    pub stop: Callback<()>,
    /// Requests the variables of the nodes after an event.
    pub inspect: Callback<EventId>,
}

impl TaskController {
    /// Returns the standing of the task, or of the stage that is shown.
    pub fn standing(&self) -> Standing {
        self.stages[self.state.stage.map_or(0, |number| number - 1)]
    }
}

/// The jobs to cancel when the learner leaves the page.
#[derive(Default)]
struct SubmittedJobs {
    run: Option<Rc<ParallelRun>>,
    others: Vec<JobId>,
    is_listing: bool,
}

/// Clones share the same jobs.
#[derive(Clone)]
pub struct PageJobs {
    pub supervisor: Supervisor,
    submitted: Rc<RefCell<SubmittedJobs>>,
}

impl PageJobs {
    fn list_scenarios(&self, spec: TaskSpec, dispatch: UseReducerDispatcher<TaskState>) {
        let submitted = Rc::clone(&self.submitted);
        let on_update = Callback::from(move |update| {
            submitted.borrow_mut().is_listing = !matches!(update, JobUpdate::Finished(_));
            dispatch.dispatch(TaskAction::ListUpdate(update));
        });
        self.submitted.borrow_mut().is_listing = true;
        self.submit_other(&Request::List { spec }, on_update);
    }

    fn submit_other(&self, request: &Request, on_update: Callback<JobUpdate>) {
        let job = self.supervisor.submit(request, on_update);
        self.submitted.borrow_mut().others.push(job);
    }

    pub fn start_run(
        &self,
        requests: VecDeque<Request>,
        workers: usize,
        dispatcher: UseReducerDispatcher<TaskState>,
    ) {
        let dispatch = Callback::from(move |action| dispatcher.dispatch(action));
        let run = ParallelRun::start(requests, &self.supervisor, workers, dispatch);
        self.submitted.borrow_mut().run = Some(run);
    }

    fn cancel_run(&self) {
        let run = self.submitted.borrow_mut().run.take();
        if let Some(run) = run {
            run.end(JobOutcome::Cancelled);
        }
    }

    fn cancel_all(&self) {
        self.cancel_run();
        for job in self.submitted.take().others {
            self.supervisor.cancel(job);
        }
    }
}

#[hook]
pub fn use_task_controller(task: &Rc<Task>) -> TaskController {
    let state = use_reducer(|| initial_state(task));
    let jobs =
        PageJobs { supervisor: use_services().supervisor, submitted: use_mut_ref(SubmittedJobs::default) };
    use_guide(task, &state, jobs.clone());
    let task = &use_stage(task, &state, jobs.clone());
    use_scenario_list(task, &state, jobs.clone());
    let stages = use_saved_progress(task, &state);
    let best = use_saved_visit(task, &state);
    let source = use_run_source(task, &state);
    use_failure_jobs(task, &state);
    use_saved_verdict(task, &state);
    use_page_hunt(task, &state);
    use_task_debugger(task, &state);
    use_traced_file(task, &state);
    use_bug_replay(task, &state);
    let run = run_callback(task, &state, jobs.clone());
    let inspect = inspect_callback(task, &state, jobs.clone());
    let stop = Callback::from(move |()| jobs.cancel_run());
    let on_action = use_callback(state.dispatcher(), |action, dispatcher| dispatcher.dispatch(action));
    let on_view_action = use_callback(state.dispatcher(), |action, dispatcher| {
        dispatcher.dispatch(TaskAction::RunView(action))
    });
    TaskController {
        task: Rc::clone(task),
        stages,
        state,
        source,
        best,
        on_action,
        on_view_action,
        run,
        stop,
        inspect,
    }
}

/// Follows the address from stage to stage, and returns the task as it is at the current one, or with the
/// learner's earlier code.
#[hook]
fn use_stage(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, jobs: PageJobs) -> Rc<Task> {
    let whole = Rc::clone(task);
    let current = state.clone();
    use_visits(task, state, move || {
        let stage = addressed_stage(&whole);
        if let Some(number) = stage.filter(|number| current.stage != Some(*number)) {
            // A cancelled run reports its end, which must not count as a run of the new stage.
            jobs.cancel_all();
            current.dispatch(TaskAction::OpenStage(number, load_progress(&whole, Some(number))));
        }
        stage
    });
    use_memo((state.stage, Rc::clone(&state.earlier)), |(stage, earlier)| {
        stage.map_or_else(|| task.with_earlier_code(earlier), |number| task.at_stage(number))
    })
}

/// Requests the list of scenarios on mount and for each stage, and cancels all jobs on unmount.
#[hook]
fn use_scenario_list(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, jobs: PageJobs) {
    let task = Rc::clone(task);
    let dispatch = state.dispatcher();
    use_effect_with(state.stage, move |_| {
        jobs.list_scenarios(task.spec(), dispatch);
        move || jobs.cancel_all()
    });
}

/// Saves which task was opened last, and its best results. The editor pane saves the program. Returns the best results
/// that are stored now.
#[hook]
fn use_saved_visit(task: &Task, state: &TaskState) -> Rc<BestResults> {
    let id = task.id.clone();
    let revision = use_storage_revision();
    use_carried_program(ProgramSlot::new(&task.id, &task.starter));
    let has_run = state.runs.config.is_some();
    use_effect_with((id, state.progress), move |(id, progress)| {
        store::write_setting(store::LAST_TASK_KEY, id);
        if has_run && progress.is_solved() {
            store::ask_to_persist();
        }
    });
    use_memo((state.best.clone(), revision), |(best, _)| best.save(&task.id))
}

fn run_callback(task: &Rc<Task>, state: &UseReducerHandle<TaskState>, jobs: PageJobs) -> Callback<()> {
    let task = Rc::clone(task);
    let state = state.clone();
    Callback::from(move |()| {
        let Some(config) = state.run_config() else { return };
        if state.is_running() {
            return;
        }
        if state.runs.scenarios.is_empty() && !jobs.submitted.borrow().is_listing {
            // The simulator may have failed to load when the page was opened.
            jobs.list_scenarios(task.spec(), state.dispatcher());
        }
        let requests = run_requests(&task, &state, &config);
        let workers = worker_count(&config);
        state.dispatch(TaskAction::RunRequested(config));
        jobs.start_run(requests, workers, state.dispatcher());
    })
}

/// Returns one request per scenario, or one for all if their list hasn't arrived yet. The finds of earlier hunts come first.
fn run_requests(task: &Task, state: &TaskState, config: &RunConfig) -> VecDeque<Request> {
    let spec = config.spec(task);
    let request = |scenarios| Request::Judge {
        spec: spec.clone(),
        program: config.program.to_string(),
        scenarios,
        seed: config.seed,
        seeds: SEEDS_PER_RUN,
    };
    let mut requests = VecDeque::new();
    let finds = Vec::from_iter(HuntRecord::load(&task.id).finds);
    if !finds.is_empty() && config.is_unassisted() {
        let repeat = FailureRequest::RepeatFinds { program: config.programs(task).own, finds };
        requests.push_back(Request::Failure(Box::new(repeat)));
    }
    if state.runs.is_listed {
        let names = state.runs.scenarios.iter().map(|result| result.info.name.clone());
        requests
            .extend(names.filter(|name| !state.runs.hunts.contains(name)).map(|name| request(vec![name])));
    } else {
        requests.push_back(request(Vec::new()));
    }
    requests
}

fn inspect_callback(
    task: &Rc<Task>,
    state: &UseReducerHandle<TaskState>,
    jobs: PageJobs,
) -> Callback<EventId> {
    let task = Rc::clone(task);
    let state = state.clone();
    Callback::from(move |event: EventId| {
        let Some(run) = state.repeated_run(&task) else { return };
        if matches!(state.run_view.inspection, Inspection::Pending(_)) {
            return;
        }
        state.dispatch(TaskAction::RunView(RunViewAction::Inspect(event)));
        let request = Request::Inspect { run, event: event.0 };
        let dispatch = state.dispatcher();
        let on_update =
            Callback::from(move |update| dispatch.dispatch(TaskAction::InspectUpdate(event, update)));
        jobs.submit_other(&request, on_update);
    })
}
