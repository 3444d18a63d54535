//! Twenty thousand random storms hold the rules of the stream transport, as its twin reads them from
//! their logs. That the twin can say no is shown in `stream_twin_says_no.rs`.

mod stream;

use engine::{Notice, ReadResult, ReceiverState, SegmentKind};
use std::collections::BTreeMap;
use stream::fuzzer::random_log;
use stream::log::StreamLogEntry;
use stream::model::check_log;

/// Runs of the big test; `NETSPLIT_RUNS` makes it more, for a long night.
const RUNS: u64 = 20_000;

fn runs() -> u64 {
    std::env::var("NETSPLIT_RUNS").ok().and_then(|runs| runs.parse().ok()).unwrap_or(RUNS)
}

#[test]
fn twenty_thousand_random_runs_match_the_model() {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in 0..runs() {
        let log = random_log(seed);
        let violations = check_log(&log);
        assert!(violations.is_empty(), "seed {seed}: {violations:#?}\n{}", format_log(&log));
        log.iter().for_each(|entry| *counts.entry(entry_name(entry)).or_insert(0) += 1);
    }
    // What never happened was never put to the test.
    for name in ENTRY_NAMES {
        let count = counts.get(name).copied().unwrap_or(0);
        assert!(count >= runs() / 40, "{name} happened {count} times in {} runs", runs());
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

/// What a good mix of storms is made of.
const ENTRY_NAMES: [&str; 29] = [
    "connecting",
    "a whole write",
    "a short write",
    "a failed write",
    "a read of bytes",
    "a read of nothing",
    "a read of the end",
    "a failed read",
    "an end",
    "a failed end",
    "a reset",
    "new rules",
    "a death",
    "a silent death",
    "a question departs",
    "a yes departs",
    "a no departs",
    "bytes depart",
    "an end departs",
    "a reset departs",
    "an arrival",
    "an arrival at nobody",
    "giving up",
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
        StreamLogEntry::Shutdown { result: Ok(()), .. } => "an end",
        StreamLogEntry::Shutdown { result: Err(_), .. } => "a failed end",
        StreamLogEntry::Reset { .. } => "a reset",
        StreamLogEntry::SetRules { .. } => "new rules",
        StreamLogEntry::Crash { silent: false, .. } => "a death",
        StreamLogEntry::Crash { silent: true, .. } => "a silent death",
        StreamLogEntry::Send(segment) => segment_name(&segment.kind),
        StreamLogEntry::Receive { receiver: ReceiverState::Up { .. }, .. } => "an arrival",
        StreamLogEntry::Receive { receiver: ReceiverState::Down, .. } => "an arrival at nobody",
        StreamLogEntry::Timeout { .. } => "giving up",
        StreamLogEntry::Notify { notice, .. } => notice_name(*notice),
        StreamLogEntry::Flushed { .. } | StreamLogEntry::Finished { .. } => "rest",
    }
}

const fn segment_name(kind: &SegmentKind) -> &'static str {
    match kind {
        SegmentKind::Syn => "a question departs",
        SegmentKind::SynAck => "a yes departs",
        SegmentKind::Refused => "a no departs",
        SegmentKind::Data(_) => "bytes depart",
        SegmentKind::Fin => "an end departs",
        SegmentKind::Reset => "a reset departs",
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
