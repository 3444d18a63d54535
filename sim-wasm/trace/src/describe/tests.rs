//! The sentence for every kind of event.

use super::*;
use crate::{
    ConnectionId, DiskFault, DiskOp, FaultId, FaultKind, ProcessInfo, ProcessKind, StreamEvent, Time,
};
use std::sync::Arc;

const N1: ProcessId = ProcessId(0);
const N2: ProcessId = ProcessId(1);
const C1: ProcessId = ProcessId(2);

fn body(text: &str) -> Arc<Payload> {
    Arc::new(Payload::Body(Value::from_json(text).unwrap()))
}

fn describe_all(kinds: Vec<EventKind>) -> Vec<String> {
    let process = |name: &str, kind| ProcessInfo { name: name.to_owned(), kind };
    let kinds_of = [("n1", ProcessKind::Node), ("n2", ProcessKind::Node), ("c1", ProcessKind::Client)];
    let trace = Trace {
        processes: kinds_of.into_iter().map(|(name, kind)| process(name, kind)).collect(),
        events: kinds.into_iter().map(|kind| Event { at: Time::ZERO, cause: None, kind }).collect(),
    };
    (0..).take(trace.events.len()).map(|event| describe(&trace, EventId(event))).collect()
}

#[test]
fn a_message_is_told_from_its_sending_to_its_end() {
    let message = MessageId(0);
    let payload = body(r#"{"type": "echo", "echo": 5}"#);
    let words = describe_all(vec![
        EventKind::Send { message, from: N1, to: N2, payload },
        EventKind::Copy { message, copy: 1 },
        EventKind::Deliver { message, copy: 0, altered: None },
        EventKind::Deliver { message, copy: 1, altered: Some(Arc::new(Payload::Text("{\"ty".to_owned()))) },
        EventKind::Drop { message, copy: 0, why: DropReason::Loss },
        EventKind::Drop { message, copy: 0, why: DropReason::ReceiverDown },
    ]);
    let wanted = [
        r#"n1 → n2: echo {"echo": 5}"#,
        r#"duplicated by the network (copy 1): n1 → n2: echo {"echo": 5}"#,
        r#"delivered: n1 → n2: echo {"echo": 5}"#,
        r#"delivered, but corrupted: n1 → n2: "{\"ty""#,
        r#"lost: n1 → n2: echo {"echo": 5}"#,
        r#"not delivered because n2 is not running: n1 → n2: echo {"echo": 5}"#,
    ];
    assert_eq!(words, wanted);
}

#[test]
fn operations_and_faults_are_told_with_what_they_belong_to() {
    let (op, fault) = (OpId(0), FaultId(0));
    let links = vec![(N1, N2), (N1, C1), (N2, N1)];
    let words = describe_all(vec![
        EventKind::Invoke { op, client: C1, node: N2, body: body(r#"{"type": "read"}"#) },
        EventKind::FaultStart { fault, kind: FaultKind::Cut { links } },
        EventKind::Return { op, outcome: OpOutcome::Unknown { code: 0 } },
        EventKind::FaultEnd { fault },
    ]);
    let wanted = [
        "request from c1 to n2: read",
        "fault starts: network partition n1 | n2, n1 ⇸ c1",
        "c1 got no response from n2 and stopped waiting",
        "fault ends: network partition n1 | n2, n1 ⇸ c1",
    ];
    assert_eq!(words, wanted);
}

#[test]
fn what_has_no_counterpart_is_told_all_the_same_and_long_texts_are_cut() {
    let text = "x".repeat(1_000);
    let words = describe_all(vec![
        EventKind::Deliver { message: MessageId(7), copy: 0, altered: None },
        EventKind::Return { op: OpId(7), outcome: OpOutcome::Unknown { code: 13 } },
        EventKind::FaultEnd { fault: FaultId(7) },
        EventKind::Log { process: N1, text },
    ]);
    let unknown = "error response from a node to a client, code 13 (crash): a node may or may not have carried out the request";
    assert_eq!(words[..2], ["delivered: message 7", unknown]);
    assert_eq!((words[2].as_str(), words[3].chars().count()), ("fault ends: unknown fault", LETTERS_MAX + 1));
}

#[test]
fn an_error_code_comes_with_its_meaning() {
    let refused = |code| {
        let error = body(r#"{"type": "error", "text": "busy"}"#);
        one(EventKind::Return { op: OpId(7), outcome: OpOutcome::Refused { code, body: error } })
    };
    let wanted = "error response from a node to a client, code 11 (temporarily unavailable): ";
    assert!(refused(11).starts_with(wanted), "{}", refused(11));
    assert!(refused(1234).contains(", code 1234: "), "{}", refused(1234));
}

/// What one event of `n1` is told as.
fn one(kind: EventKind) -> String {
    describe_all(vec![kind]).remove(0)
}

#[test]
fn a_copy_that_never_arrives_is_told_with_what_kept_it() {
    let message = MessageId(0);
    let drop = |why| {
        let sent = EventKind::Send { message, from: N1, to: N2, payload: body(r#"{"type": "echo"}"#) };
        describe_all(vec![sent, EventKind::Drop { message, copy: 0, why }]).remove(1)
    };
    assert_eq!(drop(DropReason::Overflow), "discarded because the link's queue was full: n1 → n2: echo");
    assert_eq!(drop(DropReason::Intercepted), "intercepted on the way, not delivered: n1 → n2: echo");
}

#[test]
fn a_process_that_goes_of_itself_is_not_one_that_was_killed() {
    assert_eq!(one(EventKind::Exit { process: N1 }), "n1 exits by itself and loses its memory");
    assert_eq!(one(EventKind::Leave { process: N1 }), "n1 leaves the cluster and won't return");
}

#[test]
fn what_a_process_does_to_its_disk_names_the_file() {
    let deed = |op, bytes| one(EventKind::Disk { process: N1, op, file: "log".to_owned(), bytes });
    let words = DiskOp::ALL.map(|op| deed(op, 5));
    let wanted = [
        "n1 appends 5 bytes to log",
        "n1 writes 5 bytes to log",
        "n1 reads 5 bytes from log",
        "n1 truncates log to 5 bytes",
        "n1 renames log",
        "n1 deletes log",
        "n1 starts to sync log",
    ];
    assert_eq!(words, wanted);
    assert_eq!(deed(DiskOp::Append, 1), "n1 appends 1 byte to log");
}

#[test]
fn the_end_of_a_sync_says_what_it_was_for() {
    let synced = |ok| one(EventKind::Synced { process: N1, file: "log".to_owned(), ok });
    assert_eq!(synced(true), "n1 synced log: its content now survives a crash");
    assert_eq!(synced(false), "n1 could not sync log: a crash may lose its latest changes");
}

/// What happens to connection 4, which `n1` asks `n2` for first.
fn connection(what: Vec<StreamEvent>) -> Vec<String> {
    let connect = StreamEvent::Connect { from: N1, to: N2 };
    let events = std::iter::once(connect).chain(what);
    describe_all(events.map(|what| EventKind::Stream { connection: ConnectionId(4), what }).collect())
}

#[test]
fn a_connection_is_told_from_asking_to_its_end() {
    let data = b"GET /\r\n".to_vec();
    let words = connection(vec![
        StreamEvent::Accept,
        StreamEvent::Heard { by: N2 },
        StreamEvent::Arrive { to: N2, data },
        StreamEvent::End { to: N2 },
        StreamEvent::Reset { to: N1 },
    ]);
    let wanted = [
        "n1 tries to connect to n2 (connection 4)",
        "n2 accepts connection 4 from n1",
        "n2 handles what it received on connection 4",
        r#"n2 receives 7 bytes on connection 4: "GET /\r\n""#,
        "n2 receives the end of connection 4: no more data will come",
        "n1 loses connection 4: it was reset, or the other side does not respond",
    ];
    assert_eq!(words, wanted);
    assert_eq!(connection(vec![StreamEvent::Refuse])[1], "n2 refuses connection 4 from n1");
}

#[test]
fn an_answer_without_its_question_is_told_all_the_same() {
    let event = |what| one(EventKind::Stream { connection: ConnectionId(9), what });
    assert_eq!(event(StreamEvent::Accept), "connection 9 is accepted");
    assert_eq!(event(StreamEvent::Refuse), "connection 9 is refused");
}

#[test]
fn bytes_are_text_when_they_are_one_and_numbers_when_not() {
    let arrive = |data: &[u8]| {
        let what = StreamEvent::Arrive { to: N2, data: data.to_vec() };
        one(EventKind::Stream { connection: ConnectionId(0), what })
    };
    assert_eq!(arrive(&[0xff]), "n2 receives 1 byte on connection 0: ff");
    assert_eq!(arrive(&[0x16, 3, 1, 0, b'a']), "n2 receives 5 bytes on connection 0: 16 03 01 00 61");
    assert_eq!(arrive("größe".as_bytes()), r#"n2 receives 7 bytes on connection 0: "größe""#);
    let long = arrive(&[0; 40]);
    assert_eq!(long.matches("00").count(), 16);
    assert!(long.ends_with("00 …"), "{long}");
    assert!(arrive(&[b'x'; 1_000]).ends_with("x\"…"));
}

/// A fault from its beginning to its end.
fn fault(kind: FaultKind) -> [String; 2] {
    let fault = FaultId(0);
    let words = describe_all(vec![EventKind::FaultStart { fault, kind }, EventKind::FaultEnd { fault }]);
    words.try_into().expect("two events make two sentences")
}

#[test]
fn faults_of_the_network_say_what_becomes_of_messages() {
    let begins = |kind| fault(kind)[0].clone();
    let words = [
        begins(FaultKind::Falsification { chance: 1, of: 3 }),
        begins(FaultKind::Reordering { chance: 1, of: 3, by: Time::from_ms(50) }),
        begins(FaultKind::Unauthenticated),
        begins(FaultKind::Tap { from: N1, to: N2, by: C1 }),
        begins(FaultKind::Interception { from: N1, to: N2, by: C1 }),
    ];
    let wanted = [
        "fault starts: undetected message corruption (1 in 3 messages)",
        "fault starts: message reordering (1 in 3 messages delayed by up to 50 ms)",
        "fault starts: senders are not verified (a Byzantine process can pretend to be another one)",
        "fault starts: eavesdropping by c1 on n1 → n2",
        "fault starts: man in the middle (c1 intercepts n1 → n2)",
    ];
    assert_eq!(words, wanted);
}

#[test]
fn faults_of_a_machine_last_until_they_end() {
    let last = [
        (FaultKind::Slow { process: N1, percent: 20 }, "slow CPU on n1 (20% speed)"),
        (
            FaultKind::ClockDrift { process: N1, ppm: 200 },
            "clock drift on n1 (200 parts per million too fast)",
        ),
        (
            FaultKind::ClockDrift { process: N1, ppm: -200 },
            "clock drift on n1 (200 parts per million too slow)",
        ),
        (FaultKind::Disk { process: N1, what: DiskFault::Full }, "full disk on n1"),
        (
            FaultKind::Disk { process: N1, what: DiskFault::Unreadable { file: "log".to_owned() } },
            "read errors for log on n1",
        ),
        (FaultKind::Byzantine { process: N1 }, "Byzantine process n1 (it may send false messages)"),
    ];
    for (kind, expected) in last {
        assert_eq!(fault(kind), [format!("fault starts: {expected}"), format!("fault ends: {expected}")]);
    }
}

#[test]
fn what_is_done_in_an_instant_does_not_sound_as_if_its_end_took_it_back() {
    let file = || "log".to_owned();
    let disk = |what| FaultKind::Disk { process: N1, what };
    let (by, over) = (1_500, Time::from_ms(20));
    let done = [
        (FaultKind::ClockJump { process: N1, by }, "the clock of n1 jumps 1.5 ms ahead"),
        (FaultKind::ClockJump { process: N1, by: -by }, "the clock of n1 jumps 1.5 ms back"),
        (
            FaultKind::ClockSmear { process: N1, by, over },
            "the clock of n1 moves 1.5 ms ahead gradually, over 20 ms",
        ),
        (disk(DiskFault::Rot { file: file(), at: 7 }), "one bit flips in log on n1, at byte 7"),
        (disk(DiskFault::SyncFails { file: file() }), "the next sync of log on n1 will fail"),
        (disk(DiskFault::Misdirected), "the next disk write on n1 will go to the wrong place"),
        (disk(DiskFault::Erased), "the disk of n1 is erased"),
    ];
    for (kind, expected) in done {
        assert_eq!(fault(kind), [format!("fault: {expected}"), format!("fault applied: {expected}")]);
    }
}
