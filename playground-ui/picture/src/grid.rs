//! The vertical layout of the diagram. The axis, the phases and the network faults are at the top. Below
//! them, each process has a lane, with its own faults under it.
//!
//! All sizes are in pixels, and positions count from the top.

use crate::TraceIndex;
use trace::ProcessKind;

const AXIS_HEIGHT: f64 = 22.0;
const GAP_MIN: f64 = 22.0;
/// The height of a row of phases or network faults.
const STRIP_HEIGHT: f64 = 20.0;
/// Concurrent operations of a client are stacked above its lane, this far apart.
const LEVEL_HEIGHT: f64 = 5.0;
/// Any further concurrent operations share the top level.
const LEVELS_MAX: usize = 5;

/// The distance between a lane and its first row of faults.
const LANE_FAULT_OFFSET: f64 = 8.0;
const LANE_FAULT_HEIGHT: f64 = 14.0;
/// Any further concurrent faults share the bottom row.
const LANE_FAULT_ROWS_MAX: usize = 3;

#[derive(Debug, Clone, PartialEq)]
pub struct Grid {
    /// The top edge of the area that contains the lanes.
    pub top: f64,
    /// The y coordinate of each lane.
    pub lanes: Vec<f64>,
    pub height: f64,
    has_phases: bool,
}

/// A row for phases or faults, across the whole diagram.
pub struct GridStrip {
    pub top: f64,
    pub height: f64,
}

impl Grid {
    /// The lanes move closer together to fit into `height_max`, as long as their names stay apart.
    #[must_use]
    pub fn new(trace_index: &TraceIndex, height_max: f64) -> Self {
        let mut gap = match trace_index.lanes.len() {
            0..=3 => 92.0,
            4..=5 => 66.0,
            6..=8 => 44.0,
            9..=14 => 34.0,
            _ => 26.0,
        };
        let mut grid = Self::with_gap(trace_index, gap);
        while grid.height > height_max && gap > GAP_MIN {
            gap -= 2.0;
            grid = Self::with_gap(trace_index, gap);
        }
        grid
    }

    fn with_gap(trace_index: &TraceIndex, gap: f64) -> Self {
        let has_phases = !trace_index.phases.is_empty();
        let top = AXIS_HEIGHT
            + if has_phases { STRIP_HEIGHT } else { 0.0 }
            + STRIP_HEIGHT * trace_index.fault_rows as f64
            + 4.0;
        let mut y = top - gap * 0.3;
        let mut padding = 0.0;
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

    #[must_use]
    pub fn lane_y(&self, row: usize) -> f64 {
        self.lanes.get(row).copied().unwrap_or(self.top)
    }

    #[must_use]
    pub const fn phase_row(&self) -> GridStrip {
        GridStrip { top: AXIS_HEIGHT, height: STRIP_HEIGHT - 3.0 }
    }

    #[must_use]
    pub fn network_fault_row(&self, row: usize) -> GridStrip {
        let top = AXIS_HEIGHT + STRIP_HEIGHT * (row as f64 + if self.has_phases { 1.0 } else { 0.0 });
        GridStrip { top, height: STRIP_HEIGHT - 3.0 }
    }

    /// Returns a row of faults under the lane in `row`.
    #[must_use]
    pub fn lane_fault_row(&self, row: usize, level: usize) -> GridStrip {
        let level = level.min(LANE_FAULT_ROWS_MAX - 1) as f64;
        let top = self.lane_y(row) + LANE_FAULT_OFFSET + LANE_FAULT_HEIGHT * level;
        GridStrip { top, height: LANE_FAULT_HEIGHT - 1.0 }
    }

    #[must_use]
    pub fn operation_top(&self, row: usize, level: usize) -> f64 {
        self.lane_y(row) - 9.0 - LEVEL_HEIGHT * level.min(LEVELS_MAX - 1) as f64
    }
}

/// Returns the extra space that a lane's faults need. They can use half of the normal gap for free.
fn padding_below(fault_rows: usize, gap: f64) -> f64 {
    match fault_rows.min(LANE_FAULT_ROWS_MAX) {
        0 => 0.0,
        rows => (LANE_FAULT_OFFSET + LANE_FAULT_HEIGHT * rows as f64 - gap * 0.5).max(0.0),
    }
}
