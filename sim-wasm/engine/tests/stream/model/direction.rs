//! One direction of a connection in the reference model, with all its bytes and segments.

use engine::{FlowCounters, ReadResult, SegmentKind, StreamRules};

#[derive(Debug, Default)]
pub struct ModelDirection {
    pub written: Vec<u8>,
    /// This and the next two fields are lengths of prefixes of `written`.
    pub sent: usize,
    pub delivered: usize,
    pub read: usize,
    pub segments: Vec<SegmentKind>,
    arrived: Vec<bool>,
    /// The number of segments that arrived without a gap before them.
    pub in_order: usize,
    pub fin_delivered: bool,
    pub fin_sent: bool,
    pub shut_down: bool,
    /// Whether the last write was partial and no `Writable` notice has followed.
    pub writer_blocked: bool,
    /// Whether data or a FIN arrived since the last read.
    pub has_new_data: bool,
    /// Whether a `Readable` notice was issued since the last read.
    pub reader_notified: bool,
}

impl ModelDirection {
    pub fn free_space(&self, rules: StreamRules) -> usize {
        rules.send_buffer.saturating_sub(self.written.len() - self.sent)
    }

    /// A reopened window that is too small to be worth a segment counts as closed.
    pub fn window(&self, rules: StreamRules) -> usize {
        let room = rules.receive_buffer.saturating_sub(self.sent - self.read);
        let fits_everything = self.sent + room >= self.written.len();
        let is_large = room >= rules.chunk_max || 2 * room >= rules.receive_buffer;
        if self.sent < rules.receive_buffer || fits_everything || is_large { room } else { 0 }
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
