//! `push-gossip`: spreads a rumor in rounds. A node that learns a newer rumor tells `fanout` random peers in
//! each of the next `rounds` rounds. The repetition makes up for lost messages, without acknowledgements.
//!
//! | from | message | response |
//! | --- | --- | --- |
//! | node | `gossip {rumor}` | none |
//! | client | `spread {rumor}` | `spread_ok`; rumors are numbers, and a higher one replaces a lower one |
//! | client | `set {fanout}` | `set_ok` |
//! | client | `read {}` | `read_ok {value}`, with the newest rumor or 0 |

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Picture, PictureData, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use settings::count;
use trace::Value;

pub const MODULE: Module = Module {
    name: "push-gossip",
    description: "Push gossip. After `spread {rumor}`, every node that learns the rumor tells random peers for \
           some rounds of 20 ms. A rumor is a number, and a higher one replaces a lower one.",
    role: ModuleRole::Node,
    settings: &[
        count("fanout", 1, 1..=100, "The number of peers that a node tells per round."),
        count("rounds", 12, 1..=1_000, "The number of rounds in which a node repeats a rumor."),
    ],
    factory: |settings| {
        let fanout = settings.count("fanout").cast_signed();
        let rounds = settings.count("rounds");
        Box::new(ProtocolProcess::new(PushGossip::new(fanout, rounds)))
    },
};

const ROUND_MS: u64 = 20;
const ROUND_TIMER: u64 = 0;

#[derive(Debug, Clone)]
struct PushGossip {
    rounds: u64,
    fanout: i64,
    rumor: i64,
    rounds_left: u64,
    /// The process that told this node the rumor.
    source: Value,
    /// How often the node has heard the rumor.
    copies: u64,
}

impl PushGossip {
    const fn new(fanout: i64, rounds: u64) -> Self {
        Self { rounds, fanout, rumor: 0, rounds_left: 0, source: Value::Null, copies: 0 }
    }

    fn learn(&mut self, rumor: i64, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if rumor > self.rumor {
            self.rumor = rumor;
            self.rounds_left = self.rounds;
            self.copies = 0;
            self.source = Value::text(context.name(message.from));
            // Nodes that started together have their rounds together, which makes the doubling easy to see.
            context.set_timer(ROUND_TIMER, ROUND_MS - context.now_ms() % ROUND_MS);
        }
        self.copies += u64::from(rumor == self.rumor);
    }
}

impl Protocol for PushGossip {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, message.int("rumor"), message.int("fanout")) {
            ("gossip", Some(rumor), _) => self.learn(rumor, message, context),
            ("spread", Some(rumor), _) => {
                self.learn(rumor, message, context);
                context.reply(message, "spread_ok", []);
            }
            ("set", _, Some(fanout @ 1..)) => {
                self.fanout = fanout;
                context.reply(message, "set_ok", []);
            }
            ("read", ..) => context.reply(message, "read_ok", [("value", Value::Int(self.rumor))]),
            _ if message.in_reply_to().is_some() || message.get("msg_id").is_none() => {}
            ("spread", ..) => context.reply_error(message, MALFORMED, "`rumor` must be a whole number"),
            ("set", ..) => context.reply_error(message, MALFORMED, "`fanout` must be at least 1"),
            _ => context.reply_error(message, NOT_SUPPORTED, "the requests are spread, set and read"),
        }
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        for peer in context.sample(context.peers(), usize::try_from(self.fanout).unwrap_or(usize::MAX)) {
            context.send(peer, "gossip", [("rumor", Value::Int(self.rumor))]);
        }
        self.rounds_left = self.rounds_left.saturating_sub(1);
        if self.rounds_left > 0 {
            context.set_timer(ROUND_TIMER, ROUND_MS);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let highlight = if self.rounds_left > 0 { Value::text("spreads the rumor") } else { Value::Null };
        Some(Value::map(self.variables().into_iter().chain([("highlight", highlight)])))
    }

    fn variables(&self) -> Fields {
        vec![
            ("rumor", Value::Int(self.rumor)),
            ("fanout", Value::Int(self.fanout)),
            ("source", self.source.clone()),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let chart = Picture::new("chart", "How often each node has heard the rumor");
        Some(chart.entry("bars", context.my_name(), self.copies).with("changes", false).into_value())
    }
}
