//! The parts of a guided task: which one is open, how far the latest Run has got, and what the verdict may tell of that.
//!
//! Architecture Invariant: the runs of goals and traps stay here. So they never count for progress, hand-ins or hunts.

use super::{RunConfig, RunKind, RunResults, RunStatus, SharedReport};
use crate::store::{LessonPlace, PartAnswer};
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use tracks::{GuidedLesson, LessonPart, fails_like_trap};

/// Parts count from 0.
#[derive(Debug, Clone, PartialEq)]
pub struct LessonGuide {
    pub lesson: Rc<GuidedLesson>,
    pub place: LessonPlace,
    /// The number of parts that have a tick. It stays during a Run.
    pub done: usize,
    /// The learner has chosen an answer, and has neither pressed Run nor turned the page since.
    pub is_just_answered: bool,
    /// The results of the latest Run in each part, up to the first whose goal it doesn't meet.
    pub(super) goals: Vec<RunResults>,
    /// The last of those results is still growing.
    pub(super) is_testing: bool,
    /// The learner has pressed Run since they turned the page.
    pub(super) has_run_here: bool,
    /// The most parts that a Run of this visit has met.
    pub(super) done_max: usize,
    pub(super) traps: Vec<TrapRun>,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) enum TrapRun {
    Missing,
    Failed,
    Loaded(SharedReport),
}

#[derive(Debug, Clone, PartialEq)]
pub enum GuideAction {
    Turn(usize),
    SetOnePage(bool),
    Answer(PartAnswer),
    /// Brings the run of the open part's question into view. After the answer, it plays on from its pause.
    Watch,
    TrapUpdate(usize, Rc<RunConfig>, JobUpdate),
}

/// What the verdict says about which part.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PartVerdict {
    Met(usize),
    Unmet(usize),
    /// The goal isn't met, and the evidence would answer the part's question.
    Withheld(usize),
}

/// One of our functions runs in place of the learner's, in all parts before this one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StandIn<'a> {
    pub function: &'a str,
    pub until: usize,
}

#[derive(Debug, PartialEq)]
pub struct GoalTest<'a> {
    /// The index of the part whose goal is being tested.
    pub part: usize,
    pub config: &'a RunConfig,
}

impl LessonGuide {
    /// The lesson may have changed since `place` was stored.
    pub fn new(lesson: GuidedLesson, mut place: LessonPlace, is_solved: bool) -> Self {
        let count = lesson.parts.len();
        place.open = place.open.min(count - 1);
        place.answers.retain(|part, answer| {
            let question = lesson.parts.get(*part).and_then(|part| part.question.as_ref());
            question.is_some_and(|question| match answer {
                PartAnswer::Chosen(choice) => *choice < question.choices.len(),
                PartAnswer::Skipped => true,
            })
        });
        place.is_one_page |= is_solved;
        Self {
            lesson: Rc::new(lesson),
            place,
            done: if is_solved { count } else { 0 },
            is_just_answered: false,
            goals: Vec::new(),
            is_testing: false,
            has_run_here: false,
            done_max: 0,
            traps: vec![TrapRun::Missing; count],
        }
    }

    pub fn open_part(&self) -> &LessonPart {
        &self.lesson.parts[self.place.open]
    }

    /// Returns whether the question of a part waits for the learner.
    pub fn is_asking(&self, part: usize) -> bool {
        !self.place.is_one_page
            && self.lesson.parts[part].question.is_some()
            && !self.place.answers.contains_key(&part)
    }

    /// Returns the part to go on with. A learner who has answered a question also gets those of the goals that are met already.
    pub fn next_part(&self) -> usize {
        let question = (self.place.open + 1..self.done).find(|part| self.is_asking(*part));
        question.filter(|_| !self.place.answers.is_empty()).unwrap_or(self.done)
    }

    /// Returns whether an earlier Run of this visit has met a goal that the latest one doesn't.
    pub const fn is_broken(&self, part: usize) -> bool {
        self.done <= part && part < self.done_max
    }

    /// Returns the test that is running.
    pub fn test(&self) -> Option<GoalTest<'_>> {
        let runs = self.goals.last().filter(|_| self.is_testing)?;
        Some(GoalTest {
            part: self.goals.len() - 1,
            config: runs.config.as_ref().expect("a test has started"),
        })
    }

    /// Returns `None` unless the goals were tested, which follows a Run that fails.
    pub fn verdict(&self) -> Option<PartVerdict> {
        if self.goals.is_empty() || self.is_testing || self.place.is_one_page {
            return None;
        }
        let open = self.place.open;
        let unmet = self.done;
        Some(if open < unmet {
            PartVerdict::Met(open)
        } else if !self.is_asking(unmet) || self.is_broken(unmet) {
            PartVerdict::Unmet(unmet)
        } else if open == unmet && open > 0 && !self.has_run_here {
            PartVerdict::Met(open - 1)
        } else {
            PartVerdict::Withheld(unmet)
        })
    }

    /// Returns the results of the part that the verdict is about, or of the test that is under way.
    pub(super) fn told_runs(&self) -> Option<&RunResults> {
        match self.verdict() {
            Some(PartVerdict::Met(part) | PartVerdict::Unmet(part) | PartVerdict::Withheld(part)) => {
                Some(&self.goals[part])
            }
            None => self.goals.last().filter(|_| self.is_testing),
        }
    }

    /// Returns the run that shows the verdict best.
    pub fn told_run(&self) -> Option<&SharedReport> {
        match self.verdict()? {
            PartVerdict::Met(part) => self.own_run(part, self.lesson.parts[part].goal.first()?),
            PartVerdict::Unmet(part) => self.goals[part].most_relevant()?.report.as_ref(),
            PartVerdict::Withheld(_) => None,
        }
    }

    fn own_run(&self, part: usize, scenario: &str) -> Option<&SharedReport> {
        let results = &self.goals.get(part)?.scenarios;
        results.iter().find(|result| result.info.name == scenario)?.report.as_ref()
    }

    /// Returns the learner's run of a part's trap, if it fails exactly like ours.
    pub(super) fn run_in_trap(&self, part: usize) -> Option<&SharedReport> {
        let TrapRun::Loaded(ours) = &self.traps[part] else { return None };
        self.own_run(part, &ours.scenario).filter(|own| fails_like_trap(own, ours))
    }

    pub(super) fn question_run(&self) -> Option<&SharedReport> {
        let TrapRun::Loaded(ours) = &self.traps[self.place.open] else { return None };
        Some(self.run_in_trap(self.place.open).unwrap_or(ours))
    }

    /// Returns the part whose trap a worker should run: the open one, or else the one that the verdict offers.
    pub fn missing_trap(&self) -> Option<usize> {
        let is_missing = |part: &usize| {
            self.traps.get(*part) == Some(&TrapRun::Missing) && self.lesson.parts[*part].trap.is_some()
        };
        [self.place.open, self.done].into_iter().find(is_missing).filter(|_| !self.place.is_one_page)
    }

    pub fn has_trap_failed(&self) -> bool {
        self.traps[self.place.open] == TrapRun::Failed
    }

    pub fn stand_ins(&self) -> Vec<StandIn<'_>> {
        let open = self.place.open;
        let parts = &self.lesson.parts;
        let until =
            |function| open + parts[open..].iter().take_while(|part| part.ours.contains(function)).count();
        parts[open].ours.iter().map(|function| StandIn { function, until: until(function) }).collect()
    }

    pub(super) fn set_done(&mut self, count: usize) {
        self.done = count;
        self.done_max = self.done_max.max(count);
    }

    /// Begins the test of the next goal. `whole` has the Run that has failed, and is the last goal.
    pub(super) fn test_next(&mut self, whole: &RunResults) {
        let part = &self.lesson.parts[self.goals.len()];
        if part.goal.is_empty() {
            return self.fail_with(whole.clone());
        }
        let config = whole.config.clone().expect("the Run has started");
        let mut runs = RunResults::default();
        runs.start(RunConfig { reference: part.ours.clone(), kind: RunKind::Goal, ..config });
        runs.status = RunStatus::Running { done: 0, total: 1 };
        runs.starter.clone_from(&whole.starter);
        self.goals.push(runs);
        self.is_testing = true;
    }

    /// Takes up the result of the test that has just ended.
    pub(super) fn go_on(&mut self, whole: &RunResults) {
        let runs = self.goals.pop().expect("a test has ended");
        if !matches!(runs.status, RunStatus::Finished { passed: true, .. }) {
            self.fail_with(runs);
        } else if self.lesson.parts[self.goals.len()].is_last {
            self.fail_with(whole.clone());
        } else {
            self.goals.push(runs);
            self.test_next(whole);
        }
    }

    fn fail_with(&mut self, mut runs: RunResults) {
        let part = &self.lesson.parts[self.goals.len()];
        runs.opens = part.trap.as_ref().map(|trap| &trap.scenario).or(part.goal.first()).cloned();
        self.set_done(self.goals.len());
        self.goals.push(runs);
        self.is_testing = false;
    }

    pub(super) fn forget_goals(&mut self) {
        self.goals.clear();
        self.is_testing = false;
    }
}
