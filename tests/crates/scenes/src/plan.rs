//! A scenario as plain data. Each fault is a span with a start and an end, so that a test can remove one
//! without changing the others.

use engine::{
    Bandwidth, ByzantineRules, CrashMode, CrashPolicy, DiskRules, Latency, LinkScope, Links, PartitionShape,
    Probability, StreamRules, Trigger,
};
use trace::{DiskOp, ProcessId, ProcessKind, Time};

#[derive(Debug, Clone, Default)]
pub struct ScenarioPlan {
    /// The seed of the run's random choices.
    pub seed: u64,
    /// The join time of each process, in the order of joining. So an index is a [`ProcessId`].
    pub processes: Vec<(Time, ProcessPlan)>,
    /// Changes to the network, sorted by time.
    pub network_settings: Vec<(Time, NetworkSetting)>,
    pub faults: Vec<TimedFault>,
    /// The time, client and node of each request.
    pub requests: Vec<(Time, ProcessId, ProcessId)>,
    /// The time at which all faults end.
    pub heals_at: Option<Time>,
    /// The time at which the director stops the run. Otherwise it continues until no events are left.
    pub ends_at: Option<Time>,
    /// Whether forks of processes deliberately lose state, to prove that a test detects it.
    pub has_fork_bug: bool,
}

#[derive(Debug, Clone, Copy)]
pub struct ProcessPlan {
    pub kind: ProcessKind,
    pub capabilities: Capabilities,
    /// The process that leaves when this one joins and takes its name.
    pub replaces: Option<ProcessId>,
    pub disk: DiskRules,
    pub cores: usize,
    /// The initial offset of the wall clock.
    pub clock_skew_us: i64,
}

/// The optional behaviours of a [`crate::RandomProcess`].
#[derive(Debug, Clone, Copy, Default)]
pub struct Capabilities {
    /// Whether the process receives undecoded text.
    pub reads_text: bool,
    pub accepts_connections: bool,
    pub uses_disk: bool,
    pub forges_senders: bool,
}

impl ProcessPlan {
    /// Returns a process with one core, an accurate clock and an instant disk.
    #[must_use]
    pub fn plain(kind: ProcessKind) -> Self {
        let disk = DiskRules { capacity: 4_096, sector: 16, page: 64, ..DiskRules::default() };
        Self { kind, capabilities: Capabilities::default(), replaces: None, disk, cores: 1, clock_skew_us: 0 }
    }

    /// Returns whether reads or writes block the process.
    #[must_use]
    pub fn has_blocking_disk(&self) -> bool {
        self.disk.read_time.max(self.disk.write_time) > Time::ZERO
    }
}

/// Each setting replaces the previous one of its kind for the same link or process. Links are given as sender
/// and receiver.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NetworkSetting {
    /// The latency among nodes and services.
    NodeLatency(Latency),
    /// The latency to and from clients.
    ClientLatency(Latency),
    /// The latency of one directed link, which overrides the other two.
    LinkLatency(ProcessId, ProcessId, Latency),
    /// The loss rate of a link, independent of faults.
    Loss(ProcessId, ProcessId, Option<Probability>),
    /// The bandwidth of a link, and the size of its queue in bytes.
    Bandwidth(ProcessId, ProcessId, Option<Bandwidth>, Option<u64>),
    /// Whether a link delivers in order.
    Ordered(ProcessId, ProcessId, bool),
    /// Whether a link is exempt from faults.
    Reliable(ProcessId, ProcessId, bool),
    /// The total outgoing bandwidth of a process.
    Uplink(ProcessId, Option<Bandwidth>),
    /// The buffer and segment sizes of connections over a link.
    Streams(ProcessId, ProcessId, StreamRules),
}

/// A fault and its duration. Without an end, it lasts until the scenario heals or ends.
#[derive(Debug, Clone)]
pub struct TimedFault {
    pub from: Time,
    /// Instant faults ignore this time. For a crash, it is the time of the restart.
    pub until: Option<Time>,
    pub fault: PlannedFault,
}

#[derive(Debug, Clone)]
pub enum PlannedFault {
    Loss(Probability, LinkScope),
    Duplication(Probability, LinkScope),
    Corruption(Probability, LinkScope),
    Falsification(Probability, LinkScope),
    /// The time is the maximum extra delay.
    Reordering(Probability, LinkScope, Time),
    Cut(Links),
    Partition(PartitionShape),
    /// The links are alternately cut for the first duration and healed for the second.
    Flapping(Links, Time, Time),
    /// The sender, the receiver and the eavesdropper.
    Tap(ProcessId, ProcessId, ProcessId),
    /// The sender, the receiver and the man in the middle.
    Interception(ProcessId, ProcessId, ProcessId),
    Unauthenticated,
    Byzantine(ProcessId, ByzantineRules),
    Down(ProcessId, CrashMode),
    /// A process that has not started yet is paused from its start.
    Paused(ProcessId),
    /// A process crashes at its n-th disk operation of a kind: after it if the flag is set, otherwise before.
    CrashAtDisk(ProcessId, Option<DiskOp>, u32, bool, CrashMode),
    /// A process crashes at the n-th occurrence of a trigger.
    CrashAtTrigger(ProcessId, Trigger, u32, TriggerOptions),
    /// The director is woken at the n-th occurrence of a trigger.
    WaitFor(Trigger, u32, TriggerOptions),
    /// A process gets another program for its next incarnation.
    Install(ProcessId, Capabilities),
    Leave(ProcessId),
    /// The offset is in microseconds.
    ClockJump(ProcessId, i64),
    /// The offset in microseconds, and the duration of the change.
    ClockSmear(ProcessId, i64, Time),
    /// The drift is in parts per million.
    ClockDrift(ProcessId, i32),
    /// The speed is in percent.
    Slow(ProcessId, u32),
    /// Changes what happens to unsynced data in later crashes.
    DiskCrashPolicy(ProcessId, CrashPolicy),
    DiskFull(ProcessId),
    Unreadable(ProcessId, &'static str),
    /// The file, and the offset of the byte in which a bit flips.
    BitRot(ProcessId, &'static str, usize),
    SyncFails(ProcessId, &'static str),
    /// The next write is displaced by this many sectors.
    Misdirected(ProcessId, i64),
    Erased(ProcessId),
}

#[derive(Debug, Clone, Copy, Default)]
pub struct TriggerOptions {
    /// Whether each receiver counts only once.
    pub distinct_receivers: bool,
    /// Whether the action happens before the event instead of after it.
    pub before: bool,
    pub crash_mode: CrashMode,
}

impl ScenarioPlan {
    #[must_use]
    pub fn without(&self, index: usize) -> Self {
        let mut plan = self.clone();
        plan.faults.remove(index);
        plan
    }
}
