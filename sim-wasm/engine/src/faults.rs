//! What a director may do to the network and to the cluster's lives: cut, lose, kill, pause, heal.

use crate::byzantine::{ByzantineRules, ByzantineState};
use crate::chooser::{Draw, DrawKind};
use crate::latency::Latency;
use crate::network::{Bandwidth, Chance, Cut, Eavesdropper, LinkRules, Rule, Scope};
use crate::partition::{Links, Shape};
use crate::scheduled::ScheduledEvent;
use crate::watch::CrashMode;
use crate::world::{ProcessState, World};
use trace::{EventKind, FaultId, FaultKind, ProcessId, Time};

impl World {
    // ---- the network ---------------------------------------------------------------------------

    /// How long copies travel between members of the cluster from now on.
    pub const fn set_latency(&mut self, latency: Latency) {
        self.network.latency = latency;
    }

    /// How long copies travel to and from clients from now on.
    pub const fn set_client_latency(&mut self, latency: Latency) {
        self.network.client_latency = latency;
    }

    /// Gives one directed link rules of its own from now on, or changes them.
    pub fn set_link(&mut self, from: ProcessId, to: ProcessId, change: impl FnOnce(&mut LinkRules)) {
        self.network.set_link(from, to, change);
    }

    /// How long copies travel over one directed link from now on.
    pub fn set_link_latency(&mut self, from: ProcessId, to: ProcessId, latency: Latency) {
        self.set_link(from, to, |rules| rules.latency = Some(latency));
    }

    /// Bounds what a process sends to everybody together; `None` sets it free.
    pub fn set_uplink(&mut self, process: ProcessId, bandwidth: Option<Bandwidth>) {
        self.network.set_uplink(process, bandwidth);
    }

    /// Loses copies by chance from now on; `None` ends it.
    pub fn set_loss(&mut self, fault: Option<(Chance, Scope)>) {
        let old = self.network.loss.take();
        self.network.loss = self.rule(old, fault, Time::ZERO, |chance, of| FaultKind::Loss {
            numerator: chance,
            denominator: of,
        });
    }

    /// Sends messages twice by chance from now on; `None` ends it.
    pub fn set_duplication(&mut self, fault: Option<(Chance, Scope)>) {
        let old = self.network.duplication.take();
        let kind = |chance, of| FaultKind::Duplication { numerator: chance, denominator: of };
        self.network.duplication = self.rule(old, fault, Time::ZERO, kind);
    }

    /// Damages copies by chance from now on, so that whoever reads whole messages never sees them;
    /// `None` ends it.
    pub fn set_corruption(&mut self, fault: Option<(Chance, Scope)>) {
        let old = self.network.corruption.take();
        let kind = |chance, of| FaultKind::Corruption { numerator: chance, denominator: of };
        self.network.corruption = self.rule(old, fault, Time::ZERO, kind);
    }

    /// Changes a value in copies by chance from now on, and nothing tells the receiver; `None` ends it.
    pub fn set_falsification(&mut self, fault: Option<(Chance, Scope)>) {
        let old = self.network.falsification.take();
        let kind = |chance, of| FaultKind::Falsification { numerator: chance, denominator: of };
        self.network.falsification = self.rule(old, fault, Time::ZERO, kind);
    }

    /// Holds copies back by chance from now on, each up to `by`; `None` ends it.
    pub fn set_reordering(&mut self, fault: Option<(Chance, Scope)>, by: Time) {
        let old = self.network.reordering.take();
        let kind = |chance, of| FaultKind::Reordering { numerator: chance, denominator: of, delay_max: by };
        self.network.reordering = self.rule(old, fault, by, kind);
    }

    fn rule(
        &mut self,
        old: Option<Rule>,
        new: Option<(Chance, Scope)>,
        by: Time,
        kind: impl Fn(u32, u32) -> FaultKind,
    ) -> Option<Rule> {
        if let Some(rule) = old {
            self.end_fault(rule.fault);
        }
        new.map(|(chance, scope)| {
            let fault = self.start_fault(kind(chance.chance, chance.of));
            Rule { fault, chance, scope, by }
        })
    }

    /// Cuts directed links until [`World::mend`].
    pub fn cut(&mut self, links: Links) -> FaultId {
        let fault = self.start_fault(FaultKind::Cut { links: links.iter().copied().collect() });
        self.network.cuts.insert(fault, Cut { links, acts: false, flaps: None });
        self.network.set_acting(fault, true);
        fault
    }

    /// Cuts directed links for a while, again and again, until [`World::mend`]: `on`, then not for `off`.
    pub fn cut_flapping(&mut self, links: Links, on: Time, off: Time) -> FaultId {
        // Else it would turn over for ever at one instant.
        let (on, off) = (on.max(Time(1)), off.max(Time(1)));
        let fault = self.cut(links);
        if let Some(cut) = self.network.cuts.get_mut(&fault) {
            cut.flaps = Some((on, off));
        }
        self.queue.push(self.now + on, ScheduledEvent::Flap { fault });
        fault
    }

    /// The links that a partition of a shape cuts now, among the members of the cluster; who is on which
    /// side is chosen.
    pub fn partition_links(&mut self, shape: Shape) -> Links {
        self.partitions += 1;
        let (who, mut count) = (self.partitions, 0);
        let nodes = self.directory.nodes.clone();
        let chooser = &mut self.chooser;
        shape.links(&nodes, &mut |options| {
            count += 1;
            chooser.choose(Draw { kind: DrawKind::Partition, who, count }, options.max(1))
        })
    }

    /// A flapping cut turns over.
    pub(crate) fn flap(&mut self, fault: FaultId) {
        let Some(cut) = self.network.cuts.get(&fault) else { return };
        let (Some((on, off)), acts) = (cut.flaps, !cut.acts) else { return };
        self.network.set_acting(fault, acts);
        self.queue.push(self.now + if acts { on } else { off }, ScheduledEvent::Flap { fault });
    }

    /// Mends what a cut has cut, or ends that somebody reads along or stands in the middle.
    pub fn mend(&mut self, fault: FaultId) {
        self.network.set_acting(fault, false);
        let mut is_over = self.network.cuts.remove(&fault).is_some();
        for parties in [&mut self.network.taps, &mut self.network.middles] {
            let before = parties.len();
            parties.retain(|_, party| party.fault != fault);
            is_over |= parties.len() < before;
        }
        if is_over {
            self.end_fault(fault);
        }
    }

    /// Lets somebody read along what goes over a directed link, until [`World::mend`].
    pub fn tap(&mut self, from: ProcessId, to: ProcessId, by: ProcessId) -> FaultId {
        let fault = self.start_fault(FaultKind::Tap { from, to, by });
        if let Some(old) = self.network.taps.insert((from, to), Eavesdropper { fault, by }) {
            self.end_fault(old.fault);
        }
        fault
    }

    /// Puts somebody in the middle of a directed link, until [`World::mend`]: what goes over it comes to that one
    /// instead.
    pub fn intercept_link(&mut self, from: ProcessId, to: ProcessId, by: ProcessId) -> FaultId {
        let fault = self.start_fault(FaultKind::Interception { from, to, by });
        if let Some(old) = self.network.middles.insert((from, to), Eavesdropper { fault, by }) {
            self.end_fault(old.fault);
        }
        fault
    }

    /// Whether receivers know who sent what. They do at first.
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

    /// Ends every fault of the network: chances, what links lose, cuts, and whoever reads along.
    pub fn mend_network(&mut self) {
        self.set_loss(None);
        self.set_duplication(None);
        self.set_corruption(None);
        self.set_falsification(None);
        self.set_reordering(None, Time::ZERO);
        self.network.end_link_losses();
        let cuts: Vec<FaultId> = self.network.cuts.keys().copied().collect();
        cuts.into_iter().for_each(|fault| self.mend(fault));
        let taps = std::mem::take(&mut self.network.taps);
        let middles = std::mem::take(&mut self.network.middles);
        taps.into_values().chain(middles.into_values()).for_each(|third| self.end_fault(third.fault));
    }

    // ---- lives ---------------------------------------------------------------------------------

    /// Kills a process: its memory and timers are gone; its disk comes out of it as its rules say.
    pub fn kill(&mut self, process: ProcessId) {
        self.kill_with(process, CrashMode::default());
    }

    /// Kills a process in a certain way.
    pub fn kill_with(&mut self, process: ProcessId, mode: CrashMode) {
        let state = self.processes[process.index()].state;
        if matches!(state, ProcessState::Dead | ProcessState::Gone) {
            return;
        }
        self.resume(process);
        let fault = self.start_fault(FaultKind::Down { process });
        self.recorder.note(self.now, || EventKind::Kill { process });
        self.processes[process.index()].fault = Some(fault);
        self.end_incarnation(process, mode.silent);
        if mode.erases {
            self.erase_disk(process);
        }
    }

    /// A process ends by itself.
    pub(crate) fn exit(&mut self, process: ProcessId) {
        self.recorder.note(self.now, || EventKind::Exit { process });
        self.end_incarnation(process, false);
    }

    pub(crate) fn end_incarnation(&mut self, process: ProcessId, silent: bool) {
        let entry = &mut self.processes[process.index()];
        entry.state = ProcessState::Dead;
        entry.died_silently = silent;
        entry.stalled_until = Time::ZERO;
        entry.disk_free_at = Time::ZERO;
        entry.awakens = false;
        entry.pauses_at_start = false;
        entry.cores.clear();
        entry.crashes += 1;
        let (who, crash, mut made) = (u64::from(process.0), entry.crashes, 0);
        let chooser = &mut self.chooser;
        entry.drive.crash(&mut |options| {
            made += 1;
            chooser.choose(Draw { kind: DrawKind::Crash, who, count: (crash << 32) | made }, options.max(1))
        });
        for ticket in std::mem::take(&mut entry.timers).into_values() {
            self.queue.cancel(ticket);
        }
        if let Some(program) = &mut entry.program {
            program.forget();
        }
        // Copies that waited for it find it dead.
        for scheduled in std::mem::take(&mut self.processes[process.index()].inbox) {
            if matches!(scheduled, ScheduledEvent::Arrive(_)) {
                self.queue.push(self.now, scheduled);
            }
        }
        self.streams.died(process, silent);
        self.tend_streams();
        let event = self.recorder.last();
        self.note_view(process, event);
    }

    /// Starts a process that is dead again, as soon as time goes on.
    pub fn restart(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        if entry.state != ProcessState::Dead {
            return;
        }
        entry.state = ProcessState::Starting;
        entry.incarnation += 1;
        let (incarnation, fault) = (entry.incarnation, entry.fault.take());
        if let Some(fault) = fault {
            self.end_fault(fault);
        }
        self.queue.push(self.now, ScheduledEvent::Start { process, incarnation });
    }

    /// Makes a process stand still; one that has not begun, as soon as it has.
    pub fn pause(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        entry.pauses_at_start |= entry.state == ProcessState::Starting;
        if entry.state != ProcessState::Running {
            return;
        }
        let fault = self.start_fault(FaultKind::Paused { process });
        self.recorder.note(self.now, || EventKind::Pause { process });
        let entry = &mut self.processes[process.index()];
        entry.state = ProcessState::Paused;
        entry.fault = Some(fault);
    }

    /// Lets a paused process go on: what waited comes at once, in order.
    pub fn resume(&mut self, process: ProcessId) {
        let entry = &mut self.processes[process.index()];
        entry.pauses_at_start = false;
        if entry.state != ProcessState::Paused {
            return;
        }
        entry.state = ProcessState::Running;
        if let Some(fault) = entry.fault.take() {
            self.end_fault(fault);
        }
        self.recorder.note(self.now, || EventKind::Resume { process });
        self.plan_awakening(process);
    }

    /// Lets a process lie from now on; `None` makes it honest again.
    pub fn set_byzantine(&mut self, process: ProcessId, rules: Option<ByzantineRules>) {
        if let Some(byzantine) = self.processes[process.index()].byzantine.take() {
            self.end_fault(byzantine.fault);
        }
        if let Some(rules) = rules {
            let fault = self.start_fault(FaultKind::Byzantine { process });
            self.processes[process.index()].byzantine = Some(ByzantineState::new(fault, rules));
        }
    }

    /// Ends every fault: the network is whole, everybody runs at full speed, every disk works, no death
    /// is planned. Liars stay liars, and a clock stays where it was set.
    pub fn heal(&mut self) {
        self.mend_network();
        self.set_authenticated(true);
        self.clear_deaths();
        for index in 0..self.processes.len() {
            let process = ProcessId(u32::try_from(index).expect("processes are few"));
            self.heal_hardware(process);
            self.resume(process);
            self.restart(process);
        }
    }

    pub(crate) fn start_fault(&mut self, kind: FaultKind) -> FaultId {
        let fault = FaultId(self.faults);
        self.faults += 1;
        self.recorder.note(self.now, || EventKind::FaultStart { fault, kind });
        fault
    }

    pub(crate) fn end_fault(&mut self, fault: FaultId) {
        self.recorder.note(self.now, || EventKind::FaultEnd { fault });
    }
}
