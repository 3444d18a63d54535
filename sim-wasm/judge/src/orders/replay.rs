//! Makes a list of moves in a whole cluster, which gives an ordinary trace.

use super::model::ClusterModel;
use super::moves::ViolatedProperty;
use super::setup::{SearchSetup, body_of};
use crate::programs::prepared::PreparedTask;
use engine::{HeldMessage, ManualRun};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use trace::{CheckReport, Diagnostic, Digest, EventId, OpId, Outcome, ProcessId, ScenarioReport, Time};
use worker_api::failure::{ChosenMessage, Move};

#[derive(Debug)]
pub struct MoveRun {
    pub run: ManualRun,
    name: String,
    setup: SearchSetup,
    unstarted: VecDeque<ProcessId>,
    moves: VecDeque<Move>,
    violation: Option<ViolatedProperty>,
    in_flight: Vec<HeldMessage>,
    copy_count: u16,
    /// The operation of each request that was sent, until its response.
    ops: BTreeMap<usize, Option<OpId>>,
}

impl MoveRun {
    pub fn new(task: &PreparedTask, search: &str, moves: &[Move]) -> Result<Self, Vec<Diagnostic>> {
        let mut model = ClusterModel::new(task, search, false)?;
        let followed = model.follow(moves);
        model.resume()?;
        Ok(Self {
            run: model.locals.new_run(),
            name: search.to_owned(),
            unstarted: model.setup.servers().collect(),
            setup: model.setup,
            moves: followed.made.into(),
            violation: followed.violation,
            in_flight: Vec::new(),
            copy_count: 0,
            ops: BTreeMap::new(),
        })
    }

    /// Starts one process or makes one move. Returns `false` if nothing is left to do.
    pub fn step(&mut self) -> bool {
        if let Some(process) = self.unstarted.pop_front() {
            self.run.start(process);
        } else if let Some(choice) = self.moves.pop_front() {
            self.run.advance_shown_time();
            self.make(&choice);
        }
        for message in self.run.take_messages() {
            if self.setup.is_client(message.to()) {
                self.deliver_to_client(message);
            } else {
                self.in_flight.push(message);
            }
        }
        !(self.unstarted.is_empty() && self.moves.is_empty())
    }

    fn make(&mut self, choice: &Move) {
        match choice {
            Move::Request(client) => self.send_request(*client),
            Move::Deliver(chosen) => {
                self.take(chosen).into_iter().for_each(|message| self.run.deliver(message))
            }
            Move::Drop(chosen) => self.take(chosen).iter().for_each(|message| self.run.drop_message(message)),
            Move::Duplicate(chosen) => {
                let Some(original) = self.take(chosen) else { return };
                self.copy_count += 1;
                let copy = self.run.duplicate(&original, self.copy_count);
                self.in_flight.extend([original, copy]);
            }
            Move::Timer(process) => self.run.fire_timer(*process),
            Move::Sync(process) => self.run.finish_sync(*process),
            Move::Crash(node) => {
                self.run.crash(*node);
                self.run.advance_shown_time();
                self.run.start(*node);
            }
        }
    }

    fn take(&mut self, chosen: &ChosenMessage) -> Option<HeldMessage> {
        let index = self.in_flight.iter().position(|message| {
            (message.from(), message.to()) == (chosen.from, chosen.to)
                && body_of(message.payload()).to_json() == chosen.body
        })?;
        Some(self.in_flight.remove(index))
    }

    fn send_request(&mut self, client: ProcessId) {
        let mut requests = self.setup.requests.iter().enumerate();
        let next =
            requests.find(|(index, request)| request.client == client && !self.ops.contains_key(index));
        let Some((index, request)) = next else { return };
        self.ops.insert(
            index,
            Some(self.run.world.invoke(client, request.node, Arc::clone(&request.payload)).op),
        );
        self.run.send(client, request.node, Arc::clone(&request.payload));
        self.run.advance_shown_time();
        self.run.take_messages().into_iter().for_each(|message| self.run.deliver(message));
    }

    fn deliver_to_client(&mut self, message: HeldMessage) {
        let from = message.from();
        let to = message.to();
        let payload = Arc::clone(message.payload());
        self.run.advance_shown_time();
        self.run.deliver(message);
        let mut answered = self
            .ops
            .iter_mut()
            .filter(|(index, _)| self.setup.requests[**index].is_answered_by(from, to, &payload));
        if let Some(op) = answered.find_map(|(_, op)| op.take()) {
            self.run.world.complete(op, python::outcome_of(body_of(&payload)));
        }
    }

    pub fn into_report(mut self) -> ScenarioReport {
        let checks = self.violation.iter().map(|ViolatedProperty { name, reason }| {
            let witness = vec![self.run.world.record_violation(name, reason)];
            CheckReport::new(name, Outcome::fail(witness, reason.clone()))
        });
        let checks = checks.collect();
        let count = self.run.world.recorder().log.len() as u32;
        let times: Vec<Time> = (0..count).map(|event| self.run.shown_time(EventId(event))).collect();
        let mut record = self.run.world.into_record();
        record.trace.events.iter_mut().zip(&times).for_each(|(event, at)| event.at = *at);
        record.statistics.duration = times.last().copied().unwrap_or_default();
        ScenarioReport {
            scenario: self.name,
            title: self.setup.title,
            seed: 0,
            checks,
            diagnostics: record.diagnostics,
            statistics: record.statistics,
            broken_invariant: None,
            held_invariants: trace::HeldInvariants::default(),
            figures: Vec::new(),
            digest: Digest::of(&record.trace),
            trace: record.trace,
        }
    }
}
