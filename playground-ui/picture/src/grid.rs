//! Where the rows of a drawing are: the axis, the phases and the faults of the network above, one lane
//! a process below, each with its own faults under it.

use crate::TraceIndex;
use trace::ProcessKind;

/// Height of the axis with its times, in pixels.
const AXIS_HEIGHT: f64 = 22.0;
/// Height of a row of phases or faults, in pixels.
const STRIP_HEIGHT: f64 = 20.0;
/// Room a stacked operation takes above its client's lane, in pixels.
const LEVEL_HEIGHT: f64 = 5.0;
/// More open operations than this share the topmost level.
const LEVELS_MAX: usize = 5;

/// Where the faults of a process begin below its lane, in pixels.
const LANE_FAULT_OFFSET: f64 = 8.0;
/// Height of a row of them, in pixels.
const LANE_FAULT_HEIGHT: f64 = 14.0;
/// More faults than this at once share the lowest row.
const LANE_FAULT_ROWS_MAX: usize = 3;

/// The rows, in pixels from the top.
#[derive(Debug, Clone, PartialEq)]
pub struct Grid {
    /// Where the lanes begin.
    pub top: f64,
    /// The line of each lane.
    pub lanes: Vec<f64>,
    /// The whole height.
    pub height: f64,
    has_phases: bool,
}

impl Grid {
    /// The rows of a picture.
    #[must_use]
    pub fn new(trace_index: &TraceIndex) -> Self {
        let has_phases = !trace_index.phases.is_empty();
        let top = AXIS_HEIGHT
            + if has_phases { STRIP_HEIGHT } else { 0.0 }
            + STRIP_HEIGHT * trace_index.fault_rows as f64
            + 4.0;
        let gap = match trace_index.lanes.len() {
            0..=3 => 92.0,
            4..=5 => 66.0,
            6..=8 => 44.0,
            9..=14 => 34.0,
            _ => 26.0,
        };
        let (mut y, mut padding) = (top - gap * 0.3, 0.0);
        let mut kind = ProcessKind::Client;
        let mut lanes = Vec::with_capacity(trace_index.lanes.len());
        for lane in &trace_index.lanes {
            let group_gap = if lane.kind == kind || lanes.is_empty() { 0.0 } else { gap * 0.25 };
            y += gap + padding + group_gap + LEVEL_HEIGHT * lane.levels.min(LEVELS_MAX) as f64;
            kind = lane.kind;
            lanes.push(y);
            padding = padding_below(lane.fault_rows, gap);
        }
        Self { top, lanes, height: y + gap * 0.5 + padding, has_phases }
    }

    /// The line of a lane.
    #[must_use]
    pub fn lane_y(&self, row: usize) -> f64 {
        self.lanes.get(row).copied().unwrap_or(self.top)
    }

    /// Top and height of the row of phases.
    #[must_use]
    pub const fn phase_row(&self) -> (f64, f64) {
        (AXIS_HEIGHT, STRIP_HEIGHT - 3.0)
    }

    /// Top and height of a row of faults.
    #[must_use]
    pub fn network_fault_row(&self, row: usize) -> (f64, f64) {
        (
            AXIS_HEIGHT + STRIP_HEIGHT * (row as f64 + if self.has_phases { 1.0 } else { 0.0 }),
            STRIP_HEIGHT - 3.0,
        )
    }

    /// Top and height of a row of faults below a lane.
    #[must_use]
    pub fn lane_fault_row(&self, row: usize, level: usize) -> (f64, f64) {
        let level = level.min(LANE_FAULT_ROWS_MAX - 1) as f64;
        (self.lane_y(row) + LANE_FAULT_OFFSET + LANE_FAULT_HEIGHT * level, LANE_FAULT_HEIGHT - 1.0)
    }

    /// The top of an operation's bar above its lane.
    #[must_use]
    pub fn operation_top(&self, row: usize, level: usize) -> f64 {
        self.lane_y(row) - 9.0 - LEVEL_HEIGHT * level.min(LEVELS_MAX - 1) as f64
    }
}

/// How much farther the next lane is because of the faults below one, which may take half of the gap.
fn padding_below(fault_rows: usize, gap: f64) -> f64 {
    match fault_rows.min(LANE_FAULT_ROWS_MAX) {
        0 => 0.0,
        rows => (LANE_FAULT_OFFSET + LANE_FAULT_HEIGHT * rows as f64 - gap * 0.5).max(0.0),
    }
}
