//! The output of a check: a verdict, its witness, result fields, and data for a diagram.

use trace::{EventId, FailureSubject, Value};

/// A position in the evidence: the ID of a trace event, or a line of a file (from 1).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Location(pub u32);

/// An error for input that a check can't evaluate. There is no verdict in this case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MalformedEvidence {
    /// `None` if the error concerns the evidence as a whole.
    pub location: Option<Location>,
    /// The problem and the expected form, in one sentence without a full stop.
    pub message: String,
}

impl MalformedEvidence {
    pub fn at(location: Location, message: impl Into<String>) -> Self {
        Self { location: Some(location), message: message.into() }
    }

    /// Creates an error that has no single location.
    pub fn new(message: impl Into<String>) -> Self {
        Self { location: None, message: message.into() }
    }
}

/// The complete result of a check.
#[derive(Debug, Clone, PartialEq)]
pub struct Finding {
    pub verdict: Verdict,
    /// Statistics and names as (field, value) pairs. Each check documents its own fields.
    pub results: Vec<(String, Value)>,
    /// Only some checks produce a diagram.
    pub diagram: Option<HistoryDiagram>,
    /// For a pass, one sentence for each kind of anomaly that the check didn't look for.
    pub blind_spots: Vec<String>,
    pub subject: Box<FindingSubject>,
}

/// The facts of a failure as data. The fields mean the same as those of [`FailureSubject`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FindingSubject {
    pub key: Option<Value>,
    pub value: Option<Value>,
    pub promise: Option<Location>,
    pub symptom: Option<Location>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    Pass,
    Fail(Failure),
    /// The search reached its limit, or there was nothing to check.
    Unknown {
        reason: String,
    },
}

/// A part of a failure message, and the places in the evidence that prove it.
#[derive(Debug, Default)]
pub(crate) struct WitnessedReason {
    pub reason: String,
    pub witness: Vec<Location>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Failure {
    /// An explanation for a learner, in full sentences: which operations happened, and why they violate the
    /// property.
    pub reason: String,
    /// The locations that demonstrate the failure, in order.
    pub witness: Vec<Location>,
    /// The individual anomalies, for checks whose violations have standard names.
    pub anomalies: Vec<Anomaly>,
}

/// A violation that has a name in the literature.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Anomaly {
    /// For example, `G-single-item` or `lost-write`.
    pub name: String,
    /// An explanation in full sentences.
    pub reason: String,
    /// The locations that demonstrate the anomaly, in order.
    pub witness: Vec<Location>,
}

/// The data for drawing a history as intervals with linearization points.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HistoryDiagram {
    /// One interval per operation, in call order.
    pub intervals: Vec<Interval>,
}

/// An operation in a [`HistoryDiagram`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Interval {
    pub process: String,
    /// For example, `write 3` or `read 4`.
    pub label: String,
    pub called: Location,
    /// `None` if the outcome is unknown.
    pub returned: Option<Location>,
    /// The operation's index in the longest valid order, or `None` if that order doesn't contain it.
    pub order_index: Option<u32>,
    /// Whether the operation is a candidate to follow the longest valid order, but the model rejects it.
    pub is_stuck: bool,
    /// The reason why the model rejects a stuck operation.
    pub reason: Option<String>,
}

impl Finding {
    #[must_use]
    pub fn pass() -> Self {
        Self::new(Verdict::Pass)
    }

    pub fn fail(reason: impl Into<String>, witness: Vec<Location>) -> Self {
        Self::new(Verdict::Fail(Failure { reason: reason.into(), witness, anomalies: Vec::new() }))
    }

    pub fn unknown(reason: impl Into<String>) -> Self {
        Self::new(Verdict::Unknown { reason: reason.into() })
    }

    #[must_use]
    pub fn new(verdict: Verdict) -> Self {
        Self { verdict, results: Vec::new(), diagram: None, blind_spots: Vec::new(), subject: Box::default() }
    }

    #[must_use]
    pub fn about(self, subject: FindingSubject) -> Self {
        assert!(self.failure().is_some(), "only a failure has a subject");
        Self { subject: Box::new(subject), ..self }
    }

    /// Returns the subject for evidence whose locations are the events of a trace.
    #[must_use]
    pub fn subject_in_trace(&self) -> FailureSubject {
        let anomaly = self.failure().and_then(|failure| failure.anomalies.first());
        FailureSubject {
            anomaly: anomaly.map(|anomaly| anomaly.name.clone()),
            key: self.subject.key.clone(),
            value: self.subject.value.clone(),
            promise: self.subject.promise.map(|location| EventId(location.0)),
            symptom: self.subject.symptom.map(|location| EventId(location.0)),
        }
    }

    /// Adds a result field.
    #[must_use]
    pub fn with(mut self, field: &str, value: Value) -> Self {
        self.results.push((field.to_owned(), value));
        self
    }

    /// Adds a blind spot if it `applies` and the verdict is a pass. The sentence says what the check didn't look
    /// for, and which setting or check does.
    #[must_use]
    pub fn with_blind_spot(mut self, applies: bool, sentence: &str) -> Self {
        if applies && self.is_pass() && !self.blind_spots.iter().any(|known| known == sentence) {
            self.blind_spots.push(sentence.to_owned());
        }
        self
    }

    #[must_use]
    pub const fn is_pass(&self) -> bool {
        matches!(self.verdict, Verdict::Pass)
    }

    #[must_use]
    pub const fn failure(&self) -> Option<&Failure> {
        match &self.verdict {
            Verdict::Fail(failure) => Some(failure),
            _ => None,
        }
    }

    /// Returns all results as a map. The first field is `valid` (`true`, `false` or `"unknown"`), as in
    /// Maelstrom and Elle. The last is `blind_spots`, if there are any.
    #[must_use]
    pub fn as_value(&self) -> Value {
        let valid = match self.verdict {
            Verdict::Pass => Value::Bool(true),
            Verdict::Fail(_) => Value::Bool(false),
            Verdict::Unknown { .. } => Value::text("unknown"),
        };
        let results = self.results.iter().map(|(field, value)| (field.clone(), value.clone()));
        let sentences = Value::List(self.blind_spots.iter().map(Value::text).collect());
        let blind_spots = (!self.blind_spots.is_empty()).then(|| ("blind_spots".to_owned(), sentences));
        Value::map([("valid".to_owned(), valid)].into_iter().chain(results).chain(blind_spots))
    }

    /// Returns a map with `witness` (locations), `anomalies` (`name`, `says`, `witness`) and `picture`.
    ///
    /// `picture` lists the intervals with `process`, `label`, `called`, `returned`, `point`, `stuck` and
    /// `why`. Missing values are null.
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
