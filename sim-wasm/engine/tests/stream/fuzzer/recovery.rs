//! The fuzzer's recovery phase. All processes run, nothing is lost, and a blocked program waits for its
//! notice.

use super::{HostState, StreamFuzzer};
use crate::stream::log::StreamLogEntry;
use engine::{FlowCounters, Side};
use rand::Rng;
use rand::seq::SliceRandom;
use trace::ConnectionId;

/// More steps indicate a livelock: a segment carries at least one byte, and the programs write at most 8
/// times 200 bytes.
const RECOVERY_STEPS_MAX: u32 = 20_000;

impl StreamFuzzer {
    pub(super) fn recover(&mut self) {
        self.recovering = true;
        self.faults.timeouts = false;
        self.hosts.fill(HostState::Running);
        self.flush();
        for _ in 0..RECOVERY_STEPS_MAX {
            let ready: Vec<usize> = (0..self.programs.len()).filter(|index| self.is_ready(*index)).collect();
            if ready.is_empty() && self.in_flight.is_empty() {
                self.log_final_counters();
                return;
            }
            if self.in_flight.is_empty() || (!ready.is_empty() && self.rng.gen_ratio(1, 2)) {
                let index = *ready.choose(&mut self.rng).unwrap();
                self.make_progress(index);
                self.flush();
            } else {
                self.step_network();
                self.flush();
            }
        }
        panic!("the recovery phase doesn't terminate");
    }

    /// Returns whether a program can make progress without a notice.
    fn is_ready(&self, index: usize) -> bool {
        let program = &self.programs[index];
        let can_write = !program.unwritten.is_empty() && !program.waits_to_write && !program.shut_down;
        let can_shut_down = program.unwritten.is_empty() && !program.shut_down;
        let can_read = !program.done_reading && !program.waits_to_read;
        self.streams.owner(program.socket) == Some(program.owner) && (can_write || can_shut_down || can_read)
    }

    fn make_progress(&mut self, index: usize) {
        let program = &self.programs[index];
        if !program.shut_down && program.unwritten.is_empty() {
            self.shutdown(index);
        } else if !program.shut_down && !program.waits_to_write {
            self.write(index);
        } else {
            self.read(index);
        }
    }

    fn log_final_counters(&mut self) {
        let flow = |connection, side| self.streams.flow(connection, side).expect("the connection exists");
        let flows = (0..self.connections).map(|index| {
            let connection = ConnectionId(index as u32);
            Side::BOTH.map(|side| flow(connection, side)) as [FlowCounters; 2]
        });
        self.log.push(StreamLogEntry::Finished { flows: flows.collect() });
    }
}
