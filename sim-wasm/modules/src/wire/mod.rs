//! `rpc-node`: an RPC layer on connections. This file handles clients and the shutdown. `channel` has framing and
//! keep-alive, `calls` the multiplexing, and `flow_control` the streams.

mod calls;
mod channel;
mod flow_control;

use crate::kit::bodies::{int, reject_unknown};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{
    Fields, Message, NodeContext, Picture, PictureData, Protocol, ProtocolProcess, SpanHistory, Tone,
};
use crate::{Module, ModuleRole};
use channel::RpcChannel;
use engine::{Notice, Socket, StreamRules};
use settings::count;
use trace::Value;

pub const MODULES: &[Module] = &[Module {
    name: "rpc-node",
    description: "Calls other nodes with length-prefixed JSON frames on a shared connection. `call {to, method, args}` \
           → `call_ok {result}`, or error 0 (outcome unknown) if the connection breaks. The methods are \
           `echo {value, ms}`, `append {value, ms}`, and `repeat {text, times}`, which responds in parts. \
           `download {to, sizes, read_ms}` → `download_ok {read, peak}` reads a stream with flow control. \
           `shutdown {}` drains the node and ends it.",
    role: ModuleRole::Node,
    settings: &[count(
        "ping_ms",
        1000,
        10..=60_000,
        "silence before each of three pings, and before the reset",
    )],
    factory: |settings| Box::new(ProtocolProcess::new(RpcNode::new(settings.count("ping_ms")))),
}];

const FILE: &str = "values";
const DRAIN_MS: u64 = 2000;
const LINGER_MS: u64 = 500;

/// A phase that waits holds the time at which it stops waiting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ShutdownPhase {
    Serving,
    Draining(u64),
    Lingering(u64),
    Syncing,
}

#[derive(Debug, Clone)]
struct RpcNode {
    ping_ms: u64,
    channels: Vec<RpcChannel>,
    phase: ShutdownPhase,
    /// The calls of the last connection that has closed.
    closed: SpanHistory,
}

impl RpcNode {
    fn new(ping_ms: u64) -> Self {
        Self { ping_ms, channels: Vec::new(), phase: ShutdownPhase::Serving, closed: SpanHistory::default() }
    }

    fn channel_to(
        &mut self,
        name: Option<&str>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<&mut RpcChannel> {
        let me = context.me();
        let now = context.now_ms();
        let peer = context.lookup(name?).filter(|peer| *peer != me)?;
        let streams = context.streams();
        let known = self.channels.iter().position(|channel| streams.peer(channel.socket) == Some(peer));
        let index = known.unwrap_or_else(|| {
            self.channels.push(RpcChannel::new(streams.connect(me, peer, StreamRules::default()), now));
            self.channels.len() - 1
        });
        self.channels.get_mut(index)
    }

    /// Does all work that is possible now, and sets the only timer for the next work that is due.
    fn advance(&mut self, context: &mut NodeContext<'_, '_>) {
        let is_serving = self.phase == ShutdownPhase::Serving;
        self.channels.retain_mut(|channel| {
            let is_open = channel.advance(is_serving, self.ping_ms, context);
            if !is_open {
                self.closed = std::mem::take(&mut channel.calls.history);
            }
            is_open
        });
        let limit = self.advance_shutdown(context);
        match self.channels.iter().map(|channel| channel.next_due(self.ping_ms)).chain(limit).min() {
            Some(due) => context.set_timer(0, due.saturating_sub(context.now_ms()).max(1)),
            None => context.cancel_timer(0),
        }
    }

    /// Returns the time limit of the current phase.
    fn advance_shutdown(&mut self, context: &mut NodeContext<'_, '_>) -> Option<u64> {
        let now = context.now_ms();
        if let ShutdownPhase::Draining(limit) = self.phase {
            if now < limit && self.channels.iter().any(RpcChannel::is_busy) {
                return Some(limit);
            }
            self.channels.iter_mut().for_each(|channel| channel.end(context));
            self.phase = ShutdownPhase::Lingering(now + LINGER_MS);
        }
        if let ShutdownPhase::Lingering(limit) = self.phase {
            if now < limit && !self.channels.is_empty() {
                return Some(limit);
            }
            self.phase = ShutdownPhase::Syncing;
            context.sync(FILE, 0);
        }
        None
    }
}

impl Protocol for RpcNode {
    const ACCEPTS_CONNECTIONS: bool = true;

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "call" | "download" => match self.channel_to(message.text("to"), context) {
                Some(channel) => channel.start_request(message, context),
                None => context.reply_error(message, MALFORMED, "`to` must name another node"),
            },
            "shutdown" if self.phase == ShutdownPhase::Serving => {
                self.phase = ShutdownPhase::Draining(context.now_ms() + DRAIN_MS);
                for channel in &mut self.channels {
                    channel.outbox.push(vec![("goaway", Value::Bool(true))]);
                }
            }
            _ => reject_unknown(message, "call, download and one shutdown", context),
        }
        self.advance(context);
    }

    fn on_stream(&mut self, socket: Socket, notice: Notice, context: &mut NodeContext<'_, '_>) {
        if notice == Notice::Accepted {
            self.channels.push(RpcChannel::new(socket, context.now_ms()));
        }
        self.advance(context);
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        self.advance(context);
    }

    fn on_synced(&mut self, _token: u64, _ok: bool, context: &mut NodeContext<'_, '_>) {
        context.exit();
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map(self.variables()))
    }

    fn variables(&self) -> Fields {
        let total = |count: fn(&RpcChannel) -> usize| int(self.channels.iter().map(count).sum());
        vec![
            ("connections", int(self.channels.len())),
            ("calls", total(|channel| channel.calls.open_count())),
            ("pings", total(|channel| usize::from(channel.pings))),
        ]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let mut histories = self.channels.iter().map(|channel| &channel.calls.history).chain([&self.closed]);
        let mut history = histories.find(|history| !history.spans.is_empty())?.clone();
        for span in history.spans.iter_mut().filter(|span| span.tone == Tone::Dashed) {
            span.end(context.now_ms(), Tone::Dashed, "waiting");
        }
        let title = format!("Calls of {} on one connection", context.my_name());
        Some(history.draw(Picture::new("intervals", &title)).into_value())
    }
}
