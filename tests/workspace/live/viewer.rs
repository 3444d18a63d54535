//! A viewer with a small cluster whose messages all take 10 ms.

use live::LiveSimulator;
use trace::{EventKind, MessageId, MessageRef, OpOutcome, ProcessId, Time};
use worker_api::live::{LiveAction, LiveRun, LiveSetup, Place, SessionRecord};

pub const N1: ProcessId = ProcessId(0);
pub const N2: ProcessId = ProcessId(1);
pub const N3: ProcessId = ProcessId(2);
pub const C1: ProcessId = ProcessId(3);
pub const FIRST_REQUEST: MessageRef = MessageRef { message: MessageId(0), from: C1, to: N1 };
pub const STARTER: &str = include_str!("../../../tracks/demos/messaging/gossip.py");

pub struct TestViewer {
    pub run: LiveRun,
    pub simulator: LiveSimulator,
}

pub fn gossip() -> LiveSetup {
    LiveSetup { latency_ms: (10, 10), timeout_ms: 100, ..LiveSetup::new("push-gossip", 3) }
}

pub fn request(body: &str) -> LiveAction {
    LiveAction::Request { client: C1, node: N1, body: body.to_owned() }
}

pub fn spread(rumor: u64) -> LiveAction {
    request(&format!(r#"{{"type": "spread", "rumor": {rumor}}}"#))
}

impl TestViewer {
    pub fn new(setup: LiveSetup) -> Self {
        Self::open(SessionRecord::new(setup))
    }

    pub fn open(record: SessionRecord) -> Self {
        Self { run: LiveRun::new(record), simulator: judge::live_simulator() }
    }

    /// Performs each action at its time in ms, and then watches until 500 ms.
    pub fn after(actions: impl IntoIterator<Item = (u64, LiveAction)>) -> Self {
        let mut viewer = Self::new(gossip());
        actions.into_iter().for_each(|(ms, action)| viewer.act(ms, action));
        viewer.watch(500);
        viewer
    }

    pub fn watch(&mut self, ms: u64) -> Place {
        self.simulator.advance(&mut self.run, Time::from_ms(ms));
        Place::after(&self.run.trace, Time::from_ms(ms))
    }

    pub fn act(&mut self, ms: u64, action: LiveAction) {
        let place = self.watch(ms);
        self.run.act(place, action).unwrap();
    }

    /// Returns the time in ms and the error code of every completed request.
    pub fn outcomes(&self) -> Vec<(u64, Option<i64>)> {
        let outcomes = self.run.trace.events.iter().filter_map(|event| match event.kind {
            EventKind::Return {
                outcome: OpOutcome::Refused { code, .. } | OpOutcome::Unknown { code },
                ..
            } => Some((event.at.as_ms(), Some(code))),
            EventKind::Return { .. } => Some((event.at.as_ms(), None)),
            _ => None,
        });
        outcomes.collect()
    }

    pub fn has_received(&self, process: ProcessId) -> bool {
        self.run.views.iter().filter(|view| view.process == process).count() > 1
    }
}
