//! The driver that both checks share: it splits the history, searches each subhistory and builds the finding.

use super::explain;
use super::fast_path::{FastPathResult, INITIAL_SEARCH_OPERATIONS_MAX, INITIAL_SEARCH_STEPS};
use super::frontier::{ProcessFrontier, RealTimeFrontier};
use super::models::{self, ObjectModel, ProductMachine};
use super::search::{SearchOutcome, SearchResult, search};
use super::subhistory::{Subhistories, Subhistory};
use crate::budget::Budget;
use crate::history::History;
use crate::verdict::{Finding, MalformedEvidence, Verdict};
use settings::Settings;
use trace::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum OrderConstraint {
    /// An operation that returned before another was called must come first.
    RealTime,
    /// The operations of each process must keep their order.
    ProcessOrder,
}

const FAILED_CAS: &str = "The check didn't judge whether a `cas` that failed should have succeeded.";

pub(super) struct OrderChecker<'a> {
    pub(super) history: &'a History,
    pub(super) model: Box<dyn ObjectModel>,
    pub(super) subhistories: Subhistories,
    pub(super) constraint: OrderConstraint,
}

/// Checks the subhistories from the smallest to the largest, and stops at the first that doesn't pass.
///
/// # Errors
/// Fails if the model doesn't support an operation.
pub(super) fn check_history(
    history: &History,
    settings: &Settings,
    constraint: OrderConstraint,
) -> Result<Finding, MalformedEvidence> {
    let budget = settings.count("budget");
    // Linearizability implies sequential consistency and is much faster to check. Its search runs per key and
    // rejects wrong orders early.
    if constraint == OrderConstraint::ProcessOrder && has_sequential_processes(history) {
        let finding = check_with_constraint(history, settings, OrderConstraint::RealTime, budget / 2)?;
        if finding.is_pass() {
            return Ok(finding);
        }
    }
    check_with_constraint(history, settings, constraint, budget)
}

/// Returns whether real time is known and every process waited for a response before its next call.
fn has_sequential_processes(history: &History) -> bool {
    let mut returned = vec![None; history.processes.len()];
    history.is_timed
        && history.operations.iter().filter(|operation| operation.is_ok() || operation.is_open()).all(
            |operation| {
                let Some(last) = returned.get_mut(operation.process as usize) else { return false };
                let waited = last.is_none_or(|last| last < operation.called);
                *last = operation.returned.max(*last);
                waited
            },
        )
}

fn check_with_constraint(
    history: &History,
    settings: &Settings,
    constraint: OrderConstraint,
    budget: u64,
) -> Result<Finding, MalformedEvidence> {
    let mut model = models::from_settings(settings)?;
    let subhistories = Subhistories::split(history, &mut *model, constraint == OrderConstraint::RealTime)?;
    if subhistories.ok_count() == 0 {
        return Ok(Finding::unknown("no operation succeeded, so there is nothing to judge"));
    }
    let mut checker = OrderChecker { history, model, subhistories, constraint };
    let mut budget = Budget::new(budget);
    let mut by_size: Vec<usize> = (0..checker.subhistories.parts.len()).collect();
    by_size.sort_by_key(|index| checker.subhistories.parts[*index].ops.len());
    let mut states = 0;
    let mut orders = vec![None; by_size.len()];
    for index in by_size {
        match checker.check_part(index, &mut budget, &mut states) {
            SubhistoryResult::Ordered(order) => orders[index] = Some(order),
            SubhistoryResult::Valid => {}
            SubhistoryResult::NotPassed { finding, ordered } => {
                return Ok(checker.with_results(finding, states, ordered));
            }
        }
    }
    let diagram = orders
        .into_iter()
        .collect::<Option<Vec<_>>>()
        .and_then(|orders| explain::success_diagram(&checker, &orders));
    let ordered = checker.subhistories.ok_count();
    let has_failed_cas = history.operations.iter().any(|call| call.function == "cas" && call.is_failed());
    let finding = Finding { diagram, ..Finding::pass() }.with_blind_spot(has_failed_cas, FAILED_CAS);
    Ok(checker.with_results(finding, states, ordered))
}

enum SubhistoryResult {
    /// The search found this valid order.
    Ordered(Vec<u32>),
    /// The fast path proved that a valid order exists, without constructing it.
    Valid,
    /// The verdict is a failure or unknown. The search could order `ordered` operations.
    NotPassed { finding: Finding, ordered: usize },
}

fn unknown_result(reason: String) -> SubhistoryResult {
    SubhistoryResult::NotPassed { finding: Finding::unknown(reason), ordered: 0 }
}

impl OrderChecker<'_> {
    fn check_part(&mut self, index: usize, budget: &mut Budget, states: &mut usize) -> SubhistoryResult {
        let Some(container) = self.container(index) else {
            return self.search_and_explain(index, budget, states).unwrap_or_else(unknown_result);
        };
        if self.subhistories.parts[index].ops.len() <= INITIAL_SEARCH_OPERATIONS_MAX {
            let mut initial_budget = Budget::new(INITIAL_SEARCH_STEPS.min(budget.remaining()));
            let result = self.search_and_explain(index, &mut initial_budget, states);
            budget.charge(initial_budget);
            if let Ok(result) = result {
                return result;
            }
        }
        match self.try_fast_path(index, &container) {
            FastPathResult::Valid => SubhistoryResult::Valid,
            FastPathResult::Invalid(reason, counterexample) => {
                self.explain_contradiction(&reason, counterexample)
            }
            FastPathResult::NotApplicable => {
                self.search_and_explain(index, budget, states).unwrap_or_else(unknown_result)
            }
        }
    }

    /// Searches a subhistory. If the search reaches a limit, the error gives the reason.
    fn search_and_explain(
        &mut self,
        index: usize,
        budget: &mut Budget,
        states: &mut usize,
    ) -> Result<SubhistoryResult, String> {
        let result = self.search(index, budget);
        *states += result.states;
        match result.outcome {
            SearchOutcome::Ordered(order) => Ok(SubhistoryResult::Ordered(order)),
            SearchOutcome::Stuck { longest, next } => {
                let ordered = self.subhistories.parts[index].ok_count_in(&longest);
                Ok(SubhistoryResult::NotPassed {
                    finding: explain::explain_failure(self, index, &longest, &next),
                    ordered,
                })
            }
            SearchOutcome::LimitReached(reason) => Err(reason),
        }
    }

    /// Searches only the few operations of a counterexample, to get a detailed explanation.
    fn explain_contradiction(&mut self, reason: &str, counterexample: Subhistory) -> SubhistoryResult {
        let witness = |part: &Subhistory, history: &History| {
            let mut locations: Vec<_> =
                part.ops.iter().flat_map(|op| history.operations[op.history_index].locations()).collect();
            locations.sort_unstable();
            locations
        };
        let locations = witness(&counterexample, self.history);
        let count = counterexample.ops.len();
        self.subhistories.parts.push(counterexample);
        let result = self.search_and_explain(
            self.subhistories.parts.len() - 1,
            &mut Budget::new(INITIAL_SEARCH_STEPS),
            &mut 0,
        );
        self.subhistories.parts.pop();
        match result {
            Ok(SubhistoryResult::NotPassed { mut finding, ordered }) => {
                if let Verdict::Fail(failure) = &mut finding.verdict {
                    failure.reason =
                        format!("{reason}\n{count} operations are enough to show it. {}", failure.reason);
                    failure.witness = locations;
                }
                SubhistoryResult::NotPassed { finding, ordered }
            }
            _ => SubhistoryResult::NotPassed { finding: Finding::fail(reason, locations), ordered: 0 },
        }
    }

    pub(super) fn search(&mut self, index: usize, budget: &mut Budget) -> SearchResult {
        let part = &self.subhistories.parts[index];
        let calls = || part.ops.iter().map(|op| op.call);
        match self.constraint {
            OrderConstraint::RealTime => {
                let frontier = RealTimeFrontier::new(part, self.history);
                search(&mut *self.model, &calls().collect::<Vec<u32>>(), part.ok_count, frontier, budget)
            }
            OrderConstraint::ProcessOrder if self.subhistories.keys.len() == 1 => {
                let frontier = ProcessFrontier::new(part, self.history);
                search(&mut *self.model, &calls().collect::<Vec<u32>>(), part.ok_count, frontier, budget)
            }
            OrderConstraint::ProcessOrder => {
                let mut product = ProductMachine::new(&mut *self.model, self.subhistories.keys.len());
                let calls: Vec<u32> = part.ops.iter().map(|op| product.call(op.key, op.call)).collect();
                search(&mut product, &calls, part.ok_count, ProcessFrontier::new(part, self.history), budget)
            }
        }
    }

    fn with_results(&self, finding: Finding, states: usize, ordered: usize) -> Finding {
        let count = |count: usize| Value::Int(i64::try_from(count).unwrap_or(i64::MAX));
        finding
            .with("operations", count(self.subhistories.operation_count()))
            .with("parts", count(self.subhistories.parts.len()))
            .with("states", count(states))
            .with("ordered", count(ordered))
    }
}

impl Subhistory {
    /// Counts the successful operations among `operations`.
    pub(super) fn ok_count_in(&self, operations: &[u32]) -> usize {
        operations.iter().filter(|operation| (**operation as usize) < self.ok_count).count()
    }
}
