//! Checks that take a history or a trace and return a verdict with a witness.
//!
//! Start with [`Evidence`] (the input), [`Finding`] (the output), [`Check`] and [`FAMILIES`] (the table of
//! all checks). Each family has a folder, and each property has a file.
//!
//! A [`Check`] has a name, the evidence that it needs, its settings, its definition, and a pure function. The table is
//! the source of `check.NAME(...)` and `measure.NAME(...)` in scenarios, of `docs/checks.md`, and of
//! `netsplit check NAME FILES`. Each check has histories under `tests/data/golden/histories` that it must pass and fail.
//! A finding that passes lists its blind spots: the anomalies that the check can't see with its settings.
//!
//! There are three kinds of evidence:
//!
//! - a [`History`]: the requests of clients and their responses, each with a [`Location`], which is an event of the
//!   trace or a line of a file;
//! - [`Record`]s: views of nodes, which the engine records when they change, or facts from a scenario;
//! - the trace.
//!
//! The families are `linear` (is there a valid order for this history?), `transactions` (dependencies and cycles),
//! `sessions` (causal and weaker consistency), `maelstrom`, `protocols` (internal state of a protocol), `delivery`,
//! `progress` and `numbers`. `formats` reads histories from files.
//!
//! Architecture Invariant: this crate doesn't depend on the engine, the interpreter or a browser. A check is
//! a pure function: the same evidence and settings give the same finding on every platform. Searches are
//! limited by steps, never by time. A search that reaches its limit returns `Unknown`, which never counts as
//! a pass. Invalid input, such as a function that the model lacks, is [`MalformedEvidence`] and has no
//! verdict.

mod budget;
mod check;
pub mod delivery;
mod evidence;
mod fast_map;
pub mod formats;
mod history;
mod intern;
pub mod linear;
pub mod maelstrom;
pub mod numbers;
mod phrases;
pub mod progress;
pub mod protocols;
pub mod sessions;
pub mod transactions;
mod values;
mod verdict;

pub use budget::{Budget, BudgetExhausted};
pub use check::{
    Check, CheckError, EvidenceKind, FAMILIES, Family, HISTORY_SETTINGS, all_checks, find_check,
};
pub use evidence::{Evidence, Record, list_delta};
pub use history::{Completion, History, Operation};
pub use intern::Interner;
pub use phrases::likely_typo_of;
pub use verdict::{
    Anomaly, Failure, Finding, FindingSubject, HistoryDiagram, Interval, Location, MalformedEvidence, Verdict,
};
