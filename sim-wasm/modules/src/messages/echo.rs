//! `echo`: a minimal server for Maelstrom's `echo` and `init`. It keeps no state about clients, so a crash
//! loses nothing, and a duplicated request gets a second response.
//!
//! It also sends periodic `echo` requests to its peers, to show that nodes can be clients too. It ignores
//! `echo_ok`, because two nodes that echo responses would never stop.

use crate::kit::{Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "echo",
    description: "Responds to each `echo {echo}` with `echo_ok {echo}`, which has the same value. Every 250 ms it also \
           sends an `echo` to all other nodes.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(EchoNode { greetings: 0 })),
};

const GREETING_INTERVAL_MS: u64 = 250;
const GREETING_TIMER: u64 = 1;

#[derive(Debug, Clone)]
struct EchoNode {
    greetings: i64,
}

impl Protocol for EchoNode {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(GREETING_TIMER, GREETING_INTERVAL_MS);
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        let me = context.my_name();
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
