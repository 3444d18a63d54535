//! Reads the report of a day: the fate of each request, the value of each goal, and the story of a loss.

use super::day::RequestKind;
use super::journal::{DayJournal, numbers_in};
use super::story::StoryTeller;
use super::{Challenge, ChallengeGoal, Design, GoalMeasure, LossStory, ProcessStay, WrongAnswer};
use trace::{
    EventId, EventKind, OpOutcome, Outcome, Payload, ProcessId, ScenarioReport, Severity, Time, Trace,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestFate {
    Right,
    Slow,
    Wrong,
    Unserved,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DayRequest {
    pub number: usize,
    pub sent: Time,
    pub ended: Time,
    pub is_served: bool,
    pub wrong: Vec<WrongAnswer>,
    pub(super) kind: RequestKind,
    pub(super) user: ProcessId,
    invoked: EventId,
}

impl DayRequest {
    #[must_use]
    pub fn wait_ms(&self) -> f64 {
        self.ended.since(self.sent).0 as f64 / 1_000.0
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct DayRun {
    pub design: Design,
    pub trace: Trace,
    /// These are in the order of their numbers.
    pub requests: Vec<DayRequest>,
    pub stays: Vec<ProcessStay>,
    pub goals: Vec<ChallengeGoal>,
    /// A day has none if no request is to blame, as when only the cost is too high.
    pub story: Option<LossStory>,
    /// The last user has a response, or has given up.
    pub end: Time,
    served_percent: Option<f64>,
    p95_ms: Option<f64>,
}

impl DayRun {
    /// Fails if the day is too much work, if a module has raised an error, or if a check has no verdict.
    pub fn read(challenge: &Challenge, design: Design, report: ScenarioReport) -> Result<Self, String> {
        design.check_timers()?;
        if let Some(error) = report.diagnostics.iter().find(|found| found.severity != Severity::Note) {
            let is_overload = report.limit().is_some();
            return Err(if is_overload { design.overload_in(&report.trace) } else { error.message.clone() });
        }
        let mut requests = requests_in(&report.trace, &design);
        for check in &report.checks {
            let kind = WrongAnswer::ALL.into_iter().find(|kind| kind.name() == check.name);
            match (&check.outcome, kind) {
                (Outcome::Pass, _) => {}
                (Outcome::Fail { witness, .. }, Some(kind)) => {
                    let named = requests.iter_mut().filter(|request| witness.contains(&request.invoked));
                    named.for_each(|request| request.wrong.push(kind));
                }
                (Outcome::Fail { reason, .. } | Outcome::Unknown { reason }, _) => return Err(reason.clone()),
            }
        }
        let figure =
            |name: &str| report.figures.iter().find(|figure| figure.name == name).map(|figure| figure.value);
        let last_response = requests.iter().map(|request| request.ended).max().unwrap_or_default();
        let mut run = Self {
            served_percent: figure("served"),
            p95_ms: figure("p95_ms"),
            end: last_response.max(Design::time_of(design.day.length_ms())),
            goals: challenge.goals(),
            trace: report.trace,
            stays: Vec::new(),
            story: None,
            design,
            requests,
        };
        let journal = DayJournal::new(&run.trace, &run.design);
        run.stays.clone_from(&journal.stays);
        run.story = StoryTeller { journal: &journal, run: &run, words: &challenge.words }.tell();
        Ok(run)
    }

    /// Returns the requests that are at a process, the oldest first. One that only waits for the next tier is in that tier.
    pub fn present_at(&self, process: ProcessId, now: Time) -> impl Iterator<Item = &ProcessStay> {
        self.stays.iter().filter(move |stay| stay.process == process && (stay.begin..stay.end).contains(&now))
    }

    /// Returns the queue that the arena draws and the stories count. It lacks the request that is being served.
    #[must_use]
    pub fn queue_at(&self, process: ProcessId, now: Time) -> Vec<&ProcessStay> {
        let place = self.design.process(self.trace.process_name(process));
        let holds_orders = place.is_some_and(|place| self.design.tiers[place.tier].holds_orders());
        self.present_at(process, now).skip(usize::from(!holds_orders)).collect()
    }

    /// Returns what the checks have measured for the whole day.
    #[must_use]
    pub fn value(&self, measure: GoalMeasure) -> Option<f64> {
        match measure {
            GoalMeasure::Served => self.served_percent,
            GoalMeasure::Wait => self.p95_ms,
            GoalMeasure::Wrong(_) | GoalMeasure::Cost => self.value_until(measure, self.end),
        }
    }

    /// Returns the value for the requests that have ended by this time.
    #[must_use]
    pub fn value_until(&self, measure: GoalMeasure, now: Time) -> Option<f64> {
        let ended = Vec::from_iter(self.requests.iter().filter(|request| request.ended <= now));
        let served = ended.iter().filter(|request| request.is_served);
        match measure {
            GoalMeasure::Cost => Some(self.design.cost.into()),
            GoalMeasure::Wrong(kind) if !self.is_known(kind, now) => None,
            GoalMeasure::Wrong(kind) => {
                Some(ended.iter().filter(|request| request.wrong.contains(&kind)).count() as f64)
            }
            GoalMeasure::Served => {
                (!ended.is_empty()).then(|| 100.0 * served.count() as f64 / ended.len() as f64)
            }
            GoalMeasure::Wait => {
                let mut waits = Vec::from_iter(served.map(|request| request.ended.since(request.sent).0));
                waits.sort_unstable();
                waits.get(waits.len() * 95 / 100).map(|micros| *micros as f64 / 1_000.0)
            }
        }
    }

    /// The orders are counted when the day is over.
    fn is_known(&self, kind: WrongAnswer, now: Time) -> bool {
        now >= self.end || matches!(kind, WrongAnswer::Stale | WrongAnswer::Resold)
    }

    #[must_use]
    pub fn meets(&self, goal: ChallengeGoal) -> bool {
        goal.is_met_by(self.value(goal.measure))
    }

    pub fn missed_goals(&self) -> impl Iterator<Item = ChallengeGoal> {
        self.goals.iter().copied().filter(|goal| !self.meets(*goal))
    }

    #[must_use]
    pub fn is_won(&self) -> bool {
        self.missed_goals().next().is_none()
    }

    /// Returns what is known of a request at this time, or `None` while it hasn't ended.
    #[must_use]
    pub fn fate(&self, request: &DayRequest, now: Time) -> Option<RequestFate> {
        let wait = self.goals.iter().find(|goal| goal.measure == GoalMeasure::Wait);
        let fate = if request.wrong.iter().any(|kind| self.is_known(*kind, now)) {
            RequestFate::Wrong
        } else if !request.is_served {
            RequestFate::Unserved
        } else if wait.is_some_and(|goal| !goal.is_met_by(Some(request.wait_ms()))) {
            RequestFate::Slow
        } else {
            RequestFate::Right
        };
        (request.ended <= now).then_some(fate)
    }
}

fn requests_in(trace: &Trace, design: &Design) -> Vec<DayRequest> {
    let planned = design.day.requests();
    let mut requests = Vec::new();
    let mut operations = Vec::new();
    for (invoked, event) in (0..).map(EventId).zip(&trace.events) {
        match &event.kind {
            EventKind::Invoke { op, client, body, .. } => {
                let Payload::Body(body) = &**body else { unreachable!("the scenario sends no plain text") };
                let Some(&number) = numbers_in(body).first() else { continue };
                operations.push(*op);
                requests.push(DayRequest {
                    number,
                    sent: event.at,
                    ended: event.at,
                    is_served: false,
                    wrong: Vec::new(),
                    kind: planned[number - 1].kind,
                    user: *client,
                    invoked,
                });
            }
            EventKind::Return { op, outcome } => {
                if let Ok(position) = operations.binary_search(op) {
                    requests[position].ended = event.at;
                    requests[position].is_served = matches!(outcome, OpOutcome::Ok(_));
                }
            }
            _ => {}
        }
    }
    requests
}
