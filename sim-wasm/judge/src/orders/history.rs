//! The requests and responses of all clients so far. A request is invoked when it is delivered, and its response
//! arrives when it is sent. Any delay would only make more requests concurrent, which no property could object to.

use super::local::{ContentId, LocalStates};
use super::setup::{SearchSetup, body_of};
use std::collections::BTreeMap;
use trace::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HistoryId(pub u32);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SearchOp {
    /// The index in [`SearchSetup::requests`].
    pub request: usize,
    pub invoked: usize,
    /// The response, and its position among all requests and responses.
    pub response: Option<(ContentId, usize)>,
}

#[derive(Debug, Default)]
pub struct ClientHistories {
    all: Vec<Vec<SearchOp>>,
    ids: BTreeMap<Vec<SearchOp>, HistoryId>,
}

fn next_position(ops: &[SearchOp]) -> usize {
    ops.iter().map(|op| 1 + usize::from(op.response.is_some())).sum()
}

impl ClientHistories {
    pub fn ops(&self, id: HistoryId) -> &[SearchOp] {
        &self.all[id.0 as usize]
    }

    pub fn id_of(&mut self, ops: Vec<SearchOp>) -> HistoryId {
        *self.ids.entry(ops).or_insert_with_key(|ops| {
            self.all.push(ops.clone());
            HistoryId(self.all.len() as u32 - 1)
        })
    }

    /// Returns whether a request is new, and all earlier ones of its client have a response.
    pub fn may_send(&self, id: HistoryId, request: usize, setup: &SearchSetup) -> bool {
        let find = |request: usize| self.ops(id).iter().find(|op| op.request == request);
        let client = setup.requests[request].client;
        let previous = setup.requests[..request].iter().rposition(|earlier| earlier.client == client);
        find(request).is_none()
            && previous.is_none_or(|previous| find(previous).is_some_and(|op| op.response.is_some()))
    }

    pub fn invoke(&mut self, id: HistoryId, request: usize) -> HistoryId {
        let mut ops = self.ops(id).to_vec();
        ops.push(SearchOp { request, invoked: next_position(&ops), response: None });
        self.id_of(ops)
    }

    /// A client ignores any message that it isn't waiting for.
    pub fn receive(
        &mut self,
        id: HistoryId,
        message: ContentId,
        locals: &LocalStates,
        setup: &SearchSetup,
    ) -> HistoryId {
        let mut ops = self.ops(id).to_vec();
        let content = locals.message(message);
        let position = next_position(&ops);
        let is_answered = |op: &&mut SearchOp| {
            op.response.is_none()
                && setup.requests[op.request].is_answered_by(content.from, content.to, &content.payload)
        };
        let Some(op) = ops.iter_mut().find(is_answered) else { return id };
        op.response = Some((message, position));
        self.id_of(ops)
    }

    /// Returns `state["ops"]` for properties.
    pub fn to_value(&self, id: HistoryId, locals: &LocalStates, setup: &SearchSetup) -> Value {
        let describe = |op: &SearchOp| {
            let request = &setup.requests[op.request];
            let response = op.response.map(|(message, _)| body_of(&locals.message(message).payload));
            let is_ok = response.is_some_and(|body| body.get("type") != Some(&Value::text("error")));
            Value::map([
                ("client", Value::text(setup.name(request.client))),
                ("node", Value::text(setup.name(request.node))),
                ("request", body_of(&request.payload).clone()),
                ("response", response.cloned().unwrap_or(Value::Null)),
                ("ok", Value::Bool(is_ok)),
                ("invoked", Value::Int(op.invoked as i64)),
                ("ended", op.response.map_or(Value::Null, |(_, position)| Value::Int(position as i64))),
            ])
        };
        Value::List(self.ops(id).iter().map(describe).collect())
    }
}
