//! Plays live sessions with random setups, slices and actions. A native test replays each in one go. The
//! browser tests send the same requests to the workers, and expect the same responses to the byte.

use live::LiveSimulator;
use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;
use trace::{EventKind, MessageRef, ProcessId, Time};
use worker_api::live::{LiveAction, LiveRun, LiveSetup, LoadSetup, Place, ProcessSetup, SessionRecord};
use worker_api::{Request, Response};

const MOVES: usize = 24;
/// These modules keep sending messages, so half of the sessions use one. The others use any module.
const BUSY_MODULES: [&str; 4] = ["push-gossip", "push-pull", "stubborn-flood", "member-list"];
const PYTHON: &str = include_str!("../../../tracks/demos/messaging/gossip.py");

#[derive(Debug)]
pub struct RandomSession {
    pub run: LiveRun,
    /// Every request with its response. `None` marks the replacement of the worker.
    pub exchanges: Vec<Option<(Request, Response)>>,
    simulator: LiveSimulator,
    rng: Xoshiro256PlusPlus,
}

/// Prints one line of JSON per session: its exchanges in hexadecimal, then those of a replay in one go.
pub fn command(count: usize) -> Result<bool, String> {
    for seed in 0..count as u64 {
        let has_python = seed % 10 == 0;
        let mut session = RandomSession::play(seed, has_python);
        let digest = trace::Digest::of(&session.run.trace);
        session.replay();
        if trace::Digest::of(&session.run.trace) != digest {
            return Err(format!("session {seed} has another digest when it is replayed"));
        }
        let encode = |(request, response): &(Request, Response)| [hex(request), hex(response)];
        let exchanges: Vec<_> =
            session.exchanges.iter().map(|exchange| exchange.as_ref().map(encode)).collect();
        let line = serde_json::json!({ "seed": seed, "python": has_python, "exchanges": exchanges });
        netsplit::terminal::print_plain(&format!("{line}\n"));
    }
    Ok(true)
}

fn hex(message: &impl serde::Serialize) -> String {
    base16ct::lower::encode_string(&postcard::to_allocvec(message).unwrap_or_default())
}

impl RandomSession {
    #[must_use]
    pub fn play(seed: u64, has_python: bool) -> Self {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let run = LiveRun::new(SessionRecord::new(random_setup(&mut rng, has_python)));
        let mut session = Self { run, exchanges: Vec::new(), simulator: judge::live_simulator(), rng };
        (0..MOVES).for_each(|_| session.random_move());
        session.advance(session.run.known_until() + Time::from_ms(50));
        session
    }

    /// Replaces the run with one that a new worker simulates from the record alone.
    pub fn replay(&mut self) {
        let until = self.run.known_until();
        self.run = LiveRun::new(self.run.record().clone());
        self.replace_worker();
        self.advance(until);
    }

    fn replace_worker(&mut self) {
        self.simulator = judge::live_simulator();
        self.exchanges.push(None);
    }

    fn advance(&mut self, until: Time) {
        while self.exchange(until, |_| {}) {}
    }

    /// Gets one slice, if one is needed. `meanwhile` runs while the request is under way.
    fn exchange(&mut self, until: Time, meanwhile: fn(&mut Self)) -> bool {
        let Some(request) = self.run.request(until) else { return false };
        let slice = self.simulator.slice(request.clone());
        meanwhile(self);
        self.run.apply(slice.clone());
        self.exchanges.push(Some((Request::Slice(Box::new(request)), Response::Slice(Box::new(slice)))));
        true
    }

    fn random_move(&mut self) {
        let until = self.run.known_until() + Time(self.rng.gen_range(0..120_000));
        match self.rng.gen_range(0..40) {
            0 => self.replace_worker(),
            1..4 => _ = self.run.undo(),
            4..8 => _ = self.exchange(until, Self::act),
            8..24 => self.act(),
            _ => self.advance(until),
        }
    }

    /// Acts just after a recent event, which may be inside a handler, or at a recent time.
    fn act(&mut self) {
        let trace = &self.run.trace;
        let index = trace.events.len().saturating_sub(self.rng.gen_range(1..60));
        let place = match trace.events.get(index) {
            Some(event) if self.rng.gen_ratio(1, 2) => Place::new(trace, event.at, index + 1),
            _ => Place::after(trace, self.run.known_until() - Time(self.rng.gen_range(0..40_000))),
        };
        let action = random_action(&mut self.rng, &self.run, place);
        self.run.act(place, action).expect("there are far fewer moves than a session allows");
    }
}

fn random_setup(rng: &mut impl Rng, has_python: bool) -> LiveSetup {
    let catalog = live::catalog();
    let any_module = &catalog.modules[rng.gen_range(0..catalog.modules.len())].name;
    let (module, workload) = match BUSY_MODULES.get(rng.gen_range(0..2 * BUSY_MODULES.len())) {
        _ if has_python => ("push-gossip", "echo"),
        Some(module) => (*module, "broadcast"),
        None => {
            (any_module.as_str(), catalog.workloads[rng.gen_range(0..catalog.workloads.len())].name.as_str())
        }
    };
    let service = &catalog.services[rng.gen_range(0..catalog.services.len())].name;
    let load = LoadSetup { workload: workload.to_owned(), options: String::new(), clients: 2, rate: 100 };
    let setup = LiveSetup {
        seed: rng.next_u64(),
        services: vec![ProcessSetup::new(service, service)],
        timeout_ms: rng.gen_range(10..200),
        // A constant latency puts many events on the same instant.
        latency_ms: [(1, 1), (5, 5), (0, 10), (8, 12)][rng.gen_range(0..4)],
        topology: catalog.topologies.get(rng.gen_range(0..10)).cloned(),
        load: rng.gen_ratio(3, 4).then_some(load),
        ..LiveSetup::new(module, rng.gen_range(1..=5))
    };
    if has_python { setup.with_program(PYTHON, |name| name != "n2") } else { setup }
}

/// Some actions are impossible on purpose, and some name a process that doesn't exist.
pub fn random_action(rng: &mut impl Rng, run: &LiveRun, place: Place) -> LiveAction {
    let cluster = run.record().start.cluster();
    let servers = cluster.map_or(run.trace.processes.len(), |setup| setup.nodes.len() + 1) as u32;
    let [one, other, third] = [0, 1, 5].map(|extra| ProcessId(rng.gen_range(0..servers + extra)));
    let last_sent = run.trace.events[..place.event_count(&run.trace)].iter().rev().find_map(|event| {
        let EventKind::Send { message, from, to, .. } = event.kind else { return None };
        Some(MessageRef { message, from, to })
    });
    let number = rng.gen_range(0..110);
    match (rng.gen_range(0..18), last_sent) {
        (0, _) => LiveAction::Crash(other),
        (1, _) => LiveAction::Restart(one),
        (2, _) => LiveAction::Pause(other),
        (3, _) => LiveAction::Resume(one),
        (4, _) => LiveAction::CutLink(one, other),
        (5, _) => LiveAction::HealLink(one, other),
        (6, _) => LiveAction::Split(vec![vec![one], vec![other, third]]),
        (7, _) => LiveAction::HealNetwork,
        (8, _) => LiveAction::SetLoss { percent: number },
        (9, _) => LiveAction::SetLatency { min_ms: 5, max_ms: number.into() },
        (10, _) => LiveAction::SetClockSkew { process: third, ms: i32::from(number) - 50 },
        (11 | 12, Some(message)) => LiveAction::Drop(message),
        (13 | 14, Some(message)) => LiveAction::Delay { message, ms: number.into() },
        _ => {
            let body = format!(r#"{{"type": "spread", "rumor": {number}}}"#);
            LiveAction::Request { client: ProcessId(servers), node: one, body }
        }
    }
}
