//! Tests how connections close: half-closes, resets, normal and silent crashes, and timeouts.

use crate::stream::fixtures::{
    CLIENT, LISTENING, SERVER, SMALL, bytes, connected, deliver_all, read_all, take_notices,
    take_segment_kinds, take_segments,
};
use engine::{Notice, ReadResult, ReceiverState, Segment, SegmentKind, Side, Socket, StreamError, Streams};

fn take_only_segment(streams: &mut Streams) -> Segment {
    let [segment] = take_segments(streams).try_into().expect("one segment");
    segment
}

// ---- half-close ------------------------------------------------------------------------------------

#[test]
fn a_fin_follows_all_data_and_leaves_the_other_direction_open() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"abcdef").unwrap();
    streams.shutdown(client).unwrap();
    assert_eq!(streams.write(client, b"g"), Err(StreamError::ShutDown));
    assert_eq!((streams.shutdown(client), streams.free_space(client)), (Ok(()), 0));
    let [one, two, fin] = take_segments(&mut streams).try_into().expect("two data segments and a FIN");
    assert_eq!((one.sequence, two.sequence, fin.sequence, &fin.kind), (1, 2, 3, &SegmentKind::Fin));
    [one, two, fin].into_iter().for_each(|segment| streams.receive(segment, LISTENING));
    assert_eq!(read_all(&mut streams, server), "abcdef");
    assert_eq!(streams.read(server, 9), Ok(ReadResult::End));
    streams.write(server, b"and back").unwrap();
    deliver_all(&mut streams);
    assert_eq!(read_all(&mut streams, client), "and back");
    assert_eq!(streams.read(client, 9), Ok(ReadResult::WouldBlock));
    assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (1, 1));
}

#[test]
fn a_fin_waits_for_data_that_exceeds_the_window() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, &[1; 10]).unwrap();
    deliver_all(&mut streams);
    streams.write(client, &[2; 3]).unwrap();
    streams.shutdown(client).unwrap();
    assert_eq!(take_segments(&mut streams), []);
    streams.read(server, 10).unwrap();
    assert_eq!(take_segment_kinds(&mut streams), [SegmentKind::Data(vec![2; 3]), SegmentKind::Fin]);
}

#[test]
fn a_connection_closes_after_both_fins_when_everything_is_read() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(server, b"bye").unwrap();
    streams.shutdown(client).unwrap();
    streams.shutdown(server).unwrap();
    deliver_all(&mut streams);
    assert_eq!(
        (streams.open_count(CLIENT), streams.open_count(SERVER)),
        (1, 0),
        "the client has three bytes to read"
    );
    assert_eq!(read_all(&mut streams, client), "bye");
    assert_eq!((streams.open_count(CLIENT), streams.is_open(client)), (0, false));
    for socket in [client, server] {
        assert_eq!(streams.read(socket, 9), Ok(ReadResult::End));
        assert_eq!(streams.read(socket, 9), Ok(ReadResult::End), "the end is reported again");
        assert_eq!(streams.write(socket, b"x"), Err(StreamError::ShutDown));
        assert_eq!(
            (streams.shutdown(socket), streams.reset(socket), streams.free_space(socket)),
            (Ok(()), Ok(()), 0)
        );
    }
    assert_eq!((streams.owner(client), streams.owner(server)), (Some(CLIENT), Some(SERVER)));
    assert_eq!(take_segments(&mut streams), []);
    assert_eq!(streams.flow(client.connection, Side::Responder).map(|flow| flow.read), Some(3));
}

#[test]
fn an_endpoint_stays_open_while_its_fin_is_in_flight() {
    let (mut streams, client, server) = connected(SMALL);
    streams.shutdown(server).unwrap();
    deliver_all(&mut streams);
    assert_eq!(streams.read(client, 9), Ok(ReadResult::End));
    streams.shutdown(client).unwrap();
    let fin = take_only_segment(&mut streams);
    assert_eq!(streams.open_count(CLIENT), 1);
    streams.receive(fin, LISTENING);
    assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (0, 0));
}

// ---- reset -----------------------------------------------------------------------------------------

#[test]
fn a_reset_discards_unread_bytes_at_both_endpoints() {
    let (mut streams, client, server) = connected(SMALL);
    for socket in [client, server] {
        streams.write(socket, b"lost").unwrap();
    }
    deliver_all(&mut streams);
    streams.write(client, b"never sent").unwrap();
    take_notices(&mut streams);
    streams.reset(client).unwrap();
    let reset = take_only_segment(&mut streams);
    assert_eq!((reset.sequence, &reset.kind), (2, &SegmentKind::Reset));
    assert_eq!(streams.read(client, 9), Err(StreamError::Reset));
    assert_eq!(streams.read(server, 1), Ok(ReadResult::Bytes(bytes("l"))), "the reset is in flight");
    streams.receive(reset, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Reset)]);
    assert_eq!(streams.read(server, 9), Err(StreamError::Reset));
    assert_eq!(streams.write(server, b"x"), Err(StreamError::Reset));
    assert_eq!(streams.shutdown(server), Err(StreamError::Reset));
    assert_eq!((streams.reset(server), take_segments(&mut streams)), (Ok(()), vec![]));
    assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (0, 0));
}

#[test]
fn a_reset_applies_immediately_and_discards_overtaken_data() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"slow").unwrap();
    let slow = take_only_segment(&mut streams);
    streams.reset(client).unwrap();
    let reset = take_only_segment(&mut streams);
    streams.receive(reset, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Reset)]);
    streams.receive(slow, LISTENING);
    assert_eq!(streams.read(server, 9), Err(StreamError::Reset));
    assert_eq!(
        (take_notices(&mut streams), take_segments(&mut streams)),
        (vec![], vec![]),
        "the client is closed too"
    );
}

#[test]
fn a_reset_before_the_syn_is_sent_sends_nothing() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    streams.reset(client).unwrap();
    assert_eq!((take_segments(&mut streams), streams.open_count(CLIENT)), (vec![], 0));
    assert_eq!(streams.read(client, 9), Err(StreamError::Reset));
}

#[test]
fn a_syn_overtaken_by_its_reset_is_accepted_and_then_reset() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_only_segment(&mut streams);
    streams.reset(client).unwrap();
    let reset = take_only_segment(&mut streams);
    streams.receive(reset, LISTENING);
    streams.receive(syn, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Accepted)]);
    let syn_ack = take_only_segment(&mut streams);
    streams.receive(syn_ack, LISTENING);
    let reset = take_only_segment(&mut streams);
    assert_eq!((&reset.kind, reset.from, reset.sequence), (&SegmentKind::Reset, Side::Initiator, 2));
    streams.receive(reset, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Reset)]);
    assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (0, 0));
}

#[test]
fn a_reset_before_the_syn_ack_is_sent_refuses_the_connection() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_only_segment(&mut streams);
    streams.receive(syn, LISTENING);
    streams.reset(client.other()).unwrap();
    let reset = take_only_segment(&mut streams);
    assert_eq!((&reset.kind, reset.sequence), (&SegmentKind::Reset, 0));
    streams.receive(reset, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Accepted), (CLIENT, Notice::Refused)]);
}

// ---- crashes -------------------------------------------------------------------------------

#[test]
fn a_crash_resets_the_connections_of_the_process() {
    let (mut streams, client, server) = connected(SMALL);
    let other = streams.connect(SERVER, CLIENT, SMALL);
    deliver_all(&mut streams);
    take_notices(&mut streams);
    streams.on_crash(SERVER, false);
    assert_eq!((streams.open_count(SERVER), streams.open_count(CLIENT)), (0, 2));
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Reset), (CLIENT, Notice::Reset)]);
    assert_eq!(streams.open_count(CLIENT), 0);
    for socket in [server, other] {
        assert_eq!((streams.owner(socket), streams.read(socket, 9)), (None, Err(StreamError::Unknown)));
    }
    assert_eq!(streams.read(client, 9), Err(StreamError::Reset));
}

#[test]
fn a_silent_crash_is_detected_only_by_sending() {
    for receiver in [ReceiverState::Down, LISTENING] {
        let (mut streams, client, server) = connected(SMALL);
        streams.on_crash(SERVER, true);
        assert_eq!((take_segments(&mut streams), take_notices(&mut streams)), (vec![], vec![]));
        assert_eq!(streams.read(client, 9), Ok(ReadResult::WouldBlock), "half-open");
        streams.write(client, b"hello?").unwrap();
        let [first, second] = take_segments(&mut streams).try_into().expect("four bytes and two");
        streams.receive(first, receiver);
        let reset = take_only_segment(&mut streams);
        assert_eq!(
            (&reset.kind, reset.from, streams.owner(server)),
            (&SegmentKind::Reset, Side::Responder, None)
        );
        streams.receive(reset, LISTENING);
        assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Reset)]);
        streams.receive(second, receiver);
        assert_eq!(take_segments(&mut streams), [], "a closed endpoint needs no second reset");
    }
}

/// The client has filled the server's receive buffer and has ten more bytes to send.
fn blocked_writer() -> (Streams, Socket, Socket) {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, &[1; 10]).unwrap();
    deliver_all(&mut streams);
    streams.write(client, &[2; 10]).unwrap();
    assert_eq!(take_segments(&mut streams), []);
    (streams, client, server)
}

#[test]
fn a_blocked_writer_probes_a_reader_that_crashed_silently() {
    let (mut streams, client, _) = blocked_writer();
    streams.on_crash(SERVER, true);
    let probe = take_only_segment(&mut streams);
    assert_eq!(probe.kind, SegmentKind::Data(vec![2]));
    streams.receive(probe, ReceiverState::Down);
    deliver_all(&mut streams);
    assert_eq!(streams.read(client, 9), Err(StreamError::Reset));
}

#[test]
fn a_blocked_writer_probes_a_reader_whose_reset_was_lost() {
    let (mut streams, client, server) = blocked_writer();
    streams.reset(server).unwrap();
    let reset = take_only_segment(&mut streams);
    streams.time_out(&reset);
    let probe = take_only_segment(&mut streams);
    assert_eq!((probe.from, &probe.kind), (Side::Initiator, &SegmentKind::Data(vec![2])));
    streams.receive(probe, LISTENING);
    deliver_all(&mut streams);
    assert_eq!(streams.read(client, 9), Err(StreamError::Reset));
}

#[test]
fn a_crashed_process_gets_no_notices() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"x").unwrap();
    deliver_all(&mut streams);
    streams.on_crash(SERVER, true);
    assert_eq!(streams.next_notice(), None);
    assert_eq!(streams.read(server, 9), Err(StreamError::Unknown));
}

#[test]
fn a_new_incarnation_accepts_a_syn_sent_before_the_crash() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_only_segment(&mut streams);
    streams.on_crash(SERVER, false);
    streams.receive(syn, LISTENING);
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Accepted), (CLIENT, Notice::Opened)]);
    assert!(streams.is_open(client));
}

#[test]
fn a_new_incarnation_ignores_a_duplicate_of_a_rejected_syn() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_only_segment(&mut streams);
    streams.receive(syn.clone(), ReceiverState::Down);
    let reset = take_only_segment(&mut streams);
    streams.receive(syn, LISTENING);
    assert_eq!((take_segments(&mut streams), take_notices(&mut streams)), (vec![], vec![]));
    streams.receive(reset, LISTENING);
    assert_eq!(
        (take_notices(&mut streams), streams.is_open(client)),
        (vec![(CLIENT, Notice::Refused)], false)
    );
}

#[test]
fn a_closed_endpoint_retransmits_only_resets_and_refusals() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"abc").unwrap();
    streams.write(server, b"abc").unwrap();
    let [from_client, from_server] = take_segments(&mut streams).try_into().expect("two segments");
    streams.reset(client).unwrap();
    let reset = take_only_segment(&mut streams);
    assert!(!streams.should_retransmit(&from_client));
    assert!(streams.should_retransmit(&from_server) && streams.should_retransmit(&reset));
}

// ---- timeouts ------------------------------------------------------------------------------

#[test]
fn a_timeout_notifies_the_sender_and_leaves_the_peer_half_open() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"x").unwrap();
    let lost = take_only_segment(&mut streams);
    streams.time_out(&lost);
    assert_eq!(
        (take_notices(&mut streams), take_segments(&mut streams)),
        (vec![(CLIENT, Notice::Reset)], vec![])
    );
    assert_eq!(streams.write(client, b"x"), Err(StreamError::Reset));
    assert_eq!((streams.read(server, 9), streams.open_count(SERVER)), (Ok(ReadResult::WouldBlock), 1));
    streams.write(server, b"hello?").unwrap();
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Reset)]);
}

#[test]
fn a_syn_timeout_resets_the_initiator() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_only_segment(&mut streams);
    streams.time_out(&syn);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Reset)]);
    streams.receive(syn, LISTENING);
    assert_eq!(
        (take_notices(&mut streams), take_segments(&mut streams)),
        (vec![], vec![]),
        "a late SYN is ignored"
    );
    assert_eq!(streams.read(client, 9), Err(StreamError::Reset));
}

#[test]
fn a_timeout_of_the_handshake_response_resets_the_initiator() {
    for accepts in [true, false] {
        let mut streams = Streams::default();
        streams.connect(CLIENT, SERVER, SMALL);
        let syn = take_only_segment(&mut streams);
        streams.receive(syn, ReceiverState::Up { accepts });
        let response = take_only_segment(&mut streams);
        take_notices(&mut streams);
        streams.time_out(&response);
        let expected = [(SERVER, Notice::Reset), (CLIENT, Notice::Reset)];
        assert_eq!(take_notices(&mut streams), expected[usize::from(!accepts)..]);
        assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (0, 0));
    }
}

/// The server resets the connection, but the reset times out.
fn lost_reset(writes: bool) -> (Streams, Socket) {
    let (mut streams, client, server) = connected(SMALL);
    streams.reset(server).unwrap();
    let reset = take_only_segment(&mut streams);
    if writes {
        streams.write(client, b"x").unwrap();
        let data = take_only_segment(&mut streams);
        streams.receive(data, LISTENING);
        let second_reset = take_only_segment(&mut streams);
        streams.time_out(&second_reset);
    }
    streams.time_out(&reset);
    (streams, client)
}

#[test]
fn a_reset_timeout_aborts_the_peer_only_if_it_has_unacknowledged_data() {
    let (mut streams, client) = lost_reset(false);
    assert_eq!((take_notices(&mut streams), streams.is_open(client)), (vec![], true), "half-open");
    let (mut streams, client) = lost_reset(true);
    assert_eq!((take_notices(&mut streams), streams.is_open(client)), (vec![(CLIENT, Notice::Reset)], false));
}
