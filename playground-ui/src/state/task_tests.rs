//! Tests the reducer of the task page.

use super::*;
use crate::state::report::sample_report;
use crate::state::{HuntPhase, Reading, ScenarioStatus, Screen};
use crate::supervisor::JobOutcome;
use worker_api::ScenarioInfo;
use worker_api::failure::{HUNT_EVENTS, HuntReport};

fn state() -> TaskState {
    let mut state = TaskState::new(Draft { text: "pass".to_owned() }, 7, TaskProgress::default());
    let info = ScenarioInfo { name: "calm".to_owned(), title: "Calm".to_owned(), checks: Vec::new() };
    state.apply(TaskAction::ListUpdate(JobUpdate::Response(Box::new(Response::Listed {
        searches: Vec::new(),
        hunts: Vec::new(),
        scenarios: vec![info],
    }))));
    state
}

fn config(state: &TaskState) -> RunConfig {
    state.run_config().expect("the seed is valid")
}

#[test]
fn a_seed_must_be_an_unsigned_64_bit_integer() {
    let mut state = state();
    let mut seed = |text: &str| {
        state.apply(TaskAction::SetSeed(text.to_owned()));
        state.seed()
    };
    assert_eq!(seed(" 42 "), Some(42));
    assert_eq!(seed("18446744073709551615"), Some(u64::MAX));
    for invalid in ["", "-1", "1.5", "18446744073709551616", "seed"] {
        assert_eq!(seed(invalid), None, "{invalid}");
    }
}

#[test]
fn an_edit_counts_as_a_change_until_it_is_undone() {
    let mut state = state();
    assert!(!state.is_changed());
    state.apply(TaskAction::RunRequested(config(&state)));
    state.apply(TaskAction::Edited("pass  # more".to_owned()));
    assert!(state.is_changed());
    state.apply(TaskAction::Edited("pass".to_owned()));
    assert!(!state.is_changed());
}

#[test]
fn only_a_completed_passing_run_solves_the_task() {
    let solved = |passed: bool, outcome: JobOutcome| {
        let mut state = state();
        state.apply(TaskAction::RunRequested(config(&state)));
        if outcome == JobOutcome::Completed {
            state.apply(TaskAction::RunUpdate(JobUpdate::Response(Box::new(Response::Judged { passed }))));
        }
        state.apply(TaskAction::RunUpdate(JobUpdate::Finished(outcome)));
        assert!(state.progress.tried);
        state.progress.is_solved()
    };
    assert!(solved(true, JobOutcome::Completed));
    assert!(!solved(false, JobOutcome::Completed));
    assert!(!solved(true, JobOutcome::Cancelled));
}

#[test]
fn passing_with_prebuilt_modules_does_not_solve_the_task() {
    let mut state = state();
    state.apply(TaskAction::SetNodePrograms(NodePrograms::Mixed("flood".to_owned())));
    state.apply(TaskAction::RunRequested(config(&state)));
    state.apply(TaskAction::RunUpdate(JobUpdate::Response(Box::new(Response::Judged { passed: true }))));
    state.apply(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Completed)));
    assert!(!state.progress.is_solved());
    assert!(!state.is_changed());
    state.apply(TaskAction::SetNodePrograms(NodePrograms::Learner));
    assert!(state.is_changed(), "choosing other node programs is a change");
}

#[test]
fn passing_with_reference_functions_does_not_solve_the_task() {
    let mut state = state();
    let toggle = |state: &mut TaskState| state.apply(TaskAction::ToggleReference("gossip".to_owned()));
    toggle(&mut state);
    state.apply(TaskAction::RunRequested(config(&state)));
    state.apply(TaskAction::RunUpdate(JobUpdate::Response(Box::new(Response::Judged { passed: true }))));
    state.apply(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Completed)));
    assert!(!state.progress.is_solved() && !state.is_changed());
    toggle(&mut state);
    assert!(state.is_changed(), "the learner's own function runs next");
}

#[test]
fn progress_survives_a_later_failure() {
    let mut state = TaskState::new(Draft::default(), 1, TaskProgress { seeds: 3, tried: true });
    state.apply(TaskAction::RunRequested(config(&state)));
    state.apply(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::TimedOut)));
    assert!(state.progress.is_solved());
}

fn run_until_first_report(state: &mut TaskState) {
    state.apply(TaskAction::RunRequested(config(state)));
    assert_eq!(state.runs.scenarios[0].status, ScenarioStatus::Waiting);
    let report = sample_report(trace::Trace::default(), Vec::new());
    state.apply(TaskAction::WorkerResponse(0, Box::new(Response::Report(Box::new(report)))));
}

fn columns(state: &TaskState, screen: Screen) -> Vec<Column> {
    Column::ALL.into_iter().filter(|column| state.workbench.shows(*column, screen)).collect()
}

#[test]
fn a_stale_inspection_response_is_ignored() {
    let mut state = state();
    let response = || JobUpdate::Response(Box::new(Response::Inspected { nodes: Vec::new() }));
    state.apply(TaskAction::InspectUpdate(EventId(3), response()));
    assert_eq!(state.run_view.inspection, Inspection::NotRequested);
    state.run_view.inspection = Inspection::Pending(EventId(3));
    state.apply(TaskAction::InspectUpdate(EventId(3), response()));
    assert!(matches!(state.run_view.inspection, Inspection::Loaded(EventId(3), _)));
}

#[test]
fn a_link_to_a_line_brings_the_editor_into_view() {
    let mut state = state();
    state.apply(TaskAction::RunRequested(config(&state)));
    state.apply(TaskAction::Workbench(WorkbenchAction::SetLarger(Some(Column::Run))));
    state.apply(TaskAction::ShowLine(Some(1), 7));
    assert_eq!((state.workbench.current, state.workbench.larger, state.file), (Column::Code, None, Some(1)));
    let first = state.jump;
    state.apply(TaskAction::ShowLine(Some(1), 7));
    assert_ne!(state.jump, first, "a second click moves the cursor again");
}

#[test]
fn no_result_changes_what_is_in_view() {
    for larger in [None, Some(Column::Run), Some(Column::Code)] {
        for reading in [Reading::Lesson, Reading::Output] {
            for passed in [false, true] {
                let mut state = state();
                state.apply(TaskAction::Workbench(WorkbenchAction::SetLarger(larger)));
                state.apply(TaskAction::Workbench(WorkbenchAction::ShowReading(reading)));
                let before = state.workbench;
                run_until_first_report(&mut state);
                state
                    .apply(TaskAction::RunUpdate(JobUpdate::Response(Box::new(Response::Judged { passed }))));
                finish_run(&mut state);
                assert_eq!(state.workbench, before);
            }
        }
    }
}

#[test]
fn the_larger_part_takes_the_room_of_the_other_one_only_on_a_laptop() {
    let mut state = state();
    assert_eq!(columns(&state, Screen::Laptop), Column::ALL);
    state.apply(TaskAction::Workbench(WorkbenchAction::SetLarger(Some(Column::Code))));
    state.apply(TaskAction::Workbench(WorkbenchAction::TurnTo(Column::Run)));
    assert_eq!(columns(&state, Screen::Laptop), [Column::Lesson, Column::Code]);
    assert_eq!(columns(&state, Screen::Phone), [Column::Run]);
}

#[test]
fn closing_the_debugger_and_the_story_leads_back_to_the_lesson() {
    let mut state = state();
    run_until_first_report(&mut state);
    finish_run(&mut state);
    let explain = TaskAction::Explain(state.run_view.judged.clone().unwrap(), "check".to_owned());
    for (action, reading) in [
        (explain, Reading::Story),
        (TaskAction::Debugger(DebuggerAction::Open), Reading::Debugger),
        (TaskAction::Debugger(DebuggerAction::Close), Reading::Story),
        (TaskAction::Failure(FailureAction::CloseFocus), Reading::Lesson),
    ] {
        state.apply(action);
        assert_eq!(state.workbench.reading, reading);
    }
}

fn hunting() -> TaskState {
    let mut state = state();
    state.runs.hunts.push("hunt".to_owned());
    state.apply(TaskAction::RunRequested(config(&state)));
    state.apply(TaskAction::RunUpdate(JobUpdate::Response(Box::new(Response::Judged { passed: true }))));
    state.apply(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Completed)));
    state
}

fn use_up_budget(state: &mut TaskState, job: u32, run: HuntReport) {
    let response = Response::Hunted(HuntReport { runs: 1, events: HUNT_EVENTS, ..run });
    state.apply(TaskAction::Hunt(HuntAction::Update(job, 0, JobUpdate::Response(Box::new(response)))));
}

#[test]
fn only_a_hunt_with_verdicts_and_no_find_is_survived_but_the_task_stays_solved() {
    let run = || ("hunt".to_owned(), 7);
    for (report, expected) in [
        (HuntReport::default(), (true, false)),
        (HuntReport { find: Some(run()), ..HuntReport::default() }, (false, true)),
        (HuntReport { undecided: vec![run()], ..HuntReport::default() }, (false, false)),
    ] {
        let mut state = hunting();
        use_up_budget(&mut state, 1, report);
        assert_eq!((state.hunt.has_survived(), state.hunt.runs.total.find.is_some()), expected);
        assert!(state.progress.is_solved());
    }
}

#[test]
fn a_hunt_ignores_the_runs_of_an_older_job_and_those_after_an_edit() {
    let mut state = hunting();
    use_up_budget(&mut state, 0, HuntReport::default());
    assert!(state.hunt.is_running());
    state.apply(TaskAction::Edited("x = 1".to_owned()));
    use_up_budget(&mut state, 1, HuntReport::default());
    assert_eq!((state.hunt.has_survived(), state.hunt.phase), (false, HuntPhase::Stopped));
}

fn finish_run(state: &mut TaskState) {
    state.apply(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Completed)));
}

fn shown_program(state: &TaskState) -> String {
    state.shown_run().unwrap().config.program.to_string()
}

/// Returns a page that shows a run of `pass`, while a Run of `x = 1` is under way.
fn running_again() -> TaskState {
    let mut state = state();
    run_until_first_report(&mut state);
    finish_run(&mut state);
    state.apply(TaskAction::Edited("x = 1".to_owned()));
    run_until_first_report(&mut state);
    state
}

#[test]
fn the_run_in_view_keeps_its_program_during_the_next_run() {
    let mut state = running_again();
    assert_eq!(shown_program(&state), "pass");
    assert!(state.is_shown_run_edited());
    finish_run(&mut state);
    assert_eq!(shown_program(&state), "x = 1");
}

#[test]
fn a_result_waits_behind_a_button_only_if_the_learner_has_used_the_run_in_view() {
    for (place, shown) in [(TouchedPlace::RunView, "pass"), (TouchedPlace::Column(Column::Code), "x = 1")] {
        let mut state = running_again();
        state.apply(TaskAction::Touched(place));
        finish_run(&mut state);
        assert_eq!(shown_program(&state), shown);
        state.apply(TaskAction::AcceptOffer);
        assert_eq!(shown_program(&state), "x = 1");
    }
}

#[test]
fn the_results_of_a_visit_return_only_to_their_program() {
    let mut visit = running_again();
    finish_run(&mut visit);
    for (program, has_results) in [("x = 1", true), ("x = 2", false)] {
        let mut state = state();
        state.apply(TaskAction::Edited(program.to_owned()));
        state.apply(TaskAction::Visit(VisitAction::Resume(Rc::new(visit.clone()))));
        assert_eq!(state.has_results(), has_results);
    }
}

#[test]
fn a_run_that_ends_does_not_offer_the_failure_that_is_being_explained() {
    let mut state = state();
    run_until_first_report(&mut state);
    let report = state.runs.scenarios[0].report.clone().unwrap();
    state.apply(TaskAction::Explain(report, "check".to_owned()));
    // The story shows its shorter run in place of the judged one.
    state.run_view.judged = None;
    state.apply(TaskAction::WorkerResponse(0, Box::new(Response::Judged { passed: false })));
    state.apply(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Completed)));
    assert_eq!((state.offer, state.workbench.reading), (None, Reading::Story));
}
