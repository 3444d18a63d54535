//! Checks of causal consistency and weaker models, based only on session order and the reads-from relation.
//!
//! [`CHECKS`] judge the operations `read` `{key} -> {value}`, `write` `{key, value}`, and `txn` with the
//! steps `["r", key, null]` and `["w", key, value]`. Each process is a session. All values written to a key
//! must differ, because only its value links a read to a write.
//!
//! Architecture Invariant: these checks ignore real time. They don't know the store's order of writes, and
//! infer all constraints on it.

mod chain;
mod clocks;
mod descriptions;
mod explain;
mod graph;
mod guarantees;
mod isolation;
mod judge;
mod model;
mod pram;
mod reads;
mod steps;
mod text;

use crate::check::{Check, EvidenceKind, Family};
use crate::evidence::Evidence;
use crate::verdict::{Finding, MalformedEvidence};
use judge::{SETTINGS, judge};
use settings::Settings;

pub const FAMILY: Family = Family {
    name: "Sessions and causality",
    description: "These checks judge what a client may rely on from one operation to the next. The functions are `read` {key} -> \
           {value}, `write` {key, value}, and `txn` with a list of steps [\"r\", key, null] and [\"w\", key, value]. A `read` or \
           `write` is a transaction with one step. `key` may be missing if there is only one register.\n\n\
           Each process is a session. The checks use the order of the operations within each session, but no times. An operation \
           that failed had no effect. An operation with an unknown outcome took effect if a client read a value that it wrote.\n\n\
           Some reads fail all of these checks:\n\n\
           - `thin-air-read`: no client wrote the value, or the same session wrote it only later.\n\
           - `G1a` (aborted read): only failed operations wrote the value.\n\
           - `G1b` (intermediate read): the transaction that wrote the value replaced it before it committed.\n\
           - `internal`: a transaction doesn't read the value that it has just written itself.\n\n\
           All values written to one key must differ from each other and from `initial`. Otherwise the verdict may be unknown, \
           because the check can't tell which write a client read.\n\n\
           Results: `sessions`, `transactions` and `reads` are the numbers of each.",
    checks: CHECKS,
};

pub const CHECKS: &[Check] = &[
    session_check("read_committed", descriptions::READ_COMMITTED, |evidence, settings| {
        judge(evidence, settings, isolation::read_committed)
    }),
    session_check("read_atomic", descriptions::READ_ATOMIC, |evidence, settings| {
        judge(evidence, settings, isolation::read_atomic)
    }),
    session_check("causal", descriptions::CAUSAL, |evidence, settings| {
        judge(evidence, settings, isolation::causal)
    }),
    session_check("pram", descriptions::PRAM, |evidence, settings| judge(evidence, settings, pram::pram)),
    session_check("read_your_writes", descriptions::READ_YOUR_WRITES, |evidence, settings| {
        judge(evidence, settings, guarantees::read_your_writes)
    }),
    session_check("monotonic_reads", descriptions::MONOTONIC_READS, |evidence, settings| {
        judge(evidence, settings, guarantees::monotonic_reads)
    }),
    session_check("monotonic_writes", descriptions::MONOTONIC_WRITES, |evidence, settings| {
        judge(evidence, settings, guarantees::monotonic_writes)
    }),
    session_check("writes_follow_reads", descriptions::WRITES_FOLLOW_READS, |evidence, settings| {
        judge(evidence, settings, guarantees::writes_follow_reads)
    }),
];

type SessionCheckFn = fn(&Evidence, &Settings) -> Result<Finding, MalformedEvidence>;

const fn session_check(name: &'static str, description: &'static str, run: SessionCheckFn) -> Check {
    Check { name, needs: EvidenceKind::History, settings: SETTINGS, description, is_measurement: false, run }
}
