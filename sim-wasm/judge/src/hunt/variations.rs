//! Runs the variations of a task's scenarios. Refusing a right program is worse than missing a wrong one, so any doubt
//! discards a run.

use super::comparison::{Mismatch, first_difference};
use super::count;
use super::traffic::Traffic;
use crate::prepared::PreparedTask;
use crate::programs::TaskPrograms;
use crate::run::build_report;
use engine::{Limits, Random, StopReason};
use protocol::failure::{HuntReport, Variation, VariationRules};
use protocol::{FIRST_SEED, UNCAUGHT_ERROR};
use python::ScenarioKind;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Diagnostic, EventKind, ScenarioReport};

/// A varied scenario may wait for something that never comes.
const RUN_EVENTS_MAX: u64 = 15_000;
const SECOND_FAILURE_EVENTS: u64 = 40_000;
/// The start of a run takes about as long as this many events, and so many bytes of a message as long as one.
const START_EVENTS: u64 = 100;
const BYTES_PER_EVENT: usize = 300;
/// With a design of its own, a program can fail other requests only by an error, and most such runs are discarded. So
/// only one in this many seeds may go to them, which leaves most of the budget to runs that can be judged.
const OWN_DESIGN_SEEDS: u64 = 10;

struct HuntedRun {
    report: ScenarioReport,
    stop_reason: StopReason,
}

impl HuntedRun {
    fn new(task: &PreparedTask, programs: &TaskPrograms, name: &str, seed: u64) -> Self {
        let mut limits = Limits::default();
        if Variation::parse(name).is_some_and(|(_, variation)| variation != Variation::Seeds) {
            limits.events_max = RUN_EVENTS_MAX;
        }
        let mut engine = task.engine_with(programs, name, Box::new(Random { seed }), limits);
        let stop_reason = engine.run();
        Self { report: build_report(engine, &stop_reason, name, seed), stop_reason }
    }

    /// Returns the part of the budget that the run uses.
    fn cost(&self) -> u64 {
        let costs = self.report.trace.events.iter().map(|event| match &event.kind {
            EventKind::Send { payload, .. } => 1 + (payload.footprint() / BYTES_PER_EVENT) as u64,
            _ => 1,
        });
        START_EVENTS + costs.sum::<u64>()
    }

    fn has_uncaught_error(&self) -> bool {
        self.report.checks.iter().any(|check| check.name == UNCAUGHT_ERROR)
    }
}

fn failed_checks(report: &ScenarioReport) -> BTreeSet<String> {
    let failed =
        report.checks.iter().filter(|check| check.outcome.is_fail() && check.name != crate::ACTIVITY);
    failed.map(|check| check.name.clone()).collect()
}

pub struct VariedHunts {
    rules: VariationRules,
    solution: TaskPrograms,
    /// The scenarios that the rules don't skip.
    scenarios: Vec<String>,
    /// The cost of each scenario, and whether it has a request that can be varied.
    surveys: RefCell<BTreeMap<String, (u64, bool)>>,
    /// Whether the program has an accepted difference. No comparison counts then.
    has_own_design: OnceCell<bool>,
    /// For each hunt with a find, the checks that the solution fails on some seed.
    unreliable_checks: RefCell<BTreeMap<String, BTreeSet<String>>>,
}

impl VariedHunts {
    pub fn new(task: &PreparedTask, rules: &VariationRules) -> Result<Self, Vec<Diagnostic>> {
        let mut scenarios = task.declarations()?;
        scenarios
            .retain(|scenario| scenario.kind == ScenarioKind::Run && !rules.skip.contains(&scenario.name));
        Ok(Self {
            rules: rules.clone(),
            solution: task.solution().map_err(|error| vec![error])?.clone(),
            scenarios: scenarios.into_iter().map(|scenario| scenario.name).collect(),
            surveys: RefCell::default(),
            unreliable_checks: RefCell::default(),
            has_own_design: OnceCell::new(),
        })
    }

    /// Returns the position of the hunt that gets this seed.
    pub fn turn(&self, task: &PreparedTask, hunts: &[String], seed: u64) -> usize {
        // Multiples of the golden ratio spread evenly, however few they are.
        const GOLDEN_RATIO: u64 = 0x9E37_79B9_7F4A_7C15;
        let (mut total, mut ends) = (0, Vec::new());
        for hunt in hunts {
            total += self.weight(task, hunt, seed);
            ends.push(total);
        }
        let point = ((seed.wrapping_mul(GOLDEN_RATIO) >> 32) * total) >> 32;
        ends.partition_point(|end| *end <= point)
    }

    /// A short scenario gets more runs than a long one, and other requests find more than other seeds.
    fn weight(&self, task: &PreparedTask, hunt: &str, seed: u64) -> u64 {
        let (scenario, variation) = Variation::parse(hunt).unwrap_or((hunt, Variation::Times));
        let survey = || {
            let run = HuntedRun::new(task, &self.solution, scenario, FIRST_SEED);
            let messages = Traffic::of(&run.report.trace).messages;
            (run.cost(), messages.iter().any(|message| self.rules.varies(message.kind())))
        };
        let (cost, has_requests) =
            *self.surveys.borrow_mut().entry(scenario.to_owned()).or_insert_with(survey);
        let is_its_turn = || seed.is_multiple_of(OWN_DESIGN_SEEDS) || !self.has_own_design(task);
        let share = match variation {
            Variation::Seeds => 1,
            Variation::Times => 2,
            Variation::Requests | Variation::Nudged => 3 * u64::from(has_requests && is_its_turn()),
        };
        1 + share * 1_000_000 / (cost + 2 * START_EVENTS)
    }

    pub fn run(&self, task: &PreparedTask, scenario: &str, variation: Variation, seed: u64) -> HuntReport {
        let name = variation.hunt_name(scenario);
        let own = HuntedRun::new(task, &task.programs, &name, seed);
        let mut result = HuntReport { events: own.cost(), ..count(&own.report, &own.stop_reason) };
        let mut is_sound = result.undecided.is_empty();
        if is_sound && (result.find.is_some() || variation == Variation::Requests) {
            let solution = HuntedRun::new(task, &self.solution, &name, seed);
            result.events += solution.cost();
            // The rules promise only that their checks hold at other times.
            is_sound =
                solution.report.passed() && !(variation == Variation::Times && own.has_uncaught_error());
            if is_sound
                && result.find.is_none()
                && let Some(difference) = self.difference(&own, &solution)
            {
                is_sound = self.confirms(task, scenario, seed, &difference);
                result.find = Some((name, seed));
            }
        }
        if is_sound && result.find.is_some() && variation == Variation::Seeds {
            is_sound = self.is_no_bad_luck(task, &own.report);
        }
        if is_sound && result.find.is_some() && variation != Variation::Requests {
            is_sound = self.fails_reliable_check(task, &own.report);
        }
        if is_sound {
            result
        } else {
            let events = result.events;
            HuntReport { runs: 1, events, unjudged_events: events, discarded: 1, ..HuntReport::default() }
        }
    }

    /// A deadline or a statistical bound can refuse a right program on a rare seed, but hardly on two.
    fn is_no_bad_luck(&self, task: &PreparedTask, failed: &ScenarioReport) -> bool {
        let always_holds = |name: &String| name == UNCAUGHT_ERROR || self.rules.checks.contains(name);
        let mut is_proved =
            failed.checks.iter().any(|check| check.outcome.is_fail() && always_holds(&check.name));
        let (mut seed, mut events) = (failed.seed, 0);
        while !is_proved && events < SECOND_FAILURE_EVENTS {
            seed = seed.wrapping_add(1);
            let run = HuntedRun::new(task, &task.programs, &failed.scenario, seed);
            is_proved = count(&run.report, &run.stop_reason).find.is_some();
            events += run.cost();
        }
        is_proved
    }

    /// A check that the solution fails on other seeds of this hunt can refuse a right program with slightly other times.
    fn fails_reliable_check(&self, task: &PreparedTask, failed: &ScenarioReport) -> bool {
        let mut known = self.unreliable_checks.borrow_mut();
        let unreliable = known.entry(failed.scenario.clone()).or_insert_with(|| {
            let (mut names, mut seed, mut events) = (BTreeSet::new(), FIRST_SEED, 0);
            while events < SECOND_FAILURE_EVENTS {
                let run = HuntedRun::new(task, &self.solution, &failed.scenario, seed);
                names.extend(failed_checks(&run.report));
                (seed, events) = (seed + 1, events + run.cost());
            }
            names
        });
        let own = failed_checks(failed);
        // A run can also fail without a check, for example in an endless loop.
        own.is_empty() || !own.is_subset(unreliable)
    }

    fn difference(&self, own: &HuntedRun, solution: &HuntedRun) -> Option<Mismatch> {
        first_difference(&own.report.trace, &solution.report.trace, &self.rules)
    }

    fn run_both(&self, task: &PreparedTask, name: &str, seed: u64) -> [HuntedRun; 2] {
        [&task.programs, &self.solution].map(|programs| HuntedRun::new(task, programs, name, seed))
    }

    fn has_own_design(&self, task: &PreparedTask) -> bool {
        let differs = |scenario: &String| self.has_accepted_difference(task, scenario, FIRST_SEED);
        *self.has_own_design.get_or_init(|| self.scenarios.iter().any(differs))
    }

    fn confirms(&self, task: &PreparedTask, scenario: &str, seed: u64, difference: &Mismatch) -> bool {
        if self.has_own_design(task) || self.has_accepted_difference(task, scenario, seed) {
            return false;
        }
        let [own, solution] = self.run_both(task, &Variation::Nudged.hunt_name(scenario), seed);
        self.difference(&own, &solution)
            .is_some_and(|again| again.subject == difference.subject && again.position == difference.position)
    }

    /// If the task's own checks accept a difference in an unchanged scenario, the lesson may well leave that choice.
    fn has_accepted_difference(&self, task: &PreparedTask, scenario: &str, seed: u64) -> bool {
        let [own, solution] = self.run_both(task, scenario, seed);
        own.report.passed() && self.difference(&own, &solution).is_some()
    }
}
