//! `measured-store`: the store of `last-writer-store`, with rounds no more frequent than they need be, and notes of what
//! happens, from which any node can tell how fast, how cheap and how fresh the whole cluster is.
//!
//! In each round whoever has a value tells one peer and is asked by about one, so those who have it become three times as
//! many: n nodes need log3 n rounds, and ln ln n more for the last few (Karp, Schindelhauer, Shenker and Vöcking,
//! Randomized Rumor Spreading, 2000). An exchange works if neither the question nor the answer is lost:
//!
//! ```text
//! rounds = (log3 n + ln ln n) / (1 - loss)^2          period = 2,000 ms / (2 x rounds)
//! ```
//!
//! Twice as many rounds as a value needs as a rule fit into two seconds: bad luck is paid for, and nothing else.
//!
//! A report is made from the notes of all nodes. A put begins where its own node notes it. It has arrived at a node with
//! the first entry there of that key whose stamp is as great or greater; while it has not arrived, it is as late as it is
//! old. Leaving it out would flatter.
//!
//! | figure | what it is |
//! | --- | --- |
//! | `p50`, `p99` | the ms until a put has reached all, by place in the sorted list of those that are 2,000 ms old or older |
//! | `messages` | questions and answers of all nodes, for each put |
//! | `stale` | the share of gets that gave less than had been put before, after Bailis and others, Probabilistically Bounded Staleness (2012) |
//!
//! It promises what `last-writer-store` does, and that 99 of 100 puts reach all nodes within two seconds, if the share of
//! lost messages is what it was told. Notes are memory: after a crash a node begins new ones with what its disk has.
//!
//! | message | what it is |
//! | --- | --- |
//! | `begin {loss}` | `begin_ok {period}`: the rounds begin, at a moment of the node's own |
//! | `put`, `get`, `exchange` | as in `last-writer-store` |
//! | `notes` | `notes_ok {notes}`: `{heard: [[at, key, ms, node]], gets: the same, sent: {exchange, exchange_ok}}` |
//! | `report {notes, at}` | `report_ok {p50, p99, messages, stale}`, from `{node: notes}`; null where there is nothing to measure |

use super::fixed_point::{FRACTION_BITS, MILLION, ln, ln_ln, parse_ppm};
use super::last_writer_store::{KeyUpdate, LastWriterStore, LwwTimestamp};
use super::measured_report;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "measured-store",
    description: "The `last-writer-store`, with the longest pause between exchanges that still spreads a put to all nodes \
           within 2 s. It records when each value arrives, and reports the time to reach all nodes, the messages \
           per put and the share of stale gets.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(MeasuredStore::default())),
};

/// In this time 99 of 100 puts are to reach all.
pub(super) const CONVERGENCE_TARGET_MS: u64 = 2_000;
/// The token of the timer of rounds. Syncs have tokens of their own.
const ROUND_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct MeasuredStore {
    store: LastWriterStore,
    period_ms: u64,
    /// When an entry became which one.
    updates: Vec<Value>,
    /// When a get was answered with which one.
    gets: Vec<Value>,
    /// How many of its own questions and answers it has sent.
    requests_sent: i64,
    responses_sent: i64,
}

/// How long a round of n nodes is, where a share of all messages is lost.
fn period_ms(n: u64, loss_ppm: u64) -> u64 {
    let rounds = (ln(n.max(3)) << FRACTION_BITS) / ln(3) + ln_ln(n);
    let (million, delivery_ppm) = (u128::from(MILLION), u128::from(MILLION.saturating_sub(loss_ppm)));
    let success_rate = ((delivery_ppm * delivery_ppm) << FRACTION_BITS) / (million * million);
    let period = u128::from(CONVERGENCE_TARGET_MS) * success_rate / (2 * rounds);
    u64::try_from(period).map_or(1, |period| period.max(1))
}

impl MeasuredStore {
    fn on_begin(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(loss_ppm) = message.get("loss").and_then(parse_ppm) else {
            return context.reply_error(message, 12, "a begin has a loss from 0 to 1");
        };
        self.period_ms = period_ms(context.nodes().len() as u64, loss_ppm);
        let period = Value::Int(self.period_ms.cast_signed());
        context.reply(message, "begin_ok", [("period", period)]);
        context.set_random_timer(ROUND_TIMER, self.period_ms);
    }

    /// Notes what has come.
    fn record_updates(&mut self, updates: Vec<KeyUpdate>, context: &NodeContext<'_, '_>) {
        self.updates
            .extend(updates.into_iter().map(|(key, timestamp)| observation(&key, &timestamp, context)));
    }

    fn get(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if let Some(key) = message.text("key") {
            self.gets.push(observation(key, &self.store.timestamp(key), context));
        }
        self.store.get(message, context);
    }

    fn measurements(&self) -> Value {
        let sent =
            [("exchange", Value::Int(self.requests_sent)), ("exchange_ok", Value::Int(self.responses_sent))];
        Value::map([
            ("heard", list(self.updates.iter().cloned())),
            ("gets", list(self.gets.iter().cloned())),
            ("sent", Value::map(sent)),
        ])
    }
}

fn observation(key: &str, timestamp: &LwwTimestamp, context: &NodeContext<'_, '_>) -> Value {
    let at = context.clock_ms().cast_signed();
    list([Value::Int(at), Value::text(key), Value::Int(timestamp.0), Value::text(&timestamp.1)])
}

impl Protocol for MeasuredStore {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        let updates = self.store.recover(context);
        self.record_updates(updates, context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, message.get("table")) {
            ("begin", _) => self.on_begin(message, context),
            ("get", _) => self.get(message, context),
            ("exchange", Some(table)) => {
                self.responses_sent += 1;
                context.reply(message, "exchange_ok", self.store.state());
                let updates = self.store.merge(table);
                self.record_updates(updates, context);
            }
            ("exchange_ok", Some(table)) => {
                let updates = self.store.merge(table);
                self.record_updates(updates, context);
            }
            ("notes", _) => context.reply(message, "notes_ok", [("notes", self.measurements())]),
            ("report", _) => measured_report::handle_request(message, context),
            _ => self.store.on_message(message, context),
        }
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        context.set_timer(ROUND_TIMER, self.period_ms);
        let peers = context.peers();
        for peer in context.sample(peers, 1) {
            self.requests_sent += 1;
            context.send(peer, "exchange", self.store.state());
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        let updates = self.store.commit(token, ok, context);
        self.record_updates(updates, context);
    }

    fn variables(&self) -> Fields {
        self.store.state()
    }
}
