//! Plays a demo on a live run: fills in texts, presses buttons, starts steps and finds where they end.
//!
//! The progress through the steps is part of the session's record. A guide only caches what it has read from
//! the run, so links, undo and edited code need no care here.

use super::action::{ResolvedStep, resolve, resolve_step};
use super::facts::{DemoFacts, end_of_handler};
use super::placeholders::{FilledText, fill_one};
use super::scope::{DemoScope, SelectedItem};
use super::{Demo, DemoButton, DemoStep, StepMoment, StepScene};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{ProcessId, Time, Value};
use worker_api::live::{LiveRun, Place, PlacedAction, StepStart, TooManyActions};

/// Going back in time reads at most this many events again.
const CHECKPOINT_EVENTS: usize = 4_096;

/// Each run needs a guide of its own.
#[derive(Debug)]
pub struct Guide {
    pub(super) demo: Rc<Demo>,
    rewinds: usize,
    cursor: DemoFacts,
    /// The facts after each multiple of [`CHECKPOINT_EVENTS`], starting at 0.
    checkpoints: Vec<DemoFacts>,
    started: Vec<StartedStep>,
}

#[derive(Debug)]
struct StartedStep {
    place: Place,
    facts: DemoFacts,
    /// One selection for each name in the step's `remember`.
    remembered: Vec<Vec<(ProcessId, Option<Value>)>>,
    searches: BTreeMap<StepGoal, GoalSearch>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum StepGoal {
    Scene,
    End,
}

/// How far a search has read the run. A long step arrives in many slices, and each one is read only once.
#[derive(Debug)]
struct GoalSearch {
    /// The place after the step's actions.
    first: Place,
    facts: DemoFacts,
    now: Time,
    /// The goal is reached at this time, if its conditions keep holding.
    goal_at: Option<Time>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StepOutcome {
    /// The step hasn't started, or the run isn't known far enough.
    Pending,
    Reached {
        place: Place,
        result: String,
    },
    /// The step's time ran out at this place, or the run ended.
    Missed {
        place: Place,
    },
}

impl StepOutcome {
    #[must_use]
    pub const fn end(&self) -> Option<Place> {
        match self {
            Self::Pending => None,
            Self::Reached { place, .. } | Self::Missed { place } => Some(*place),
        }
    }
}

impl Guide {
    #[must_use]
    pub fn new(demo: Rc<Demo>) -> Self {
        Self { demo, rewinds: 0, cursor: DemoFacts::default(), checkpoints: Vec::new(), started: Vec::new() }
    }

    /// Fills in the placeholders of a text.
    pub fn text(&mut self, run: &LiveRun, place: Place, template: &str) -> String {
        self.scope_at(run, place).text(template)
    }

    /// Like [`Self::text`], but also says which placeholders name nothing.
    pub fn filled(&mut self, run: &LiveRun, place: Place, template: &str) -> FilledText {
        self.scope_at(run, place).filled(template)
    }

    /// Returns the result of a started step that ends at `place`.
    #[must_use]
    pub fn filled_result(&self, run: &LiveRun, index: usize, place: Place) -> Option<FilledText> {
        let started = self.started.get(index)?;
        let step = self.demo.all_steps().nth(index)?;
        let mut facts = DemoFacts::clone(&started.facts);
        facts.seek(run, place.event_count(&run.trace));
        Some(result_text(step, self.scope(run, &facts, index + 1), place.at - started.place.at))
    }

    /// Returns whether everything exists that a text speaks of.
    pub fn applies(&mut self, run: &LiveRun, place: Place, template: &str) -> bool {
        let scope = self.scope_at(run, place);
        let is_empty = |name: &str| {
            scope.names.iter().rfind(|(known, _)| *known == name).is_some_and(|(_, items)| items.is_empty())
        };
        !template.split(['{', '}']).any(is_empty) && scope.filled(template).unfilled.is_empty()
    }

    pub fn is_enabled(&mut self, run: &LiveRun, place: Place, button: &DemoButton) -> bool {
        !resolve(&button.actions, &self.scope_at(run, place), place).is_empty()
    }

    /// Performs the actions of a button, and forgets everything after `place`.
    pub fn press(
        &mut self,
        run: &mut LiveRun,
        place: Place,
        button: &DemoButton,
    ) -> Result<(), TooManyActions> {
        let actions = resolve(&button.actions, &self.scope_at(run, place), place);
        run.edit(place, |record| {
            record.truncate(place);
            record.actions.extend(actions);
        })
    }

    /// Returns the actions of the first step that hasn't started by `place`, unless all have.
    pub fn step_actions(&mut self, run: &LiveRun, place: Place) -> Option<Vec<PlacedAction>> {
        self.next_step(run, place).map(|step| step.actions)
    }

    fn next_step(&mut self, run: &LiveRun, place: Place) -> Option<ResolvedStep> {
        let demo = Rc::clone(&self.demo);
        let step = demo.steps.get(run.record().steps.partition_point(|step| step.place <= place))?;
        let mut scope = self.scope_at(run, place);
        scope.define(&step.remember);
        Some(resolve_step(step, &scope, place))
    }

    /// Starts the first step that hasn't started by `place`, and forgets everything after `place`.
    pub fn start_step(&mut self, run: &mut LiveRun, place: Place) -> Result<(), TooManyActions> {
        let Some(step) = self.next_step(run, place) else { return Ok(()) };
        record_start(run, place, &step.actions)
    }

    /// Like [`Self::start_step`], but holds back the actions that follow the scene.
    pub fn set_scene(&mut self, run: &mut LiveRun, place: Place) -> Result<(), TooManyActions> {
        let Some(step) = self.next_step(run, place) else { return Ok(()) };
        record_start(run, place, &step.actions[..step.scene_count])
    }

    /// Returns the scene of a started step, if it has one and the run is known that far.
    pub fn scene(&mut self, run: &LiveRun, index: usize) -> Option<StepScene> {
        self.refresh(run);
        let demo = Rc::clone(&self.demo);
        let step = demo.steps.get(index).filter(|step| step.has_scene() && run.is_current())?;
        let started = self.started.get(index)?;
        let mut resolved = resolve_step(step, &self.scope(run, &started.facts, index + 1), started.place);
        let fixed = step.scene_at.filter(|moment| moment.0.at == resolved.scene_end);
        let mut place = fixed.unwrap_or(StepMoment::after(resolved.scene_end)).place_in(&run.trace);
        if !step.scene_until.is_empty() {
            place = place.max(self.search_goal(run, index, StepGoal::Scene)?.end()?);
        }
        let is_held = run.record().steps[index].actions.len() == resolved.scene_count;
        let held_actions =
            if is_held { resolved.actions.split_off(resolved.scene_count) } else { Vec::new() };
        run.is_known(place.at).then_some(StepScene { place, held_actions })
    }

    /// Reads the run from the start of a step to its end.
    pub fn outcome(&mut self, run: &LiveRun, index: usize) -> StepOutcome {
        self.refresh(run);
        let has_ended = run.end.is_some() && index < run.record().steps.len();
        let stop_at = self.demo.all_steps().nth(index).and_then(|step| step.stop_at);
        let found = match stop_at {
            Some(moment) => self.reach_moment(run, index, moment),
            None => self.search_goal(run, index, StepGoal::End),
        };
        match found {
            Some(outcome) => outcome,
            None if has_ended => StepOutcome::Missed { place: Place::after(&run.trace, run.known_until()) },
            None => StepOutcome::Pending,
        }
    }

    /// Returns `None` if the run isn't known that far.
    fn reach_moment(&self, run: &LiveRun, index: usize, moment: StepMoment) -> Option<StepOutcome> {
        let record = run.record();
        // An action that follows the step in the same instant adds events, and they don't belong to the step.
        let next_action = record.actions.get(record.steps.get(index)?.actions.end).map(|next| next.place);
        let next_action = next_action.filter(|next| moment.is_whole_instant() && next.at == moment.0.at);
        let end = next_action.map_or(moment, StepMoment);
        let place = end.place_in(&run.trace).max(after_actions(run, index)?);
        if !run.is_known(place.at) {
            return None;
        }
        Some(StepOutcome::Reached { place, result: self.filled_result(run, index, place)?.text })
    }

    /// Goes on where the last search has stopped. Returns `None` if the known part of the run doesn't decide.
    fn search_goal(&mut self, run: &LiveRun, index: usize, goal: StepGoal) -> Option<StepOutcome> {
        let started = self.started.get_mut(index)?;
        let first = after_actions(run, index)?;
        let earlier = started.searches.remove(&goal);
        let earlier = earlier.filter(|search| search.first == first && run.is_known(search.now));
        let mut search = earlier.unwrap_or_else(|| {
            let mut facts = DemoFacts::clone(&started.facts);
            facts.seek(run, first.event_count(&run.trace));
            GoalSearch { first, facts, now: first.at, goal_at: None }
        });
        let outcome = self.continue_search(run, index, goal, &mut search);
        // More events can still arrive for an instant that isn't known yet.
        if run.is_known(search.now) {
            self.started[index].searches.insert(goal, search);
        }
        outcome
    }

    /// Tests the conditions after each handler.
    fn continue_search(
        &self,
        run: &LiveRun,
        index: usize,
        goal: StepGoal,
        search: &mut GoalSearch,
    ) -> Option<StepOutcome> {
        let step = self.demo.all_steps().nth(index)?;
        let (conditions, duration) = match goal {
            StepGoal::Scene => (&step.scene_until, Time::ZERO),
            StepGoal::End => (&step.until, Time::from_ms(step.for_ms.into())),
        };
        let GoalSearch { first, facts, now, goal_at } = search;
        let deadline = first.at + Time::from_ms(step.within_ms.into());
        loop {
            let scope = self.scope(run, facts, index + 1);
            let holds = conditions.iter().all(|condition| condition.holds(&scope));
            *goal_at = holds.then(|| goal_at.unwrap_or(*now + duration));
            let next = run.trace.events.get(facts.event_count).map(|event| event.at);
            let next = next.filter(|at| run.is_known(*at));
            let end = goal_at.unwrap_or(deadline.max(*now));
            if next.map_or(run.is_known(end), |next| end <= next) {
                let place = Place::new(&run.trace, end, facts.event_count);
                if !holds {
                    return Some(StepOutcome::Missed { place });
                }
                let result = result_text(step, scope, end - self.started[index].place.at).text;
                return Some(StepOutcome::Reached { place, result });
            }
            *now = next?;
            facts.seek(run, facts.event_count + 1);
        }
    }

    pub(super) fn scope_at<'a>(&'a mut self, run: &'a LiveRun, place: Place) -> DemoScope<'a> {
        self.refresh(run);
        self.seek(run, place.event_count(&run.trace));
        self.scope(run, &self.cursor, self.started.partition_point(|step| step.place <= place))
    }

    fn seek(&mut self, run: &LiveRun, event_count: usize) {
        let nearest = event_count / CHECKPOINT_EVENTS;
        while self.checkpoints.len() <= nearest {
            let mut facts = self.checkpoints.last().cloned().unwrap_or_default();
            facts.seek(run, self.checkpoints.len() * CHECKPOINT_EVENTS);
            self.checkpoints.push(facts);
        }
        let target = end_of_handler(&run.trace, event_count);
        if !(self.checkpoints[nearest].event_count..=target).contains(&self.cursor.event_count) {
            self.cursor = self.checkpoints[nearest].clone();
        }
        self.cursor.seek(run, event_count);
    }

    /// Returns a scope with the demo's names, and with the names that the first `steps` steps remember.
    fn scope<'a>(&'a self, run: &'a LiveRun, facts: &'a DemoFacts, steps: usize) -> DemoScope<'a> {
        let mut scope = DemoScope { processes: &run.trace.processes, facts, names: Vec::new() };
        scope.define(&self.demo.names);
        for (step, started) in self.demo.all_steps().zip(&self.started).take(steps) {
            for ((name, _), nodes) in step.remember.iter().zip(&started.remembered) {
                let items =
                    nodes.iter().map(|(process, view)| SelectedItem::with_view(*process, view.as_ref()));
                scope.names.push((name, items.collect()));
            }
        }
        scope
    }

    /// Brings the cache in line with the run and its record.
    fn refresh(&mut self, run: &LiveRun) {
        if let Some(kept) = run.events_kept_since(self.rewinds) {
            self.checkpoints.retain(|facts| facts.event_count < kept);
            // The views of a task's run can arrive after its events, and change what a step has read.
            let is_cluster = run.record().start.cluster().is_some();
            self.started.retain(|step| is_cluster && step.facts.event_count < kept);
            for step in &mut self.started {
                step.searches.retain(|_, search| search.facts.event_count < kept);
            }
            self.rewinds = run.rewinds();
            self.cursor = DemoFacts::default();
        }
        let starts = &run.record().steps;
        let valid =
            self.started.iter().zip(starts).take_while(|(cached, start)| cached.place == start.place).count();
        self.started.truncate(valid);
        let missing = starts.iter().zip(self.demo.all_steps()).skip(valid);
        for (start, step) in missing.take_while(|(start, _)| run.is_known(start.place.at)) {
            let mut facts = self.started.last().map(|previous| previous.facts.clone()).unwrap_or_default();
            facts.seek(run, start.place.event_count(&run.trace));
            // The conditions of a step count only the responses since its start.
            facts.responses.clear();
            let mut scope = self.scope(run, &facts, self.started.len());
            let known = scope.names.len();
            scope.define(&step.remember);
            let own = |item: &SelectedItem<'_>| (item.process, item.value.cloned());
            let remembered =
                scope.names[known..].iter().map(|(_, items)| items.iter().map(own).collect()).collect();
            self.started.push(StartedStep {
                place: start.place,
                facts,
                remembered,
                searches: BTreeMap::new(),
            });
        }
    }
}

/// Returns the place after the last action of a started step, once the run has reached it.
fn after_actions(run: &LiveRun, index: usize) -> Option<Place> {
    let start = run.record().steps.get(index)?;
    start.actions.clone().next_back().map_or(Some(start.place), |last| run.place_after_action(last))
}

fn record_start(run: &mut LiveRun, place: Place, actions: &[PlacedAction]) -> Result<(), TooManyActions> {
    run.edit(place, |record| {
        record.truncate(place);
        let first = record.actions.len();
        record.actions.extend_from_slice(actions);
        record.steps.push(StepStart { place, actions: first..record.actions.len() });
    })
}

fn result_text(step: &DemoStep, mut scope: DemoScope<'_>, elapsed: Time) -> FilledText {
    if step.is_literal {
        return FilledText { text: step.result.clone(), unfilled: Vec::new() };
    }
    let conditions = step.until.iter().filter(|condition| condition.responses.is_some());
    let response = conditions.flat_map(|condition| condition.matches(&scope)).next_back();
    scope.names.push(("response", response.into_iter().collect()));
    scope.filled(&fill_one(&step.result, "elapsed", &format!("{} ms", elapsed.as_ms())))
}
