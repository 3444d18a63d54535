//! Fault injection for the network and for processes: loss, partitions, crashes, pauses and healing.
//!
//! `hardware` has the faults of clocks, cores and disks, and `in_flight` those of one chosen message. `byzantine`
//! processes `falsify` their messages. `triggers` fire on an event, and cause `interruptions` of handlers.

pub mod byzantine;
pub mod falsify;
pub mod hardware;
pub mod in_flight;
pub mod interruptions;
pub mod triggers;

use crate::network::latency::Latency;
use crate::network::partition::{Links, PartitionShape};
use crate::network::{Bandwidth, CutState, Eavesdropper, FaultRate, LinkRules, RandomFault};
use crate::process::table::ProcessState;
use crate::random::chooser::{Draw, DrawKind};
use crate::random::rng::ChooserRng;
use crate::run::scheduled::{DeliveryOutcome, ScheduledEvent};
use crate::world::World;
use byzantine::{ByzantineRules, ByzantineState};
use trace::{EventKind, FaultId, FaultKind, OutageFilter, ProcessId, Time};
use triggers::{CrashMode, Occurrence};

impl World {
    // ---- the network ---------------------------------------------------------------------------

    /// Sets the default latency between nodes and services.
    pub const fn set_latency(&mut self, latency: Latency) {
        self.network.latency = latency;
    }

    /// Sets the default latency to and from clients.
    pub const fn set_client_latency(&mut self, latency: Latency) {
        self.network.client_latency = latency;
    }

    /// Changes the rules of one directed link, also for the connections that are already open.
    pub fn set_link(&mut self, from: ProcessId, to: ProcessId, change: impl FnOnce(&mut LinkRules)) {
        let before = self.network.rules(from, to).stream;
        self.network.set_link(from, to, change);
        if self.network.rules(from, to).stream != before {
            for writer in self.streams.sockets_to(from, to) {
                self.apply_link_rules(writer, from, to);
            }
            self.flush_streams();
        }
    }

    /// Limits the total outgoing bandwidth of a process. `None` removes the limit.
    pub fn set_uplink(&mut self, process: ProcessId, bandwidth: Option<Bandwidth>) {
        self.network.set_uplink(process, bandwidth);
    }

    /// Drops messages at random. `None` ends the fault.
    pub fn set_loss(&mut self, fault: Option<FaultRate>) {
        let old = self.network.loss.take();
        self.network.loss = self.replace_rule(old, fault, Time::ZERO, |numerator, denominator| {
            FaultKind::Loss { numerator, denominator }
        });
    }

    /// Duplicates messages at random. `None` ends the fault.
    pub fn set_duplication(&mut self, fault: Option<FaultRate>) {
        let old = self.network.duplication.take();
        let kind = |numerator, denominator| FaultKind::Duplication { numerator, denominator };
        self.network.duplication = self.replace_rule(old, fault, Time::ZERO, kind);
    }

    /// Corrupts messages at random. Only processes that read raw text receive those messages. `None` ends the
    /// fault.
    pub fn set_corruption(&mut self, fault: Option<FaultRate>) {
        let old = self.network.corruption.take();
        let kind = |numerator, denominator| FaultKind::Corruption { numerator, denominator };
        self.network.corruption = self.replace_rule(old, fault, Time::ZERO, kind);
    }

    /// Changes a value in random messages, undetectably for the receiver. `None` ends the fault.
    pub fn set_falsification(&mut self, fault: Option<FaultRate>) {
        let old = self.network.falsification.take();
        let kind = |numerator, denominator| FaultKind::Falsification { numerator, denominator };
        self.network.falsification = self.replace_rule(old, fault, Time::ZERO, kind);
    }

    /// Delays random messages by up to `delay_max`. `None` ends the fault.
    pub fn set_reordering(&mut self, fault: Option<FaultRate>, delay_max: Time) {
        let old = self.network.reordering.take();
        let kind = |numerator, denominator| FaultKind::Reordering { numerator, denominator, delay_max };
        self.network.reordering = self.replace_rule(old, fault, delay_max, kind);
    }

    fn replace_rule(
        &mut self,
        old: Option<RandomFault>,
        new: Option<FaultRate>,
        delay_max: Time,
        kind: impl Fn(u32, u32) -> FaultKind,
    ) -> Option<RandomFault> {
        if let Some(rule) = old {
            self.end_fault(rule.fault);
        }
        new.map(|FaultRate { probability, scope }| {
            let fault = self.start_fault(kind(probability.numerator, probability.denominator));
            RandomFault { fault, probability, scope, delay_max }
        })
    }

    /// Cuts directed links until [`World::heal_fault`].
    pub fn cut(&mut self, links: Links) -> FaultId {
        let fault = self.start_fault(FaultKind::Cut { links: links.iter().copied().collect() });
        self.network.cuts.insert(fault, CutState { links, active: false, flap_periods: None });
        self.network.set_cut_active(fault, true);
        fault
    }

    /// Loses the messages that pass the filter, until [`World::heal_fault`].
    pub fn start_outage(&mut self, filter: OutageFilter) -> FaultId {
        let fault = self.start_fault(FaultKind::Outage(Box::new(filter.clone())));
        self.network.outages.insert(fault, filter);
        fault
    }

    /// Alternately cuts directed links for `on` and restores them for `off`, until [`World::heal_fault`].
    pub fn cut_flapping(&mut self, links: Links, on: Time, off: Time) -> FaultId {
        // With periods of zero, the cut would toggle forever without time advancing.
        let on = on.max(Time(1));
        let off = off.max(Time(1));
        let fault = self.cut(links);
        self.network.cuts.get_mut(&fault).expect("the cut was just added").flap_periods = Some((on, off));
        self.queue.push(self.now + on, ScheduledEvent::Flap { fault });
        fault
    }

    /// Assigns the current nodes to random sides of a partition, and returns the links to cut.
    pub fn partition_links(&mut self, shape: PartitionShape) -> Links {
        self.partition_count += 1;
        let subject = self.partition_count;
        let mut sequence = 0;
        let nodes = self.directory.nodes.clone();
        let chooser = &mut self.chooser;
        let mut rng = ChooserRng(|options| {
            sequence += 1;
            chooser.choose_checked(Draw { kind: DrawKind::Partition, subject, sequence }, options)
        });
        shape.links(&nodes, &mut rng)
    }

    pub(crate) fn toggle_cut(&mut self, fault: FaultId) {
        // The cut may have been healed.
        let Some(cut) = self.network.cuts.get(&fault) else { return };
        let (on, off) = cut.flap_periods.expect("only a flapping cut toggles");
        let active = !cut.active;
        self.network.set_cut_active(fault, active);
        self.queue.push(self.now + if active { on } else { off }, ScheduledEvent::Flap { fault });
    }

    /// Ends a cut, an outage, a tap or an interception.
    pub fn heal_fault(&mut self, fault: FaultId) {
        self.network.set_cut_active(fault, false);
        let mut removed =
            self.network.cuts.remove(&fault).is_some() || self.network.outages.remove(&fault).is_some();
        for eavesdroppers in [&mut self.network.taps, &mut self.network.interceptors] {
            let before = eavesdroppers.len();
            eavesdroppers.retain(|_, eavesdropper| eavesdropper.fault != fault);
            removed |= eavesdroppers.len() < before;
        }
        if removed {
            self.end_fault(fault);
        }
    }

    /// Gives `by` a copy of every message on a directed link, until [`World::heal_fault`].
    pub fn tap(&mut self, from: ProcessId, to: ProcessId, by: ProcessId) -> FaultId {
        let fault = self.start_fault(FaultKind::Tap { from, to, by });
        if let Some(old) = self.network.taps.insert((from, to), Eavesdropper { fault, by }) {
            self.end_fault(old.fault);
        }
        fault
    }

    /// Redirects every message on a directed link to `by` (a man in the middle), until [`World::heal_fault`].
    pub fn intercept_link(&mut self, from: ProcessId, to: ProcessId, by: ProcessId) -> FaultId {
        let fault = self.start_fault(FaultKind::Interception { from, to, by });
        if let Some(old) = self.network.interceptors.insert((from, to), Eavesdropper { fault, by }) {
            self.end_fault(old.fault);
        }
        fault
    }

    /// Turns sender authentication on or off. It is on by default.
    pub fn set_authenticated(&mut self, authenticated: bool) {
        match (authenticated, self.network.unauthenticated) {
            (true, Some(fault)) => {
                self.network.unauthenticated = None;
                self.end_fault(fault);
            }
            (false, None) => {
                self.network.unauthenticated = Some(self.start_fault(FaultKind::Unauthenticated));
            }
            _ => {}
        }
    }

    /// Ends all random network faults, per-link loss, cuts, outages, taps and interceptions.
    pub fn heal_network(&mut self) {
        self.set_loss(None);
        self.set_duplication(None);
        self.set_corruption(None);
        self.set_falsification(None);
        self.set_reordering(None, Time::ZERO);
        self.network.end_link_losses();
        let cuts: Vec<FaultId> =
            self.network.cuts.keys().chain(self.network.outages.keys()).copied().collect();
        cuts.into_iter().for_each(|fault| self.heal_fault(fault));
        let taps = std::mem::take(&mut self.network.taps);
        let interceptors = std::mem::take(&mut self.network.interceptors);
        taps.into_values()
            .chain(interceptors.into_values())
            .for_each(|eavesdropper| self.end_fault(eavesdropper.fault));
    }

    // ---- processes -----------------------------------------------------------------------------

    /// Crashes a process. It loses its memory and timers, and its disk's crash policy applies.
    pub fn kill(&mut self, process: ProcessId) {
        self.kill_with(process, CrashMode::default());
    }

    pub fn kill_with(&mut self, process: ProcessId, mode: CrashMode) {
        let state = self.processes[process.index()].state;
        if matches!(state, ProcessState::Dead | ProcessState::Removed) {
            return;
        }
        self.notify_observers(process, None);
        self.resume(process);
        let fault = self.start_fault(FaultKind::Down { process });
        self.recorder.record(self.now, || EventKind::Kill { process });
        self.processes[process.index()].set_fault(fault);
        self.end_incarnation(process, mode.silent);
        if mode.erases_disk {
            self.erase_crashed_disk(process);
        }
        self.fire_triggers_after(Occurrence::Crashed { process });
    }

    /// Ends a process at its own request, which doesn't count as a fault.
    pub(crate) fn exit(&mut self, process: ProcessId) {
        self.notify_observers(process, None);
        self.recorder.record(self.now, || EventKind::Exit { process });
        self.streams.on_exit(process);
        self.end_incarnation(process, false);
        self.fire_triggers_after(Occurrence::Crashed { process });
    }

    pub(crate) fn end_incarnation(&mut self, process: ProcessId, silent: bool) {
        let memory = self.lost_memory(process);
        let entry = &mut self.processes[process.index()];
        assert!(entry.state != ProcessState::Removed, "a process leaves for good");
        entry.state = ProcessState::Dead;
        entry.crashed_silently = silent;
        entry.blocked_until = Time::ZERO;
        entry.disk_free_at = Time::ZERO;
        entry.poll_scheduled = false;
        entry.pauses_at_start = false;
        entry.is_at_pause_point = false;
        entry.cores.clear();
        entry.crashes += 1;
        self.crash_disk(process, memory);
        let entry = &mut self.processes[process.index()];
        for handle in std::mem::take(&mut entry.timers).into_values() {
            self.queue.cancel(handle);
        }
        if let Some(program) = &mut entry.program {
            program.on_crash();
        }
        // Messages in the inbox arrive again, so that the trace records them as dropped.
        for scheduled in std::mem::take(&mut self.processes[process.index()].inbox) {
            if let ScheduledEvent::Arrive(mut arrival) = scheduled {
                arrival.outcome = DeliveryOutcome::LostInInbox;
                self.queue.push(self.now, ScheduledEvent::Arrive(arrival));
            }
        }
        self.streams.on_crash(process, silent);
        assert!(self.streams.open_count(process) == 0, "a crash closes all connections");
        self.flush_streams();
        let event = self.recorder.last_event();
        self.record_view(process, event);
    }

    /// Schedules a new incarnation of a process that has crashed or exited.
    pub fn restart(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        if entry.state != ProcessState::Dead {
            return;
        }
        entry.state = ProcessState::Starting;
        entry.incarnation += 1;
        let incarnation = entry.incarnation;
        let fault = entry.fault.take();
        if let Some(fault) = fault {
            self.end_fault(fault);
        }
        self.queue.push(self.now, ScheduledEvent::Start { process, incarnation });
    }

    /// Pauses a process. One that is still starting pauses right after its start handler.
    pub fn pause(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        entry.pauses_at_start |= entry.state == ProcessState::Starting;
        if entry.state != ProcessState::Running {
            return;
        }
        let fault = self.start_fault(FaultKind::Paused { process });
        self.recorder.record(self.now, || EventKind::Pause { process });
        let entry = &mut self.processes[process.index()];
        entry.state = ProcessState::Paused;
        entry.set_fault(fault);
        self.fire_triggers_after(Occurrence::Paused { process });
    }

    /// Resumes a paused process, which then handles its inbox in order.
    pub fn resume(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        entry.pauses_at_start = false;
        if entry.state != ProcessState::Paused {
            return;
        }
        entry.state = ProcessState::Running;
        let fault = entry.fault.take().expect("a pause is a fault");
        self.end_fault(fault);
        self.recorder.record(self.now, || EventKind::Resume { process });
        self.schedule_inbox_poll(process);
    }

    /// Makes a process Byzantine. `None` makes it honest again.
    pub fn set_byzantine(&mut self, process: ProcessId, rules: Option<ByzantineRules>) {
        if let Some(byzantine) = self.processes[process.index()].byzantine.take() {
            self.end_fault(byzantine.fault);
        }
        if let Some(rules) = rules {
            let fault = self.start_fault(FaultKind::Byzantine { process });
            self.processes[process.index()].byzantine = Some(ByzantineState::new(fault, rules));
        }
    }

    /// Ends network and hardware faults, cancels planned faults, and resumes or restarts all processes.
    /// Byzantine processes stay Byzantine, and clocks keep their offsets.
    pub fn heal(&mut self) {
        self.heal_network();
        self.set_authenticated(true);
        for index in 0..self.processes.len() {
            let process = ProcessId(u32::try_from(index).expect("the number of processes is limited"));
            self.cancel_planned_faults(process);
            self.heal_hardware(process);
            self.resume(process);
            self.restart(process);
        }
    }

    #[must_use]
    pub fn is_active(&self, fault: FaultId) -> bool {
        self.is_fault_active[fault.0 as usize]
    }

    pub(crate) fn start_fault(&mut self, kind: FaultKind) -> FaultId {
        let fault = FaultId(self.is_fault_active.len() as u32);
        self.is_fault_active.push(true);
        self.recorder.record(self.now, || EventKind::FaultStart { fault, kind });
        fault
    }

    pub(crate) fn end_fault(&mut self, fault: FaultId) {
        let was_active = std::mem::take(&mut self.is_fault_active[fault.0 as usize]);
        assert!(was_active, "a fault ends once");
        self.recorder.record(self.now, || EventKind::FaultEnd { fault });
    }
}
