//! `web-server`: a backend for `api-gateway`, with one cacheable folder.

use super::http::{OK, response, response_fields, set_header};
use crate::kit::bodies::{int, reject_unknown, text};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "web-server",
    description: "A backend for `api-gateway`. `request {path}` → `request_ok {status, headers, text}`, with \
           status 200. Caches may keep pages under `/static/` for one second, and all others are private.",
    role: ModuleRole::Service,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(WebServer::default())),
};

#[derive(Debug, Clone, Default)]
struct WebServer {
    served: usize,
}

impl Protocol for WebServer {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.kind != "request" {
            return reject_unknown(message, "request", context);
        }
        self.served += 1;
        let path = text(message.body, "path");
        let mut page = response(OK, &format!("{path} from {}", context.my_name()));
        set_header(
            &mut page,
            "cache-control",
            if path.starts_with("/static/") { "max-age=1" } else { "private" },
        );
        context.reply(message, "request_ok", response_fields(&page));
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map(self.variables()))
    }

    fn variables(&self) -> Fields {
        vec![("served", int(self.served))]
    }
}
