//! `echo`: the smallest server there is. It reads who asks and under which number, and sends the same value back to
//! that one under that number. It remembers nobody, so that a crash costs it nothing: each request that arrives gets
//! one answer, and a copy of it another, for to this server they are two requests.
//!
//! Now and then it greets its peers with an echo of its own, so that nodes are seen to be each other's clients, too. It
//! answers Maelstrom's `echo`, and `init` for whoever sends one. An `echo_ok` is somebody else's answer: to
//! echo it as well would keep two such nodes busy with each other for good.

use crate::kit::{Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "echo",
    description: "Responds to each `echo {echo}` with `echo_ok {echo}`, which has the same value. Every 250 ms it also \
           sends an `echo` to all other nodes.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(EchoNode { greetings: 0 })),
};

/// How often it greets, and the timer for it.
const GREETING_INTERVAL_MS: u64 = 250;
const GREETING_TIMER: u64 = 1;

#[derive(Debug, Clone)]
struct EchoNode {
    greetings: i64,
}

impl Protocol for EchoNode {
    fn restarted(&self) -> Self {
        Self { greetings: 0 }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(GREETING_TIMER, GREETING_INTERVAL_MS);
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        let me = context.name(context.me());
        for peer in context.peers() {
            self.greetings += 1;
            let text = Value::Text(format!("{me} greets {}", context.name(peer)));
            context.send(peer, "echo", [("msg_id", Value::Int(self.greetings)), ("echo", text)]);
        }
        context.set_timer(GREETING_TIMER, GREETING_INTERVAL_MS);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "echo" => {
                let value = message.get("echo").cloned().unwrap_or(Value::Null);
                context.reply(message, "echo_ok", [("echo", value)]);
            }
            "init" => context.reply(message, "init_ok", []),
            _ => {}
        }
    }
}
