//! `measured-store`: a `last-writer-store` that gossips as rarely as possible, and measures convergence time,
//! message cost and staleness.
//!
//! In each round, a node with a value pushes it to one peer, and about one peer pulls it. So the number of
//! copies triples, and n nodes need log3 n rounds, plus ln ln n for the last few. See Karp, Schindelhauer,
//! Shenker and Vöcking, Randomized Rumor Spreading (2000). An exchange needs both its request and its
//! response to arrive:
//!
//! ```text
//! rounds = (log3 n + ln ln n) / (1 - loss)^2          period = 2,000 ms / (2 x rounds)
//! ```
//!
//! The factor 2 is a safety margin for values that need more rounds than usual.
//!
//! A report combines the measurements of all nodes. A put starts when its own node records it. It has reached
//! a node once that node has the key with the same or a greater timestamp. A put that has not arrived yet
//! counts with its age, because omitting it would make the result look too good.
//!
//! | statistic | meaning |
//! | --- | --- |
//! | `p50`, `p99` | ms until a put has reached all nodes, over the puts that are at least 2,000 ms old |
//! | `messages` | requests and responses of all nodes, per put |
//! | `stale` | the fraction of gets that missed an earlier put |
//!
//! Staleness follows Bailis and others, Probabilistically Bounded Staleness (2012).
//!
//! The guarantees of `last-writer-store` apply. If the given loss rate is right, 99% of puts also reach all
//! nodes within two seconds. Measurements are in memory, so after a crash they start again from the change
//! log.
//!
//! | request | response |
//! | --- | --- |
//! | `begin {loss}` | `begin_ok {period}`; the rounds start after a random delay |
//! | `put`, `get`, `exchange` | as in `last-writer-store` |
//! | `notes` | `notes_ok {notes: {heard, gets, sent: {exchange, exchange_ok}}}` |
//! | `report {notes: {node: notes}, at}` | `report_ok {p50, p99, messages, stale}`, null if without data |
//!
//! `heard` and `gets` are lists of `[at, key, ms, node]`.

use super::fixed_point::{FRACTION_BITS, MILLION, ln, ln_ln, parse_ppm};
use super::last_writer_store::{KeyUpdate, LastWriterStore, LwwTimestamp};
use super::measured_report;
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "measured-store",
    description: "The `last-writer-store`, with the longest pause between exchanges that still spreads a put to all nodes \
           within 2 s. It records when each value arrives, and reports the time to reach all nodes, the messages \
           per put and the share of stale gets.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(MeasuredStore::default())),
};

/// 99% of puts should reach all nodes within this time.
pub(super) const CONVERGENCE_TARGET_MS: u64 = 2_000;
/// Timer tokens and sync tokens are separate, so they can't collide.
const ROUND_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct MeasuredStore {
    store: LastWriterStore,
    period_ms: u64,
    /// The time, key and new timestamp of each change to the table.
    updates: Vec<Value>,
    /// The time, key and returned timestamp of each get.
    gets: Vec<Value>,
    requests_sent: i64,
    responses_sent: i64,
}

/// Returns the time between rounds for `n` nodes, by the formula in the module's comment.
fn period_ms(n: u64, loss_ppm: u64) -> u64 {
    let rounds = (ln(n.max(3)) << FRACTION_BITS) / ln(3) + ln_ln(n);
    let million = u128::from(MILLION);
    let delivery_ppm = u128::from(MILLION.saturating_sub(loss_ppm));
    let success_rate = ((delivery_ppm * delivery_ppm) << FRACTION_BITS) / (million * million);
    let period = u128::from(CONVERGENCE_TARGET_MS) * success_rate / (2 * rounds);
    u64::try_from(period).map_or(1, |period| period.max(1))
}

impl MeasuredStore {
    fn on_begin(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(loss_ppm) = message.get("loss").and_then(parse_ppm) else {
            return context.reply_error(message, MALFORMED, "a begin has a loss from 0 to 1");
        };
        self.period_ms = period_ms(context.nodes().len() as u64, loss_ppm);
        let period = Value::Int(self.period_ms.cast_signed());
        context.reply(message, "begin_ok", [("period", period)]);
        context.set_random_timer(ROUND_TIMER, self.period_ms);
    }

    fn record_updates(&mut self, updates: Vec<KeyUpdate>, context: &NodeContext<'_, '_>) {
        self.updates
            .extend(updates.into_iter().map(|update| observation(&update.key, &update.timestamp, context)));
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
    list([Value::Int(at), Value::text(key), Value::Int(timestamp.ms), Value::text(&timestamp.node)])
}

impl Protocol for MeasuredStore {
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
