//! The twin can say no: good logs are broken in one way each, and each breach is caught by the name of
//! the rule that it breaks. Without this the twenty thousand storms would prove nothing.

mod stream;

use engine::{Notice, ReadResult, Segment, SegmentKind, StreamError, StreamRules};
use stream::fuzzer::random_log;
use stream::log::StreamLogEntry;
use stream::model::{StreamInvariant, check_log};

/// Breaks the log at an entry, if it can be broken there in this way.
type LogMutation = fn(&StreamLogEntry) -> Option<Vec<StreamLogEntry>>;

const MUTATIONS: &[(&str, &[StreamInvariant], LogMutation)] = &[
    ("a byte that is read is another", &[StreamInvariant::Altered], |e| read_instead(e, other_byte)),
    ("a byte is read twice", &[StreamInvariant::ReadLength], |e| read_instead(e, first_twice)),
    ("a byte is read and not given", &[StreamInvariant::ReadLength], |e| read_instead(e, without_last)),
    ("bytes are read twice", &[StreamInvariant::ReadLength, StreamInvariant::Altered], read_twice),
    ("bytes that wait are not found", &[StreamInvariant::ReadLength], |e| {
        read_bytes_as(e, ReadResult::WouldBlock)
    }),
    ("the end is read before the bytes", &[StreamInvariant::EarlyFin], |e| read_bytes_as(e, ReadResult::End)),
    ("the end is read instead of nothing", &[StreamInvariant::EarlyFin], |e| {
        read_as(e, &ReadResult::WouldBlock, ReadResult::End)
    }),
    ("the end is not found", &[StreamInvariant::ReadLength], |e| {
        read_as(e, &ReadResult::End, ReadResult::WouldBlock)
    }),
    ("a broken connection can be read", &[StreamInvariant::WrongResult], read_broken),
    ("a reset is called a refusal", &[StreamInvariant::WrongResult], wrong_error),
    ("a connection that stands cannot be written to", &[StreamInvariant::WrongResult], write_fails),
    ("a broken connection can be written to", &[StreamInvariant::WrongResult], write_broken),
    ("a write takes one byte too many", &[StreamInvariant::WriteLength], write_more),
    ("a write takes one byte too few", &[StreamInvariant::WriteLength], write_less),
    ("a broken connection can be ended", &[StreamInvariant::WrongResult], shutdown_broken),
    ("a segment carries other bytes", &[StreamInvariant::Altered], |e| mutate_data(e, other_byte)),
    (
        "a segment's first byte departs twice",
        &[StreamInvariant::Altered, StreamInvariant::Overflow, StreamInvariant::SegmentSize],
        |e| mutate_data(e, first_twice),
    ),
    ("a segment carries nothing", &[StreamInvariant::SegmentSize], |e| mutate_data(e, |_| Some(Vec::new()))),
    ("a segment is numbered as the one before", &[StreamInvariant::Numbering], renumbered),
    ("a segment departs twice", &[StreamInvariant::Numbering], send_twice),
    (
        "bytes do not depart",
        &[StreamInvariant::MissingSegment, StreamInvariant::Numbering, StreamInvariant::SpuriousNotice],
        |e| omit_segment(e, |kind| matches!(kind, SegmentKind::Data(_))),
    ),
    ("an end does not depart", &[StreamInvariant::MissingSegment], |e| {
        omit_segment(e, |kind| *kind == SegmentKind::Fin)
    }),
    ("a reset does not depart", &[StreamInvariant::MissingSegment, StreamInvariant::Numbering], |e| {
        omit_segment(e, |kind| *kind == SegmentKind::Reset)
    }),
    ("a yes does not depart", &[StreamInvariant::MissingSegment], |e| {
        omit_segment(e, |kind| *kind == SegmentKind::SynAck)
    }),
    ("a reset departs instead of bytes", &[StreamInvariant::SpuriousSegment], |e| {
        send_instead(e, SegmentKind::Reset)
    }),
    ("an end departs instead of bytes", &[StreamInvariant::EarlyFin], |e| send_instead(e, SegmentKind::Fin)),
    ("bytes depart for which there is no room", &[StreamInvariant::Overflow], no_room_to_read),
    ("a segment is too large", &[StreamInvariant::SegmentSize], no_large_segments),
    ("a write takes what there is no room for", &[StreamInvariant::WriteLength], no_room_to_write),
    ("a reader is not told", &[StreamInvariant::LostWakeUp], |e| omit_notice(e, Notice::Readable)),
    ("a writer is not told", &[StreamInvariant::LostWakeUp], |e| omit_notice(e, Notice::Writable)),
    ("a caller is not told of a yes", &[StreamInvariant::MissingNotice], |e| omit_notice(e, Notice::Opened)),
    ("a caller is not told of a no", &[StreamInvariant::MissingNotice], |e| omit_notice(e, Notice::Refused)),
    ("an answerer is not told", &[StreamInvariant::MissingNotice], |e| omit_notice(e, Notice::Accepted)),
    ("nobody is told of a reset", &[StreamInvariant::MissingNotice], |e| omit_notice(e, Notice::Reset)),
    ("a reader is told twice", &[StreamInvariant::SpuriousNotice], |e| notify_twice(e, Notice::Readable)),
    ("a writer is told twice", &[StreamInvariant::SpuriousNotice], |e| notify_twice(e, Notice::Writable)),
    ("a reset is told twice", &[StreamInvariant::SpuriousNotice], |e| notify_twice(e, Notice::Reset)),
    ("a notice goes to somebody else", &[StreamInvariant::SpuriousNotice], misdirected),
    ("an open end is not counted", &[StreamInvariant::Miscounted], one_less_open),
    ("a byte is not counted", &[StreamInvariant::Miscounted], one_less_written),
];

/// The same, for breaches that another rule may name, or that change nothing in some places: what arrives
/// may have come before, an end may be the second, and a single byte may be as many as asked for.
const SUBTLE: &[(&str, &[StreamInvariant], LogMutation)] = &[
    ("a segment is too small", &[StreamInvariant::SegmentSize], |e| mutate_data(e, first_of_many)),
    ("nobody said that this was the end", &[StreamInvariant::EarlyFin], |e| {
        omit(e, |e| matches!(e, StreamLogEntry::Shutdown { .. }))
    }),
    ("an arrival has not happened", &[StreamInvariant::SpuriousNotice, StreamInvariant::ReadLength], |e| {
        omit(e, |e| matches!(e, StreamLogEntry::Receive { .. }))
    }),
];

/// Logs in which each mutation is tried, ...
const LOGS: u64 = 40;
/// ... and places in each.
const POSITIONS: usize = 6;

/// How often a mutation was tried, refused, and refused by the name that it deserves.
#[derive(Debug, Default)]
struct DetectionCounts {
    tried: usize,
    rejected: usize,
    matched: usize,
}

fn count(rules: &[StreamInvariant], mutation: LogMutation) -> DetectionCounts {
    let mut count = DetectionCounts::default();
    for log in (0..LOGS).map(random_log) {
        for mutant in mutants(&log, mutation) {
            let violations = check_log(&mutant);
            count.tried += 1;
            count.rejected += usize::from(!violations.is_empty());
            count.matched += usize::from(violations.iter().any(|violation| rules.contains(&violation.rule)));
        }
    }
    count
}

/// The log broken at one of the entries where it can be, and at others all over it.
fn mutants(log: &[StreamLogEntry], mutation: LogMutation) -> impl Iterator<Item = Vec<StreamLogEntry>> {
    let candidates: Vec<_> =
        log.iter().enumerate().filter_map(|(index, entry)| Some((index, mutation(entry)?))).collect();
    let stride = candidates.len().div_ceil(POSITIONS).max(1);
    candidates
        .into_iter()
        .step_by(stride)
        .map(|(index, replacement)| [&log[..index], &replacement, &log[index + 1..]].concat())
}

#[test]
fn valid_logs_have_no_violations() {
    (0..LOGS).for_each(|seed| assert_eq!(check_log(&random_log(seed)), [], "seed {seed}"));
}

#[test]
fn every_mutation_violates_the_expected_rule() {
    for (name, rules, mutation) in MUTATIONS {
        let count = count(rules, *mutation);
        assert!(count.tried >= 10 && count.matched == count.tried, "{name}: {count:?}");
    }
}

#[test]
fn subtle_mutations_violate_the_expected_rule_at_most_positions() {
    for (name, rules, mutation) in SUBTLE {
        let count = count(rules, *mutation);
        assert!(count.tried >= 10 && count.matched * 2 >= count.tried, "{name}: {count:?}");
    }
}

#[test]
fn a_run_that_stops_with_unread_bytes_is_rejected() {
    let (mut stopped, mut hanging) = (0, 0);
    for log in (0..LOGS).map(random_log).filter(|log| is_fault_free(log)) {
        let reads_bytes = |entry: &StreamLogEntry| {
            matches!(entry, StreamLogEntry::Read { result: Ok(ReadResult::Bytes(_)), .. })
        };
        let last_read = log.iter().rposition(reads_bytes).unwrap_or(0);
        let last = log.last().expect("a log ends with quiet");
        let settled = |index: &usize| matches!(log[*index], StreamLogEntry::Flushed { .. });
        for index in (0..last_read).filter(settled).step_by(10) {
            let violations = check_log(&[&log[..=index], std::slice::from_ref(last)].concat());
            assert!(
                violations.iter().any(|violation| violation.rule == StreamInvariant::MissingData),
                "{violations:?}"
            );
            stopped += 1;
            hanging +=
                usize::from(violations.iter().any(|violation| violation.rule == StreamInvariant::Hanging));
        }
    }
    assert!(stopped >= 100 && hanging * 2 >= stopped, "{stopped} runs, {hanging} with an end in the dark");
}

fn is_fault_free(log: &[StreamLogEntry]) -> bool {
    let is_fault = |entry: &StreamLogEntry| match entry {
        StreamLogEntry::Notify { notice, .. } => matches!(notice, Notice::Reset | Notice::Refused),
        StreamLogEntry::Reset { .. } | StreamLogEntry::Crash { .. } | StreamLogEntry::Timeout { .. } => true,
        _ => false,
    };
    !log.iter().any(is_fault)
}

// ---- bytes -----------------------------------------------------------------------------------------

fn other_byte(bytes: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = bytes.to_vec();
    *bytes.last_mut()? ^= 1;
    Some(bytes)
}

fn first_twice(bytes: &[u8]) -> Option<Vec<u8>> {
    let (first, _) = bytes.split_first()?;
    Some([&[*first], bytes].concat())
}

fn first_of_many(bytes: &[u8]) -> Option<Vec<u8>> {
    (bytes.len() > 1).then(|| bytes[..1].to_vec())
}

fn without_last(bytes: &[u8]) -> Option<Vec<u8>> {
    let (_, rest) = bytes.split_last()?;
    Some(rest.to_vec())
}

// ---- calls -----------------------------------------------------------------------------------------

fn read_instead(entry: &StreamLogEntry, change: fn(&[u8]) -> Option<Vec<u8>>) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Read { socket, limit, result: Ok(ReadResult::Bytes(bytes)) } = entry else {
        return None;
    };
    let result = Ok(ReadResult::Bytes(change(bytes)?));
    Some(vec![StreamLogEntry::Read { socket: *socket, limit: *limit, result }])
}

fn read_twice(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Read { result: Ok(ReadResult::Bytes(bytes)), .. } = entry else { return None };
    (!bytes.is_empty()).then(|| vec![entry.clone(), entry.clone()])
}

fn read_bytes_as(entry: &StreamLogEntry, replacement: ReadResult) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Read { socket, limit, result: Ok(ReadResult::Bytes(_)) } = entry else { return None };
    Some(vec![StreamLogEntry::Read { socket: *socket, limit: *limit, result: Ok(replacement) }])
}

fn read_as(
    entry: &StreamLogEntry,
    found: &ReadResult,
    replacement: ReadResult,
) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Read { socket, limit, result: Ok(result) } = entry else { return None };
    (result == found)
        .then(|| vec![StreamLogEntry::Read { socket: *socket, limit: *limit, result: Ok(replacement) }])
}

fn read_broken(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Read { socket, limit, result: Err(_) } = entry else { return None };
    Some(vec![StreamLogEntry::Read { socket: *socket, limit: *limit, result: Ok(ReadResult::End) }])
}

fn wrong_error(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Read { socket, limit, result: Err(StreamError::Reset) } = entry else { return None };
    Some(vec![StreamLogEntry::Read { socket: *socket, limit: *limit, result: Err(StreamError::Refused) }])
}

fn write_as(
    entry: &StreamLogEntry,
    change: fn(usize, usize) -> Option<usize>,
) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Write { socket, offered, accepted: Ok(accepted) } = entry else { return None };
    let accepted = Ok(change(*accepted, offered.len())?);
    Some(vec![StreamLogEntry::Write { socket: *socket, offered: offered.clone(), accepted }])
}

fn write_more(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    write_as(entry, |accepted, offered| (accepted < offered).then_some(accepted + 1))
}

fn write_less(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    write_as(entry, |accepted, _| accepted.checked_sub(1))
}

fn write_fails(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Write { socket, offered, accepted: Ok(_) } = entry else { return None };
    let accepted = Err(StreamError::Reset);
    Some(vec![StreamLogEntry::Write { socket: *socket, offered: offered.clone(), accepted }])
}

fn write_broken(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Write { socket, offered, accepted: Err(_) } = entry else { return None };
    Some(vec![StreamLogEntry::Write { socket: *socket, offered: offered.clone(), accepted: Ok(0) }])
}

fn shutdown_broken(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Shutdown { socket, result: Err(_) } = entry else { return None };
    Some(vec![StreamLogEntry::Shutdown { socket: *socket, result: Ok(()) }])
}

/// Other rules than those in force, just before an entry of more than one byte.
fn with_rules(entry: &StreamLogEntry, change: fn(&mut StreamRules)) -> Option<Vec<StreamLogEntry>> {
    let connection = match entry {
        StreamLogEntry::Send(Segment { connection, kind: SegmentKind::Data(bytes), .. })
            if bytes.len() > 1 =>
        {
            *connection
        }
        StreamLogEntry::Write { socket, accepted: Ok(2..), .. } => socket.connection,
        _ => return None,
    };
    let mut rules = StreamRules { chunk_max: usize::MAX, ..StreamRules::default() };
    change(&mut rules);
    Some(vec![StreamLogEntry::SetRules { connection, rules }, entry.clone()])
}

fn no_room_to_read(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    with_rules(entry, |rules| rules.receive_buffer = 1).filter(|_| matches!(entry, StreamLogEntry::Send(_)))
}

fn no_large_segments(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    with_rules(entry, |rules| rules.chunk_max = 1).filter(|_| matches!(entry, StreamLogEntry::Send(_)))
}

fn no_room_to_write(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    with_rules(entry, |rules| rules.send_buffer = 1).filter(|_| matches!(entry, StreamLogEntry::Write { .. }))
}

// ---- segments --------------------------------------------------------------------------------------

fn mutate_segment(
    entry: &StreamLogEntry,
    change: impl Fn(&mut Segment) -> bool,
) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Send(segment) = entry else { return None };
    let mut segment = segment.clone();
    change(&mut segment).then(|| vec![StreamLogEntry::Send(segment)])
}

fn mutate_data(entry: &StreamLogEntry, change: fn(&[u8]) -> Option<Vec<u8>>) -> Option<Vec<StreamLogEntry>> {
    mutate_segment(entry, |segment| {
        let SegmentKind::Data(bytes) = &segment.kind else { return false };
        let changed = change(bytes);
        let changes = changed.is_some();
        segment.kind = SegmentKind::Data(changed.unwrap_or_default());
        changes
    })
}

fn send_instead(entry: &StreamLogEntry, replacement: SegmentKind) -> Option<Vec<StreamLogEntry>> {
    mutate_segment(entry, |segment| {
        matches!(std::mem::replace(&mut segment.kind, replacement.clone()), SegmentKind::Data(_))
    })
}

fn renumbered(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    mutate_segment(entry, |segment| {
        segment.sequence = segment.sequence.wrapping_sub(1);
        true
    })
}

fn send_twice(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    matches!(entry, StreamLogEntry::Send(_)).then(|| vec![entry.clone(), entry.clone()])
}

/// The segment stays at home, and nothing else is changed.
fn omit_segment(entry: &StreamLogEntry, filter: fn(&SegmentKind) -> bool) -> Option<Vec<StreamLogEntry>> {
    omit(entry, |_| matches!(entry, StreamLogEntry::Send(segment) if filter(&segment.kind)))
}

fn omit(entry: &StreamLogEntry, filter: impl Fn(&StreamLogEntry) -> bool) -> Option<Vec<StreamLogEntry>> {
    filter(entry).then(Vec::new)
}

// ---- notices and counters --------------------------------------------------------------------------

fn omit_notice(entry: &StreamLogEntry, filter: Notice) -> Option<Vec<StreamLogEntry>> {
    omit(entry, |entry| matches!(entry, StreamLogEntry::Notify { notice, .. } if *notice == filter))
}

fn notify_twice(entry: &StreamLogEntry, filter: Notice) -> Option<Vec<StreamLogEntry>> {
    omit_notice(entry, filter).map(|_| vec![entry.clone(), entry.clone()])
}

fn misdirected(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Notify { process, socket, notice } = *entry else { return None };
    Some(vec![StreamLogEntry::Notify { process: trace::ProcessId(process.0 ^ 1), socket, notice }])
}

fn one_less_open(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Flushed { open } = entry else { return None };
    let mut open = open.clone();
    let counted = open.iter_mut().find(|counted| **counted > 0)?;
    *counted -= 1;
    Some(vec![StreamLogEntry::Flushed { open }])
}

fn one_less_written(entry: &StreamLogEntry) -> Option<Vec<StreamLogEntry>> {
    let StreamLogEntry::Finished { flows } = entry else { return None };
    let mut flows = flows.clone();
    let flow = flows.iter_mut().flatten().find(|flow| flow.written > 0)?;
    flow.written -= 1;
    Some(vec![StreamLogEntry::Finished { flows }])
}
