//! The state of a cluster after some events, as far as selectors and conditions can ask about it.

use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{
    CurrentViews, Event, EventKind, FaultId, FaultKind, MessageId, MessageRef, OpId, OpOutcome, Payload,
    ProcessId, Trace, Value,
};
use worker_api::live::LiveRun;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProcessActivity {
    Running,
    Paused,
    Crashed,
}

#[derive(Debug, Clone)]
pub struct ViewerResponse {
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: Arc<Payload>,
}

#[derive(Debug, Clone, Default)]
pub struct DemoFacts {
    pub event_count: usize,
    pub views: CurrentViews,
    pub in_flight: BTreeMap<MessageId, (MessageRef, Arc<Payload>)>,
    /// The client and the node of each of the viewer's requests.
    pub requests: BTreeMap<OpId, (ProcessId, ProcessId)>,
    pub responses: Vec<ViewerResponse>,
    /// A live session has at most one cut at a time.
    pub cut: Option<FaultId>,
    activities: BTreeMap<ProcessId, ProcessActivity>,
    view_count: usize,
}

impl DemoFacts {
    pub fn activity(&self, process: ProcessId) -> ProcessActivity {
        self.activities.get(&process).copied().unwrap_or(ProcessActivity::Running)
    }

    /// Moves to just after `event_count` events and the rest of their last handler. Moving forward only reads
    /// the events in between.
    pub fn seek(&mut self, run: &LiveRun, event_count: usize) {
        let event_count = end_of_handler(&run.trace, event_count);
        if event_count < self.event_count {
            *self = Self::default();
        }
        // The clients of a load come last. Those of a scenario count as the viewer's, who can send in their name.
        let viewer_clients_end = run.record().start.cluster().map_or(usize::MAX, |setup| {
            setup.nodes.len() + setup.services.len() + usize::from(setup.clients)
        });
        for event in &run.trace.events[self.event_count..event_count] {
            self.apply(&event.kind, viewer_clients_end);
        }
        while let Some(view) = run.views.get(self.view_count).filter(|view| view.event.index() < event_count)
        {
            self.views.apply(view);
            self.view_count += 1;
        }
        self.event_count = event_count;
    }

    fn apply(&mut self, kind: &EventKind, viewer_clients_end: usize) {
        match *kind {
            EventKind::Start { process, .. } | EventKind::Resume { process } => {
                self.activities.remove(&process);
            }
            EventKind::Kill { process } | EventKind::Exit { process } => {
                self.activities.insert(process, ProcessActivity::Crashed);
            }
            EventKind::Pause { process } => {
                self.activities.insert(process, ProcessActivity::Paused);
            }
            EventKind::Send { message, from, to, ref payload } => {
                self.in_flight.insert(message, (MessageRef { message, from, to }, Arc::clone(payload)));
            }
            EventKind::Deliver { message, .. } | EventKind::Drop { message, .. } => {
                self.in_flight.remove(&message);
            }
            EventKind::Invoke { op, client, node, .. } if client.index() < viewer_clients_end => {
                self.requests.insert(op, (client, node));
            }
            EventKind::Return { op, ref outcome } => {
                let response = |&(to, from)| ViewerResponse { from, to, payload: response_payload(outcome) };
                self.responses.extend(self.requests.get(&op).map(response));
            }
            EventKind::FaultStart { fault, kind: FaultKind::Cut { .. } } => self.cut = Some(fault),
            EventKind::FaultEnd { fault } if self.cut == Some(fault) => self.cut = None,
            _ => {}
        }
    }
}

/// Extends a number of events so that it doesn't separate a handler from its effects.
pub fn end_of_handler(trace: &Trace, event_count: usize) -> usize {
    let Some(last) = event_count.checked_sub(1).and_then(|index| trace.events.get(index)) else { return 0 };
    let is_effect = |event: &&Event| {
        let is_input = matches!(
            event.kind,
            EventKind::Deliver { .. }
                | EventKind::Drop { .. }
                | EventKind::Timer { .. }
                | EventKind::Synced { .. }
        );
        event.at == last.at && event.cause.is_some() && !is_input
    };
    event_count + trace.events[event_count..].iter().take_while(is_effect).count()
}

fn response_payload(outcome: &OpOutcome) -> Arc<Payload> {
    match *outcome {
        OpOutcome::Ok(ref body) | OpOutcome::Refused { ref body, .. } => Arc::clone(body),
        OpOutcome::Unknown { code } => {
            let kind = Value::text(if code == 0 { "timeout" } else { "error" });
            Arc::new(Payload::Body(Value::map([("type", kind), ("code", Value::Int(code))])))
        }
    }
}
