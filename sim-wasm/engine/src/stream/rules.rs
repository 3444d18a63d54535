//! The buffer and segment sizes of one direction of a connection.

/// All sizes are in bytes, and 0 counts as 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StreamRules {
    /// The limit on written but unsent bytes.
    pub send_buffer: usize,
    /// The limit on bytes that are in flight or unread.
    pub receive_buffer: usize,
    /// The minimum segment size. A segment is smaller if fewer bytes are buffered or fit in the window.
    pub chunk_min: usize,
    /// The maximum segment size.
    pub chunk_max: usize,
}

impl Default for StreamRules {
    /// Uses 64 KiB buffers and TCP's maximum segment size on Ethernet.
    fn default() -> Self {
        Self { send_buffer: 64 * 1024, receive_buffer: 64 * 1024, chunk_min: 1, chunk_max: 1460 }
    }
}

impl StreamRules {
    /// Raises all sizes to at least 1, because a size of 0 would stall the connection.
    pub(super) fn clamped(self) -> Self {
        Self {
            send_buffer: self.send_buffer.max(1),
            receive_buffer: self.receive_buffer.max(1),
            chunk_min: self.chunk_min.clamp(1, self.chunk_max.max(1)),
            chunk_max: self.chunk_max.max(1),
        }
    }
}
