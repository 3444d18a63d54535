//! Runs the checks that a scenario calls: collects their evidence and records their outcomes.
//!
//! A scenario can check in two ways:
//!
//! - With `check("responds", ok, reason)`, its own Python code has decided already. `record_check` only reads the result.
//! - With `check.linearizable(...)`, it names a ready-made check from the crate `checkers`. `run_check` turns the trace so far
//!   into the `Evidence` that this check needs, and turns the check's `Finding` into an `Outcome`.
//!
//! Both end in `record_outcome`. A scenario may evaluate one check many times, so that function keeps the worst outcome.
//! A promise that was broken once stays broken, whatever happens afterwards.

use crate::api::keyword_for_setting;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::{to_display_value, to_python, view_from_python};
use crate::run::arguments::Arguments;
use crate::run::director::clients::loads::OperationSelection;
use crate::run::director::host::{DirectorHost, required_text};
use crate::syntax::scan::demangle;
use checkers::{
    Check, CheckError, Evidence, EvidenceKind, Finding, History, Location, MalformedEvidence, Record,
};
use monty_types::{CallArgs, ObjectRef};
use std::collections::BTreeSet;
use trace::{EventId, EventKind, FailureSubject, Figure, OpId, Outcome, Time, Trace, Value, capitalize};

/// The `of` argument of a check.
enum CheckSubject<'a> {
    WholeRun,
    /// The operations of a workload.
    Load(ObjectRef<'a>),
    /// A list of operations, or of facts that the scenario recorded.
    Items(Vec<ObjectRef<'a>>),
}

const FIGURES_MAX: usize = 16;

struct GatheredEvidence {
    evidence: Evidence,
    /// The locations that only facts without an event use.
    synthetic: BTreeSet<Location>,
}

impl DirectorHost<'_> {
    /// Implements `check.NAME(name, of, **options)`.
    pub(crate) fn run_check(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let check = called_check(arguments);
        let name = arguments.text("name")?;
        let options = read_options(check, arguments)?;
        let is_bounded = |(name, _): &(String, Value)| name == "at_most" || name == "at_least";
        if check.is_measurement && !options.iter().any(is_bounded) {
            return Err(arguments.value_error(format!(
                "a check of a number needs at_most= or at_least=; measure.{} only measures",
                check.name
            )));
        }
        let GatheredEvidence { evidence, synthetic } = self.evidence(check, &options, arguments)?;
        let finding = match check.judge(&evidence, &options) {
            Ok(finding) => finding,
            Err(CheckError::Settings(message)) => return Err(arguments.value_error(message)),
            Err(CheckError::Evidence(error)) => self.malformed_evidence(arguments, check, error)?,
        };
        self.record_finding(name, &finding, &synthetic);
        Ok(HostResponse::Value(to_python(&finding.as_value())))
    }

    /// Implements `measure.NAME(of, **options)`, which returns a check's finding without recording an
    /// outcome.
    pub(crate) fn measure(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let check = called_check(arguments);
        let options = read_options(check, arguments)?;
        let evidence = self.evidence(check, &options, arguments)?.evidence;
        match check.judge(&evidence, &options) {
            Ok(finding) => Ok(HostResponse::Value(to_python(&finding.as_value()))),
            Err(CheckError::Settings(message)) => Err(arguments.value_error(message)),
            Err(CheckError::Evidence(error)) => Err(arguments.value_error(error.message)),
        }
    }

    /// Records a number that the page compares across runs.
    pub(crate) fn figure(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let finite = |name| {
            let number =
                arguments.get(name).and_then(|value| value.as_float()).filter(|value| value.is_finite());
            number.ok_or_else(|| arguments.expected_error(name, "a number"))
        };
        let optional = |name| arguments.get(name).map(|_| finite(name)).transpose();
        let figure = Figure {
            name: arguments.text("name")?.to_owned(),
            value: finite("value")?,
            unit: arguments.optional_text("unit")?.unwrap_or_default().to_owned(),
            at_most: optional("at_most")?,
            at_least: optional("at_least")?,
            optimum: optional("optimum")?,
        };
        if self.state.figures.len() >= FIGURES_MAX {
            return Err(arguments.value_error(format!("a run has at most {FIGURES_MAX} figures")));
        }
        self.state.figures.push(figure);
        Ok(HostResponse::none())
    }

    /// Implements `check(name, ok, reason, ...)`.
    pub(crate) fn record_check(&mut self, raw_args: &CallArgs) -> HostResult {
        let name = required_text(raw_args.arg(0), "a check's name")?;
        let passed = raw_args.arg(1).is_some_and(|ok| ok.is_truthy());
        let outcome = if passed {
            Outcome::Pass
        } else {
            let reason = demangle(&required_text(raw_args.arg(2), "a check's reason")?);
            let witness = read_events(raw_args.arg(3));
            let promise = read_events(raw_args.arg(4)).pop();
            let subject = FailureSubject {
                anomaly: None,
                key: read_optional_value(raw_args.arg(6)),
                value: read_optional_value(raw_args.arg(5)),
                promise: promise.filter(|event| event.index() < self.world.recorder().log.len()),
                symptom: None,
            };
            Outcome::Fail { witness, reason, subject: Box::new(subject) }
        };
        self.record_outcome(&name, outcome);
        Ok(HostResponse::none())
    }

    /// Keeps the first failure of a check. Without a failure, the first unknown outcome overrides any pass.
    pub(crate) fn record_outcome(&mut self, name: &str, mut outcome: Outcome) {
        if self.state.is_taken_over() || self.state.varied.as_ref().is_some_and(|run| !run.keeps_check(name))
        {
            return;
        }
        let previous = self.state.outcomes.get(name);
        if !matches!(previous, Some(Outcome::Fail { .. })) {
            *self.state.evaluations.entry(name.to_owned()).or_default() += 1;
        }
        let keeps_previous = matches!(
            (previous, &outcome),
            (Some(Outcome::Fail { .. }), _)
                | (Some(_), Outcome::Pass)
                | (Some(Outcome::Unknown { .. }), Outcome::Unknown { .. })
        );
        if keeps_previous {
            return;
        }
        if let Outcome::Fail { witness, reason, subject } = &mut outcome {
            if subject.symptom.is_none() {
                subject.symptom = witness.iter().copied().rfind(|event| self.is_return(*event));
            }
            witness.sort_unstable();
            witness.dedup();
            self.world.record_violation(name, reason);
        }
        self.state.outcomes.insert(name.to_owned(), outcome);
    }

    fn is_return(&self, event: EventId) -> bool {
        let event = self.world.recorder().log.get(event);
        event.is_some_and(|event| matches!(event.kind, EventKind::Return { .. }))
    }

    /// Records a finding. `synthetic` locations refer to no real event, so the witness omits them.
    fn record_finding(&mut self, name: &str, finding: &Finding, synthetic: &BTreeSet<Location>) {
        let outcome = match &finding.verdict {
            checkers::Verdict::Pass => Outcome::Pass,
            checkers::Verdict::Unknown { reason } => Outcome::Unknown { reason: reason.clone() },
            checkers::Verdict::Fail(failure) => Outcome::Fail {
                witness: failure
                    .witness
                    .iter()
                    .filter(|location| !synthetic.contains(location))
                    .map(|location| EventId(location.0))
                    .collect(),
                reason: failure.reason.clone(),
                subject: Box::new(finding.subject_in_trace()),
            },
        };
        self.state
            .blind_spots
            .entry(name.to_owned())
            .or_default()
            .extend(finding.blind_spots.iter().cloned());
        self.record_outcome(name, outcome);
    }

    /// A malformed response or view fails the program. A malformed request is an error in the scenario.
    fn malformed_evidence(
        &self,
        arguments: &Arguments<'_>,
        check: &Check,
        error: MalformedEvidence,
    ) -> Result<Finding, PyError> {
        let MalformedEvidence { location, message } = error;
        let event = location.and_then(|location| self.world.recorder().log.iter().nth(location.0 as usize));
        let is_response = check.needs != EvidenceKind::Records
            && event.is_some_and(|event| matches!(event.kind, EventKind::Return { .. }));
        let is_view = check.needs == EvidenceKind::Records && arguments.get("of").is_none();
        match location {
            Some(location) if is_response || is_view => {
                Ok(Finding::fail(format!("{}.", capitalize(&message)), vec![location]))
            }
            _ => Err(arguments.value_error(message)),
        }
    }

    /// Returns the evidence for a check, and the synthetic locations of facts that name no event.
    fn evidence(
        &mut self,
        check: &Check,
        options: &[(String, Value)],
        arguments: &Arguments<'_>,
    ) -> Result<GatheredEvidence, PyError> {
        let subject = read_subject(arguments)?;
        let trace = self.trace_so_far();
        let evidence = match (check.needs, &subject) {
            (EvidenceKind::History, _) => {
                Evidence { history: self.history(&subject, &trace, arguments)?, ..Evidence::default() }
            }
            (EvidenceKind::Trace, _) => {
                Evidence { history: self.history(&subject, &trace, arguments)?, trace, ..Evidence::default() }
            }
            (EvidenceKind::Records, CheckSubject::WholeRun) => Evidence {
                records: self.view_records(check, options, arguments)?,
                trace,
                ..Evidence::default()
            },
            (EvidenceKind::Records, CheckSubject::Load(_)) => {
                return Err(arguments
                    .expected_error("of", "a list of facts (dicts), or nothing for the views watched"));
            }
            (EvidenceKind::Records, CheckSubject::Items(items)) => {
                return read_facts(items, trace, arguments);
            }
        };
        Ok(GatheredEvidence { evidence, synthetic: BTreeSet::new() })
    }

    pub(crate) fn trace_so_far(&self) -> Trace {
        let recorder = self.world.recorder();
        Trace { processes: recorder.processes.clone(), events: recorder.log.iter().cloned().collect() }
    }

    fn history(
        &mut self,
        subject: &CheckSubject<'_>,
        trace: &Trace,
        arguments: &Arguments<'_>,
    ) -> Result<History, PyError> {
        let OperationSelection { selected, final_invocations } = match subject {
            CheckSubject::WholeRun => return Ok(History::from_trace(trace, |_| true)),
            CheckSubject::Load(number) => self.load_operations(number, arguments)?,
            CheckSubject::Items(items) => OperationSelection {
                selected: selected_operations(items, trace, arguments)?,
                final_invocations: BTreeSet::new(),
            },
        };
        let mut history = History::from_trace(trace, |op| selected.contains(&op));
        for operation in &mut history.operations {
            operation.is_final |= final_invocations.contains(&EventId(operation.called.0));
        }
        Ok(history)
    }
}

/// Returns the keyword arguments under the names of the check's settings.
fn read_options(check: &Check, arguments: &Arguments<'_>) -> Result<Vec<(String, Value)>, PyError> {
    let options = arguments.options(view_from_python)?.into_iter().map(|(name, value)| {
        let matching = check.settings.iter().find(|setting| keyword_for_setting(setting.name) == name);
        (matching.map_or(name, |setting| setting.name.to_owned()), value)
    });
    Ok(options.collect())
}

fn called_check(arguments: &Arguments<'_>) -> &'static Check {
    let name = arguments.receiver().and_then(|name| name.as_str()).unwrap_or_default();
    checkers::find_check(name).expect("the methods are made from the table of checks")
}

/// Finds the operations in a list of `call` results, `ops()` entries or event numbers.
fn selected_operations(
    items: &[ObjectRef<'_>],
    trace: &Trace,
    arguments: &Arguments<'_>,
) -> Result<BTreeSet<OpId>, PyError> {
    let mut selected = BTreeSet::new();
    for item in items {
        let events = item.items().or_else(|| field(*item, "events").and_then(|events| events.items()));
        let events = events.ok_or_else(|| arguments.expected_error("of", "a list of operations"))?;
        let number = |event: &ObjectRef<'_>| usize::try_from(event.as_int()?).ok();
        for event in events.iter().filter_map(number).filter_map(|index| trace.events.get(index)) {
            if let EventKind::Invoke { op, .. } = event.kind {
                selected.insert(op);
            }
        }
    }
    Ok(selected)
}

fn field<'a>(item: ObjectRef<'a>, name: &str) -> Option<ObjectRef<'a>> {
    item.pairs()?.into_iter().find(|(key, _)| key.as_str() == Some(name)).map(|(_, value)| value)
}

fn read_subject<'a>(arguments: &Arguments<'a>) -> Result<CheckSubject<'a>, PyError> {
    match arguments.get("of") {
        None => Ok(CheckSubject::WholeRun),
        Some(object) if object.as_int().is_some() => Ok(CheckSubject::Load(object)),
        Some(object) => object.items().map(CheckSubject::Items).ok_or_else(|| {
            arguments.expected_error("of", "a workload, a list of operations, or a list of facts (dicts)")
        }),
    }
}

fn read_facts(
    items: &[ObjectRef<'_>],
    trace: Trace,
    arguments: &Arguments<'_>,
) -> Result<GatheredEvidence, PyError> {
    let facts = items.iter().map(|item| read_fact(*item, &trace, arguments));
    let facts = facts.collect::<Result<Vec<_>, _>>()?;
    let locations = |with_event: bool| {
        let locations = facts.iter().filter(move |fact| fact.has_event == with_event);
        locations.map(|fact| fact.record.location).collect::<BTreeSet<_>>()
    };
    let synthetic = &locations(false) - &locations(true);
    let records = facts.into_iter().map(|fact| fact.record).collect();
    Ok(GatheredEvidence { evidence: Evidence { records, trace, ..Evidence::default() }, synthetic })
}

struct ReadFact {
    record: Record,
    has_event: bool,
}

/// A fact is a dict with `who` (or `node`, `client`,
/// `process`), `at` in ms, `event` or `events`, and the check's fields. Without an event, it is located at
/// the last event up to its time.
fn read_fact(item: ObjectRef<'_>, trace: &Trace, arguments: &Arguments<'_>) -> Result<ReadFact, PyError> {
    let value = view_from_python(item)
        .map_err(|reason| arguments.value_error(format!("a fact cannot be {reason}")))?;
    let Value::Map(_) = value else {
        return Err(
            arguments.expected_error("of", "a list of facts: dicts such as {\"who\": \"n1\", \"at\": now()}")
        );
    };
    let text = |name: &&str| value.get(name).and_then(Value::as_text);
    let process = ["who", "node", "client", "process"].iter().find_map(text).unwrap_or_default().to_owned();
    let at = match value.get("at") {
        Some(Value::Int(ms)) => Some(Time::from_ms(u64::try_from(*ms).unwrap_or_default())),
        // This is exact, because a run's microseconds fit a float's 53 bits.
        Some(Value::Float(ms)) if *ms >= 0.0 => Some(Time((ms * 1_000.0).round() as u64)),
        _ => None,
    };
    let event = match (value.get("event"), value.get("events")) {
        (Some(Value::Int(event)), _) => usize::try_from(*event).ok(),
        (_, Some(Value::List(events))) => {
            events.first().and_then(Value::as_int).and_then(|event| usize::try_from(event).ok())
        }
        _ => None,
    };
    let latest_event = || {
        let event_count =
            at.map_or(trace.events.len(), |at| trace.events.partition_point(|event| event.at <= at));
        event_count.saturating_sub(1)
    };
    let location = Location(u32::try_from(event.unwrap_or_else(latest_event)).unwrap_or(u32::MAX));
    Ok(ReadFact {
        record: Record { location, at: at.unwrap_or_default(), node: process, value },
        has_event: event.is_some(),
    })
}

/// Reads a list of event numbers. Python's `None` names no event.
fn read_events(object: Option<ObjectRef<'_>>) -> Vec<EventId> {
    let events = object.and_then(|object| object.items()).into_iter().flatten();
    events.filter_map(|event| u32::try_from(event.as_int()?).ok()).map(EventId).collect()
}

fn read_optional_value(object: Option<ObjectRef<'_>>) -> Option<Value> {
    object.map(to_display_value).filter(|value| *value != Value::Null)
}
