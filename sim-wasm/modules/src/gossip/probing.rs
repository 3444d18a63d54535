//! The probes of SWIM (Das, Gupta and Motivala, 2002, sections 3.1 and 4.3). `probe-node` and `member-list`
//! share them, and handle the results in their own [`Membership`].
//!
//! In each protocol period, a node pings one peer. After 200 ms without a response, it asks three other nodes
//! to ping that peer, because only the direct link may have failed. The probe fails if no response arrives by
//! the end of the period. So the load per node does not depend on the cluster size.
//!
//! Targets come from a shuffled list, which is shuffled again after each pass. With n peers, two probes of
//! the same peer are at most 2 n - 1 periods apart.
//!
//! ```text
//!  ms   n2                                          n7                  n5
//!   0   ping ----------------------------------> lost
//! 200   ping_req "n5" to n7, n1, n4 ------------->  ping ------------>
//!                                                   <-------- ping_ok
//!       <----------------------------- ping_req_ok
//! ```
//!
//! The response to `ping` is `ping_ok`, and both can carry membership updates. `ping_req {target}` gets
//! `ping_req_ok {target}` only if the target responds within the period.

use crate::kit::{Fields, Message, NodeContext, Protocol};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// Indirect probes start if the target has not responded after this time.
const DIRECT_TIMEOUT_MS: u64 = 200;
const INDIRECT_PROBES: usize = 3;
const PERIOD_TIMER: u64 = 0;
const INDIRECT_PROBE_TIMER: u64 = 1;

/// Tracks the state of peers from the results of probes.
pub(super) trait Membership: Clone + Send + 'static {
    const PERIOD_MS: u64;

    /// Returns whether the node can start to send and handle probes immediately.
    fn on_start(&mut self, _context: &mut NodeContext<'_, '_>) -> bool {
        true
    }

    /// Returns whether the node can start to send and handle probes after this sync.
    fn on_synced(&mut self, _ok: bool, _context: &mut NodeContext<'_, '_>) -> bool {
        false
    }

    /// Runs at the start of each protocol period.
    fn on_period(&mut self, _context: &NodeContext<'_, '_>) {}

    fn should_probe(&self, _node: ProcessId) -> bool {
        true
    }

    fn can_relay_probe(&self, _node: ProcessId) -> bool {
        true
    }

    /// Returns the fields to piggyback on a `ping` or `ping_ok`.
    fn take_updates(&mut self, _context: &NodeContext<'_, '_>) -> Fields {
        Vec::new()
    }

    /// Applies the piggybacked fields of a received message.
    fn apply_updates(&mut self, _message: &Message<'_>, _context: &NodeContext<'_, '_>) {}

    fn on_probe_success(&mut self, node: ProcessId);

    fn on_probe_failure(&mut self, node: ProcessId, context: &NodeContext<'_, '_>);

    /// Returns the state that checks can read.
    fn view(&self, context: &NodeContext<'_, '_>) -> Value;

    /// Returns the names and values that the inspector shows.
    fn variables(&self) -> Fields;
}

#[derive(Debug, Clone)]
pub(super) struct Prober<M> {
    membership: M,
    /// An inactive node ignores all messages.
    is_active: bool,
    /// The peers that have not been probed in this pass.
    remaining_targets: Vec<ProcessId>,
    /// The target of this period's probe, until it responds.
    target: Option<ProcessId>,
    last_msg_id: i64,
    /// The requests that wait for a response, by message ID.
    pending: BTreeMap<i64, PendingProbe>,
}

#[derive(Debug, Clone)]
struct PendingProbe {
    to: ProcessId,
    /// A response after this time is ignored.
    deadline_ms: u64,
    /// This is `None` if the request belongs to this node's own probe.
    requester: Option<ProbeRequester>,
}

/// The sender of a `ping_req`.
#[derive(Debug, Clone)]
struct ProbeRequester {
    from: ProcessId,
    in_reply_to: Option<Value>,
}

impl<M: Membership> Prober<M> {
    pub const fn new(membership: M) -> Self {
        Self {
            membership,
            is_active: false,
            remaining_targets: Vec::new(),
            target: None,
            last_msg_id: 0,
            pending: BTreeMap::new(),
        }
    }

    fn activate(&mut self, context: &mut NodeContext<'_, '_>) {
        self.is_active = true;
        // IDs include the incarnation, so that responses to requests from before a crash never match.
        self.last_msg_id = i64::from(context.incarnation()) << 32;
        context.set_random_timer(PERIOD_TIMER, M::PERIOD_MS);
    }

    fn register(&mut self, request: PendingProbe) -> (&'static str, Value) {
        self.last_msg_id += 1;
        self.pending.insert(self.last_msg_id, request);
        ("msg_id", Value::Int(self.last_msg_id))
    }

    fn ping(&mut self, request: PendingProbe, context: &mut NodeContext<'_, '_>) {
        let to = request.to;
        let mut fields = vec![self.register(request)];
        fields.extend(self.membership.take_updates(context));
        context.send(to, "ping", fields);
    }

    fn on_period(&mut self, context: &mut NodeContext<'_, '_>) {
        if let Some(target) = self.target.take() {
            self.membership.on_probe_failure(target, context);
        }
        let now_ms = context.now_ms();
        self.pending.retain(|_, request| request.deadline_ms > now_ms);
        context.set_timer(PERIOD_TIMER, M::PERIOD_MS);
        self.membership.on_period(context);
        self.target = self.next_target(context);
        if let Some(to) = self.target {
            self.ping(PendingProbe { to, deadline_ms: now_ms + M::PERIOD_MS, requester: None }, context);
            context.set_timer(INDIRECT_PROBE_TIMER, DIRECT_TIMEOUT_MS);
        }
    }

    /// Returns each peer once per pass, in random order, or `None` if no peer should be probed.
    fn next_target(&mut self, context: &mut NodeContext<'_, '_>) -> Option<ProcessId> {
        for _ in 0..2 {
            while let Some(node) = self.remaining_targets.pop() {
                if self.membership.should_probe(node) {
                    return Some(node);
                }
            }
            let peers = context.peers();
            self.remaining_targets = context.sample(peers, usize::MAX);
        }
        None
    }

    fn probe_indirectly(&mut self, context: &mut NodeContext<'_, '_>) {
        let Some(target) = self.target else { return };
        let mut helpers = context.peers();
        helpers.retain(|node| *node != target && self.membership.can_relay_probe(*node));
        let deadline_ms = context.now_ms() + (M::PERIOD_MS - DIRECT_TIMEOUT_MS);
        for to in context.sample(helpers, INDIRECT_PROBES) {
            let msg_id = self.register(PendingProbe { to, deadline_ms, requester: None });
            context.send(to, "ping_req", [msg_id, ("target", Value::text(context.name(target)))]);
        }
    }

    fn on_ping_request(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(to) = message.text("target").and_then(|name| context.lookup(name)) else { return };
        let in_reply_to = message.get("msg_id").cloned();
        let requester = Some(ProbeRequester { from: message.from, in_reply_to });
        let deadline_ms = context.now_ms() + (M::PERIOD_MS - DIRECT_TIMEOUT_MS);
        self.ping(PendingProbe { to, deadline_ms, requester }, context);
    }

    /// Completes this node's own probe, or reports success to the sender of a `ping_req`.
    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(msg_id) = message.in_reply_to() else { return };
        let is_from_target = |request: &PendingProbe| request.to == message.from;
        if !self.pending.get(&msg_id).is_some_and(is_from_target) {
            return;
        }
        let Some(request) = self.pending.remove(&msg_id) else { return };
        if request.deadline_ms < context.now_ms() {
            return;
        }
        match request.requester {
            Some(requester) => {
                let in_reply_to = requester.in_reply_to.map(|id| ("in_reply_to", id));
                let target = ("target", Value::text(context.name(request.to)));
                context.send(requester.from, "ping_req_ok", in_reply_to.into_iter().chain([target]));
            }
            None => {
                if let Some(target) = self.target.take() {
                    self.membership.on_probe_success(target);
                }
            }
        }
    }
}

impl<M: Membership> Protocol for Prober<M> {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        if self.membership.on_start(context) {
            self.activate(context);
        }
    }

    fn on_synced(&mut self, _token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        if self.membership.on_synced(ok, context) {
            self.activate(context);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if !self.is_active {
            return;
        }
        match message.kind {
            "ping" => {
                // Apply the updates first, so that the response can already refute a suspicion.
                self.membership.apply_updates(message, context);
                let updates = self.membership.take_updates(context);
                context.reply(message, "ping_ok", updates);
            }
            "ping_ok" => {
                self.membership.apply_updates(message, context);
                self.on_response(message, context);
            }
            "ping_req" => self.on_ping_request(message, context),
            "ping_req_ok" => self.on_response(message, context),
            _ => {}
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if token == PERIOD_TIMER {
            self.on_period(context);
        } else {
            self.probe_indirectly(context);
        }
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.membership.view(context))
    }

    fn variables(&self) -> Fields {
        self.membership.variables()
    }
}
