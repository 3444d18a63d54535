//! Tests the parts of a guided task, through the reducer of its page.

use super::*;
use crate::state::guide::GoalTest;
use crate::state::report::sample_report;
use crate::state::{NudgeStep, StandIn, TaskAction, TouchedPlace, VisitAction};
use crate::store::{Draft, LessonPlace, TaskProgress};
use std::rc::Rc;
use trace::{CheckReport, Outcome, Trace};
use tracks::{GuidedLesson, LessonPart, PartChoice, PartQuestion, PartTrap, ProgramName};
use yew::Reducible as _;

const TRAP_FAILURE: &str = "n1 has two votes";

/// Only the second of the three parts asks a question. Our `count` stands in until the third.
fn lesson() -> GuidedLesson {
    let part = |goal: &str| LessonPart {
        goal: vec![goal.to_owned()],
        ours: vec!["count".to_owned()],
        ..LessonPart::default()
    };
    let choice = |is_right| PartChoice { text: String::new(), is_right };
    let question = PartQuestion { choices: vec![choice(false), choice(true)], ..PartQuestion::default() };
    let trap = PartTrap {
        program: ProgramName::Starter,
        scenario: "second".to_owned(),
        seed: 1,
        pause_ms: 5,
        until_ms: None,
    };
    let second = LessonPart { question: Some(question), trap: Some(trap), ..part("second") };
    let last = LessonPart { is_last: true, ..LessonPart::default() };
    GuidedLesson { parts: vec![part("first"), second, last], ..GuidedLesson::default() }
}

fn report(scenario: &str, failure: Option<&str>) -> Response {
    let outcome = failure.map_or(Outcome::Pass, |reason| Outcome::fail(Vec::new(), reason.to_owned()));
    let mut report = sample_report(Trace::default(), vec![CheckReport::new("safe", outcome)]);
    report.scenario = scenario.to_owned();
    Response::Report(Box::new(report))
}

struct Page(Rc<TaskState>);

impl Page {
    /// The worker has run the trap already.
    fn new() -> Self {
        let mut state = TaskState::new(Draft { text: "pass".to_owned() }, 1, TaskProgress::default());
        state.guide = Some(LessonGuide::new(lesson(), LessonPlace::default(), false));
        let mut page = Self(Rc::new(state));
        let kind = RunKind::Trap { name: ProgramName::Starter, spec: Rc::new(Task::default().spec()) };
        let config = Rc::new(RunConfig { kind, ..RunConfig::new("ours", 1) });
        let update = JobUpdate::Response(Box::new(report("second", Some(TRAP_FAILURE))));
        page.guide_does(GuideAction::TrapUpdate(1, config, update));
        page
    }

    fn does(&mut self, action: TaskAction) {
        self.0 = Rc::clone(&self.0).reduce(action);
    }

    fn guide_does(&mut self, action: GuideAction) {
        self.does(TaskAction::Guide(action));
    }

    fn guide(&self) -> &LessonGuide {
        self.0.guide.as_ref().unwrap()
    }

    fn start(&mut self) {
        self.does(TaskAction::RunRequested(self.0.run_config().unwrap()));
    }

    fn finish(&mut self, scenario: &str, failure: Option<&str>) {
        self.does(TaskAction::WorkerResponse(0, Box::new(report(scenario, failure))));
        let verdict = Response::Judged { passed: failure.is_none() };
        self.does(TaskAction::RunUpdate(JobUpdate::Response(Box::new(verdict))));
        self.does(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Completed)));
    }

    /// The whole Run fails, and then each goal that the page asks for ends with the next of these failures.
    fn run(&mut self, goals: &[Option<&str>]) {
        self.start();
        self.finish("whole", Some("it is unfinished"));
        for failure in goals {
            let part = self.guide().test().expect("a goal is due").part;
            self.finish(&lesson().parts[part].goal[0], *failure);
        }
        assert!(!self.0.is_running());
    }

    fn shown(&self) -> Option<&str> {
        self.0.run_view.judged.as_ref().map(|report| report.scenario.as_str())
    }
}

#[test]
fn a_pass_ticks_every_part_at_once_and_turns_no_page() {
    let mut page = Page::new();
    page.start();
    page.finish("whole", None);
    assert_eq!((page.guide().done, page.guide().place.open), (3, 0));
    assert_eq!((page.guide().test(), page.guide().verdict()), (None, None));
    assert!(page.0.progress.is_solved());
}

#[test]
fn a_run_that_fails_lasts_until_its_goals_are_tested_with_our_stand_ins() {
    let mut page = Page::new();
    page.start();
    page.finish("whole", Some("it is unfinished"));
    let GoalTest { part, config } = page.guide().test().unwrap();
    assert_eq!((part, &config.reference[..], &config.kind), (0, &["count".to_owned()][..], &RunKind::Goal));
    assert!(page.0.is_running());
    assert_eq!(page.shown(), None, "the whole Run would show the traps of later parts");
    assert_eq!(page.guide().stand_ins(), [StandIn { function: "count", until: 2 }]);
}

#[test]
fn met_goals_solve_nothing() {
    let mut page = Page::new();
    page.run(&[None, None]);
    assert_eq!((page.guide().done, page.guide().verdict()), (2, Some(PartVerdict::Met(0))));
    assert_eq!(page.shown(), Some("first"));
    assert!(!page.0.progress.is_solved() && page.0.passed_run().is_none() && !page.0.hunt.is_running());
    page.guide_does(GuideAction::Turn(2));
    assert_eq!((page.guide().verdict(), page.shown()), (Some(PartVerdict::Unmet(2)), Some("whole")));
}

#[test]
fn the_way_on_stops_at_the_question_of_a_met_goal_once_the_learner_has_answered_one() {
    let mut guide = LessonGuide::new(lesson(), LessonPlace::default(), false);
    guide.done = 2;
    assert_eq!(guide.next_part(), 2);
    guide.place.answers.insert(0, PartAnswer::Skipped);
    assert_eq!(guide.next_part(), 1);
    guide.place.answers.insert(1, PartAnswer::Skipped);
    assert_eq!(guide.next_part(), 2);
}

#[test]
fn a_question_holds_its_run_and_the_evidence_until_it_is_answered() {
    let mut page = Page::new();
    page.run(&[None, Some(TRAP_FAILURE)]);
    page.guide_does(GuideAction::Turn(1));
    assert_eq!(page.guide().verdict(), Some(PartVerdict::Met(0)));
    page.run(&[None, Some(TRAP_FAILURE)]);
    assert_eq!(page.guide().verdict(), Some(PartVerdict::Withheld(1)));
    assert!(page.0.is_run_held() && !page.0.can_debug() && !page.0.shows_our_try());
    let openings = page.0.run_view.openings;
    page.guide_does(GuideAction::Answer(PartAnswer::Chosen(0)));
    assert_eq!(page.guide().verdict(), Some(PartVerdict::Unmet(1)));
    assert!(!page.0.is_run_held() && page.0.can_debug());
    assert_eq!((page.0.run_view.openings, page.0.run_view.pause.unwrap().plays), (openings, 1));
}

#[test]
fn another_failure_gets_our_run_for_the_question_and_its_own_for_the_verdict() {
    let mut page = Page::new();
    page.run(&[None, Some("n1 has no votes")]);
    page.guide_does(GuideAction::Turn(1));
    page.guide_does(GuideAction::Answer(PartAnswer::Skipped));
    assert!(page.0.shows_our_try() && !page.0.can_debug());
    assert_eq!(&*page.0.flawed_run().unwrap().config().unwrap().program, "pass");
}

#[test]
fn an_edit_that_breaks_an_earlier_part_is_told_although_a_question_waits() {
    let mut page = Page::new();
    page.run(&[None, Some(TRAP_FAILURE)]);
    page.guide_does(GuideAction::Turn(1));
    page.run(&[Some("n1 is silent")]);
    assert_eq!((page.guide().verdict(), page.shown()), (Some(PartVerdict::Unmet(0)), Some("first")));
    assert!(page.guide().is_broken(0) && !page.guide().is_broken(1));
    assert_eq!((page.guide().done, page.guide().place.open), (0, 1));
}

#[test]
fn a_stopped_test_says_nothing_about_its_part() {
    let mut page = Page::new();
    page.run(&[None, Some(TRAP_FAILURE)]);
    page.start();
    page.finish("whole", Some("it is unfinished"));
    page.does(TaskAction::RunUpdate(JobUpdate::Finished(JobOutcome::Cancelled)));
    assert_eq!(page.0.runs.status, RunStatus::Finished { outcome: JobOutcome::Cancelled, passed: false });
    assert_eq!((page.guide().done, page.guide().verdict()), (1, None));
}

#[test]
fn the_one_page_tests_no_goals_until_the_learner_returns_to_the_parts() {
    let mut page = Page::new();
    page.guide_does(GuideAction::SetOnePage(true));
    page.run(&[]);
    assert_eq!(page.shown(), Some("whole"));
    page.guide_does(GuideAction::SetOnePage(false));
    page.finish("first", Some("n1 is silent"));
    assert_eq!((page.guide().verdict(), page.shown()), (Some(PartVerdict::Unmet(0)), Some("first")));
}

#[test]
fn a_late_goal_leaves_the_run_alone_that_the_learner_is_using() {
    let mut page = Page::new();
    page.run(&[Some("n1 is silent")]);
    let shown = page.0.run_view.judged.clone();
    page.start();
    page.finish("whole", Some("it is unfinished"));
    page.does(TaskAction::Touched(TouchedPlace::RunView));
    page.finish("first", Some("n1 is still silent"));
    assert!(page.0.run_view.judged == shown && page.0.offer.is_some());
}

#[test]
fn a_nudge_stays_through_the_same_failure_and_goes_with_its_part() {
    let mut page = Page::new();
    page.run(&[Some("n1 is silent")]);
    page.does(TaskAction::Nudge(NudgeStep::Hint(0)));
    page.run(&[Some("n1 is silent")]);
    assert!(page.0.nudges.shown.is_some());
    page.guide_does(GuideAction::Turn(1));
    assert_eq!((page.0.nudges.shown, page.0.hints_revealed), (None, 0));
}

#[test]
fn a_visit_comes_back_with_its_ticks_and_its_paused_run() {
    let mut left = Page::new();
    left.run(&[None, Some(TRAP_FAILURE)]);
    left.guide_does(GuideAction::Turn(1));
    let mut page = Page::new();
    page.does(TaskAction::Visit(VisitAction::Resume(left.0)));
    assert_eq!((page.guide().done, page.guide().place.open, page.shown()), (1, 1, Some("second")));
    assert!(page.0.is_run_held());
}

#[test]
fn a_stored_place_is_fitted_to_a_lesson_that_has_changed() {
    let stored = r#"{"open": 7, "answers": {"0": "skipped", "1": {"chosen": 2}, "9": {"chosen": 0}}}"#;
    let guide = LessonGuide::new(lesson(), serde_json::from_str(stored).unwrap(), false);
    assert_eq!(guide.place, LessonPlace { open: 2, ..LessonPlace::default() });
}

#[test]
fn a_passed_task_opens_as_one_page_with_all_its_ticks() {
    let guide = LessonGuide::new(lesson(), LessonPlace::default(), true);
    assert_eq!((guide.place.is_one_page, guide.done), (true, 3));
}
