//! Moves a load through its phases, and decides when operations start and which client runs them.

use super::{
    ClientSlot, DrawPurpose, FINALS_MAX, IN_FLIGHT_MAX, Load, LoadPhase, LoadTimer, OperationPurpose,
    SlotState, THINK_TIME_MIN, WAITING_MAX, client_info, decision_rng,
};
use crate::pace::{BusyPolicy, ClientSelection, Pace};
use crate::plan::FinishMode;
use crate::workload::PlannedRequest;
use engine::World;
use rand::Rng;
use rand::seq::SliceRandom;
use trace::{Phase, RunPart, Time};

/// Final requests may start for this long. Requests in flight still complete.
const FINALS_TIME_LIMIT: Time = Time::from_ms(10_000);

impl Load {
    pub(super) fn fire_timer(&mut self, timer: LoadTimer, world: &mut World) {
        match timer {
            LoadTimer::Arrival => self.on_arrival(world),
            LoadTimer::ThinkTimeOver(client) => self.on_think_time_over(client, world),
            LoadTimer::Invoke(client, purpose, request) => {
                self.invoke(client, purpose, request.body, world.now(), world)
            }
            LoadTimer::Timeout(client) => self.on_timeout(client, world),
            LoadTimer::Retry(client) => self.send_attempt(client, world),
            LoadTimer::TimeLimit => self.start_draining(world),
            LoadTimer::RecoveryOver => {
                world.set_phase(Phase::Recover);
                self.start_finals(world);
            }
        }
    }

    /// Slot `i` sets up node `i`. If there are more nodes than clients, extra slots exist until the setup ends.
    pub(super) fn start_setup(&mut self, world: &mut World) {
        for slot in self.client_count..self.nodes.len() {
            self.clients.push(self.clients[slot % self.client_count].clone());
        }
        // Maelstrom sets up each node once, however many clients it has.
        let count = if world.limits().follows_maelstrom { self.nodes.len() } else { self.clients.len() };
        for client in 0..count {
            if let Some(body) = self.workload.setup_request(&self.client_info(client, world.now())) {
                self.invoke(client, OperationPurpose::Setup, body, world.now(), world);
            }
        }
        self.run_if_setup_done(world);
    }

    pub(super) fn run_if_setup_done(&mut self, world: &mut World) {
        if self.phase != LoadPhase::SettingUp || !self.clients.iter().all(ClientSlot::is_idle) {
            return;
        }
        if world.limits().follows_maelstrom {
            self.report_failed_setup(world);
        }
        self.clients.truncate(self.client_count);
        self.phase = LoadPhase::Running;
        self.started_at = world.now();
        self.timers.add(world, self.started_at + self.plan.time_limit, LoadTimer::TimeLimit);
        match self.arrivals.clone() {
            Some(arrivals) => {
                let first = arrivals.first_ns(&mut decision_rng(self.number, world, DrawPurpose::Arrival, 0));
                self.schedule_arrival(first, world);
            }
            None => (0..self.clients.len())
                .for_each(|client| self.start_think_time(client, client, Time::ZERO, world)),
        }
    }

    /// Schedules an arrival `gap_ns` after the previous one.
    fn schedule_arrival(&mut self, gap_ns: Option<u64>, world: &mut World) {
        let Some(gap) = gap_ns else { return };
        self.last_arrival_ns = self.last_arrival_ns.saturating_add(gap);
        let at = self.started_at + Time(self.last_arrival_ns / 1_000);
        if at < self.started_at + self.plan.time_limit {
            self.timers.add(world, at, LoadTimer::Arrival);
        }
    }

    fn schedule_next_arrival(&mut self, world: &mut World) {
        let number = self.number;
        let arrived = self.counts.arrived as usize;
        let elapsed = Time(self.last_arrival_ns / 1_000);
        let Some(arrivals) = &mut self.arrivals else { return };
        let gap = arrivals.next_ns(elapsed, &mut decision_rng(number, world, DrawPurpose::Arrival, arrived));
        self.schedule_arrival(gap, world);
    }

    fn on_arrival(&mut self, world: &mut World) {
        let Pace::Open { busy, .. } = self.plan.pace else { return };
        if self.phase != LoadPhase::Running {
            return;
        }
        self.counts.arrived += 1;
        let now = world.now();
        match (self.select_idle_client(world), busy) {
            (Some(client), _) => self.start_operation(client, now, world),
            (None, BusyPolicy::Wait) => {
                self.waiting.push_back(now);
                return;
            }
            (None, BusyPolicy::Queue) if self.waiting.len() < WAITING_MAX => self.waiting.push_back(now),
            (None, BusyPolicy::Overlap) if self.clients.len() < IN_FLIGHT_MAX => {
                let client = self.add_slot();
                self.start_operation(client, now, world);
            }
            (None, BusyPolicy::Queue | BusyPolicy::Skip | BusyPolicy::Overlap) => self.counts.skipped += 1,
        }
        self.schedule_next_arrival(world);
    }

    /// Adds a slot for an overlapping request of the next client, and returns its index.
    fn add_slot(&mut self) -> usize {
        let client_index = self.next_client % self.client_count;
        self.next_client = (self.next_client + 1) % self.clients.len();
        let ClientSlot { process, name, .. } = &self.clients[client_index];
        self.clients.push(ClientSlot::new(*process, name.clone(), client_index));
        self.clients.len() - 1
    }

    fn select_idle_client(&mut self, world: &mut World) -> Option<usize> {
        let Pace::Open { selection, .. } = self.plan.pace else { return None };
        let count = self.clients.len();
        match selection {
            ClientSelection::RoundRobin => {
                let candidates = (self.next_client..self.next_client + count).map(|at| at % count);
                let client = candidates.into_iter().find(|client| self.clients[*client].is_idle())?;
                self.next_client = (self.next_client + 1) % count;
                Some(client)
            }
            ClientSelection::Random => {
                let candidates: Vec<usize> =
                    (0..count).filter(|client| self.clients[*client].is_idle()).collect();
                let index = self.counts.started as usize;
                candidates.choose(&mut decision_rng(self.number, world, DrawPurpose::Client, index)).copied()
            }
        }
    }

    /// Assigns the oldest waiting operation that has not expired to an idle client.
    fn serve_waiting(&mut self, world: &mut World) {
        while let Some(arrived_at) = self.waiting.pop_front() {
            if self.plan.deadline.is_some_and(|deadline| arrived_at + deadline <= world.now()) {
                self.counts.expired += 1;
                continue;
            }
            let Some(client) = self.select_idle_client(world) else {
                self.waiting.push_front(arrived_at);
                return;
            };
            self.start_operation(client, arrived_at, world);
            break;
        }
        if matches!(self.plan.pace, Pace::Open { busy: BusyPolicy::Wait, .. }) && self.waiting.is_empty() {
            self.resume_arrivals(world);
        }
    }

    /// No arrival was scheduled while an operation waited, so the next gap counts from now.
    fn resume_arrivals(&mut self, world: &mut World) {
        self.last_arrival_ns = world.now().since(self.started_at).0.saturating_mul(1_000);
        self.schedule_next_arrival(world);
    }

    fn start_think_time(&mut self, client: usize, index: usize, at_least: Time, world: &mut World) {
        let Pace::Closed { think_time } = self.plan.pace else { return };
        let delay =
            decision_rng(self.number, world, DrawPurpose::ThinkTime, index).sample(think_time).max(at_least);
        let timer = self.timers.add(world, world.now() + delay, LoadTimer::ThinkTimeOver(client));
        self.clients[client].state = SlotState::Thinking(timer);
    }

    fn on_think_time_over(&mut self, client: usize, world: &mut World) {
        self.clients[client].state = SlotState::Idle;
        self.counts.arrived += 1;
        self.start_operation(client, world.now(), world);
    }

    fn start_operation(&mut self, client: usize, arrived_at: Time, world: &mut World) {
        let number = self.number;
        let index = self.counts.started as usize;
        let now = world.now();
        let Self { workload, clients, client_count, node_names, .. } = self;
        let body = {
            let rng = &mut decision_rng(number, world, DrawPurpose::Request, index);
            if workload
                .should_replace_client(&client_info(clients, *client_count, node_names, client, now), rng)
            {
                clients[client].session += 1;
            }
            workload.next_request(&client_info(clients, *client_count, node_names, client, now), rng)
        };
        if world.includes(RunPart::Operation { load: number, nth: index as u32 + 1 }) {
            self.invoke(client, OperationPurpose::Load, body, arrived_at, world);
        } else {
            self.start_think_time(client, index + self.clients.len(), THINK_TIME_MIN, world);
        }
        self.counts.started += 1;
        if self.plan.operations_max.is_some_and(|limit| self.counts.started >= limit) {
            self.start_draining(world);
        }
    }

    /// `index` is the operation that the client has just completed.
    pub(super) fn on_client_idle(&mut self, client: usize, index: usize, world: &mut World) {
        match (self.phase, self.plan.pace) {
            (LoadPhase::Running, Pace::Closed { .. }) => {
                let was_instant = self.operations[index].invoked_at == world.now();
                let at_least = if was_instant { THINK_TIME_MIN } else { Time::ZERO };
                self.start_think_time(client, index + self.clients.len(), at_least, world);
            }
            (LoadPhase::Running, Pace::Open { .. }) if !self.waiting.is_empty() => self.serve_waiting(world),
            (LoadPhase::Draining, _) => self.advance_if_drained(world),
            _ => {}
        }
    }

    pub(super) fn start_draining(&mut self, world: &mut World) {
        if self.phase == LoadPhase::Running {
            self.phase = LoadPhase::Draining;
            self.counts.expired += self.waiting.len() as u64;
            self.waiting.clear();
            self.cancel_think_times();
            self.advance_if_drained(world);
        }
    }

    fn cancel_think_times(&mut self) {
        for client in &mut self.clients {
            if let SlotState::Thinking(timer) = client.state {
                self.timers.remove(timer);
                client.state = SlotState::Idle;
            }
        }
    }

    fn advance_if_drained(&mut self, world: &mut World) {
        if self.phase != LoadPhase::Draining || !self.clients.iter().all(ClientSlot::is_idle) {
            return;
        }
        self.phase = LoadPhase::Drained;
        if let FinishMode::Maelstrom { recovery } = self.plan.finish_mode {
            if self.workload.has_final_requests() {
                world.heal();
                world.set_phase(Phase::Heal);
                self.timers.add(world, world.now() + recovery, LoadTimer::RecoveryOver);
            } else {
                self.phase = LoadPhase::Done;
            }
        }
    }

    pub(super) fn start_finals(&mut self, world: &mut World) {
        self.phase = LoadPhase::Finishing;
        self.finals_deadline = world.now() + FINALS_TIME_LIMIT;
        for client in 0..self.client_count {
            self.send_next_final(client, world);
        }
        self.finish_if_idle();
    }

    pub(super) fn send_next_final(&mut self, client: usize, world: &mut World) {
        let number = self.number;
        let now = world.now();
        let Self { workload, clients, client_count, node_names, .. } = self;
        let nth = clients[client].final_count;
        let index = nth as usize * *client_count + client;
        let next = {
            let rng = &mut decision_rng(number, world, DrawPurpose::Final, index);
            workload.final_request(&client_info(clients, *client_count, node_names, client, now), nth, rng)
        };
        let is_in_time =
            |request: &PlannedRequest| now + request.delay < self.finals_deadline && nth < FINALS_MAX;
        let next = next.filter(|request| nth == 0 || is_in_time(request));
        if let Some(request) = next {
            self.clients[client].final_count += 1;
            self.invoke_planned(client, OperationPurpose::Final, request, world);
        }
    }

    pub(super) fn invoke_planned(
        &mut self,
        client: usize,
        purpose: OperationPurpose,
        request: PlannedRequest,
        world: &mut World,
    ) {
        if request.delay == Time::ZERO {
            self.invoke(client, purpose, request.body, world.now(), world);
        } else {
            self.clients[client].state = SlotState::Delaying;
            self.timers.add(world, world.now() + request.delay, LoadTimer::Invoke(client, purpose, request));
        }
    }

    pub(super) fn finish_if_idle(&mut self) {
        if self.phase == LoadPhase::Finishing && self.clients.iter().all(ClientSlot::is_idle) {
            self.phase = LoadPhase::Done;
        }
    }
}
