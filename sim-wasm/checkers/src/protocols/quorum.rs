//! Quorums meet.

use super::fields::{about, choice, field, int, list, living, locations, missing, number, plain, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, Malformed};
use crate::words::listed;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Setting, SettingType, Settings};

pub(super) const CHECK: Check = Check {
    name: "quorum",
    needs: Needs::Records,
    settings: &[
        word("nodes", "nodes", "The field with the list of nodes that responded to a read or a write."),
        word("kind", "kind", "The field that says whether it was a read or a write."),
        word("read", "read", "The value of that field for a read."),
        word("write", "write", "The value of that field for a write."),
        word("epoch", "epoch", "The field with the configuration of the cluster, if that changes."),
        word("r", "R", "The field with the size of read quorums."),
        word("w", "W", "The field with the size of write quorums."),
        word("n", "N", "The field with the number of replicas."),
        Setting {
            name: "writes_meet",
            value_type: SettingType::Flag { default: true },
            description: "Whether any two write quorums must overlap too.",
        },
    ],
    description: "**Quorums overlap**: any read quorum and any write quorum have a common node, and so do any two write quorums. The \
           check compares all quorums that clients used in the same epoch (`nodes`). It also checks the quorum sizes, if \
           records have them: R + W > N and 2 W > N.\n\n\
           The verdict is unknown if there are no sizes and no two quorums that must overlap.\n\n\
           Results: `quorums` is the number of different quorums.\n\n\
           Source: Gifford, \"Weighted Voting for Replicated Data\", SOSP 1979.",
    is_number: false,
    run,
};

/// A quorum that was used: its nodes, and the first to use it.
type Used<'a> = BTreeMap<BTreeSet<String>, &'a Record>;

#[derive(Default)]
struct Quorums<'a> {
    reads: Used<'a>,
    writes: Used<'a>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let word = |setting| settings.word(setting);
    let writes_meet = settings.flag("writes_meet");
    let mut epochs: BTreeMap<String, Quorums<'_>> = BTreeMap::new();
    let (mut compared, mut sizes) = (0, 0);
    for record in living(evidence)? {
        if let Some(failure) = small(record, (word("r"), word("w"), word("n")), writes_meet, &mut sizes)? {
            return Ok(failure);
        }
        let Some(nodes) = list(record, word("nodes"))? else { continue };
        let is_read = choice(record, word("kind"), (word("read"), word("write")))?;
        let is_read = is_read.ok_or_else(|| missing(record, word("kind"), "used a quorum"))?;
        let nodes: BTreeSet<String> = nodes.iter().map(plain).collect();
        let quorums = epochs.entry(about(record, word("epoch"))).or_default();
        let others = quorums.against(is_read, writes_meet);
        for (is_read_too, (other, by)) in others {
            compared += 1;
            if nodes.is_disjoint(other) {
                return Ok(apart((is_read_too, other, by), (is_read, &nodes, record)));
            }
        }
        let own = if is_read { &mut quorums.reads } else { &mut quorums.writes };
        own.entry(nodes).or_insert(record);
    }
    if compared + sizes == 0 {
        return Ok(Finding::unknown(
            "clients used no two quorums that must overlap, so there is nothing to judge",
        ));
    }
    let used = epochs.values().map(|quorums| quorums.reads.len() + quorums.writes.len()).sum();
    Ok(Finding::pass().with("quorums", number(used)))
}

impl<'a> Quorums<'a> {
    /// The quorums that a read's or a write's must meet.
    fn against(
        &self,
        is_read: bool,
        writes_meet: bool,
    ) -> impl Iterator<Item = (bool, (&BTreeSet<String>, &&'a Record))> {
        let reads = self.reads.iter().filter(move |_| !is_read).map(|used| (true, used));
        let writes = self.writes.iter().filter(move |_| is_read || writes_meet).map(|used| (false, used));
        reads.chain(writes)
    }
}

type Quorum<'q> = (bool, &'q BTreeSet<String>, &'q Record);

fn apart(first: Quorum<'_>, second: Quorum<'_>) -> Finding {
    let describe = |(is_read, nodes, record): Quorum<'_>| {
        let names: Vec<&str> = nodes.iter().map(String::as_str).collect();
        let verb = if is_read { "read from" } else { "wrote to" };
        format!("{} {verb} {} at {}", record.who, listed(&names, "no node"), record.at)
    };
    let why = if first.0 || second.0 {
        "So the read can miss the write."
    } else {
        "So no node can tell which write came first."
    };
    let reason =
        format!("{}, and {}. These quorums have no common node. {why}", describe(first), describe(second));
    Finding::fail(reason, locations([first.2, second.2]))
}

/// Whether the sizes of a record are too small.
fn small(
    record: &Record,
    (r, w, n): (&str, &str, &str),
    writes_meet: bool,
    sizes: &mut usize,
) -> Result<Option<Finding>, Malformed> {
    if field(record, n).is_none() || field(record, w).is_none() {
        return Ok(None);
    }
    let (read, Some(write), Some(all)) = (int(record, r)?, int(record, w)?, int(record, n)?) else {
        return Ok(None);
    };
    *sizes += 1;
    let who = &record.who;
    if let Some(read) = read.filter(|read| read.saturating_add(write) <= all) {
        let reason = format!(
            "{who} reads from {read} and writes to {write} of {all} replicas. R + W must be greater than N, or a read can miss \
             the last write."
        );
        return Ok(Some(Finding::fail(reason, locations([record]))));
    }
    if writes_meet && write.saturating_mul(2) <= all {
        let reason = format!(
            "{who} writes to {write} of {all} replicas. 2 W must be greater than N, or two writes can reach different replicas."
        );
        return Ok(Some(Finding::fail(reason, locations([record]))));
    }
    Ok(None)
}
