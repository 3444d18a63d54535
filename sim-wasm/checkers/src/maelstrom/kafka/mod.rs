//! The check `kafka`: each key has a log that clients send to, poll, and commit offsets for. Anomalies have
//! the names of Jepsen's kafka workload, except for two that Netsplit adds.
//!
//! `operations` parses the history, and `logs` reconstructs the log of each key. Each group of anomalies has
//! its own file and takes one pass over these.
//!
//! Architecture Invariant: neither time nor memory depends on the magnitude of an offset. Offsets are sorted
//! and searched, never enumerated.

mod anomalies;
mod committed;
mod integrity;
mod lag;
mod logs;
mod missing;
mod operations;
mod order;

use crate::check::{Check, EvidenceKind};
use crate::verdict::Finding;
use anomalies::KafkaAnomalies;
use logs::KafkaLogs;
use operations::KafkaOps;
use settings::flag;
use trace::Value;

const LOST_COMMITS: &str =
    "The check allowed the loss of committed offsets; with `durable_commits`, it doesn't.";

const UNSEEN: &str =
    "The check couldn't see whether the messages that no poll returned were lost; final polls would show it.";

pub(super) const KAFKA: Check = Check {
    name: "kafka",
    needs: EvidenceKind::History,
    settings: &[flag("durable_commits", false, "Whether `committed-offset-lost` fails the check.")],
    description: "Each key has a log of messages, and each message has one offset in it.\n\n\
           Functions:\n\n\
           - `send` {key, msg} -> {offset}. All messages of a key must differ, but a client may repeat a send that failed.\n\
           - `poll` {offsets} -> {msgs}. `offsets` says by key where to start and may be missing. `msgs` has a list of \
           [offset, message] for each key.\n\
           - `commit_offsets` {offsets}: for each key, the last offset that the client has processed.\n\
           - `list_committed_offsets` {keys} -> {offsets}.\n\
           - `assign` or `subscribe` {keys}: the client will poll only these keys. It sends no request. `keys` may be missing.\n\
           - `txn` {txn}: a list of [\"send\", key, message] and [\"poll\"]. The response has the same list, with [offset, \
           message] for each send and the messages of each poll.\n\n\
           The check builds each log from the sends that succeeded and from the polls. Offsets may have gaps. These \
           anomalies fail the check:\n\n\
           - `inconsistent-offsets`: one offset holds two messages.\n\
           - `duplicate`: one message has two offsets.\n\
           - `unsent-read`: a poll returned a message that no client had sent by then.\n\
           - `G1a` (aborted read): a poll returned a message whose send failed.\n\
           - `precommitted-read`: a transaction polled a message that it sends itself.\n\
           - `lost-write`: no poll ever returned a message that was sent successfully, although a poll returned the same or a \
           higher offset of its key. A poll that asked to start after the message doesn't count.\n\
           - `int-nonmonotonic-poll`, `int-poll-skip`: within one operation, a polled message has no higher offset than the one \
           before it, or there is a known offset between them.\n\
           - `nonmonotonic-poll`, `poll-skip`: the first message of a poll comes before the place where the poll had to \
           start, or it skips a known offset after that place. A poll starts at the offset that it asks for. If it asks for \
           none, it starts after the last message of the key that its process polled. A process forgets that place when it \
           assigns itself other keys, or lists the committed offsets of others.\n\
           - `int-nonmonotonic-send`, `nonmonotonic-send`: a later message got no higher offset than an earlier one of the same \
           key, within one transaction or from one operation of a process to the next, unless an `assign` dropped the key \
           in between.\n\
           - `unseen`: no poll ever returned a message that was sent successfully, not even a final poll that started at or \
           before its offset.\n\
           - `committed-offset-lost`: a list of committed offsets misses a commit that was acknowledged before, and no \
           later commit explains that. Maelstrom allows this, because clients only process messages again. So it is only \
           reported, unless you set `durable_commits`.\n\
           - `committed-offset-ahead`: a list of committed offsets contains a higher offset than any client had committed by \
           then.\n\n\
           `int-send-skip` is only reported: within one transaction, other messages are stored between two sends. That \
           is allowed, because transactions may interleave. Committed offsets are only judged if the history contains the \
           order of calls.\n\n\
           The verdict is unknown if no poll returned a message and nothing is wrong.\n\n\
           Results:\n\n\
           - `error_types`, `bad_error_types`: the anomalies that were found, and those of them that fail the check.\n\
           - For each anomaly, under its name: `count`, and the first eight cases as `errors`.\n\
           - `unseen_count`: for each key, how many sent messages no poll returned.\n\
           - `worst_realtime_lag`: the poll that was furthest behind, with `time`, `process`, `key` and `lag`. The lag is the \
           time in ms from when a higher offset was known until the poll was called.\n\n\
           Source: Maelstrom's workload `kafka` and Jepsen's `jepsen.tests.kafka`. Those compare two polls of a process, where \
           this check compares a poll with the offset that it asks for. They also look for cycles, but ignore committed \
           offsets.",
    is_measurement: false,
    run: |evidence, settings| {
        let ops = KafkaOps::read(&evidence.history)?;
        let logs = KafkaLogs::reconstruct(&ops)?;
        let mut anomalies = KafkaAnomalies::new(settings.flag("durable_commits"));
        integrity::judge(&ops, &logs, &mut anomalies);
        order::judge(&ops, &logs, &mut anomalies);
        committed::judge(&ops, &mut anomalies);
        let unseen = missing::judge(&ops, &logs, &mut anomalies);
        let finding = match anomalies.failure() {
            Some(failure) => failure,
            None if logs.has_no_polled_messages() => Finding::unknown(
                "no poll returned a message, so nothing shows whether the cluster kept the messages",
            ),
            None => Finding::pass()
                .with_blind_spot(anomalies.has_lost_commits(), LOST_COMMITS)
                .with_blind_spot(unseen != Value::Map(Vec::new()), UNSEEN),
        };
        Ok(anomalies
            .add_results(finding)
            .with("unseen_count", unseen)
            .with("worst_realtime_lag", lag::worst(&ops)))
    },
};
