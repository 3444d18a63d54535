//! Selecting, stepping and filtering, without a browser.

use super::*;
use trace::{Digest, Event, EventKind, ProcessInfo, ProcessKind, ScenarioReport, Statistics, Time, Trace};

const N1: ProcessId = ProcessId(0);
const N2: ProcessId = ProcessId(1);

fn report(witness: Vec<u32>) -> Report {
    let process = |name: &str| ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node };
    let event = |index: u32| {
        let process = if index.is_multiple_of(2) { N1 } else { N2 };
        let kind = match index % 3 {
            0 => EventKind::Timer { process },
            _ => EventKind::Log { process, text: format!("word {index}") },
        };
        Event { at: Time::from_ms(u64::from(index)), cause: None, kind }
    };
    let trace =
        Trace { processes: vec![process("n1"), process("n2")], events: (0..600).map(event).collect() };
    let outcome =
        Outcome::Fail { witness: witness.into_iter().map(EventId).collect(), reason: "no".to_owned() };
    Report::from(ScenarioReport {
        scenario: "calm".to_owned(),
        title: "Calm".to_owned(),
        seed: 1,
        checks: vec![CheckReport { name: "echoed".to_owned(), outcome }],
        diagnostics: Vec::new(),
        statistics: Statistics::default(),
        figures: Vec::new(),
        digest: Digest::of(&trace),
        trace,
    })
}

fn run_view(witness: Vec<u32>) -> RunViewState {
    let mut run_view = RunViewState::default();
    run_view.show(&report(witness));
    run_view
}

fn is_in_sight(run_view: &RunViewState, event: u32) -> bool {
    let (Some(view), Some(shown)) = (run_view.view, &run_view.shown) else { return false };
    (0.0..=1.0).contains(&view.share(run_view.axis.position(&shown.report.trace, EventId(event))))
}

#[test]
fn a_failed_run_opens_at_its_first_witness() {
    let failed = run_view(vec![300, 500]);
    assert!(failed.event == Some(EventId(300)) && is_in_sight(&failed, 300));
    let passed = run_view(Vec::new());
    assert!(passed.event.is_none() && is_in_sight(&passed, 0));
}

#[test]
fn witnesses_are_gone_through_one_by_one_and_stay_in_sight() {
    let mut run_view = run_view(vec![10, 300, 590]);
    run_view.witness("echoed");
    let mut visited = Vec::new();
    for _ in 0..4 {
        let event = run_view.event.unwrap();
        assert!(is_in_sight(&run_view, event.0));
        visited.push(event.0);
        run_view.apply(RunViewAction::StepWitness(true));
    }
    assert_eq!(visited, [10, 300, 590, 590]);
    run_view.apply(RunViewAction::StepWitness(false));
    assert_eq!(run_view.event, Some(EventId(300)));
}

#[test]
fn a_check_without_witnesses_selects_nothing() {
    let mut run_view = run_view(Vec::new());
    run_view.witness("echoed");
    run_view.witness("unheard of");
    assert_eq!(run_view.event, None);
}

#[test]
fn a_filter_lets_through_what_fits_all_its_parts() {
    let run_view = run_view(Vec::new());
    let shown = run_view.shown.unwrap();
    let count = |filter: Filter| filter.rows(&shown).len();
    assert_eq!(count(Filter::default()), 600);
    assert_eq!(count(Filter { process: Some(N1), ..Filter::default() }), 300);
    assert_eq!(count(Filter { family: Some(Family::Timer), ..Filter::default() }), 200);
    assert_eq!(count(Filter { text: "WORD 59".to_owned(), ..Filter::default() }), 8);
    assert_eq!(count(Filter { family: Some(Family::Message), ..Filter::default() }), 0);
}

#[test]
fn stepping_goes_by_the_rows_of_the_table() {
    let mut run_view = run_view(Vec::new());
    let rows = Rc::new(vec![EventId(3), EventId(6), EventId(9)]);
    let mut step = |by| {
        run_view.apply(RunViewAction::Step(Rc::clone(&rows), by));
        run_view.event.map(|event| event.0)
    };
    assert_eq!([step(1), step(1), step(1), step(1)], [Some(3), Some(6), Some(9), Some(9)]);
    assert_eq!(step(i64::from(u32::MAX)), Some(9));
    assert_eq!(step(-i64::from(u32::MAX)), Some(3));
    run_view.select(EventId(7));
    run_view.apply(RunViewAction::Step(Rc::clone(&rows), -1));
    assert_eq!(run_view.event, Some(EventId(6)));
}

#[test]
fn an_event_that_is_not_there_cannot_be_selected() {
    let mut run_view = run_view(Vec::new());
    run_view.select(EventId(600));
    assert_eq!(run_view.event, None);
}

#[test]
fn the_same_scenario_again_keeps_the_filter() {
    let mut run_view = run_view(Vec::new());
    let filter = Filter { process: Some(N2), ..Filter::default() };
    run_view.apply(RunViewAction::Filter(filter.clone()));
    run_view.show(&report(vec![5]));
    assert_eq!(run_view.filter, filter);
}

#[test]
fn variables_are_those_of_the_selected_event() {
    let mut run_view = run_view(Vec::new());
    run_view.select(EventId(4));
    run_view.inspected = Inspected::Known(EventId(4), Rc::from([]));
    run_view.select(EventId(4));
    assert!(matches!(run_view.inspected, Inspected::Known(..)));
    run_view.select(EventId(5));
    assert_eq!(run_view.inspected, Inspected::No);
}
