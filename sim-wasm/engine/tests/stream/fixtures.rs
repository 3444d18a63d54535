//! Two processes and a wire on which nothing moves by itself: a test decides what arrives, and when.

use engine::{Notice, ReadResult, ReceiverState, Segment, SegmentKind, Socket, StreamRules, Streams};
use trace::ProcessId;

pub const CLIENT: ProcessId = ProcessId(0);
pub const SERVER: ProcessId = ProcessId(1);

/// Someone who runs and accepts.
pub const LISTENING: ReceiverState = ReceiverState::Up { accepts: true };

/// Buffers of ten bytes, cut into segments of four.
pub const SMALL: StreamRules =
    StreamRules { send_buffer: 10, receive_buffer: 10, chunk_min: 4, chunk_max: 4 };

/// Everything that can depart now, each segment as large as it may be.
pub fn take_segments(streams: &mut Streams) -> Vec<Segment> {
    std::iter::from_fn(|| streams.next_segment(&mut |_, _, _, options| options - 1)).collect()
}

/// The same without the envelope.
pub fn take_segment_kinds(streams: &mut Streams) -> Vec<SegmentKind> {
    take_segments(streams).into_iter().map(|segment| segment.kind).collect()
}

/// What processes are told now.
pub fn take_notices(streams: &mut Streams) -> Vec<(ProcessId, Notice)> {
    std::iter::from_fn(|| streams.next_notice()).map(|(process, _, notice)| (process, notice)).collect()
}

/// Brings everything to where it should go, and what departs on account of it, until nothing moves.
pub fn deliver_all(streams: &mut Streams) {
    loop {
        let segments = take_segments(streams);
        if segments.is_empty() {
            return;
        }
        segments.into_iter().for_each(|segment| streams.receive(segment, LISTENING));
    }
}

/// A connection that stands, of which everybody has been told: Anna's end and Boris's.
pub fn connected(rules: StreamRules) -> (Streams, Socket, Socket) {
    let mut streams = Streams::default();
    let client = streams.connect(CLIENT, SERVER, rules);
    deliver_all(&mut streams);
    assert_eq!(take_notices(&mut streams), [(SERVER, Notice::Accepted), (CLIENT, Notice::Opened)]);
    (streams, client, client.other())
}

/// Bytes, as segments and reads carry them.
pub fn bytes(text: &str) -> Vec<u8> {
    text.as_bytes().to_vec()
}

/// Everything that can be read now, as text.
pub fn read_all(streams: &mut Streams, socket: Socket) -> String {
    let mut all = Vec::new();
    while let Ok(ReadResult::Bytes(bytes)) = streams.read(socket, 1_000_000) {
        all.extend(bytes);
    }
    String::from_utf8(all).expect("tests write letters")
}
