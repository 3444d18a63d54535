//! One direction of a connection as the twin sees it: everything that was ever written to it, every
//! segment that ever departed, and how far each came.

use engine::{FlowCounters, ReadResult, SegmentKind, StreamRules};

/// A direction.
#[derive(Debug, Default)]
pub struct ModelDirection {
    /// All bytes ever written.
    pub written: Vec<u8>,
    /// How many of them have departed, ...
    pub sent: usize,
    /// ... arrived with nothing missing before them, ...
    pub delivered: usize,
    /// ... and been read.
    pub read: usize,
    /// All segments that ever departed.
    pub segments: Vec<SegmentKind>,
    arrived: Vec<bool>,
    /// How many of them arrived with nothing missing before them.
    pub in_order: usize,
    /// Whether one of those is the end.
    pub fin_delivered: bool,
    /// Whether the end has departed.
    pub fin_sent: bool,
    /// Whether the writer has ended it.
    pub shut_down: bool,
    /// Whether the last write took less than all, and the writer was told of no room since.
    pub writer_blocked: bool,
    /// Whether something arrived since the last read.
    pub has_new_data: bool,
    /// Whether the reader was told since the last read.
    pub reader_notified: bool,
}

impl ModelDirection {
    pub fn free_space(&self, rules: StreamRules) -> usize {
        rules.send_buffer.saturating_sub(self.written.len() - self.sent)
    }

    pub fn window(&self, rules: StreamRules) -> usize {
        rules.receive_buffer.saturating_sub(self.sent - self.read)
    }

    pub fn send(&mut self, kind: SegmentKind) {
        if let SegmentKind::Data(bytes) = &kind {
            self.sent = (self.sent + bytes.len()).min(self.written.len());
        }
        self.fin_sent |= kind == SegmentKind::Fin;
        self.segments.push(kind);
        self.arrived.push(false);
    }

    pub fn receive(&mut self, sequence: u64) {
        self.arrived[sequence as usize] = true;
        let before = self.in_order;
        self.in_order = self.arrived.iter().take_while(|arrived| **arrived).count();
        for kind in &self.segments[before..self.in_order] {
            match kind {
                SegmentKind::Data(bytes) => self.delivered += bytes.len(),
                SegmentKind::Fin => self.fin_delivered = true,
                _ => continue,
            }
            self.has_new_data = true;
        }
    }

    /// What a read should give now.
    pub fn expected_read(&self, limit: usize) -> ReadResult {
        let unread = &self.written[self.read..self.delivered.max(self.read)];
        match (unread.is_empty(), self.fin_delivered) {
            (true, true) => ReadResult::End,
            (true, false) => ReadResult::WouldBlock,
            (false, _) => ReadResult::Bytes(unread[..limit.min(unread.len())].to_vec()),
        }
    }

    pub fn flow(&self) -> FlowCounters {
        FlowCounters {
            written: self.written.len() as u64,
            sent: self.sent as u64,
            delivered: self.delivered as u64,
            read: self.read as u64,
        }
    }
}
