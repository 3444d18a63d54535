//! Generates a random scenario: its processes, network settings, requests and fault schedule.

use crate::dice::Dice;
use crate::plan::{Capabilities, NetworkSetting, PlannedFault, ProcessPlan, ScenarioPlan, TimedFault};
use crate::random_faults::{random_fault, random_probability};
use engine::{Bandwidth, CrashPolicy, Latency, StreamRules};
use trace::{ProcessId, ProcessKind, Time};

/// Actions happen at multiples of this many microseconds. So many of them coincide, which exposes ordering
/// bugs.
pub const GRID: u64 = 500;

/// The number of grid points at which an action can start.
const GRID_POINTS: u64 = 40;

/// The IDs of a scenario's processes, grouped by kind.
#[derive(Debug)]
pub struct ProcessGroups {
    pub all: Vec<ProcessId>,
    pub nodes: Vec<ProcessId>,
    pub clients: Vec<ProcessId>,
}

impl ProcessGroups {
    fn of(processes: &[(Time, ProcessPlan)]) -> Self {
        let all: Vec<ProcessId> = (0..).map(ProcessId).take(processes.len()).collect();
        let of_kind = |kind| {
            let has_kind = |id: &ProcessId| processes[id.index()].1.kind == kind;
            all.iter().copied().filter(has_kind).collect::<Vec<_>>()
        };
        Self { nodes: of_kind(ProcessKind::Node), clients: of_kind(ProcessKind::Client), all }
    }
}

impl ScenarioPlan {
    #[must_use]
    pub fn random(seed: u64) -> Self {
        let mut rng = Dice::new(seed);
        let processes = random_processes(&mut rng);
        let groups = ProcessGroups::of(&processes);
        Self {
            seed,
            network_settings: random_network_settings(&mut rng, &groups.all),
            faults: (0..rng.below(8)).map(|_| random_fault_span(&mut rng, &groups)).collect(),
            requests: (0..rng.below(8))
                .map(|_| (random_time(&mut rng), *rng.pick(&groups.clients), *rng.pick(&groups.nodes)))
                .collect(),
            heals_at: rng.once_in(3).then(|| random_time(&mut rng)),
            ends_at: rng.once_in(2).then(|| random_time(&mut rng)),
            processes,
            has_fork_bug: false,
        }
    }
}

/// Generates two to five nodes, one or two clients, and sometimes a service. Sometimes another node joins
/// late, and it may replace one that leaves.
fn random_processes(rng: &mut Dice) -> Vec<(Time, ProcessPlan)> {
    let mut kinds = vec![ProcessKind::Node; 2 + rng.below(4) as usize];
    kinds.extend(vec![ProcessKind::Client; 1 + rng.below(2) as usize]);
    kinds.extend(rng.once_in(4).then_some(ProcessKind::Service));
    let mut processes: Vec<(Time, ProcessPlan)> =
        kinds.into_iter().map(|kind| (Time::ZERO, random_process(rng, kind))).collect();
    if rng.once_in(3) {
        let replaces = rng.once_in(2).then_some(ProcessId(0));
        processes
            .push((random_time(rng), ProcessPlan { replaces, ..random_process(rng, ProcessKind::Node) }));
    }
    processes
}

fn random_process(rng: &mut Dice, kind: ProcessKind) -> ProcessPlan {
    let plain = ProcessPlan::plain(kind);
    let io_time = |rng: &mut Dice| Time(if rng.once_in(6) { 100 * rng.below(8) } else { 0 });
    let crash = *rng.pick(&[CrashPolicy::Lost, CrashPolicy::Lost, CrashPolicy::Kept, CrashPolicy::Torn]);
    ProcessPlan {
        capabilities: random_capabilities(rng),
        disk: engine::DiskRules {
            capacity: if rng.once_in(6) { 60 } else { plain.disk.capacity },
            read_time: io_time(rng),
            write_time: io_time(rng),
            sync_time: Time(GRID * rng.below(4)),
            crash,
            ..plain.disk
        },
        cores: 1 + rng.below(2) as usize,
        clock_skew_us: if rng.once_in(4) { rng.below(20_000) as i64 - 10_000 } else { 0 },
        ..plain
    }
}

pub fn random_capabilities(rng: &mut Dice) -> Capabilities {
    Capabilities {
        reads_text: rng.once_in(4),
        accepts_connections: !rng.once_in(4),
        uses_disk: !rng.once_in(3),
        forges_senders: rng.once_in(3),
    }
}

fn random_network_settings(rng: &mut Dice, all: &[ProcessId]) -> Vec<(Time, NetworkSetting)> {
    let mut settings = vec![
        (Time::ZERO, NetworkSetting::NodeLatency(random_latency(rng))),
        (Time::ZERO, NetworkSetting::ClientLatency(random_latency(rng))),
    ];
    for _ in 0..rng.below(6) {
        let at = if rng.once_in(3) { Time::ZERO } else { random_time(rng) };
        settings.push((at, random_network_setting(rng, all)));
    }
    settings.sort_by_key(|(at, _)| *at);
    settings
}

fn random_network_setting(rng: &mut Dice, all: &[ProcessId]) -> NetworkSetting {
    let (from, to) = (*rng.pick(all), *rng.pick(all));
    match rng.below(12) {
        0 => NetworkSetting::NodeLatency(random_latency(rng)),
        1 => NetworkSetting::ClientLatency(random_latency(rng)),
        2 | 3 => NetworkSetting::LinkLatency(from, to, random_latency(rng)),
        4 => NetworkSetting::Loss(from, to, (!rng.once_in(4)).then(|| random_probability(rng))),
        5 | 6 => {
            let bandwidth = (!rng.once_in(4)).then(|| random_bandwidth(rng));
            NetworkSetting::Bandwidth(from, to, bandwidth, (!rng.once_in(3)).then(|| 20 + rng.below(120)))
        }
        7 | 8 => NetworkSetting::Ordered(from, to, !rng.once_in(4)),
        9 => NetworkSetting::Reliable(from, to, !rng.once_in(4)),
        10 => NetworkSetting::Uplink(from, (!rng.once_in(4)).then(|| random_bandwidth(rng))),
        _ => {
            let chunk_min = 1 + rng.below(4) as usize;
            let (send_buffer, receive_buffer) = (1 + rng.below(20) as usize, 1 + rng.below(20) as usize);
            NetworkSetting::Streams(
                from,
                to,
                StreamRules { send_buffer, receive_buffer, chunk_min, chunk_max: 8 },
            )
        }
    }
}

fn random_bandwidth(rng: &mut Dice) -> Bandwidth {
    if rng.once_in(3) {
        Bandwidth::Messages(200 + rng.below(3_000))
    } else {
        Bandwidth::Bytes(10 + rng.below(100))
    }
}

fn random_latency(rng: &mut Dice) -> Latency {
    match rng.below(4) {
        0 => Latency::Constant(Time(GRID * rng.below(4))),
        1 => Latency::Constant(Time(rng.below(3_000))),
        2 => {
            let low = GRID * rng.below(4);
            Latency::Uniform(Time(low), Time(low + GRID * rng.below(6)))
        }
        _ => Latency::Exponential(Time(rng.below(2_000))),
    }
}

/// Returns a time on the grid.
pub fn random_time(rng: &mut Dice) -> Time {
    Time(GRID * rng.below(GRID_POINTS))
}

fn random_fault_span(rng: &mut Dice, groups: &ProcessGroups) -> TimedFault {
    let fault = random_fault(rng, groups);
    // Processes use their disks early in a run, so a fault that waits for a write or a sync must start early.
    let needs_disk_operation = matches!(
        fault,
        PlannedFault::SyncFails(..) | PlannedFault::Misdirected(..) | PlannedFault::CrashAtDisk(..)
    );
    let from = if needs_disk_operation { Time(GRID * rng.below(3)) } else { random_time(rng) };
    let duration = Time(GRID * rng.below(12));
    // A flapping cut without an end would keep the event queue from ever becoming empty.
    let has_end = matches!(fault, PlannedFault::Flapping(..)) || !rng.once_in(5);
    TimedFault { from, until: has_end.then_some(from + duration), fault }
}
