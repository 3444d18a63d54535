//! A director that performs the actions of a plan at their scheduled times.

use crate::connections::CheckedConnections;
use crate::plan::{NetworkSetting, PlannedFault, ScenarioPlan, TimedFault};
use crate::random_process::RandomProcess;
use engine::{
    Director, DirectorInput, FaultRate, LinkRules, Notice, Socket, StreamRules, TriggerAction, World,
};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{FaultId, OpId, OpOutcome, Payload, Phase, ProcessId, ProcessKind, Time, Value};

/// The numbers are indices into the plan's lists.
#[derive(Debug, Clone, Copy)]
enum PlanAction {
    Join(usize),
    Configure(NetworkSetting),
    StartFault(usize),
    EndFault(usize),
    Request(usize),
    Heal,
    Stop,
}

/// Every third request also opens a connection.
const CONNECTION_INTERVAL: usize = 3;

/// The token with which a trigger wakes the director.
const TRIGGER_TOKEN: u64 = u64::MAX;

#[derive(Debug, Clone)]
pub struct PlanDirector {
    plan: Arc<ScenarioPlan>,
    actions: Vec<(Time, PlanAction)>,
    cuts: BTreeMap<usize, FaultId>,
    pending_operations: BTreeMap<ProcessId, Vec<OpId>>,
    connections: CheckedConnections,
    pub(crate) fault_starts: BTreeMap<usize, usize>,
}

impl PlanDirector {
    #[must_use]
    pub fn new(plan: &ScenarioPlan) -> Self {
        let mut actions: Vec<(Time, PlanAction)> = Vec::new();
        actions
            .extend(plan.processes.iter().enumerate().map(|(index, (at, _))| (*at, PlanAction::Join(index))));
        actions
            .extend(plan.network_settings.iter().map(|(at, setting)| (*at, PlanAction::Configure(*setting))));
        for (index, fault) in plan.faults.iter().enumerate() {
            actions.push((fault.from, PlanAction::StartFault(index)));
            actions.extend(fault.until.map(|until| (until, PlanAction::EndFault(index))));
        }
        actions.extend(
            plan.requests.iter().enumerate().map(|(index, (at, ..))| (*at, PlanAction::Request(index))),
        );
        actions.extend(plan.heals_at.map(|at| (at, PlanAction::Heal)));
        actions.extend(plan.ends_at.map(|at| (at, PlanAction::Stop)));
        let cuts = BTreeMap::new();
        let pending_operations = BTreeMap::new();
        let fault_starts = BTreeMap::new();
        Self {
            plan: Arc::new(plan.clone()),
            actions,
            cuts,
            pending_operations,
            connections: CheckedConnections::new(),
            fault_starts,
        }
    }

    /// Applies the initial joins and network settings, and sets timers for all other actions.
    fn start(&mut self, world: &mut World) {
        for token in 0..self.actions.len() {
            let (at, action) = self.actions[token];
            if at == Time::ZERO && matches!(action, PlanAction::Join(_) | PlanAction::Configure(_)) {
                self.perform(action, world);
            } else {
                world.schedule_wakeup(at, token as u64);
            }
        }
    }

    fn perform(&mut self, action: PlanAction, world: &mut World) {
        match action {
            PlanAction::Join(index) => self.join(index, world),
            PlanAction::Configure(setting) => configure(setting, world),
            PlanAction::StartFault(index) => self.start_fault(index, world),
            PlanAction::EndFault(index) => self.end_fault(index, world),
            PlanAction::Request(index) => self.send_request(index, world),
            PlanAction::Heal => {
                world.heal();
                world.set_phase(Phase::Heal);
            }
            PlanAction::Stop => {}
        }
    }

    fn join(&self, index: usize, world: &mut World) {
        let (_, process) = self.plan.processes[index];
        let is_client = process.kind == ProcessKind::Client;
        let program: Option<Box<dyn engine::Process>> = if is_client {
            None
        } else {
            Some(Box::new(RandomProcess::new(process.capabilities, self.plan.has_fork_bug)))
        };
        if let Some(old) = process.replaces {
            world.leave(old);
        }
        let name = process.replaces.map_or(index, ProcessId::index);
        world.set_disk_rules(process.disk);
        let id = world.join(&format!("p{name}"), process.kind, program);
        let id = id.expect("the name is free, and plans stay below the process limit");
        world.set_cores(id, process.cores);
        world.skew_clock(id, process.clock_skew_us);
    }

    fn start_fault(&mut self, index: usize, world: &mut World) {
        self.fault_starts.insert(index, world.recorder().log.len());
        let plan = Arc::clone(&self.plan);
        let TimedFault { fault, .. } = &plan.faults[index];
        // Some of the affected processes may not have joined yet.
        if !required_processes(fault).iter().all(|process| world.state(*process).is_some()) {
            return;
        }
        let cut = match fault {
            PlannedFault::Cut(links) => world.cut(links.clone()),
            PlannedFault::Partition(shape) => {
                let links = world.partition_links(*shape);
                world.cut(links)
            }
            PlannedFault::Flapping(links, on, off) => world.cut_flapping(links.clone(), *on, *off),
            _ => {
                // Each of these ignores the faults of the other two.
                inject_network_fault(fault, world);
                inject_hardware_fault(fault, world);
                self.inject_process_fault(fault, world);
                return;
            }
        };
        self.cuts.insert(index, cut);
    }

    fn inject_process_fault(&self, fault: &PlannedFault, world: &mut World) {
        match *fault {
            PlannedFault::Down(process, crash_mode) => world.kill_with(process, crash_mode),
            PlannedFault::Paused(process) => world.pause(process),
            PlannedFault::CrashAtDisk(process, op, nth, after, crash_mode) => {
                world.kill_at_disk(process, op, None, nth, after, crash_mode);
            }
            PlannedFault::CrashAtTrigger(process, ref trigger, nth, options) => {
                let action = TriggerAction::Kill(process, options.crash_mode);
                world.add_trigger(trigger.clone(), nth, options.distinct_receivers, options.before, action);
            }
            PlannedFault::WaitFor(ref trigger, nth, options) => {
                world.add_trigger(
                    trigger.clone(),
                    nth,
                    options.distinct_receivers,
                    options.before,
                    TriggerAction::Wakeup(TRIGGER_TOKEN),
                );
            }
            PlannedFault::Install(process, capabilities) => {
                world.install(process, Box::new(RandomProcess::new(capabilities, self.plan.has_fork_bug)));
            }
            PlannedFault::Leave(process) => world.leave(process),
            _ => {}
        }
    }

    fn end_fault(&self, index: usize, world: &mut World) {
        let fault = &self.plan.faults[index].fault;
        if let Some(cut) = self.cuts.get(&index) {
            return world.heal_fault(*cut);
        }
        if !required_processes(fault).iter().all(|process| world.state(*process).is_some()) {
            return;
        }
        match *fault {
            PlannedFault::Loss(..) => world.set_loss(None),
            PlannedFault::Duplication(..) => world.set_duplication(None),
            PlannedFault::Corruption(..) => world.set_corruption(None),
            PlannedFault::Falsification(..) => world.set_falsification(None),
            PlannedFault::Reordering(..) => world.set_reordering(None, Time::ZERO),
            PlannedFault::Unauthenticated => world.set_authenticated(true),
            PlannedFault::Byzantine(process, _) => world.set_byzantine(process, None),
            PlannedFault::Down(process, _)
            | PlannedFault::CrashAtDisk(process, ..)
            | PlannedFault::CrashAtTrigger(process, ..) => {
                world.restart(process);
            }
            PlannedFault::Paused(process) => world.resume(process),
            PlannedFault::ClockDrift(process, _) => world.set_drift(process, 0),
            PlannedFault::Slow(process, _) => world.set_speed(process, 100),
            PlannedFault::DiskFull(process) => world.set_disk_full(process, false),
            PlannedFault::Unreadable(process, file) => {
                world.set_unreadable(process, file, false);
            }
            _ => {}
        }
    }

    fn send_request(&mut self, index: usize, world: &mut World) {
        let (_, client, node) = self.plan.requests[index];
        let is_running = world.state(client) == Some(engine::ProcessState::Running);
        if !is_running || world.state(node).is_none() {
            return;
        }
        let body = Arc::new(Payload::Body(Value::map([("type", Value::text("request"))])));
        let op = world.invoke(client, node, Arc::clone(&body)).op;
        world.send(client, node, body);
        self.pending_operations.entry(client).or_default().push(op);
        if index.is_multiple_of(CONNECTION_INTERVAL) {
            let rules = StreamRules { send_buffer: 20, receive_buffer: 10, chunk_min: 1, chunk_max: 6 };
            let socket = world.with_streams(|streams| streams.connect(client, node, rules));
            self.connections.insert(socket);
        }
    }

    /// Treats any message to a client as the response to its oldest pending request.
    fn on_response(&mut self, client: ProcessId, payload: &Arc<Payload>, world: &mut World) {
        let pending = self.pending_operations.entry(client).or_default();
        if !pending.is_empty() {
            world.complete(pending.remove(0), OpOutcome::Ok(Arc::clone(payload)));
        }
    }

    fn on_notice(&mut self, socket: Socket, notice: Notice, world: &mut World) {
        let connections = &mut self.connections;
        let result = world.with_streams(|streams| match notice {
            Notice::Opened => connections.write(socket, 30, streams),
            Notice::Writable => connections.end(socket, streams),
            Notice::Readable => connections.read(socket, 8, streams),
            Notice::Refused | Notice::Reset | Notice::Accepted => {
                connections.remove(socket);
                Ok(())
            }
        });
        if let Err(message) = result {
            world.record_violation("connections", message);
        }
    }
}

impl Director for PlanDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Start => self.start(world),
            DirectorInput::Time { token: TRIGGER_TOKEN } => {
                if !self.plan.requests.is_empty() {
                    self.send_request(0, world);
                }
            }
            DirectorInput::Time { token } => {
                let (_, action) = self.actions[token as usize];
                self.perform(action, world);
                return !matches!(action, PlanAction::Stop);
            }
            // A message that a client only eavesdrops on or intercepts is not a response.
            DirectorInput::Message { client, to, payload, .. } if to == client => {
                self.on_response(client, payload, world);
            }
            DirectorInput::Message { .. } => {}
            DirectorInput::Stream { socket, notice, .. } => self.on_notice(socket, notice, world),
        }
        true
    }

    fn fork(&self) -> Option<Self> {
        Some(self.clone())
    }
}

type LinkUpdate = Box<dyn FnOnce(&mut LinkRules)>;

fn configure(setting: NetworkSetting, world: &mut World) {
    let (from, to, change): (_, _, LinkUpdate) = match setting {
        NetworkSetting::NodeLatency(latency) => return world.set_latency(latency),
        NetworkSetting::ClientLatency(latency) => return world.set_client_latency(latency),
        NetworkSetting::Uplink(process, bandwidth) => return world.set_uplink(process, bandwidth),
        NetworkSetting::LinkLatency(from, to, latency) => {
            (from, to, Box::new(move |rules| rules.latency = Some(latency)))
        }
        NetworkSetting::Loss(from, to, loss) => (from, to, Box::new(move |rules| rules.loss = loss)),
        NetworkSetting::Bandwidth(from, to, bandwidth, queue_bytes) => {
            (from, to, Box::new(move |rules| (rules.bandwidth, rules.queue_bytes) = (bandwidth, queue_bytes)))
        }
        NetworkSetting::Ordered(from, to, ordered) => {
            (from, to, Box::new(move |rules| rules.ordered = ordered))
        }
        NetworkSetting::Reliable(from, to, reliable) => {
            (from, to, Box::new(move |rules| rules.reliable = reliable))
        }
        NetworkSetting::Streams(from, to, stream) => {
            (from, to, Box::new(move |rules| rules.stream = Some(stream)))
        }
    };
    world.set_link(from, to, change);
}

/// Returns the processes that must have joined before the fault can start.
fn required_processes(fault: &PlannedFault) -> Vec<ProcessId> {
    match *fault {
        PlannedFault::Tap(from, to, by) | PlannedFault::Interception(from, to, by) => vec![from, to, by],
        PlannedFault::Byzantine(process, _)
        | PlannedFault::Down(process, _)
        | PlannedFault::Paused(process)
        | PlannedFault::CrashAtDisk(process, ..)
        | PlannedFault::CrashAtTrigger(process, ..)
        | PlannedFault::Install(process, _)
        | PlannedFault::Leave(process)
        | PlannedFault::ClockJump(process, _)
        | PlannedFault::ClockSmear(process, ..)
        | PlannedFault::ClockDrift(process, _)
        | PlannedFault::Slow(process, _)
        | PlannedFault::DiskCrashPolicy(process, _)
        | PlannedFault::DiskFull(process)
        | PlannedFault::Unreadable(process, _)
        | PlannedFault::BitRot(process, ..)
        | PlannedFault::SyncFails(process, _)
        | PlannedFault::Misdirected(process, _)
        | PlannedFault::Erased(process) => vec![process],
        _ => Vec::new(),
    }
}

fn inject_network_fault(fault: &PlannedFault, world: &mut World) {
    match *fault {
        PlannedFault::Loss(probability, scope) => world.set_loss(Some(FaultRate { probability, scope })),
        PlannedFault::Duplication(probability, scope) => {
            world.set_duplication(Some(FaultRate { probability, scope }));
        }
        PlannedFault::Corruption(probability, scope) => {
            world.set_corruption(Some(FaultRate { probability, scope }))
        }
        PlannedFault::Falsification(probability, scope) => {
            world.set_falsification(Some(FaultRate { probability, scope }));
        }
        PlannedFault::Reordering(probability, scope, delay_max) => {
            world.set_reordering(Some(FaultRate { probability, scope }), delay_max);
        }
        PlannedFault::Tap(from, to, by) => {
            world.tap(from, to, by);
        }
        PlannedFault::Interception(from, to, by) => {
            world.intercept_link(from, to, by);
        }
        PlannedFault::Unauthenticated => world.set_authenticated(false),
        PlannedFault::Byzantine(process, rules) => world.set_byzantine(process, Some(rules)),
        _ => {}
    }
}

fn inject_hardware_fault(fault: &PlannedFault, world: &mut World) {
    match *fault {
        PlannedFault::ClockJump(process, offset_us) => world.jump_clock(process, offset_us),
        PlannedFault::ClockSmear(process, offset_us, duration) => {
            world.smear_clock(process, offset_us, duration)
        }
        PlannedFault::ClockDrift(process, ppm) => world.set_drift(process, ppm),
        PlannedFault::Slow(process, percent) => world.set_speed(process, percent),
        PlannedFault::DiskCrashPolicy(process, crash) => {
            world.change_disk(process, |rules| rules.crash = crash)
        }
        PlannedFault::DiskFull(process) => world.set_disk_full(process, true),
        PlannedFault::Unreadable(process, file) => {
            world.set_unreadable(process, file, true);
        }
        PlannedFault::BitRot(process, file, offset) => {
            world.flip_bit(process, file, offset, 3);
        }
        PlannedFault::SyncFails(process, file) => world.fail_next_sync(process, file),
        PlannedFault::Misdirected(process, sectors) => world.misdirect_next_write(process, sectors),
        PlannedFault::Erased(process) => world.erase_disk(process),
        _ => {}
    }
}
