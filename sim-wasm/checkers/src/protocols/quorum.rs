//! Checks that quorums intersect.

use super::fields::{
    field, instance_key, live_records, locations, missing_field, read_choice, read_int, read_list,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::phrases::join_and;
use crate::values::{int_value, unquoted};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, flag, word};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const CHECK: Check = Check {
    name: "quorum",
    needs: EvidenceKind::Records,
    settings: &[
        word("nodes", "nodes", "The field with the list of nodes that responded to a read or a write."),
        word("kind", "kind", "The field that says whether it was a read or a write."),
        word("read", "read", "The value of that field for a read."),
        word("write", "write", "The value of that field for a write."),
        word("epoch", "epoch", "The field with the configuration of the cluster, if that changes."),
        word("r", "R", "The field with the size of read quorums."),
        word("w", "W", "The field with the size of write quorums."),
        word("n", "N", "The field with the number of replicas."),
        flag("writes_meet", true, "Whether any two write quorums must overlap too."),
    ],
    description: "**Quorums overlap**: any read quorum and any write quorum have a common node, and so do any two write quorums. The \
           check compares all quorums that clients used in the same epoch (`nodes`). It also checks the quorum sizes, if \
           records have them: R + W > N and 2 W > N.\n\n\
           The verdict is unknown if there are no sizes and no two quorums that must overlap.\n\n\
           Results: `quorums` is the number of different quorums.\n\n\
           Source: Gifford, \"Weighted Voting for Replicated Data\", SOSP 1979.",
    is_measurement: false,
    run,
};

/// The node sets that were used as quorums, each with its first use.
type QuorumUses<'a> = BTreeMap<BTreeSet<String>, &'a Record>;

#[derive(Default)]
struct EpochQuorums<'a> {
    reads: QuorumUses<'a>,
    writes: QuorumUses<'a>,
}

const DISJOINT_WRITES: &str =
    "The check didn't look for write quorums without a common node; it does with `writes_meet`.";

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let name_of = |setting| settings.word(setting);
    let writes_must_overlap = settings.flag("writes_meet");
    let mut epochs: BTreeMap<String, EpochQuorums<'_>> = BTreeMap::new();
    let mut compared = 0;
    let mut checked_sizes = 0;
    for record in live_records(evidence)? {
        if let Some(failure) = check_sizes(
            record,
            name_of("r"),
            name_of("w"),
            name_of("n"),
            writes_must_overlap,
            &mut checked_sizes,
        )? {
            return Ok(failure);
        }
        let Some(nodes) = read_list(record, name_of("nodes"))? else { continue };
        let is_read = read_choice(record, name_of("kind"), name_of("read"), name_of("write"))?;
        let is_read = is_read.ok_or_else(|| missing_field(record, name_of("kind"), "used a quorum"))?;
        let nodes: BTreeSet<String> = nodes.iter().map(unquoted).collect();
        let quorums = epochs.entry(instance_key(record, name_of("epoch"))).or_default();
        let others = quorums.required_overlaps(is_read, writes_must_overlap);
        for other in others {
            compared += 1;
            if nodes.is_disjoint(other.nodes) {
                return Ok(disjoint_failure(other, QuorumUse { is_read, nodes: &nodes, record }));
            }
        }
        let same_kind = if is_read { &mut quorums.reads } else { &mut quorums.writes };
        same_kind.entry(nodes).or_insert(record);
    }
    if compared + checked_sizes == 0 {
        return Ok(Finding::unknown(
            "clients used no two quorums that must overlap, so there is nothing to judge",
        ));
    }
    let used: usize = epochs.values().map(|quorums| quorums.reads.len() + quorums.writes.len()).sum();
    Ok(Finding::pass()
        .with_blind_spot(!writes_must_overlap, DISJOINT_WRITES)
        .with("quorums", int_value(used)))
}

impl EpochQuorums<'_> {
    /// Returns the quorums that a new quorum must overlap.
    fn required_overlaps(
        &self,
        is_read: bool,
        writes_must_overlap: bool,
    ) -> impl Iterator<Item = QuorumUse<'_>> {
        let reads = self.reads.iter().filter(move |_| !is_read).map(|(nodes, record)| QuorumUse {
            is_read: true,
            nodes,
            record,
        });
        let writes = self
            .writes
            .iter()
            .filter(move |_| is_read || writes_must_overlap)
            .map(|(nodes, record)| QuorumUse { is_read: false, nodes, record });
        reads.chain(writes)
    }
}

#[derive(Clone, Copy)]
struct QuorumUse<'q> {
    is_read: bool,
    nodes: &'q BTreeSet<String>,
    record: &'q Record,
}

fn disjoint_failure(first: QuorumUse<'_>, second: QuorumUse<'_>) -> Finding {
    let describe = |QuorumUse { is_read, nodes, record }: QuorumUse<'_>| {
        let names: Vec<&str> = nodes.iter().map(String::as_str).collect();
        let verb = if is_read { "read from" } else { "wrote to" };
        format!("{} {verb} {} at {}", record.node, join_and(&names, "no node"), record.at)
    };
    let advice = if first.is_read || second.is_read {
        "So the read can miss the write."
    } else {
        "So no node can tell which write came first."
    };
    let reason =
        format!("{}, and {}. These quorums have no common node. {advice}", describe(first), describe(second));
    Finding::fail(reason, locations([first.record, second.record]))
}

/// Returns a failure if the quorum sizes in a record don't guarantee an overlap.
fn check_sizes(
    record: &Record,
    r: &str,
    w: &str,
    n: &str,
    writes_must_overlap: bool,
    checked_sizes: &mut usize,
) -> Result<Option<Finding>, MalformedEvidence> {
    if field(record, n).is_none() || field(record, w).is_none() {
        return Ok(None);
    }
    let read = read_int(record, r)?;
    let write = read_int(record, w)?;
    let replicas = read_int(record, n)?;
    let (Some(write), Some(replicas)) = (write, replicas) else { return Ok(None) };
    *checked_sizes += 1;
    let process = &record.node;
    if let Some(read) = read.filter(|read| read.saturating_add(write) <= replicas) {
        let reason = format!(
            "{process} reads from {read} and writes to {write} of {replicas} replicas. R + W must be greater than N, or a read can miss \
             the last write."
        );
        return Ok(Some(Finding::fail(reason, locations([record]))));
    }
    if writes_must_overlap && write.saturating_mul(2) <= replicas {
        let reason = format!(
            "{process} writes to {write} of {replicas} replicas. 2 W must be greater than N, or two writes can reach different replicas."
        );
        return Ok(Some(Finding::fail(reason, locations([record]))));
    }
    Ok(None)
}
