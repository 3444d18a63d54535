//! The probes of SWIM (Das, Gupta and Motivala, 2002, sections 3.1 and 4.3), which `probe-node` and `member-list`
//! share; what they believe of whom is their own affair, see [`Membership`].
//!
//! In each turn a node asks one other whether it is there. If nothing has come back after 200 ms, it asks three
//! others to try, since the link between the two may be cut or a message lost while both are well. If nobody has had
//! word of it by the end of the turn, that is taken for silence. So a node sends as much in a cluster of a thousand
//! as in one of eight.
//!
//! Whose turn it is goes by a shuffled list, and when that is used up it is shuffled anew: of n others each is asked
//! once in n turns, and waits 2 n - 1 turns at the most.
//!
//! ```text
//!  ms   n2                                          n7                  n5
//!   0   ping ----------------------------------> lost
//! 200   ping_req "n5" to n7, n1, n4 ------------->  ping ------------>
//!                                                   <-------- ping_ok
//!       <----------------------------- ping_req_ok
//! ```
//!
//! `ping` is answered with `ping_ok`, `ping_req {target}` with `ping_req_ok {target}` if the target has answered
//! within the turn, and else not at all. News may ride on `ping` and `ping_ok`.

use crate::kit::{Fields, Message, NodeContext, Protocol};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// For so long the other may answer for itself.
const DIRECT_TIMEOUT_MS: u64 = 200;
/// So many others are asked to try.
const INDIRECT_PROBES: usize = 3;
/// The two timers: a turn begins, and others are asked.
const PERIOD_TIMER: u64 = 0;
const INDIRECT_PROBE_TIMER: u64 = 1;

/// What a node makes of the word and the silence of others.
pub(super) trait Membership: Clone + Send + 'static {
    /// From one turn to the next.
    const PERIOD_MS: u64;

    /// The same at the beginning of a life.
    fn restarted(&self) -> Self;

    /// A life begins; tells whether turns can begin, and others be answered, at once.
    fn on_start(&mut self, _context: &mut NodeContext<'_, '_>) -> bool {
        true
    }

    /// A sync has ended; tells whether turns can begin now.
    fn on_synced(&mut self, _ok: bool, _context: &mut NodeContext<'_, '_>) -> bool {
        false
    }

    /// A turn begins.
    fn on_period(&mut self, _context: &NodeContext<'_, '_>) {}

    /// Whether it is of use to probe this one.
    fn should_probe(&self, _node: ProcessId) -> bool {
        true
    }

    /// Whether this one may be asked to probe another.
    fn can_relay_probe(&self, _node: ProcessId) -> bool {
        true
    }

    /// What rides along on a `ping` or `ping_ok`.
    fn take_updates(&mut self, _context: &NodeContext<'_, '_>) -> Fields {
        Vec::new()
    }

    /// Takes what rode along.
    fn apply_updates(&mut self, _message: &Message<'_>, _context: &NodeContext<'_, '_>) {}

    /// In its turn, there was word from this one.
    fn on_probe_success(&mut self, node: ProcessId);

    /// In its turn, there was none.
    fn on_probe_failure(&mut self, node: ProcessId, context: &NodeContext<'_, '_>);

    /// What checks may look at.
    fn view(&self, context: &NodeContext<'_, '_>) -> Value;

    /// What the inspector shows.
    fn variables(&self) -> Fields;
}

/// A node that probes others, and believes something.
#[derive(Debug, Clone)]
pub(super) struct Prober<M> {
    membership: M,
    /// Whether it takes part. Until then it is as if it were not there.
    is_active: bool,
    /// Who is still to come before all are shuffled again.
    remaining_targets: Vec<ProcessId>,
    /// Whom this turn is for, as long as there is no word from it.
    target: Option<ProcessId>,
    /// The number of the last question.
    last_msg_id: i64,
    /// Questions without an answer, by number.
    pending: BTreeMap<i64, PendingProbe>,
}

/// A question to another node.
#[derive(Debug, Clone)]
struct PendingProbe {
    to: ProcessId,
    /// Until when an answer is of use.
    deadline_ms: u64,
    /// Who asked this one to ask; nobody if it was for its own turn.
    requester: Option<ProbeRequester>,
}

/// Who waits for word of a target.
#[derive(Debug, Clone)]
struct ProbeRequester {
    from: ProcessId,
    in_reply_to: Option<Value>,
}

impl<M: Membership> Prober<M> {
    /// One that has not begun.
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
        // So that no answer to a question of an earlier life is taken for one to a question of this.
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

    /// Each of the others once, in random order, before anybody comes again; nobody when none is worth asking.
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

    /// An answer has come: to this node's own question, or to one that it put for another.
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
    fn restarted(&self) -> Self {
        Self::new(self.membership.restarted())
    }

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
                // What it tells comes first, so that who is accused can answer at once.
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
