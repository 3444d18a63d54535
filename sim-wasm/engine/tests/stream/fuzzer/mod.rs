//! A fuzzer for the stream transport. Processes make random socket calls, crash and restart. Segments are
//! delayed, reordered, duplicated, lost and timed out. A fault-free recovery phase ends each run.

mod recovery;

use super::log::StreamLogEntry;
use engine::{
    AddressedNotice, Notice, ReadResult, ReceiverState, Segment, SegmentKind, Side, Socket, StreamRules,
    Streams,
};
use rand::rngs::SmallRng;
use rand::{Rng, SeedableRng};
use trace::{ConnectionId, ProcessId};

/// The number of losses after which a segment times out.
const ATTEMPTS_MAX: u32 = 3;
const CONNECTIONS_MAX: usize = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum HostState {
    Running,
    /// The process is down, but its host responds with resets.
    Crashed,
    /// The host doesn't respond.
    PoweredOff,
}

#[derive(Debug)]
struct FuzzedSegment {
    segment: Segment,
    losses: u32,
    arrived: bool,
}

/// The remaining work of a process on one socket.
#[derive(Debug)]
struct SocketProgram {
    socket: Socket,
    owner: ProcessId,
    unwritten: Vec<u8>,
    shut_down: bool,
    waits_to_read: bool,
    waits_to_write: bool,
    done_reading: bool,
}

/// Delay and reordering are always enabled.
#[derive(Debug, Clone, Copy)]
struct EnabledFaults {
    timeouts: bool,
    resets: bool,
    crashes: bool,
    refusals: bool,
}

struct StreamFuzzer {
    rng: SmallRng,
    faults: EnabledFaults,
    recovering: bool,
    streams: Streams,
    hosts: Vec<HostState>,
    in_flight: Vec<FuzzedSegment>,
    programs: Vec<SocketProgram>,
    connections: usize,
    log: Vec<StreamLogEntry>,
}

pub fn random_log(seed: u64) -> Vec<StreamLogEntry> {
    let mut fuzzer = StreamFuzzer::new(seed);
    for _ in 0..fuzzer.rng.gen_range(40..160) {
        fuzzer.step();
        // Sometimes several calls happen before any segment is sent.
        if !fuzzer.rng.gen_ratio(1, 8) {
            fuzzer.flush();
        }
    }
    fuzzer.recover();
    fuzzer.log
}

impl StreamFuzzer {
    fn new(seed: u64) -> Self {
        let mut rng = SmallRng::seed_from_u64(seed);
        let has_faults = rng.gen_ratio(2, 3);
        let faults = EnabledFaults {
            timeouts: has_faults && rng.gen_ratio(1, 2),
            resets: has_faults && rng.gen_ratio(1, 2),
            crashes: has_faults && rng.gen_ratio(1, 2),
            refusals: has_faults && rng.gen_ratio(1, 3),
        };
        let hosts = vec![HostState::Running; rng.gen_range(2..=3)];
        let mut fuzzer = Self {
            rng,
            faults,
            recovering: false,
            streams: Streams::default(),
            hosts,
            in_flight: Vec::new(),
            programs: Vec::new(),
            connections: 0,
            log: Vec::new(),
        };
        fuzzer.connect();
        fuzzer
    }

    fn step(&mut self) {
        match self.rng.gen_range(0..20) {
            0 if self.connections < CONNECTIONS_MAX => self.connect(),
            0 | 1 => self.crash_or_restart(),
            2 => self.change_rules(),
            3..10 => self.step_program(),
            _ => self.step_network(),
        }
    }

    // ---- processes ---------------------------------------------------------------------------------

    fn connect(&mut self) {
        let from = self.rng.gen_range(0..self.hosts.len());
        let to = self.rng.gen_range(0..self.hosts.len());
        if self.hosts[from] != HostState::Running {
            return;
        }
        let [from, to] = [from, to].map(|index| ProcessId(index as u32));
        let rules = self.random_rules();
        let socket = self.streams.connect(from, to, rules);
        self.connections += 1;
        self.log.push(StreamLogEntry::Connect { socket, from, to, rules });
        self.add_program(socket, from);
    }

    fn random_rules(&mut self) -> StreamRules {
        let chunk_min = self.rng.gen_range(1..=6);
        StreamRules {
            send_buffer: self.rng.gen_range(1..=40),
            receive_buffer: self.rng.gen_range(1..=40),
            chunk_min,
            chunk_max: chunk_min + self.rng.gen_range(0..10),
        }
    }

    fn add_program(&mut self, socket: Socket, owner: ProcessId) {
        let length = if self.rng.gen_ratio(1, 5) { 0 } else { self.rng.gen_range(0..200) };
        let unwritten = (0..length).map(|_| self.rng.gen_range(0..=u8::MAX)).collect();
        self.programs.push(SocketProgram {
            socket,
            owner,
            unwritten,
            shut_down: false,
            waits_to_read: false,
            waits_to_write: false,
            done_reading: false,
        });
    }

    fn change_rules(&mut self) {
        let connection = ConnectionId(self.rng.gen_range(0..self.connections) as u32);
        let rules = self.random_rules();
        for side in Side::BOTH {
            self.streams.set_rules(Socket { connection, side }, rules);
        }
        self.log.push(StreamLogEntry::SetRules { connection, rules });
        self.flush();
    }

    /// Makes a random call without waiting for a notice, even on a closed socket or one of an earlier
    /// incarnation.
    fn step_program(&mut self) {
        let index = self.rng.gen_range(0..self.programs.len());
        match self.rng.gen_range(0..10) {
            0..4 => self.read(index),
            4..8 => self.write(index),
            8 if self.rng.gen_ratio(1, 3) => self.shutdown(index),
            9 if self.faults.resets && self.rng.gen_ratio(1, 6) => self.reset(index),
            _ => self.read(index),
        }
    }

    fn read(&mut self, index: usize) {
        let limit = if self.recovering { 64 } else { self.rng.gen_range(0..40) };
        let program = &mut self.programs[index];
        let result = self.streams.read(program.socket, limit);
        program.waits_to_read = result == Ok(ReadResult::WouldBlock);
        program.done_reading = result == Ok(ReadResult::End) || result.is_err();
        self.log.push(StreamLogEntry::Read { socket: program.socket, limit, result });
    }

    fn write(&mut self, index: usize) {
        let limit = if self.recovering { 200 } else { self.rng.gen_range(1..=60) };
        let program = &mut self.programs[index];
        let offered = program.unwritten[..limit.min(program.unwritten.len())].to_vec();
        let accepted = self.streams.write(program.socket, &offered);
        match accepted {
            Ok(accepted) => {
                program.unwritten.drain(..accepted);
                program.waits_to_write = accepted < offered.len();
            }
            Err(_) => program.unwritten.clear(),
        }
        self.log.push(StreamLogEntry::Write { socket: program.socket, offered, accepted });
    }

    fn shutdown(&mut self, index: usize) {
        let program = &mut self.programs[index];
        program.shut_down = true;
        let result = self.streams.shutdown(program.socket);
        self.log.push(StreamLogEntry::Shutdown { socket: program.socket, result });
    }

    fn reset(&mut self, index: usize) {
        let socket = self.programs[index].socket;
        if self.streams.reset(socket).is_ok() {
            self.log.push(StreamLogEntry::Reset { socket });
        }
    }

    fn crash_or_restart(&mut self) {
        let index = self.rng.gen_range(0..self.hosts.len());
        let host = self.hosts[index];
        match host {
            HostState::Running if self.faults.crashes && self.rng.gen_ratio(1, 3) => {
                let silent = self.rng.gen_ratio(1, 2);
                self.hosts[index] = if silent { HostState::PoweredOff } else { HostState::Crashed };
                let process = ProcessId(index as u32);
                self.streams.on_crash(process, silent);
                self.log.push(StreamLogEntry::Crash { process, silent });
            }
            HostState::Running => {}
            HostState::Crashed | HostState::PoweredOff => self.hosts[index] = HostState::Running,
        }
    }

    // ---- the network -------------------------------------------------------------------------------

    /// Loses, duplicates or delivers a random segment.
    fn step_network(&mut self) {
        if self.in_flight.is_empty() {
            return;
        }
        let index = self.rng.gen_range(0..self.in_flight.len());
        let to = self.streams.receiver(&self.in_flight[index].segment);
        let powered_off = self.hosts[to.index()] == HostState::PoweredOff;
        match self.rng.gen_range(0..8) {
            _ if powered_off => self.lose(index),
            0 | 1 if !self.recovering => self.lose(index),
            2 => self.deliver(index),
            _ => {
                self.deliver(index);
                self.in_flight.remove(index);
            }
        }
    }

    /// A lost segment stays in flight as its retransmission, unless a copy has arrived or the sender times
    /// out.
    fn lose(&mut self, index: usize) {
        let to = self.streams.receiver(&self.in_flight[index].segment);
        let powered_off = self.hosts[to.index()] == HostState::PoweredOff;
        let fuzzed = &mut self.in_flight[index];
        fuzzed.losses += 1;
        if fuzzed.arrived {
            self.in_flight.remove(index);
            return;
        }
        // A reset times out after one loss.
        let attempts_max = if fuzzed.segment.kind == SegmentKind::Reset { 1 } else { ATTEMPTS_MAX };
        let timed_out = (self.faults.timeouts || powered_off) && fuzzed.losses >= attempts_max;
        if timed_out || !self.streams.should_retransmit(&fuzzed.segment) {
            self.time_out(index);
        }
    }

    /// The segment sometimes still arrives after the timeout.
    fn time_out(&mut self, index: usize) {
        let fuzzed = &mut self.in_flight[index];
        fuzzed.arrived = true;
        let Segment { connection, from, sequence, .. } = fuzzed.segment;
        self.streams.time_out(&fuzzed.segment);
        self.log.push(StreamLogEntry::Timeout { connection, from, sequence });
        if !self.rng.gen_ratio(1, 4) {
            self.in_flight.remove(index);
        }
    }

    fn deliver(&mut self, index: usize) {
        let to = self.streams.receiver(&self.in_flight[index].segment);
        let accepts = !(self.faults.refusals && self.rng.gen_ratio(1, 2));
        let receiver = match self.hosts[to.index()] {
            HostState::Running => ReceiverState::Up { accepts },
            HostState::Crashed | HostState::PoweredOff => ReceiverState::Down,
        };
        let fuzzed = &mut self.in_flight[index];
        fuzzed.arrived = true;
        let Segment { connection, from, sequence, .. } = fuzzed.segment;
        self.log.push(StreamLogEntry::Receive { connection, from, sequence, receiver });
        let segment = fuzzed.segment.clone();
        self.streams.receive(segment, receiver);
        self.flush();
    }

    /// Sends all pending segments and delivers all pending notices.
    fn flush(&mut self) {
        let Self { rng, streams, .. } = self;
        let mut choose = |_, _, _, options| rng.gen_range(0..options);
        let segments: Vec<Segment> = std::iter::from_fn(|| streams.next_segment(&mut choose)).collect();
        for segment in segments {
            self.log.push(StreamLogEntry::Send(segment.clone()));
            self.in_flight.push(FuzzedSegment { segment, losses: 0, arrived: false });
        }
        while let Some(AddressedNotice { process, socket, notice }) = self.streams.next_notice() {
            self.log.push(StreamLogEntry::Notify { process, socket, notice });
            self.on_notice(process, socket, notice);
        }
        if matches!(self.log.last(), Some(StreamLogEntry::Flushed { .. })) {
            return;
        }
        let processes = (0..self.hosts.len()).map(|index| ProcessId(index as u32));
        self.log.push(StreamLogEntry::Flushed {
            open: processes.map(|process| self.streams.open_count(process)).collect(),
        });
    }

    fn on_notice(&mut self, process: ProcessId, socket: Socket, notice: Notice) {
        if notice == Notice::Accepted {
            self.add_program(socket, process);
        }
        let program = self.programs.iter_mut().find(|program| program.socket == socket);
        let program = program.expect("every notified socket has a program");
        program.waits_to_read &= notice != Notice::Readable;
        program.waits_to_write &= notice != Notice::Writable;
    }
}
