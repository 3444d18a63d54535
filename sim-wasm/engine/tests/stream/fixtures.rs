//! Fixtures for tests that deliver each segment between two processes by hand.

use engine::{Notice, ReadResult, ReceiverState, Segment, SegmentKind, Socket, StreamRules, Streams};
use trace::ProcessId;

pub const CLIENT: ProcessId = ProcessId(0);
pub const SERVER: ProcessId = ProcessId(1);

pub const LISTENING: ReceiverState = ReceiverState::Up { accepts: true };

pub const SMALL: StreamRules =
    StreamRules { send_buffer: 10, receive_buffer: 10, chunk_min: 4, chunk_max: 4 };

/// Takes all segments that can be sent now, each at its maximum size.
pub fn take_segments(streams: &mut Streams) -> Vec<Segment> {
    std::iter::from_fn(|| streams.next_segment(&mut |_, _, _, options| options - 1)).collect()
}

pub fn take_segment_kinds(streams: &mut Streams) -> Vec<SegmentKind> {
    take_segments(streams).into_iter().map(|segment| segment.kind).collect()
}

pub fn take_notices(streams: &mut Streams) -> Vec<(ProcessId, Notice)> {
    std::iter::from_fn(|| streams.next_notice()).map(|next| (next.process, next.notice)).collect()
}

/// Delivers segments, including the responses to them, until none is left.
pub fn deliver_all(streams: &mut Streams) {
    loop {
        let segments = take_segments(streams);
        if segments.is_empty() {
            return;
        }
        segments.into_iter().for_each(|segment| streams.receive(segment, LISTENING));
    }
}

/// Returns an established connection without pending notices, with the client's and the server's socket.
pub fn connected(rules: StreamRules) -> (Streams, Socket, Socket) {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, rules);
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Accepted), (CLIENT, Notice::Opened)]);
    (streams, client, client.other())
}

pub fn bytes(text: &str) -> Vec<u8> {
    text.as_bytes().to_vec()
}

pub fn read_all(streams: &mut Streams, socket: Socket) -> String {
    let mut all = Vec::new();
    while let Ok(ReadResult::Bytes(bytes)) = streams.read(socket, 1_000_000) {
        all.extend(bytes);
    }
    String::from_utf8(all).expect("tests write ASCII text")
}
