//! Generic programs that ignore the task. If one of them passes, the task's checks are too weak.

use tracks::{Task, source};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum StubProgram {
    /// Responds to `init`, in a handler.
    InitHandler,
    /// Responds to `init`, and reads messages as text.
    InitRaw,
    /// Responds to every type that the solution handles with `<type>_ok` and the same fields.
    EchoHandlers,
    /// Responds to every message with `<type>_ok` and the same fields, and reads messages as text.
    EchoRaw,
}

pub const STUBS: [StubProgram; 4] =
    [StubProgram::InitHandler, StubProgram::InitRaw, StubProgram::EchoHandlers, StubProgram::EchoRaw];

const INIT_HANDLER: &str = r#"
from sim import node, reply

@node.on("init")
def init(msg):
    reply(msg, {"type": "init_ok"})
"#;

const INIT_RAW: &str = r#"
import json
from sim import node, emit

@node.raw
def receive(text):
    try:
        message = json.loads(text)
        body = message["body"]
        if body["type"] == "init":
            response = {"type": "init_ok", "in_reply_to": body["msg_id"]}
            emit(json.dumps({"src": node.id, "dest": message["src"], "body": response}))
    except Exception:
        pass
"#;

/// This program ignores a response to a response. Otherwise two nodes would respond to each other forever.
const ECHO_RAW: &str = r#"
import json
from sim import node, emit

@node.raw
def receive(text):
    try:
        message = json.loads(text)
        body = message["body"]
        kind = body["type"]
        if kind.endswith("_ok_ok"):
            return
        response = {}
        for key in body:
            if key != "msg_id":
                response[key] = body[key]
        response["type"] = kind + "_ok"
        if "msg_id" in body:
            response["in_reply_to"] = body["msg_id"]
        emit(json.dumps({"src": node.id, "dest": message["src"], "body": response}))
    except Exception:
        pass
"#;

const ECHO_HANDLERS: &str = r#"
from sim import node, reply

def respond(msg):
    body = {}
    for key in msg["body"]:
        if key != "msg_id" and key != "in_reply_to":
            body[key] = msg["body"][key]
    body["type"] = msg["body"]["type"] + "_ok"
    reply(msg, body)
"#;

impl StubProgram {
    /// Returns a description that can be the subject of a sentence.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::InitHandler => "A program that only responds to init",
            Self::InitRaw => "A program that only responds to init, with @node.raw,",
            Self::EchoHandlers => "A program that sends every request back as its response",
            Self::EchoRaw => "A program that sends every message back, with @node.raw,",
        }
    }

    /// Returns the source. `EchoHandlers` has none if the solution handles no message type.
    #[must_use]
    pub fn program(self, task: &Task) -> Option<String> {
        match self {
            Self::InitHandler => Some(INIT_HANDLER.to_owned()),
            Self::InitRaw => Some(INIT_RAW.to_owned()),
            Self::EchoRaw => Some(ECHO_RAW.to_owned()),
            Self::EchoHandlers => {
                let texts: Vec<&str> = task.given.iter().map(|file| file.text.as_str()).collect();
                let full_source = texts.join("\n") + &task.solution;
                let types = source::handled_types(&full_source);
                (!types.is_empty()).then(|| echo_handlers(&types))
            }
        }
    }
}

fn echo_handlers(types: &[&str]) -> String {
    let mut program = ECHO_HANDLERS.to_owned();
    for (index, kind) in types.iter().enumerate() {
        program.push_str(&format!("\n@node.on({kind:?})\ndef handler_{index}(msg):\n    respond(msg)\n"));
    }
    program
}

#[cfg(test)]
mod tests {
    use super::echo_handlers;

    #[test]
    fn an_echo_stub_has_a_handler_for_every_type() {
        let program = echo_handlers(&["add", "read"]);
        assert!(
            program.ends_with("@node.on(\"read\")\ndef handler_1(msg):\n    respond(msg)\n"),
            "{program}"
        );
    }
}
