//! Paxos: an acceptor keeps its promises, over restarts too.

use super::ballot::Ballot;
use super::fields::{Incarnations, about, is_shown, living, locations, must_be_shown, number, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, Malformed};
use std::collections::BTreeMap;
use trace::{Settings, Value};

pub(super) const CHECK: Check = Check {
    name: "promises_kept",
    needs: Needs::Records,
    settings: &[
        word("promised", "promised", "The field with the highest ballot that an acceptor has promised."),
        word(
            "ballot",
            "accepted_ballot",
            "The field with the ballot in which an acceptor last accepted a value.",
        ),
        word("slot", "slot", "The field that names the instance of Paxos, if there are several."),
    ],
    description: "An acceptor of Paxos keeps its promises, also after a restart:\n\n\
           - Its promised ballot never decreases.\n\
           - The ballot in which it last accepted a value never decreases.\n\
           - It never accepts a value in a ballot below its promised one.\n\n\
           Fields with null are ignored. If no acceptor shows accepted ballots, the check judges only the promises.\n\n\
           The verdict is unknown if no acceptor promised or accepted anything.\n\n\
           Results: `promises` is how often a promised or an accepted ballot was new.\n\n\
           Source: Lamport, \"Paxos Made Simple\", 2001, section 2.2 (P1a) and section 3 (stable storage).",
    is_number: false,
    run,
};

/// A ballot, and the moment and life in which it was shown.
#[derive(Clone)]
struct Shown<'a> {
    ballot: Ballot,
    record: &'a Record,
    incarnation: u32,
}

/// What an acceptor has shown in one instance: the highest it promised, and accepted.
#[derive(Default)]
struct Acceptor<'a> {
    promised: Option<Shown<'a>>,
    accepted: Option<Shown<'a>>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let living = living(evidence)?;
    must_be_shown(&living, settings, "promised")?;
    let (promised, slot) = (settings.word("promised"), settings.word("slot"));
    let accepted = is_shown(&living, settings, "ballot").then(|| settings.word("ballot"));
    let mut acceptors: BTreeMap<(&str, String), Acceptor<'_>> = BTreeMap::new();
    let (mut incarnations, mut new) = (Incarnations::default(), 0);
    for record in &evidence.records {
        let incarnation = incarnations.of(record);
        if record.what == Value::Null {
            continue;
        }
        let acceptor = acceptors.entry((&record.who, about(record, slot))).or_default();
        let shown =
            |name: &str| Ok(Ballot::read(record, name)?.map(|ballot| Shown { ballot, record, incarnation }));
        let (promise, acceptance) = (shown(promised)?, accepted.map_or(Ok(None), shown)?);
        if let Some(broken) = acceptor.breaks(promise.as_ref(), acceptance.as_ref()) {
            return Ok(broken);
        }
        new += usize::from(raise(&mut acceptor.promised, promise));
        new += usize::from(raise(&mut acceptor.accepted, acceptance));
    }
    if new == 0 {
        return Ok(Finding::unknown("no acceptor ever promised anything, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("promises", number(new)))
}

/// Takes what is shown now if it is higher than before.
fn raise<'a>(known: &mut Option<Shown<'a>>, shown: Option<Shown<'a>>) -> bool {
    let is_new = match (&*known, &shown) {
        (_, None) => false,
        (None, Some(_)) => true,
        (Some(known), Some(shown)) => shown.ballot > known.ballot,
    };
    if is_new {
        *known = shown;
    }
    is_new
}

impl Acceptor<'_> {
    fn breaks(&self, promise: Option<&Shown<'_>>, acceptance: Option<&Shown<'_>>) -> Option<Finding> {
        let below = |known: &Option<Shown<'_>>, shown: Option<&Shown<'_>>| {
            known.as_ref().zip(shown).is_some_and(|(known, shown)| shown.ballot < known.ballot)
        };
        let accepts_anew = match (&self.accepted, acceptance) {
            (Some(known), Some(shown)) => shown.ballot > known.ballot,
            _ => true,
        };
        if below(&self.promised, promise) {
            return broken(&self.promised, promise, "had promised", "had only promised", FORGOT_PROMISE);
        }
        if below(&self.accepted, acceptance) {
            return broken(
                &self.accepted,
                acceptance,
                "had accepted one in",
                "had last accepted a value in",
                FORGOT_VALUE,
            );
        }
        if accepts_anew && below(&self.promised, acceptance) {
            return broken(&self.promised, acceptance, "had promised", "accepted a value in", ACCEPTED_BELOW);
        }
        None
    }
}

const FORGOT_PROMISE: &str = "An acceptor must never lower its promise.";
const FORGOT_VALUE: &str = "An acceptor must remember the highest ballot in which it accepted a value.";
const ACCEPTED_BELOW: &str = "After a promise, an acceptor must reject all lower ballots.";

fn broken(
    before: &Option<Shown<'_>>,
    now: Option<&Shown<'_>>,
    had: &str,
    has: &str,
    why: &str,
) -> Option<Finding> {
    let (before, now) = (before.as_ref()?, now?);
    let restart = if before.incarnation == now.incarnation {
        ""
    } else {
        " The node forgot it in a restart, so save it to disk."
    };
    let reason = format!(
        "At {}, {} {has} ballot {}, although it {had} ballot {} at {}. {why}{restart}",
        now.record.at, now.record.who, now.ballot, before.ballot, before.record.at
    );
    Some(Finding::fail(reason, locations([before.record, now.record])))
}
