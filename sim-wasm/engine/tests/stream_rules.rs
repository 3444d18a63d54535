//! Tests the stream transport: handshake, data transfer, backpressure and notices. `stream_close.rs` tests
//! how connections close.

use crate::stream::fixtures::{
    CLIENT, LISTENING, SERVER, SMALL, bytes, connected, deliver_all, read_all, take_notices,
    take_segment_kinds, take_segments,
};
use engine::{
    Notice, ReadResult, ReceiverState, Segment, SegmentKind, Side, Socket, StreamError, StreamRules, Streams,
};
use trace::ConnectionId;

// ---- connecting ------------------------------------------------------------------------------------

#[test]
fn the_handshake_opens_both_endpoints() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    assert_eq!(client, Socket { connection: ConnectionId(0), side: Side::Initiator });
    assert_eq!(
        (streams.open_count(CLIENT), streams.open_count(SERVER), streams.owner(client.other())),
        (1, 0, None)
    );
    let syn = take_segments(&mut streams).remove(0);
    let expected =
        Segment { connection: ConnectionId(0), from: Side::Initiator, sequence: 0, kind: SegmentKind::Syn };
    assert_eq!(((streams.sender(&syn), streams.receiver(&syn)), &syn), ((CLIENT, SERVER), &expected));
    streams.receive(syn, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Accepted)]);
    assert_eq!((streams.owner(client.other()), streams.peer(client.other())), (Some(SERVER), Some(CLIENT)));
    let syn_ack = take_segments(&mut streams).remove(0);
    assert_eq!(
        (syn_ack.sequence, &syn_ack.kind, (streams.sender(&syn_ack), streams.receiver(&syn_ack))),
        (0, &SegmentKind::SynAck, (SERVER, CLIENT))
    );
    streams.receive(syn_ack, LISTENING);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Opened)]);
    assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (1, 1));
}

#[test]
fn a_process_that_does_not_accept_connections_refuses_them() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_segments(&mut streams).remove(0);
    streams.receive(syn, ReceiverState::Up { accepts: false });
    let refused = take_segments(&mut streams).remove(0);
    assert_eq!(refused.kind, SegmentKind::Refused);
    streams.receive(refused, LISTENING);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Refused)]);
    assert_eq!(streams.read(client, 1), Err(StreamError::Refused));
    assert_eq!(streams.write(client, b"x"), Err(StreamError::Refused));
    assert_eq!(streams.shutdown(client), Err(StreamError::Refused));
    assert_eq!(streams.read(client.other(), 1), Err(StreamError::Unknown));
    assert_eq!((streams.open_count(CLIENT), streams.open_count(SERVER)), (0, 0));
}

#[test]
fn a_reset_during_the_handshake_counts_as_a_refusal() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_segments(&mut streams).remove(0);
    streams.receive(syn, ReceiverState::Down);
    let reset = take_segments(&mut streams).remove(0);
    assert_eq!(reset.kind, SegmentKind::Reset);
    streams.receive(reset, LISTENING);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Refused)]);
    assert_eq!(streams.read(client, 1), Err(StreamError::Refused));
}

#[test]
fn bytes_written_during_the_handshake_are_sent_after_it() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    assert_eq!(streams.write(client, b"hello"), Ok(5));
    assert_eq!(streams.read(client, 9), Ok(ReadResult::WouldBlock));
    assert_eq!(take_segment_kinds(&mut streams), [SegmentKind::Syn]);
    let syn =
        Segment { connection: client.connection, from: Side::Initiator, sequence: 0, kind: SegmentKind::Syn };
    streams.receive(syn, LISTENING);
    let syn_ack = take_segments(&mut streams).remove(0);
    streams.receive(syn_ack, LISTENING);
    assert_eq!(
        take_segment_kinds(&mut streams),
        [SegmentKind::Data(bytes("hell")), SegmentKind::Data(bytes("o"))]
    );
}

#[test]
fn the_responder_may_write_first_but_its_data_follows_the_syn_ack() {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, SMALL);
    let syn = take_segments(&mut streams).remove(0);
    streams.receive(syn, LISTENING);
    streams.write(client.other(), b"hi").unwrap();
    let [syn_ack, hi] = take_segments(&mut streams).try_into().expect("two segments");
    take_notices(&mut streams);
    streams.receive(hi, LISTENING);
    assert_eq!(take_notices(&mut streams), []);
    assert_eq!(streams.read(client, 9), Ok(ReadResult::WouldBlock));
    streams.receive(syn_ack, LISTENING);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Opened), (CLIENT, Notice::Readable)]);
    assert_eq!(streams.read(client, 9), Ok(ReadResult::Bytes(bytes("hi"))));
}

#[test]
fn a_process_connects_to_itself() {
    let mut streams = Streams::default();
    let one = streams.connect(CLIENT, CLIENT, SMALL);
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Accepted), (CLIENT, Notice::Opened)]);
    assert_eq!(streams.open_count(CLIENT), 2);
    streams.write(one, b"to").unwrap();
    streams.write(one.other(), b"fro").unwrap();
    deliver_all(&mut streams);
    assert_eq!(
        (read_all(&mut streams, one), read_all(&mut streams, one.other())),
        ("fro".into(), "to".into())
    );
    streams.on_crash(CLIENT, false);
    assert_eq!(take_segment_kinds(&mut streams), [SegmentKind::Reset, SegmentKind::Reset]);
    assert_eq!((streams.open_count(CLIENT), streams.owner(one), streams.owner(one.other())), (0, None, None));
}

#[test]
fn calls_on_an_unknown_socket_fail() {
    let mut streams = Streams::default();
    let socket = Socket { connection: ConnectionId(3), side: Side::Initiator };
    assert_eq!(streams.read(socket, 1), Err(StreamError::Unknown));
    assert_eq!(streams.write(socket, b"x"), Err(StreamError::Unknown));
    assert_eq!(streams.shutdown(socket), Err(StreamError::Unknown));
    assert_eq!(streams.reset(socket), Err(StreamError::Unknown));
    assert_eq!((streams.free_space(socket), streams.owner(socket), streams.peer(socket)), (0, None, None));
    assert_eq!(streams.flow(ConnectionId(3), Side::Initiator), None);
}

// ---- bytes -----------------------------------------------------------------------------------------

#[test]
fn bytes_keep_their_order_but_not_write_boundaries() {
    let (mut streams, client, server) = connected(SMALL);
    for word in ["ab", "cde", "f"] {
        streams.write(client, word.as_bytes()).unwrap();
    }
    let [first, second] = take_segments(&mut streams).try_into().expect("six bytes need two segments");
    assert_eq!(
        (&first.kind, &second.kind),
        (&SegmentKind::Data(bytes("abcd")), &SegmentKind::Data(bytes("ef")))
    );
    [first, second].into_iter().for_each(|segment| streams.receive(segment, LISTENING));
    assert_eq!(streams.read(server, 5), Ok(ReadResult::Bytes(bytes("abcde"))));
    assert_eq!(streams.read(server, 5), Ok(ReadResult::Bytes(bytes("f"))));
    assert_eq!(streams.read(server, 5), Ok(ReadResult::WouldBlock));
}

#[test]
fn each_segment_size_is_drawn_with_its_own_key() {
    let rules = StreamRules { chunk_min: 3, chunk_max: 6, ..StreamRules::default() };
    let (mut streams, client, _) = connected(rules);
    streams.write(client, &[7; 14]).unwrap();
    let mut draws = Vec::new();
    let mut sizes = Vec::new();
    let mut choose = |connection, side, sequence, options| {
        draws.push((connection, side, sequence, options));
        1
    };
    while let Some(Segment { kind: SegmentKind::Data(bytes), .. }) = streams.next_segment(&mut choose) {
        sizes.push(bytes.len());
    }
    // Choice 1 among the sizes 3 to 6 is 4. The last two bytes need no choice.
    assert_eq!(sizes, [4, 4, 4, 2]);
    let key = |sequence| (client.connection, Side::Initiator, sequence, 4);
    assert_eq!(draws, [key(1), key(2), key(3)]);
}

#[test]
fn an_out_of_range_choice_selects_the_largest_size() {
    let rules = StreamRules { chunk_min: 3, chunk_max: 6, ..StreamRules::default() };
    let (mut streams, client, _) = connected(rules);
    streams.write(client, &[7; 9]).unwrap();
    let segment = streams.next_segment(&mut |_, _, _, _| u64::MAX).expect("bytes are buffered");
    assert_eq!(segment.kind, SegmentKind::Data(vec![7; 6]));
}

#[test]
fn segments_are_reassembled_and_duplicates_are_dropped() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"abcdefghij").unwrap();
    streams.shutdown(client).unwrap();
    let [one, two, three, fin] =
        take_segments(&mut streams).try_into().expect("three data segments and a FIN");
    for segment in [&fin, &three, &two, &three] {
        streams.receive(segment.clone(), LISTENING);
        assert_eq!(streams.read(server, 99), Ok(ReadResult::WouldBlock));
    }
    streams.receive(one.clone(), LISTENING);
    for segment in [one, two, three, fin] {
        streams.receive(segment, LISTENING);
    }
    assert_eq!(streams.read(server, 99), Ok(ReadResult::Bytes(bytes("abcdefghij"))));
    assert_eq!(streams.read(server, 99), Ok(ReadResult::End));
    let flow = streams.flow(client.connection, Side::Initiator).expect("the connection exists");
    assert_eq!((flow.written, flow.sent, flow.delivered, flow.read), (10, 10, 10, 10));
}

// ---- back-pressure ---------------------------------------------------------------------------------

#[test]
fn a_slow_reader_blocks_the_writer() {
    let (mut streams, client, server) = connected(SMALL);
    assert_eq!((streams.write(client, &[1; 25]), streams.free_space(client)), (Ok(10), 0));
    deliver_all(&mut streams);
    // Ten bytes are unread, and only ten more fit into the send buffer.
    assert_eq!(streams.write(client, &[2; 25]), Ok(10));
    deliver_all(&mut streams);
    assert_eq!(streams.write(client, &[3; 25]), Ok(0));
    take_notices(&mut streams);
    assert_eq!(streams.read(server, 3), Ok(ReadResult::Bytes(vec![1; 3])));
    assert_eq!(take_segments(&mut streams), [], "a full segment doesn't fit yet");
    streams.read(server, 1).unwrap();
    assert_eq!(take_segment_kinds(&mut streams), [SegmentKind::Data(vec![2; 4])]);
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Writable)]);
    assert_eq!((streams.free_space(client), streams.write(client, &[3; 25])), (4, Ok(4)));
}

#[test]
fn bytes_in_flight_count_against_the_window() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, &[1; 10]).unwrap();
    let in_flight = take_segments(&mut streams);
    assert_eq!(in_flight.len(), 3, "4, 4 and 2 bytes");
    streams.write(client, &[2; 5]).unwrap();
    assert_eq!(take_segments(&mut streams), []);
    in_flight.into_iter().for_each(|segment| streams.receive(segment, LISTENING));
    assert_eq!(take_segments(&mut streams), [], "unread bytes still fill the window");
    streams.read(server, 10).unwrap();
    assert_eq!(
        take_segment_kinds(&mut streams),
        [SegmentKind::Data(vec![2; 4]), SegmentKind::Data(vec![2; 1])]
    );
}

#[test]
fn writable_is_issued_only_after_a_partial_write() {
    let (mut streams, client, _) = connected(SMALL);
    assert_eq!(streams.write(client, &[1; 10]), Ok(10));
    take_segments(&mut streams);
    assert_eq!(take_notices(&mut streams), []);
    assert_eq!(streams.write(client, &[1; 11]), Ok(10));
    streams.set_rules(client, StreamRules { send_buffer: 12, ..SMALL });
    assert_eq!(take_notices(&mut streams), [(CLIENT, Notice::Writable)]);
    assert_eq!(streams.write(client, &[1; 2]), Ok(2));
    streams.set_rules(client, StreamRules { send_buffer: 20, ..SMALL });
    assert_eq!(take_notices(&mut streams), [], "the last write was complete");
}

#[test]
fn new_rules_apply_to_unsent_bytes() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, &[1; 10]).unwrap();
    take_segments(&mut streams).into_iter().for_each(|segment| streams.receive(segment, LISTENING));
    streams.write(client, &[2; 10]).unwrap();
    assert_eq!(take_segments(&mut streams), []);
    streams.set_rules(client, StreamRules { receive_buffer: 17, chunk_min: 5, chunk_max: 5, ..SMALL });
    assert_eq!(
        take_segment_kinds(&mut streams),
        [SegmentKind::Data(vec![2; 5]), SegmentKind::Data(vec![2; 2])]
    );
    streams.set_rules(client, StreamRules { receive_buffer: 1, ..SMALL });
    streams.read(server, 10).unwrap();
    assert_eq!(take_segments(&mut streams), [], "seven bytes in flight exceed the new window");
}

#[test]
fn a_size_of_zero_counts_as_one() {
    let zeros = StreamRules { send_buffer: 0, receive_buffer: 0, chunk_min: 0, chunk_max: 0 };
    let (mut streams, client, server) = connected(zeros);
    assert_eq!(streams.write(client, b"abc"), Ok(1));
    assert_eq!(take_segment_kinds(&mut streams), [SegmentKind::Data(bytes("a"))]);
    assert_eq!(streams.read(server, 0), Ok(ReadResult::WouldBlock));
}

// ---- notices ---------------------------------------------------------------------------------------

/// Delivers one byte from the client and returns the server's notices.
fn send_byte(streams: &mut Streams, client: Socket) -> Vec<Notice> {
    streams.write(client, b"x").unwrap();
    deliver_all(streams);
    take_notices(streams).into_iter().map(|(_, notice)| notice).collect()
}

#[test]
fn readable_is_issued_once_between_two_reads() {
    let (mut streams, client, server) = connected(SMALL);
    assert_eq!(send_byte(&mut streams, client), [Notice::Readable], "the first arrival");
    assert_eq!(send_byte(&mut streams, client), [], "the reader was already notified");
    assert_eq!(streams.read(server, 1), Ok(ReadResult::Bytes(bytes("x"))));
    assert_eq!(take_notices(&mut streams), [], "leftover bytes cause no notice");
    assert_eq!(send_byte(&mut streams, client), [Notice::Readable], "an arrival after a read");
    assert_eq!(read_all(&mut streams, server), "xx");
    assert_eq!(streams.read(server, 1), Ok(ReadResult::WouldBlock));
    assert_eq!(send_byte(&mut streams, client), [Notice::Readable], "an arrival after an empty read");
    streams.shutdown(client).unwrap();
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [], "the reader was already notified");
    read_all(&mut streams, server);
    assert_eq!(streams.read(server, 1), Ok(ReadResult::End));
}

#[test]
fn a_fin_makes_the_socket_readable() {
    let (mut streams, client, server) = connected(SMALL);
    assert_eq!(streams.read(server, 1), Ok(ReadResult::WouldBlock));
    streams.shutdown(client).unwrap();
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Readable)]);
}

#[test]
fn an_out_of_order_segment_causes_no_notice() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"abcdefgh").unwrap();
    let [first, second] = take_segments(&mut streams).try_into().expect("two segments");
    streams.receive(second, LISTENING);
    assert_eq!(take_notices(&mut streams), []);
    streams.receive(first, LISTENING);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Readable)]);
    assert_eq!(read_all(&mut streams, server), "abcdefgh");
}

#[test]
fn a_clone_of_the_streams_is_independent() {
    let (mut streams, client, server) = connected(SMALL);
    streams.write(client, b"abc").unwrap();
    let mut other = streams.clone();
    streams.reset(client).unwrap();
    deliver_all(&mut streams);
    deliver_all(&mut other);
    assert_eq!(streams.read(server, 9), Err(StreamError::Reset));
    assert_eq!(other.read(server, 9), Ok(ReadResult::Bytes(bytes("abc"))));
}
