//! Runs the variations of a task's scenarios. Refusing a right program is worse than missing a wrong one, so any doubt
//! discards a run.

use super::comparison::{Mismatch, first_difference};
use super::hunted_run::{HuntVerdict, HuntedRun, START_EVENTS};
use super::traffic::Traffic;
use crate::programs::prepared::PreparedTask;
use crate::programs::provider::TaskPrograms;
use python::ScenarioKind;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use trace::Diagnostic;
use worker_api::failure::{HuntReport, Variation, VariationRules, VariedScenario};
use worker_api::{FIRST_SEED, UNCAUGHT_ERROR};

/// The events that a find may spend on other seeds, to rule out bad luck.
const SECOND_FAILURE_EVENTS: u64 = 40_000;
/// Weights are whole numbers, so a share is multiplied by this before it is divided by a cost.
const WEIGHT_SCALE: u64 = 1_000_000;
/// The runs of a declared hunt differ too much for a survey of one seed. This cost is usual in the course.
const DECLARED_RUN_COST: u64 = 700;

/// Describes the solution's run of an unchanged scenario.
#[derive(Clone, Copy)]
struct ScenarioSurvey {
    cost: u64,
    has_varied_request: bool,
}

/// Says how a run that passes all checks compares with the solution's.
enum Likeness {
    Same,
    /// The first difference is of a kind that the checks accept, and anything may differ after it.
    Excused,
    Doubtful,
    Wrong,
}

/// The cells only save repeated work, and change no result.
pub struct VariedHunts {
    rules: VariationRules,
    solution: TaskPrograms,
    /// The scenarios that the rules don't skip.
    scenarios: Vec<String>,
    surveys: RefCell<BTreeMap<String, ScenarioSurvey>>,
    /// The subjects of the differences that the checks accept in the unchanged scenarios.
    accepted_subjects: OnceCell<BTreeSet<String>>,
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
            accepted_subjects: OnceCell::new(),
        })
    }

    /// Returns the position of the hunt that gets this seed.
    pub fn turn(&self, task: &PreparedTask, hunts: &[String], seed: u64) -> usize {
        // Multiples of the golden ratio spread evenly, however few they are.
        const GOLDEN_RATIO: u64 = 0x9E37_79B9_7F4A_7C15;
        let shares: Vec<_> = hunts.iter().map(|hunt| self.share(task, hunt)).collect();
        // Each turn of a hunt that the task declares gets the share of all variations together.
        let declared_share = shares.iter().flatten().sum::<u64>().max(1);
        let mut total = 0;
        let mut ends = Vec::new();
        for (hunt, share) in hunts.iter().zip(shares) {
            total += self.weight(task, hunt, share.unwrap_or(declared_share));
            ends.push(total);
        }
        assert!((1..1 << 32).contains(&total), "there is a hunt, and the next product fits");
        let point = ((seed.wrapping_mul(GOLDEN_RATIO) >> 32) * total) >> 32;
        ends.partition_point(|end| *end <= point)
    }

    /// Returns a variation's share of the events, and `None` for any other hunt. Other requests find more than other seeds.
    fn share(&self, task: &PreparedTask, hunt: &str) -> Option<u64> {
        let VariedScenario { scenario, variation } = Variation::parse(hunt)?;
        Some(match variation {
            Variation::Seeds => 1,
            Variation::Times => 2,
            Variation::Requests | Variation::Nudged => {
                3 * u64::from(self.survey(task, scenario).has_varied_request)
            }
        })
    }

    /// For the same share, a short scenario gets more runs than a long one.
    fn weight(&self, task: &PreparedTask, hunt: &str, share: u64) -> u64 {
        let cost = match Variation::parse(hunt) {
            Some(VariedScenario { scenario, .. }) => self.survey(task, scenario).cost,
            None => DECLARED_RUN_COST,
        };
        1 + share * WEIGHT_SCALE / (cost + 2 * START_EVENTS)
    }

    /// A hunt that the task declares may meet a bug of the given code or of its own, which the solution then meets too.
    pub fn solution_survives(&self, task: &PreparedTask, hunt: &str, seed: u64) -> bool {
        HuntedRun::varied(task, &self.solution, hunt, seed).verdict() == HuntVerdict::Survived
    }

    fn survey(&self, task: &PreparedTask, scenario: &str) -> ScenarioSurvey {
        if let Some(known) = self.surveys.borrow().get(scenario) {
            return *known;
        }
        let run = HuntedRun::varied(task, &self.solution, scenario, FIRST_SEED);
        let messages = Traffic::of(&run.report.trace).messages;
        let has_varied_request = messages.iter().any(|message| self.rules.varies(message.kind()));
        let survey = ScenarioSurvey { cost: run.cost(), has_varied_request };
        self.surveys.borrow_mut().insert(scenario.to_owned(), survey);
        survey
    }

    pub fn run(&self, task: &PreparedTask, scenario: &str, variation: Variation, seed: u64) -> HuntReport {
        let name = variation.hunt_name(scenario);
        let own = HuntedRun::varied(task, &task.programs, &name, seed);
        let own_verdict = own.verdict();
        if own_verdict == HuntVerdict::Undecided {
            return own.summarize(HuntVerdict::Discarded, own.cost());
        }
        if own_verdict == HuntVerdict::Survived && variation != Variation::Requests {
            return own.summarize(HuntVerdict::Survived, own.cost());
        }
        let solution = HuntedRun::varied(task, &self.solution, &name, seed);
        let cost = own.cost() + solution.cost();
        if !solution.report.is_flawless() {
            return own.summarize(HuntVerdict::Discarded, cost);
        }
        if own_verdict == HuntVerdict::Find {
            let is_certain = self.is_failure_certain(task, variation, &own);
            return own.summarize(if is_certain { HuntVerdict::Find } else { HuntVerdict::Discarded }, cost);
        }
        match self.compare(task, scenario, &own, &solution) {
            Likeness::Same => HuntReport { compared: 1, ..own.summarize(HuntVerdict::Survived, cost) },
            Likeness::Excused => HuntReport { excused: 1, ..own.summarize(HuntVerdict::Survived, cost) },
            Likeness::Doubtful => own.summarize(HuntVerdict::Discarded, cost),
            Likeness::Wrong => own.summarize(HuntVerdict::Find, cost),
        }
    }

    /// Judges a run that the program fails and the solution passes.
    fn is_failure_certain(&self, task: &PreparedTask, variation: Variation, failed: &HuntedRun) -> bool {
        assert_eq!(failed.verdict(), HuntVerdict::Find);
        match variation {
            _ if failed.report.broken_invariant.is_some() => true,
            Variation::Requests => true,
            Variation::Seeds => self.is_no_bad_luck(task, failed) && self.fails_reliable_check(task, failed),
            // The rules promise only that their checks hold at other times.
            Variation::Times if failed.failed_checks().contains(UNCAUGHT_ERROR) => false,
            Variation::Times | Variation::Nudged => self.fails_reliable_check(task, failed),
        }
    }

    /// A deadline or a statistical bound can refuse a right program on a rare seed, but hardly on two.
    fn is_no_bad_luck(&self, task: &PreparedTask, failed: &HuntedRun) -> bool {
        for check in failed.failed_checks() {
            if check == UNCAUGHT_ERROR || self.rules.checks.contains(&check) {
                return true;
            }
        }
        let mut seed = failed.report.seed;
        let mut events = 0;
        while events < SECOND_FAILURE_EVENTS {
            seed = seed.wrapping_add(1);
            let run = HuntedRun::varied(task, &task.programs, &failed.report.scenario, seed);
            if run.verdict() == HuntVerdict::Find {
                return true;
            }
            events += run.cost();
        }
        false
    }

    /// A check that the solution fails on other seeds of this hunt can refuse a right program with slightly other times.
    fn fails_reliable_check(&self, task: &PreparedTask, failed: &HuntedRun) -> bool {
        let hunt = &failed.report.scenario;
        let mut known = self.unreliable_checks.borrow_mut();
        let unreliable = known.entry(hunt.clone()).or_insert_with(|| self.failures_of_solution(task, hunt));
        let own = failed.failed_checks();
        // A run can also fail without a check, for example in an endless loop.
        own.is_empty() || !own.is_subset(unreliable)
    }

    fn failures_of_solution(&self, task: &PreparedTask, hunt: &str) -> BTreeSet<String> {
        let mut checks = BTreeSet::new();
        let mut seed = FIRST_SEED;
        let mut events = 0;
        while events < SECOND_FAILURE_EVENTS {
            let run = HuntedRun::varied(task, &self.solution, hunt, seed);
            checks.extend(run.failed_checks());
            events += run.cost();
            seed += 1;
        }
        checks
    }

    /// Judges a run with other requests. A difference must come again when long waits take a little longer.
    fn compare(
        &self,
        task: &PreparedTask,
        scenario: &str,
        own: &HuntedRun,
        solution: &HuntedRun,
    ) -> Likeness {
        let Some(first) = self.difference(own, solution) else { return Likeness::Same };
        let seed = own.report.seed;
        if self.accepted_subjects(task).contains(&first.subject)
            || self.accepted_subject(task, scenario, seed).is_some_and(|subject| subject == first.subject)
        {
            return Likeness::Excused;
        }
        let nudged = Variation::Nudged.hunt_name(scenario);
        let own = HuntedRun::varied(task, &task.programs, &nudged, seed);
        let solution = HuntedRun::varied(task, &self.solution, &nudged, seed);
        match self.difference(&own, &solution) {
            Some(again) if again.subject == first.subject && again.position == first.position => {
                // Only the run with the comparison as a check shows whether a refusal explains the difference.
                let alone = crate::run::run_prepared(task, &Variation::Requests.hunt_name(scenario), seed);
                if alone.refusal().is_none() { Likeness::Wrong } else { Likeness::Doubtful }
            }
            Some(_) | None => Likeness::Doubtful,
        }
    }

    fn difference(&self, own: &HuntedRun, solution: &HuntedRun) -> Option<Mismatch> {
        assert_eq!(
            own.report.seed, solution.report.seed,
            "only runs with the same random choices can be compared"
        );
        first_difference(&own.report.trace, &solution.report.trace, &self.rules)
    }

    fn accepted_subjects(&self, task: &PreparedTask) -> &BTreeSet<String> {
        let subject = |scenario: &String| self.accepted_subject(task, scenario, FIRST_SEED);
        self.accepted_subjects.get_or_init(|| self.scenarios.iter().filter_map(subject).collect())
    }

    /// If the task's own checks accept a difference in an unchanged scenario, the lesson may well leave that choice.
    fn accepted_subject(&self, task: &PreparedTask, scenario: &str, seed: u64) -> Option<String> {
        let own = HuntedRun::varied(task, &task.programs, scenario, seed);
        let solution = HuntedRun::varied(task, &self.solution, scenario, seed);
        self.difference(&own, &solution).filter(|_| own.report.passed()).map(|difference| difference.subject)
    }
}
