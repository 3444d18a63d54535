//! The histories of the exercise. They don't say whether they are linearizable, because the checker decides that.

use worker_api::RegisterAccess::{self, Read, Swap, Write};
use worker_api::TimedAccess;

/// Times run from 0 to this, and those of one history all differ.
pub const END: u32 = 100;

pub struct HistoryPuzzle {
    pub calls: &'static [TimedAccess],
    /// The page shows this after the right answer.
    pub explanation: &'static str,
}

/// A call that lasts until [`END`] got no response.
const fn call(client: u32, access: RegisterAccess, start: u32, end: u32) -> TimedAccess {
    TimedAccess { client, access, start, end: if end < END { Some(end) } else { None } }
}

pub const PUZZLES: [HistoryPuzzle; 8] = [
    HistoryPuzzle {
        calls: &[call(1, Write(1), 5, 60), call(2, Read(0), 35, 90)],
        explanation: "The two operations overlap, so either can come first. A read that overlaps a write \
            may return the old value.",
    },
    HistoryPuzzle {
        calls: &[call(1, Write(1), 5, 40), call(2, Read(0), 55, 90)],
        explanation: "The write ended before the read began, so its point always comes first. This is a \
            stale read, as from a replica that lags.",
    },
    HistoryPuzzle {
        calls: &[
            call(1, Write(1), 2, 70),
            call(2, Write(2), 30, 62),
            call(3, Read(2), 12, 42),
            call(3, Read(1), 74, 98),
        ],
        explanation: "The write that began first took effect last. Only operations that do not overlap have \
            a fixed order.",
    },
    HistoryPuzzle {
        calls: &[call(1, Write(1), 3, 97), call(2, Read(1), 15, 42), call(3, Read(0), 56, 85)],
        explanation: "Each read alone would be fine. But once c2 has seen 1, the write has taken effect for \
            everyone. Quorum reads without a write-back can do this.",
    },
    HistoryPuzzle {
        calls: &[
            call(1, Write(1), 2, 100),
            call(2, Write(2), 8, 32),
            call(3, Read(2), 60, 80),
            call(2, Read(1), 72, 97),
        ],
        explanation: "A write without a response can take effect at any later time, or never. So a timeout \
            doesn't mean that the write failed.",
    },
    HistoryPuzzle {
        calls: &[call(1, Swap(0, 1), 4, 60), call(2, Swap(0, 2), 25, 82), call(3, Read(2), 68, 96)],
        explanation: "Both need the value 0, and the first one replaces it. So only one of them can \
            succeed. Locks and elections rely on this.",
    },
    HistoryPuzzle {
        calls: &[
            call(1, Swap(0, 1), 2, 50),
            call(2, Swap(0, 2), 10, 70),
            call(3, Write(0), 36, 92),
            call(1, Read(1), 54, 76),
            call(2, Read(2), 78, 99),
        ],
        explanation: "The write of 0 fits between the two CAS operations, so both can succeed. A CAS \
            compares values, and misses a change that was undone.",
    },
    HistoryPuzzle {
        calls: &[
            call(1, Write(1), 2, 88),
            call(2, Write(2), 8, 96),
            call(3, Read(1), 12, 36),
            call(3, Read(2), 52, 78),
            call(4, Read(2), 20, 56),
            call(4, Read(1), 64, 92),
        ],
        explanation: "c3 sees 1 and then 2, and c4 sees 2 and then 1. Each write has only one point, so all \
            clients must see the same order.",
    },
];
