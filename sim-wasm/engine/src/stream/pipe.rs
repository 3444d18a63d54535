//! One direction of a connection: what its writer has written and not sent, what its reader has
//! received and not read, and the segments that came too early.
//!
//! Bytes are acknowledged the moment they arrive, at no cost: the writer always knows how much room
//! the reader has. Bytes leave the send buffer when they depart; what is under way counts as the
//! reader's.

use super::rules::StreamRules;
use super::segment::SegmentKind;
use super::socket::ReadResult;
use std::collections::{BTreeMap, VecDeque};

/// How many bytes of a direction came how far since the connection began. Each is at least the next.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FlowCounters {
    /// Taken by the writer's send buffer.
    pub written: u64,
    /// Departed in segments.
    pub sent: u64,
    /// Arrived at the reader, with nothing missing before them.
    pub delivered: u64,
    /// Read.
    pub read: u64,
}

/// The state of a direction, at both its ends.
#[derive(Debug, Clone, Default)]
pub(super) struct Pipe {
    pub flow: FlowCounters,
    /// Whether it stands in the queue of those that may have something to send.
    pub queued: bool,
    /// Whether its writer has said that there will be no more.
    pub shut_down: bool,
    /// Whether its reader has received everything, the end included.
    pub fin_received: bool,
    /// Whether the last write took less than it was given, and the writer has not been told of room since.
    pub writer_blocked: bool,
    /// Whether the reader was told of an arrival since it last read.
    pub reader_notified: bool,
    unsent: VecDeque<u8>,
    fin_sent: bool,
    unread: VecDeque<u8>,
    next_expected: u64,
    out_of_order: BTreeMap<u64, SegmentKind>,
}

impl Pipe {
    /// Bytes that a write would take.
    pub fn free_space(&self, rules: StreamRules) -> usize {
        rules.send_buffer.saturating_sub(self.unsent.len())
    }

    /// Takes as many bytes as there is room for.
    pub fn write(&mut self, bytes: &[u8], rules: StreamRules) -> usize {
        let accepted = bytes.len().min(self.free_space(rules));
        self.unsent.extend(&bytes[..accepted]);
        self.flow.written += accepted as u64;
        self.writer_blocked = accepted < bytes.len();
        accepted
    }

    /// The next bytes, or the end, that can depart now. `pick` chooses one of so many sizes.
    pub fn next_segment(
        &mut self,
        rules: StreamRules,
        reader_silent: bool,
        pick: impl FnOnce(u64) -> u64,
    ) -> Option<SegmentKind> {
        if self.unsent.is_empty() {
            let sends_fin = self.shut_down && !self.fin_sent;
            self.fin_sent |= sends_fin;
            return sends_fin.then_some(SegmentKind::Fin);
        }
        let size_max = rules.chunk_max.min(self.unsent.len()).min(self.window(rules, reader_silent));
        let size_min = rules.chunk_min.min(size_max);
        let sizes = (size_max - size_min) as u64 + 1;
        let extra = if sizes > 1 { pick(sizes).min(sizes - 1) } else { 0 };
        let size = size_min + extra as usize;
        self.flow.sent += size as u64;
        (size > 0).then(|| SegmentKind::Data(self.unsent.drain(..size).collect()))
    }

    /// Bytes that may depart now. Where the reader is gone without a word and had no room left, a single
    /// byte may, as TCP's window probe: else its writer would wait for ever for room that nobody makes.
    fn window(&self, rules: StreamRules, reader_silent: bool) -> usize {
        let outstanding = usize::try_from(self.flow.sent - self.flow.read).unwrap_or(usize::MAX);
        let probe = reader_silent && self.flow.sent == self.flow.delivered;
        rules.receive_buffer.saturating_sub(outstanding).max(usize::from(probe))
    }

    /// Keeps a segment that arrived until those before it are there; what came before is dropped.
    pub fn buffer_segment(&mut self, sequence: u64, kind: SegmentKind) {
        if sequence >= self.next_expected {
            self.out_of_order.entry(sequence).or_insert(kind);
        }
    }

    /// The next segment in order, if it has arrived.
    pub fn next_in_order(&mut self) -> Option<SegmentKind> {
        let kind = self.out_of_order.remove(&self.next_expected)?;
        self.next_expected += 1;
        Some(kind)
    }

    /// Hands bytes to the reader's buffer.
    pub fn deliver(&mut self, bytes: &[u8]) {
        self.flow.delivered += bytes.len() as u64;
        self.unread.extend(bytes);
    }

    /// At most `limit` of the bytes that wait.
    pub fn read(&mut self, limit: usize) -> ReadResult {
        self.reader_notified = false;
        if self.unread.is_empty() {
            return if self.fin_received { ReadResult::End } else { ReadResult::WouldBlock };
        }
        let size = limit.min(self.unread.len());
        self.flow.read += size as u64;
        ReadResult::Bytes(self.unread.drain(..size).collect())
    }

    /// Whether the reader has everything: the end has arrived and no byte waits.
    pub fn is_drained(&self) -> bool {
        self.fin_received && self.unread.is_empty()
    }

    /// The writer's end is gone: what it has not sent never departs.
    pub fn close_writer(&mut self) {
        (self.shut_down, self.writer_blocked) = (false, false);
        self.unsent = VecDeque::new();
    }

    /// The reader's end is gone: what it has not read is lost. Its room stays as it was last known.
    pub fn close_reader(&mut self) {
        self.unread = VecDeque::new();
        self.out_of_order = BTreeMap::new();
    }
}
