//! Checks that a scenario asks by name: what they are given, and what is noted of what they find.

use super::arguments::{Arguments, PyError};
use super::host::{DirectorHost, Done, word};
use super::names::unmarked;
use super::state::Verdict;
use crate::session::HostResponse;
use crate::values::{to_python, view_from_python};
use checkers::{
    Check, CheckError, Evidence, EvidenceKind, FAMILIES, Finding, History, Location, MalformedEvidence,
    Record,
};
use monty_types::{CallArgs, ObjectRef};
use std::collections::BTreeSet;
use std::fmt::Write as _;
use trace::{EventId, EventKind, Figure, OpId, Time, Trace, Value};

/// What a check is asked about.
enum Of<'a> {
    /// The whole run.
    Everything,
    /// The operations of a workload.
    Load(&'a ObjectRef<'a>),
    /// Some operations, or facts that the scenario wrote down.
    Some(Vec<ObjectRef<'a>>),
}

/// Figures of a run at the most.
const FIGURES_MAX: usize = 16;

impl DirectorHost<'_> {
    /// `check.NAME(name, of, **options)`.
    pub(super) fn judge(&mut self, arguments: &Arguments<'_>) -> Done {
        let check = kind(arguments);
        let name = arguments.text("name")?;
        let options = options(check, arguments)?;
        let is_bounded = |(name, _): &(String, Value)| name == "at_most" || name == "at_least";
        if check.is_measurement && !options.iter().any(is_bounded) {
            return Err(arguments.value_error(format!(
                "a check of a number says at_most= or at_least=; measure.{} only measures",
                check.name
            )));
        }
        let (evidence, unplaced) = self.evidence(check, &options, arguments)?;
        let finding = match check.judge(&evidence, &options) {
            Ok(finding) => finding,
            Err(CheckError::Settings(message)) => return Err(arguments.value_error(message)),
            Err(CheckError::Evidence(why)) => self.malformed(arguments, check, why)?,
        };
        self.note_finding(name, &finding, &unplaced);
        Ok(HostResponse::Value(to_python(&finding.as_value())))
    }

    /// `measure.NAME(of, **options)`: what a check finds, and nothing noted.
    pub(super) fn measure(&mut self, arguments: &Arguments<'_>) -> Done {
        let check = kind(arguments);
        let options = options(check, arguments)?;
        let (evidence, _) = self.evidence(check, &options, arguments)?;
        match check.judge(&evidence, &options) {
            Ok(finding) => Ok(HostResponse::Value(to_python(&finding.as_value()))),
            Err(CheckError::Settings(message)) => Err(arguments.value_error(message)),
            Err(CheckError::Evidence(why)) => Err(arguments.value_error(why.message)),
        }
    }

    /// Keeps a number for whoever compares runs.
    pub(super) fn figure(&mut self, arguments: &Arguments<'_>) -> Done {
        let finite = |name| {
            let number =
                arguments.get(name).and_then(|value| value.as_float()).filter(|value| value.is_finite());
            number.ok_or_else(|| arguments.wants(name, "a number"))
        };
        let figure = Figure {
            name: arguments.text("name")?.to_owned(),
            value: finite("value")?,
            unit: arguments.maybe_text("unit")?.unwrap_or_default().to_owned(),
            at_most: arguments.get("at_most").map(|_| finite("at_most")).transpose()?,
        };
        if self.state.figures.len() >= FIGURES_MAX {
            return Err(arguments.value_error(format!("a run has {FIGURES_MAX} figures at the most")));
        }
        self.state.figures.push(figure);
        Ok(HostResponse::none())
    }

    pub(super) fn note_check(&mut self, args: &CallArgs) -> Done {
        let name = word(args.arg(0), "a check's name")?;
        let passed = args.arg(1).is_some_and(|ok| ok.is_truthy());
        let verdict = if passed {
            Verdict::Holds
        } else {
            let message = unmarked(&word(args.arg(2), "what a check says")?);
            let witness = witness_of(args.arg(3)).unwrap_or_default();
            Verdict::Failed { witness, reason: message }
        };
        self.note_verdict(&name, verdict);
        Ok(HostResponse::none())
    }

    /// The first failure of a check stands; else that nobody can say.
    fn note_verdict(&mut self, name: &str, mut verdict: Verdict) {
        let known = self.state.verdicts.get(name);
        let stays = matches!(
            (known, &verdict),
            (Some(Verdict::Failed { .. }), _)
                | (Some(_), Verdict::Holds)
                | (Some(Verdict::Unknown { .. }), Verdict::Unknown { .. })
        );
        if stays {
            return;
        }
        if let Verdict::Failed { witness, reason: message } = &mut verdict {
            witness.sort_unstable();
            witness.dedup();
            self.world.record_violation(name, message);
        }
        self.state.verdicts.insert(name.to_owned(), verdict);
    }

    /// `unplaced` are marks that no event stands behind.
    fn note_finding(&mut self, name: &str, finding: &Finding, unplaced: &BTreeSet<Location>) {
        let verdict = match &finding.verdict {
            checkers::Verdict::Pass => Verdict::Holds,
            checkers::Verdict::Unknown { reason: why } => Verdict::Unknown { why: why.clone() },
            checkers::Verdict::Fail(failure) => Verdict::Failed {
                witness: failure
                    .witness
                    .iter()
                    .filter(|location| !unplaced.contains(location))
                    .map(|location| EventId(location.0))
                    .collect(),
                reason: failure.reason.clone(),
            },
        };
        self.note_verdict(name, verdict);
    }

    /// An answer of no sense is the program's fault, a request of no sense the scenario's.
    fn malformed(
        &self,
        arguments: &Arguments<'_>,
        check: &Check,
        why: MalformedEvidence,
    ) -> Result<Finding, PyError> {
        let MalformedEvidence { location, message } = why;
        let event = location.and_then(|location| self.world.recorder().log.iter().nth(location.0 as usize));
        let is_response = check.needs != EvidenceKind::Records
            && event.is_some_and(|event| matches!(event.kind, EventKind::Return { .. }));
        let is_view = check.needs == EvidenceKind::Records && arguments.get("of").is_none();
        match location {
            Some(location) if is_response || is_view => {
                Ok(Finding::fail(format!("{}.", capital(&message)), vec![location]))
            }
            _ => Err(arguments.value_error(message)),
        }
    }

    // ---- evidence ------------------------------------------------------------------------------

    /// What a check judges, and the marks of facts that name no event.
    fn evidence(
        &mut self,
        check: &Check,
        options: &[(String, Value)],
        arguments: &Arguments<'_>,
    ) -> Result<(Evidence, BTreeSet<Location>), PyError> {
        let object = arguments.get("of");
        let of = match &object {
            None => Of::Everything,
            Some(object) if object.as_int().is_some() => Of::Load(object),
            Some(object) => Of::Some(object.items().ok_or_else(|| {
                arguments.wants("of", "a workload, a list of operations, or a list of facts (dicts)")
            })?),
        };
        let trace = self.trace_so_far();
        let mut unplaced = BTreeSet::new();
        let evidence = match (check.needs, &of) {
            (EvidenceKind::History, _) => {
                Evidence { history: self.history(&of, &trace, arguments)?, ..Evidence::default() }
            }
            (EvidenceKind::Trace, _) => {
                Evidence { history: self.history(&of, &trace, arguments)?, trace, ..Evidence::default() }
            }
            (EvidenceKind::Records, Of::Everything) => {
                Evidence { records: self.watched(check, options, arguments)?, trace, ..Evidence::default() }
            }
            (EvidenceKind::Records, Of::Load(_)) => {
                return Err(
                    arguments.wants("of", "a list of facts (dicts), or nothing for the views watched")
                );
            }
            (EvidenceKind::Records, Of::Some(items)) => {
                let facts = items.iter().map(|item| fact(*item, &trace, arguments));
                let facts = facts.collect::<Result<Vec<_>, _>>()?;
                let locations = |is_placed: bool| {
                    let locations = facts.iter().filter(move |(_, placed)| *placed == is_placed);
                    locations.map(|(record, _)| record.location).collect::<BTreeSet<_>>()
                };
                unplaced = &locations(false) - &locations(true);
                let records = facts.into_iter().map(|(record, _)| record).collect();
                Evidence { records, trace, ..Evidence::default() }
            }
        };
        Ok((evidence, unplaced))
    }

    fn trace_so_far(&self) -> Trace {
        let recorder = self.world.recorder();
        Trace { processes: recorder.processes.clone(), events: recorder.log.iter().cloned().collect() }
    }

    fn history(&mut self, of: &Of<'_>, trace: &Trace, arguments: &Arguments<'_>) -> Result<History, PyError> {
        let (wanted, last) = match of {
            Of::Everything => return Ok(History::from_trace(trace, |_| true)),
            Of::Load(number) => self.load_operations(number, arguments)?,
            Of::Some(items) => (chosen(items, trace, arguments)?, BTreeSet::new()),
        };
        let mut history = History::from_trace(trace, |op| wanted.contains(&op));
        for operation in &mut history.operations {
            operation.is_final |= last.contains(&EventId(operation.called.0));
        }
        Ok(history)
    }
}

/// What Python or a check itself has another use for: as an argument such a setting ends in `_`.
const TAKEN: [&str; 3] = ["is", "from", "of"];

/// A setting as it is written in a call: `is_="leader"`.
fn as_argument(setting: &str) -> String {
    if TAKEN.contains(&setting) { format!("{setting}_") } else { setting.to_owned() }
}

/// What is set about a check, by the names of its settings.
fn options(check: &Check, arguments: &Arguments<'_>) -> Result<Vec<(String, Value)>, PyError> {
    let options = arguments.options(view_from_python)?.into_iter().map(|(name, value)| {
        let meant = check.settings.iter().find(|setting| as_argument(setting.name) == name);
        (meant.map_or(name, |setting| setting.name.to_owned()), value)
    });
    Ok(options.collect())
}

fn kind(arguments: &Arguments<'_>) -> &'static Check {
    let name = arguments.owner.and_then(|name| name.as_str()).unwrap_or_default();
    checkers::find_check(name).expect("the methods are made from the table of checks")
}

/// The operations behind a list of what `call` gave, of `ops()`, or of events' numbers.
fn chosen(
    items: &[ObjectRef<'_>],
    trace: &Trace,
    arguments: &Arguments<'_>,
) -> Result<BTreeSet<OpId>, PyError> {
    let mut wanted = BTreeSet::new();
    for item in items {
        let events = item.items().or_else(|| field(*item, "events").and_then(|events| events.items()));
        let events = events.ok_or_else(|| arguments.wants("of", "a list of operations"))?;
        let number = |event: &ObjectRef<'_>| usize::try_from(event.as_int()?).ok();
        for event in events.iter().filter_map(number).filter_map(|index| trace.events.get(index)) {
            if let EventKind::Invoke { op, .. } = event.kind {
                wanted.insert(op);
            }
        }
    }
    Ok(wanted)
}

fn field<'a>(item: ObjectRef<'a>, name: &str) -> Option<ObjectRef<'a>> {
    item.pairs()?.into_iter().find(|(key, _)| key.as_str() == Some(name)).map(|(_, value)| value)
}

/// A fact is a dict: `who` (or `node`, `client`, `process`), `at` in ms, `event` or `events`, and whatever the check
/// reads. One that names no event is placed behind all that had happened by then, and the second value tells of it.
fn fact(item: ObjectRef<'_>, trace: &Trace, arguments: &Arguments<'_>) -> Result<(Record, bool), PyError> {
    let what =
        view_from_python(item).map_err(|why| arguments.value_error(format!("a fact cannot be {why}")))?;
    let Value::Map(_) = what else {
        return Err(arguments.wants("of", "a list of facts: dicts such as {\"who\": \"n1\", \"at\": now()}"));
    };
    let text = |name: &&str| what.get(name).and_then(Value::as_text);
    let who = ["who", "node", "client", "process"].iter().find_map(text).unwrap_or_default().to_owned();
    let at = match what.get("at") {
        Some(Value::Int(ms)) => Some(Time::from_ms(u64::try_from(*ms).unwrap_or_default())),
        // Exact: microseconds of a run fit a float's 53 bits.
        Some(Value::Float(ms)) if *ms >= 0.0 => Some(Time((ms * 1_000.0).round() as u64)),
        _ => None,
    };
    let event = match (what.get("event"), what.get("events")) {
        (Some(Value::Int(event)), _) => usize::try_from(*event).ok(),
        (_, Some(Value::List(events))) => {
            events.first().and_then(Value::as_int).and_then(|event| usize::try_from(event).ok())
        }
        _ => None,
    };
    let last = || {
        let by_then =
            at.map_or(trace.events.len(), |at| trace.events.partition_point(|event| event.at <= at));
        by_then.saturating_sub(1)
    };
    let location = Location(u32::try_from(event.unwrap_or_else(last)).unwrap_or(u32::MAX));
    Ok((Record { location, at: at.unwrap_or_default(), node: who, value: what }, event.is_some()))
}

fn witness_of(object: Option<ObjectRef<'_>>) -> Option<Vec<EventId>> {
    let events = object?.items()?;
    Some(events.iter().filter_map(|event| u32::try_from(event.as_int()?).ok()).map(EventId).collect())
}

fn capital(message: &str) -> String {
    let mut letters = message.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

// ---- the page ----------------------------------------------------------------------------------

/// The checks, for the reference page.
pub fn render_checks() -> String {
    let mut text = String::from(PAGE_BEGINS);
    for family in FAMILIES {
        // Writing to a String cannot fail.
        let _ = write!(text, "\n## {}\n", family.name);
        if !family.description.is_empty() {
            let _ = write!(text, "\n{}\n", family.description.trim_end());
        }
        family.checks.iter().for_each(|check| render_check(check, &mut text));
    }
    text
}

fn render_check(check: &Check, text: &mut String) {
    let number = if check.is_measurement { " Its result is a number." } else { "" };
    let by = match check.needs {
        EvidenceKind::History => "operations",
        EvidenceKind::Records => "views or facts",
        EvidenceKind::Trace => "the whole run",
    };
    let _ = write!(text, "\n### `check.{}`\n\n{}\n\nLooks at {by}.{number}\n", check.name, check.description);
    if !check.settings.is_empty() {
        text.push_str("\n| option | default | meaning |\n| --- | --- | --- |\n");
    }
    for setting in check.settings {
        let default = setting.value_type.default();
        let _ = writeln!(text, "| `{}` | `{default}` | {} |", as_argument(setting.name), setting.description);
    }
}

const PAGE_BEGINS: &str = include_str!("../api/director/checks.md");
