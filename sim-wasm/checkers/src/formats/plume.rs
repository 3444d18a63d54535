//! Parses the text format of Plume and PolySI, which is AWDIT's default. A line is one read or write:
//! `r(key,value,session,transaction)` or `w(...)`. Transaction -1 stands for all aborted transactions.
//!
//! As in AWDIT, a transaction in a session of its own writes 0 to every key. Locations are lines.

use super::awdit::{SessionStep, add_transaction, parse_int};
use super::{FormatError, content_lines};
use crate::evidence::Evidence;
use crate::fast_map::FastMap;
use crate::history::{Completion, History};
use std::collections::BTreeSet;
use trace::Value;

const ABORTED: i64 = -1;

/// Parses a file into one `txn` operation per transaction.
///
/// # Errors
/// Reports the first line that is neither a read nor a write.
pub fn read(text: &str) -> Result<Evidence, FormatError> {
    let mut transactions: FastMap<(i64, i64), Vec<SessionStep>> = FastMap::default();
    for (line, text) in content_lines(text) {
        let PlumeStep { session, transaction, step } =
            parse_step(line, text).map_err(|message| FormatError { line, message })?;
        transactions.entry((session, transaction)).or_default().push(step);
    }
    let mut history = History::default();
    let initial = initial_writes(transactions.values().flatten());
    add_transaction(&mut history, "init", &initial);
    for ((session, id), steps) in &transactions {
        if let Some(operation) = add_transaction(&mut history, &format!("s{session}"), steps)
            && *id == ABORTED
        {
            operation.completion = Completion::Fail { error: Value::Null };
        }
    }
    Ok(Evidence { history, ..Evidence::default() })
}

struct PlumeStep {
    session: i64,
    transaction: i64,
    step: SessionStep,
}

fn parse_step(line: u32, text: &str) -> Result<PlumeStep, String> {
    let words: Vec<&str> = text.split(['(', ',', ')']).map(str::trim).collect();
    let [function, key, value, session, id, ""] = words.as_slice() else {
        return Err(format!(
            "`{text}` is not a step; a line must be `r(key,value,session,transaction)` or `w(...)`"
        ));
    };
    Ok(PlumeStep {
        session: parse_int(session)?,
        transaction: parse_int(id)?,
        step: SessionStep::parse(line, [function, key, value])?,
    })
}

/// Returns a write of 0 for each key, unless the file has one.
fn initial_writes<'a>(steps: impl Iterator<Item = &'a SessionStep> + Clone) -> Vec<SessionStep> {
    let mut keys: BTreeSet<i64> = steps.clone().map(|step| step.key).collect();
    for step in steps.filter(|step| step.is_write && step.value == 0) {
        keys.remove(&step.key);
    }
    keys.into_iter().map(|key| SessionStep { line: 1, is_write: true, key, value: 0 }).collect()
}
