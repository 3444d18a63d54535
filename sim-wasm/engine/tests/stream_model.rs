//! Checks the logs of twenty thousand random runs of the stream transport against a reference model.
//! `stream_model_mutations.rs` shows that the model detects errors.

use crate::stream::fuzzer::random_log;
use crate::stream::log::StreamLogEntry;
use crate::stream::model::check_log;
use engine::{Notice, ReadResult, ReceiverState, SegmentKind};
use std::collections::BTreeMap;
use testing::cases;

/// `NETSPLIT_RUNS` overrides this number.
const RUNS: u64 = 20_000;

#[test]
fn twenty_thousand_random_runs_match_the_model() {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in 0..cases(RUNS) {
        let log = random_log(seed);
        let violations = check_log(&log);
        assert!(violations.is_empty(), "seed {seed}: {violations:#?}\n{}", format_log(&log));
        log.iter().for_each(|entry| *counts.entry(entry_name(entry)).or_insert(0) += 1);
    }
    // The model only covers entries that actually occur.
    for name in ENTRY_NAMES {
        let count = counts.get(name).copied().unwrap_or(0);
        assert!(count >= cases(RUNS) / 40, "{name} happened {count} times in {} runs", cases(RUNS));
    }
}

#[test]
fn the_seed_determines_the_log() {
    for seed in 0..500 {
        assert_eq!(random_log(seed), random_log(seed));
    }
    assert_ne!(random_log(0), random_log(1));
}

fn format_log(log: &[StreamLogEntry]) -> String {
    log.iter().enumerate().map(|(index, entry)| format!("{index:>4}  {entry:?}\n")).collect()
}

/// The kinds of entries that the runs must cover.
const ENTRY_NAMES: [&str; 29] = [
    "connecting",
    "a whole write",
    "a short write",
    "a failed write",
    "a read of bytes",
    "a read of nothing",
    "a read of the end",
    "a failed read",
    "a shutdown",
    "a failed shutdown",
    "a reset",
    "new rules",
    "a crash",
    "a silent crash",
    "a SYN",
    "a SYN-ACK",
    "a refusal",
    "a data segment",
    "a FIN",
    "a reset segment",
    "an arrival",
    "an arrival at a crashed process",
    "a timeout",
    "Accepted",
    "Opened",
    "Refused",
    "Readable",
    "Writable",
    "Reset",
];

fn entry_name(entry: &StreamLogEntry) -> &'static str {
    match entry {
        StreamLogEntry::Connect { .. } => "connecting",
        StreamLogEntry::Write { offered, accepted: Ok(accepted), .. } if *accepted == offered.len() => {
            "a whole write"
        }
        StreamLogEntry::Write { accepted: Ok(_), .. } => "a short write",
        StreamLogEntry::Write { accepted: Err(_), .. } => "a failed write",
        StreamLogEntry::Read { result: Ok(ReadResult::Bytes(_)), .. } => "a read of bytes",
        StreamLogEntry::Read { result: Ok(ReadResult::WouldBlock), .. } => "a read of nothing",
        StreamLogEntry::Read { result: Ok(ReadResult::End), .. } => "a read of the end",
        StreamLogEntry::Read { result: Err(_), .. } => "a failed read",
        StreamLogEntry::Shutdown { result: Ok(()), .. } => "a shutdown",
        StreamLogEntry::Shutdown { result: Err(_), .. } => "a failed shutdown",
        StreamLogEntry::Reset { .. } => "a reset",
        StreamLogEntry::SetRules { .. } => "new rules",
        StreamLogEntry::Crash { silent: false, .. } => "a crash",
        StreamLogEntry::Crash { silent: true, .. } => "a silent crash",
        StreamLogEntry::Send(segment) => segment_name(&segment.kind),
        StreamLogEntry::Receive { receiver: ReceiverState::Up { .. }, .. } => "an arrival",
        StreamLogEntry::Receive { receiver: ReceiverState::Down, .. } => "an arrival at a crashed process",
        StreamLogEntry::Timeout { .. } => "a timeout",
        StreamLogEntry::Notify { notice, .. } => notice_name(*notice),
        StreamLogEntry::Flushed { .. } | StreamLogEntry::Finished { .. } => "idle",
    }
}

const fn segment_name(kind: &SegmentKind) -> &'static str {
    match kind {
        SegmentKind::Syn => "a SYN",
        SegmentKind::SynAck => "a SYN-ACK",
        SegmentKind::Refused => "a refusal",
        SegmentKind::Data(_) => "a data segment",
        SegmentKind::Fin => "a FIN",
        SegmentKind::Reset => "a reset segment",
    }
}

const fn notice_name(notice: Notice) -> &'static str {
    match notice {
        Notice::Accepted => "Accepted",
        Notice::Opened => "Opened",
        Notice::Refused => "Refused",
        Notice::Readable => "Readable",
        Notice::Writable => "Writable",
        Notice::Reset => "Reset",
    }
}
