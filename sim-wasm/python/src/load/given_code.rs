//! Decides whether a learner's source builds on the task's given code or is a whole program that runs alone.
//! Programs of the first release are whole, because tasks had no given code then.

use crate::syntax::outline::Outline;
use crate::syntax::text::{NO_COLUMNS, SourceText};
use std::collections::BTreeSet;
use trace::{Diagnostic, Severity};

/// Returns whether the last source replaces the given files. It must import `node`, repeat one of their
/// registrations, and not rely on them.
pub fn is_self_contained(outlines: &[Outline<'_>]) -> bool {
    let Some((own, given)) = outlines.split_last() else { return true };
    let shares_registration = given.iter().any(|file| !file.registrations.is_disjoint(&own.registrations));
    let uses_given_code =
        own.free_names.iter().any(|name| given.iter().any(|file| file.definitions.contains(*name)));
    own.definitions.contains("node")
        && shares_registration
        && !uses_given_code
        && !only_replaces_handlers(own, given)
}

/// Returns whether a source has functions for the given code to call, and some of its handlers but not all. With a
/// timer or a type of message of its own, it has its own protocol, which the given code would disturb.
fn only_replaces_handlers(own: &Outline<'_>, given: &[Outline<'_>]) -> bool {
    let is_called = |name: &str| given.iter().any(|file| file.free_names.contains(name));
    let is_given_handler = |registration: &String| {
        !["start", "every", "after"].contains(&registration.as_str())
            && given.iter().any(|file| file.registrations.contains(registration))
    };
    own.functions.iter().any(|(name, _)| is_called(name))
        && own
            .registrations
            .iter()
            .all(|registration| registration == "view" || is_given_handler(registration))
        && !is_complete(own, given)
}

/// A source with every handler and its own copies of other given functions can do without the given timers.
fn is_complete(own: &Outline<'_>, given: &[Outline<'_>]) -> bool {
    let is_given = |name: &str| given.iter().any(|file| file.definitions.contains(name));
    let copies = own.functions.iter().filter(|(name, _)| is_given(name)).count();
    let has_own_helpers = copies > own.registrations.len();
    missing_registrations(own, given).into_iter().all(|missing| has_own_helpers && missing == "every")
}

/// A view doesn't count, because it changes nothing in a run.
fn missing_registrations<'a>(own: &Outline<'_>, given: &'a [Outline<'_>]) -> BTreeSet<&'a String> {
    let all = given.iter().flat_map(|file| &file.registrations);
    all.filter(|registration| *registration != "view" && !own.registrations.contains(*registration)).collect()
}

/// Returns a note for a self-contained source, if it lacks a handler or a timer of the given code.
pub fn omission_note(source: SourceText<'_>, outlines: &[Outline<'_>]) -> Option<Diagnostic> {
    let (own, given) = outlines.split_last()?;
    let as_code = |registration: &String| match registration.as_str() {
        "every" | "after" => format!("`{registration}(...)`"),
        _ => format!("`@node.{registration}`"),
    };
    let missing: Vec<String> = missing_registrations(own, given).into_iter().map(as_code).collect();
    let message = format!("your program runs alone, without the given code and its {}", missing.join(", "));
    let advice = "A program that imports `node` and has its own handlers counts as complete. To keep the given code, \
        remove the import of `node`.";
    let line = source.text.lines().position(|line| line.contains("import") && line.contains("node"));
    let note = source.diagnostic(line.unwrap_or(0) as u32 + 1, NO_COLUMNS, message, Some(advice.to_owned()));
    (!missing.is_empty()).then_some(Diagnostic { severity: Severity::Note, ..note })
}
