//! The report of a run: check outcomes, diagnostics, statistics and the trace.

use crate::{
    BrokenInvariant, CheckReport, Digest, EventId, HeldInvariants, Outcome, ProcessId, Time, Trace, Value,
};
use serde::{Deserialize, Serialize};

/// A report has this check only if an uncaught programming error is the run's only problem.
pub const UNCAUGHT_ERROR: &str = "uncaught-error";

/// The result of running one scenario with one seed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ScenarioReport {
    /// The scenario's name: its function in `scenarios.py`.
    pub scenario: String,
    /// A sentence that describes the scenario to learners.
    pub title: String,
    pub seed: u64,
    /// All checks that the scenario declares, in the order of declaration.
    pub checks: Vec<CheckReport>,
    /// The first invariant that broke. The run can pass all the same.
    pub broken_invariant: Option<BrokenInvariant>,
    #[serde(default)]
    pub held_invariants: HeldInvariants,
    /// Problems in the program or the scenario. Repeated problems are merged and counted.
    pub diagnostics: Vec<Diagnostic>,
    pub statistics: Statistics,
    pub figures: Vec<Figure>,
    pub trace: Trace,
    pub digest: Digest,
}

/// A run has the same verdict in the page, on the command line, in a grade and in a hunt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RunVerdict {
    Passed,
    /// The program is at fault.
    Failed,
    /// The run shows neither, for example because of a limit of Netsplit or an error in the scenario.
    Undecided,
}

impl ScenarioReport {
    /// Invariants have no say in this. The judge has already withdrawn the failed checks that a refusal can explain.
    #[must_use]
    pub fn verdict(&self) -> RunVerdict {
        let has_failed_check = self.checks.iter().any(|check| check.outcome.is_fail());
        let has_own_error =
            self.refusal().is_none() && self.diagnostics.iter().any(Diagnostic::blames_program);
        if self.passed() {
            RunVerdict::Passed
        } else if has_failed_check || has_own_error {
            RunVerdict::Failed
        } else {
            RunVerdict::Undecided
        }
    }

    /// Returns the first thing that Netsplit refused to do for the program, unless the run passed all the same.
    #[must_use]
    pub fn refusal(&self) -> Option<&Diagnostic> {
        self.diagnostics.iter().find(|found| found.topic == Some(DiagnosticTopic::Refusal))
    }

    /// Returns the refusal, or else the limit that ended the run.
    #[must_use]
    pub fn limit(&self) -> Option<&Diagnostic> {
        self.refusal().or_else(|| self.diagnostics.iter().find(|found| found.is_limit()))
    }

    /// Returns whether all checks passed and no fatal error aborted the run.
    #[must_use]
    pub fn passed(&self) -> bool {
        !self.checks.is_empty()
            && self.checks.iter().all(|check| check.outcome.is_pass())
            && self.fatal_error().is_none()
    }

    /// Returns whether the run passed, and broke no invariant.
    #[must_use]
    pub fn is_flawless(&self) -> bool {
        self.passed() && self.broken_invariant.is_none()
    }

    /// Returns the checks after a broken invariant, which comes first because it is nearer to the cause.
    #[must_use]
    pub fn checks_with_invariant(&self) -> Vec<CheckReport> {
        let invariant = self.broken_invariant.iter().map(BrokenInvariant::as_check);
        invariant.chain(self.checks.iter().cloned()).collect()
    }

    /// Returns the failure that leads the verdict.
    #[must_use]
    pub fn first_failure(&self) -> Option<CheckReport> {
        self.checks_with_invariant().into_iter().find(|check| check.outcome.is_fail())
    }

    /// Returns the error that explains a run that didn't pass, because the failed checks are usually its consequences.
    ///
    /// A call that lacks `await` comes first, because exceptions and limits then name the wrong line. An exception in given
    /// code is itself a consequence, so a check that has failed says more.
    #[must_use]
    pub fn leading_error(&self) -> Option<&Diagnostic> {
        let mut own =
            self.diagnostics.iter().filter(|found| found.origin == Origin::Program && !self.passed());
        let error = own.clone().find(|found| found.severity != Severity::Note);
        let may_blame = self.verdict() == RunVerdict::Failed || error.is_some_and(Diagnostic::is_limit);
        let missing_await = own.find(|found| found.is_missing_await() && may_blame);
        let leads = |error: &&Diagnostic| {
            let is_in_given_code = !error.frames.is_empty() && error.own_frame().is_none();
            !is_in_given_code || self.failed_checks().next().is_none()
        };
        missing_await.or(error.filter(leads))
    }

    /// Returns the first failed check that the leading error can't simply explain, so that a verdict shows both.
    ///
    /// Its evidence begins before the exception, which can thus be a symptom of the same mistake. A missing `await`
    /// raises nothing, so any failed check shows what came of it.
    #[must_use]
    pub fn check_beside_error(&self) -> Option<&CheckReport> {
        let error = self.leading_error()?;
        let begins_earlier = |check: &CheckReport| match (&check.outcome, error.event) {
            (Outcome::Fail { witness, .. }, Some(raised)) => witness.iter().any(|event| *event <= raised),
            _ => false,
        };
        self.failed_checks().find(|check| error.is_missing_await() || begins_earlier(check))
    }

    fn failed_checks(&self) -> impl Iterator<Item = &CheckReport> {
        self.checks.iter().filter(|check| check.outcome.is_fail() && check.name != UNCAUGHT_ERROR)
    }

    #[must_use]
    pub fn failure_moment(&self) -> Option<EventId> {
        self.first_failure()?.outcome.moment(&self.trace)
    }

    /// Returns the first note that says why an invariant wasn't checked.
    #[must_use]
    pub fn unchecked_invariant(&self) -> Option<&Diagnostic> {
        self.diagnostics.iter().find(|note| note.topic == Some(DiagnosticTopic::UncheckedInvariant))
    }

    /// Returns the error that aborted the run, if any did.
    #[must_use]
    pub fn fatal_error(&self) -> Option<&Diagnostic> {
        self.diagnostics.iter().find(|diagnostic| diagnostic.severity == Severity::Fatal)
    }
}

/// A measurement that a scenario reports, so that learners can compare runs.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Figure {
    /// A label such as `messages per operation`.
    pub name: String,
    pub value: f64,
    /// A unit such as `ms`. It is empty if the name implies the unit.
    pub unit: String,
    /// The highest value that the task accepts, if there is a limit.
    pub at_most: Option<f64>,
    /// The lowest value that the task accepts. If it is set, higher values are better.
    pub at_least: Option<f64>,
    /// The best value that any program can reach, if it is known.
    pub optimum: Option<f64>,
}

/// Totals of a run, computed from its trace.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Statistics {
    /// Simulated time from the first event to the last.
    pub duration: Time,
    pub events: u64,
    /// The number of messages sent, without duplicates made by the network.
    pub sent: u64,
    /// The number of copies delivered.
    pub delivered: u64,
    /// The number of copies that never arrived, for any reason.
    pub dropped: u64,
    /// The number of operations that clients invoked.
    pub operations: u64,
    /// The number of operations that completed without an error.
    pub succeeded: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Severity {
    /// The diagnostic is informational and does not affect the result.
    Note,
    /// A handler failed, but the run continued.
    Error,
    /// The run was aborted.
    Fatal,
}

/// The code that caused a diagnostic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Origin {
    /// The learner's program. Line numbers refer to its source.
    Program,
    /// The task's `scenarios.py`, so the task's author must fix it.
    Scenario,
    /// A bug in Netsplit itself, which should be reported with the seed.
    Playground,
}

/// Marks the diagnostics that other code reacts to, so that their wording can change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DiagnosticTopic {
    /// An invariant wasn't checked, in some steps or at all.
    UncheckedInvariant,
    /// The nodes of a failed run sent far too many messages.
    Flood,
    /// The nodes printed more lines than a trace keeps.
    TruncatedLog,
    /// An exception that only a mistake in the code causes, such as a `KeyError`.
    ProgrammingError,
    /// An exception that a parser raises for damaged data, such as a `ValueError`.
    ParsingError,
    /// An exception that CPython wouldn't have raised.
    Refusal,
    /// Netsplit couldn't go on, which can also happen with a right program.
    Limit,
    /// Messages had to wait for a free handler.
    Backlog,
    /// A call that waits had no `await`, and nothing can await its result later.
    MissingAwait,
    /// An import has failed. That is a mistake here, but the user's own CPython may have the package.
    MissingModule,
}

/// An error or a note, written for the person who can fix its cause.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnostic {
    pub severity: Severity,
    pub origin: Origin,
    /// The process in which it occurred, if any.
    pub process: Option<ProcessId>,
    /// The event of the first occurrence.
    pub event: Option<EventId>,
    pub message: String,
    /// A suggested fix, if one is known.
    pub advice: Option<String>,
    /// The stack trace in the source of `origin`, innermost frame last. It is empty if no line is known.
    pub frames: Vec<TracebackFrame>,
    /// The number of occurrences in the run.
    pub count: u32,
    #[serde(default)]
    pub topic: Option<DiagnosticTopic>,
}

impl Diagnostic {
    /// Returns a diagnostic that names no process, event or line.
    #[must_use]
    pub const fn new(severity: Severity, origin: Origin, message: String, advice: Option<String>) -> Self {
        Self {
            severity,
            origin,
            process: None,
            event: None,
            message,
            advice,
            frames: Vec::new(),
            count: 1,
            topic: None,
        }
    }

    #[must_use]
    pub fn with_topic(self, topic: DiagnosticTopic) -> Self {
        Self { topic: Some(topic), ..self }
    }

    /// Returns whether this tells of a limit of Netsplit.
    #[must_use]
    pub const fn is_limit(&self) -> bool {
        matches!(self.topic, Some(DiagnosticTopic::Limit | DiagnosticTopic::Refusal))
    }

    #[must_use]
    pub const fn is_missing_await(&self) -> bool {
        matches!(self.topic, Some(DiagnosticTopic::MissingAwait))
    }

    /// Returns whether this alone shows a mistake in the program.
    #[must_use]
    pub fn blames_program(&self) -> bool {
        let is_mistake = match self.severity {
            Severity::Note => false,
            Severity::Error => {
                matches!(self.topic, Some(DiagnosticTopic::ProgrammingError | DiagnosticTopic::MissingModule))
            }
            Severity::Fatal => !self.is_limit(),
        };
        is_mistake && self.origin == Origin::Program
    }

    /// Returns the line to highlight, counted from 1: the innermost one that is not in given code.
    #[must_use]
    pub fn line(&self) -> Option<u32> {
        self.own_frame().map(|frame| frame.line)
    }

    /// Returns the innermost frame that is not in given code.
    #[must_use]
    pub fn own_frame(&self) -> Option<&TracebackFrame> {
        self.frames.iter().rfind(|frame| frame.file.is_none())
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TracebackFrame {
    /// The file of given code that the line belongs to; `None` for the author's own source.
    pub file: Option<String>,
    /// Lines are counted from 1.
    pub line: u32,
    /// The first affected column, counted from 1.
    pub column: u32,
    /// The column after the last affected one. It equals `column` if the end is unknown.
    pub column_end: u32,
    /// The enclosing function, or `None` at the top level.
    pub function: Option<String>,
    /// The line's text, without its indentation.
    pub code: String,
}

/// A top-level variable of a node's program, as the inspector shows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Variable {
    pub name: String,
    /// A value that is not JSON is replaced with its text in Python's notation.
    pub value: Value,
    /// The value is such a text, so it needs no quotes.
    pub is_notation: bool,
}
