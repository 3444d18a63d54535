//! What a check gives: a verdict, what shows it, the numbers it came by, and what a picture needs.

use trace::Value;

/// A place in what was judged: an event of a trace by its id, or a line of a file from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Location(pub u32);

/// What is no evidence for a check: it cannot be judged, so there is no verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MalformedEvidence {
    /// Where, if it is at one place.
    pub location: Option<Location>,
    /// What is wrong and what was expected, in a sentence without a full stop.
    pub message: String,
}

impl MalformedEvidence {
    /// Something wrong at a place.
    pub fn at(location: Location, message: impl Into<String>) -> Self {
        Self { location: Some(location), message: message.into() }
    }

    /// Something wrong as a whole.
    pub fn new(message: impl Into<String>) -> Self {
        Self { location: None, message: message.into() }
    }
}

/// All that comes of a check.
#[derive(Debug, Clone, PartialEq)]
pub struct Finding {
    /// Whether it held.
    pub verdict: Verdict,
    /// The numbers and names it came by, as (field, value); each check documents its own.
    pub results: Vec<(String, Value)>,
    /// What a picture of the history needs, where the check has one.
    pub diagram: Option<HistoryDiagram>,
}

/// Whether a check held.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// It held.
    Pass,
    /// It did not.
    Fail(Failure),
    /// Nobody can say: a budget ran out, or there was nothing to judge.
    Unknown {
        /// Why, in a sentence.
        reason: String,
    },
}

/// Why a check did not hold.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Failure {
    /// Why, in one or more full sentences for a learner: who did what, what that rules out.
    pub reason: String,
    /// The places that show it, in order.
    pub witness: Vec<Location>,
    /// What it is made of, by the field's own names, where there are such.
    pub anomalies: Vec<Anomaly>,
}

/// One thing that is wrong, by its name in the literature.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Anomaly {
    /// `G-single-item`, `lost-write`.
    pub name: String,
    /// It in full sentences.
    pub reason: String,
    /// The places that show it, in order.
    pub witness: Vec<Location>,
}

/// A history as intervals with points in them, for a picture.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HistoryDiagram {
    /// One for each operation, in order of their calls.
    pub intervals: Vec<Interval>,
}

/// An operation in a picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Interval {
    /// Whose line it is on.
    pub process: String,
    /// What it says: `write 3`, `read 4`.
    pub label: String,
    /// Where it was called.
    pub called: Location,
    /// Where it returned; `None` when nobody knows whether and when it happened.
    pub returned: Option<Location>,
    /// Its place in the longest order that explains the history, from 0; `None` when it is not in it.
    pub order_index: Option<u32>,
    /// Whether it is one of those that could come next in that order, and cannot.
    pub is_stuck: bool,
    /// Why it cannot come next.
    pub reason: Option<String>,
}

impl Finding {
    /// It held.
    #[must_use]
    pub const fn pass() -> Self {
        Self::new(Verdict::Pass)
    }

    /// It did not hold, in full sentences and by these places.
    pub fn fail(reason: impl Into<String>, witness: Vec<Location>) -> Self {
        Self::new(Verdict::Fail(Failure { reason: reason.into(), witness, anomalies: Vec::new() }))
    }

    /// Nobody can say.
    pub fn unknown(reason: impl Into<String>) -> Self {
        Self::new(Verdict::Unknown { reason: reason.into() })
    }

    /// A verdict alone.
    #[must_use]
    pub const fn new(verdict: Verdict) -> Self {
        Self { verdict, results: Vec::new(), diagram: None }
    }

    /// The same with one more result.
    #[must_use]
    pub fn with(mut self, field: &str, value: Value) -> Self {
        self.results.push((field.to_owned(), value));
        self
    }

    /// Whether it held.
    #[must_use]
    pub const fn is_pass(&self) -> bool {
        matches!(self.verdict, Verdict::Pass)
    }

    /// Why it did not hold, if so.
    #[must_use]
    pub const fn failure(&self) -> Option<&Failure> {
        match &self.verdict {
            Verdict::Fail(failure) => Some(failure),
            _ => None,
        }
    }

    /// All results as a map, `valid` (`true`, `false` or `"unknown"`) first, as Maelstrom's and Elle's results have it.
    #[must_use]
    pub fn as_value(&self) -> Value {
        let valid = match self.verdict {
            Verdict::Pass => Value::Bool(true),
            Verdict::Fail(_) => Value::Bool(false),
            Verdict::Unknown { .. } => Value::text("unknown"),
        };
        let results = self.results.iter().map(|(field, value)| (field.clone(), value.clone()));
        Value::map([("valid".to_owned(), valid)].into_iter().chain(results))
    }

    /// What shows the verdict, as a map: `witness` (marks), `anomalies` (`name`, `says`, `witness`), and `picture`, the
    /// intervals with `process`, `label`, `called`, `returned`, `point`, `stuck` and `why`; null where there is none.
    #[must_use]
    pub fn explanation_value(&self) -> Value {
        let (witness, anomalies) = self
            .failure()
            .map_or((&[][..], &[][..]), |failure| (failure.witness.as_slice(), failure.anomalies.as_slice()));
        let anomaly = |anomaly: &Anomaly| {
            Value::map([
                ("name", Value::text(anomaly.name.as_str())),
                ("says", Value::text(anomaly.reason.as_str())),
                ("witness", locations(&anomaly.witness)),
            ])
        };
        let intervals = |diagram: &HistoryDiagram| {
            Value::List(diagram.intervals.iter().map(Interval::as_value).collect())
        };
        Value::map([
            ("witness", locations(witness)),
            ("anomalies", Value::List(anomalies.iter().map(anomaly).collect())),
            ("picture", self.diagram.as_ref().map_or(Value::Null, intervals)),
        ])
    }
}

impl Interval {
    fn as_value(&self) -> Value {
        let count = |count: u32| Value::Int(i64::from(count));
        Value::map([
            ("process", Value::text(self.process.as_str())),
            ("label", Value::text(self.label.as_str())),
            ("called", count(self.called.0)),
            ("returned", self.returned.map_or(Value::Null, |location| count(location.0))),
            ("point", self.order_index.map_or(Value::Null, count)),
            ("stuck", Value::Bool(self.is_stuck)),
            ("why", self.reason.as_deref().map_or(Value::Null, Value::text)),
        ])
    }
}

fn locations(locations: &[Location]) -> Value {
    Value::List(locations.iter().map(|location| Value::Int(i64::from(location.0))).collect())
}
