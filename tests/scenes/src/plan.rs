//! A scenario as plain data. Faults are spans with a beginning and an end, so that a test can take one
//! out and leave the rest.

use engine::{
    Bandwidth, ByzantineRules, CrashMode, CrashPolicy, DiskRules, Latency, LinkScope, Links, PartitionShape,
    Probability, StreamRules, Trigger,
};
use trace::{DiskOp, ProcessId, ProcessKind, Time};

/// A whole scenario.
#[derive(Debug, Clone, Default)]
pub struct ScenarioPlan {
    /// Of the run's choices.
    pub seed: u64,
    /// Who takes part, and when they join: in this order, so a place here is a [`ProcessId`].
    pub processes: Vec<(Time, ProcessPlan)>,
    /// What links are like, from when on; in order of time.
    pub network_settings: Vec<(Time, NetworkSetting)>,
    /// What goes wrong.
    pub faults: Vec<TimedFault>,
    /// A client asks a node.
    pub requests: Vec<(Time, ProcessId, ProcessId)>,
    /// When every fault is ended.
    pub heals_at: Option<Time>,
    /// When the director is done; without it the run goes on until nothing is left to happen.
    pub ends_at: Option<Time>,
    /// Whether programs lose something when they are copied: to show that a test notices.
    pub has_fork_bug: bool,
}

/// One process of a scenario.
#[derive(Debug, Clone, Copy)]
pub struct ProcessPlan {
    /// What it is.
    pub kind: ProcessKind,
    /// What its program can do.
    pub capabilities: Capabilities,
    /// Who leaves the moment that it joins, and whose name it takes.
    pub replaces: Option<ProcessId>,
    /// Its disk.
    pub disk: DiskRules,
    /// How many cores it has.
    pub cores: usize,
    /// How far its wall clock is ahead at first, in microseconds.
    pub clock_skew_us: i64,
}

/// What a program can do, besides the common.
#[derive(Debug, Clone, Copy, Default)]
pub struct Capabilities {
    /// It reads undecoded text.
    pub reads_text: bool,
    /// It takes connections.
    pub accepts_connections: bool,
    /// It uses its disk.
    pub uses_disk: bool,
    /// It asks for connections and sends in other names: what the plain one does not.
    pub forges_senders: bool,
}

impl ProcessPlan {
    /// A member with one core, a true clock and a disk that takes no time.
    #[must_use]
    pub fn plain(kind: ProcessKind) -> Self {
        let disk = DiskRules { capacity: 4_096, sector: 16, page: 64, ..DiskRules::default() };
        Self { kind, capabilities: Capabilities::default(), replaces: None, disk, cores: 1, clock_skew_us: 0 }
    }

    /// Whether its disk makes it wait.
    #[must_use]
    pub fn has_blocking_disk(&self) -> bool {
        self.disk.read_time.max(self.disk.write_time) > Time::ZERO
    }
}

/// A law of travel. Each replaces the one of its kind for the same link or process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NetworkSetting {
    /// How long copies travel between members of the cluster, and to and from services.
    NodeLatency(Latency),
    /// The same to and from clients.
    ClientLatency(Latency),
    /// The same on one directed link, whatever the others say.
    LinkLatency(ProcessId, ProcessId, Latency),
    /// How many copies a link loses by itself.
    Loss(ProcessId, ProcessId, Option<Probability>),
    /// How much a link carries, and how many bytes may wait for it.
    Bandwidth(ProcessId, ProcessId, Option<Bandwidth>, Option<u64>),
    /// Whether a link keeps the order.
    Ordered(ProcessId, ProcessId, bool),
    /// Whether a link is spared by faults.
    Reliable(ProcessId, ProcessId, bool),
    /// How much a process sends to everybody together.
    Uplink(ProcessId, Option<Bandwidth>),
    /// The buffers and segments of connections over a link.
    Streams(ProcessId, ProcessId, StreamRules),
}

/// A fault and how long it acts; without an end, until the scenario heals or ends.
#[derive(Debug, Clone)]
pub struct TimedFault {
    /// When it begins.
    pub from: Time,
    /// When it ends; what happens at once has no end, and what kills has one when the dead rise.
    pub until: Option<Time>,
    /// What it does.
    pub fault: PlannedFault,
}

/// What a fault does.
#[derive(Debug, Clone)]
pub enum PlannedFault {
    /// Copies are lost.
    Loss(Probability, LinkScope),
    /// Messages are sent twice.
    Duplication(Probability, LinkScope),
    /// Copies are damaged.
    Corruption(Probability, LinkScope),
    /// Copies are changed.
    Falsification(Probability, LinkScope),
    /// Copies are held back.
    Reordering(Probability, LinkScope, Time),
    /// Links are cut.
    Cut(Links),
    /// The cluster comes apart in a shape.
    Partition(PartitionShape),
    /// Links are cut now and then: for so long, then not for so long.
    Flapping(Links, Time, Time),
    /// A link is read along: by whom.
    Tap(ProcessId, ProcessId, ProcessId),
    /// Somebody stands in the middle of a link: who.
    Interception(ProcessId, ProcessId, ProcessId),
    /// Receivers do not know who sent what.
    Unauthenticated,
    /// A process lies.
    Byzantine(ProcessId, ByzantineRules),
    /// A process is dead.
    Down(ProcessId, CrashMode),
    /// A process stands still; from its beginning if it has not begun.
    Paused(ProcessId),
    /// A process dies at its n-th operation of a kind, just after it or before.
    CrashAtDisk(ProcessId, Option<DiskOp>, u32, bool, CrashMode),
    /// A process dies at the n-th moment of a kind; different receivers only, before it or after.
    CrashAtTrigger(ProcessId, Trigger, u32, TriggerOptions),
    /// The director is called at such a moment.
    WaitFor(Trigger, u32, TriggerOptions),
    /// A process gets another program for its next life.
    Install(ProcessId, Capabilities),
    /// A process leaves.
    Leave(ProcessId),
    /// A wall clock jumps.
    ClockJump(ProcessId, i64),
    /// A wall clock is moved a little at a time.
    ClockSmear(ProcessId, i64, Time),
    /// Clocks drift.
    ClockDrift(ProcessId, i32),
    /// A process computes at so many percent.
    Slow(ProcessId, u32),
    /// A disk's contents in a crash from now on.
    DiskCrashPolicy(ProcessId, CrashPolicy),
    /// A disk is full.
    DiskFull(ProcessId),
    /// A file cannot be read.
    Unreadable(ProcessId, &'static str),
    /// A bit turns over: of which file, which byte.
    BitRot(ProcessId, &'static str, usize),
    /// The next sync of a file fails.
    SyncFails(ProcessId, &'static str),
    /// The next write lands so many sectors away.
    Misdirected(ProcessId, i64),
    /// A disk is emptied.
    Erased(ProcessId),
}

/// How a moment is waited for.
#[derive(Debug, Clone, Copy, Default)]
pub struct TriggerOptions {
    /// Whether a receiver counts once.
    pub distinct_receivers: bool,
    /// Whether what comes of it comes before it.
    pub before: bool,
    /// How a process dies of it.
    pub crash_mode: CrashMode,
}

impl ScenarioPlan {
    /// The same scenario without one of its faults.
    #[must_use]
    pub fn without(&self, index: usize) -> Self {
        let mut plan = self.clone();
        plan.faults.remove(index);
        plan
    }
}
