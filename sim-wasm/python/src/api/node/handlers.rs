//! Reference entries for a node's identity, handlers, messages, timers and output.

use crate::api::{ApiSection, entry, manual_text};

pub const NODE: ApiSection = ApiSection {
    title: "The node",
    description: "",
    entries: &[
        entry("node.id", "", "This node's name, for example `\"n1\"`."),
        entry(
            "node.ids",
            "",
            "The names of all nodes, this one included, at the time when this node started.",
        ),
        entry("node.peers", "", "The names of all other nodes."),
        entry(
            "node.neighbours",
            "",
            "The nodes next to this one, if the scenario has a topology. Otherwise the same as `node.peers`.",
        ),
        entry(
            "node.exit",
            "()",
            "Ends the process. Messages that the handler has already sent are still delivered. Connections end as with `conn.end()`, so written bytes still arrive, but a peer that keeps writing gets a reset. No `try` can stop it. Memory and unsynced writes are lost. The scenario decides whether the node restarts.",
        ),
    ],
};

pub const HANDLERS: ApiSection = ApiSection {
    title: "Handlers",
    description: "A handler is a function, `def` or `async def`, with one of these decorators. Its return value is ignored. \
           64 handlers of a node can wait at the same time (a scenario can change this); further messages queue.",
    entries: &[
        entry(
            "node.on",
            "@(type)",
            "Handles messages of one type. It gets the message: `{\"src\": ..., \"dest\": ..., \"body\": {\"type\": ..., ...}}`. A request without a handler gets error 10 (not supported).",
        ),
        entry(
            "node.start",
            "@",
            "Runs when the process starts, and after every restart. It takes no argument. If there are several, they run in order. Each runs up to its first `await` before any message is handled.",
        ),
        entry(
            "node.on_reply",
            "@",
            "Handles responses (messages with `in_reply_to`) that no `rpc` waits for. Without it, they go to the handler for their type, if there is one.",
        ),
        entry(
            "node.raw",
            "@",
            "Gets every incoming message as one line of text, exactly as it arrived. The text can be damaged. No other message handler runs then.",
        ),
        entry(
            "node.accept",
            "@",
            "Handles connections that others open to this node. It gets a `conn`. A node without this handler refuses connections.",
        ),
        entry(
            "node.intercept",
            "@",
            "For a node in the middle of a link. It gets each message on that link with its real `src` and `dest`. Nothing is passed on unless the handler does it: `send(msg[\"dest\"], msg[\"body\"], src=msg[\"src\"])`. Damaged messages are lost.",
        ),
        entry(
            "node.overhear",
            "@",
            "For a node that listens on a link. It gets a copy of each message with its real `src` and `dest`. The message itself is delivered as usual.",
        ),
        entry(
            "node.view",
            "@",
            "Returns a value that shows this node's state to checks and to the page. It can hold whatever a message can, and more of it. A view can only read state: sending, writing, starting timers and `put` raise `RuntimeError`. Don't change variables or use `random` in it. The page draws the field `picture` beside the cluster, for example `{\"picture\": {\"kind\": \"cells\", \"rows\": {node.id: queue}}}`. The other kinds are `logs`, `table`, `ranges`, `intervals`, `ring`, `tree`, `graph`, `chart` and `timeline`.",
        ),
    ],
};

pub const MESSAGES: ApiSection = ApiSection {
    title: "Messages",
    description: "A body is a dict that JSON can hold: text as keys, no sets, no bytes. Integers must fit into 64 bits with a sign. Messages can be lost, delayed, \
           duplicated and reordered.",
    entries: &[
        entry(
            "send",
            "(dest, body, src=None)",
            "Sends a message without waiting for a response. `ValueError` if there is no process called `dest`. A Byzantine node can forge the sender with `src`, if senders aren't authenticated or if it sits in the middle of that link. Otherwise the message isn't sent, and the run reports it.",
        ),
        entry(
            "reply",
            "(msg, body)",
            "Sends a response to the sender of `msg`. Its `in_reply_to` is the `msg_id` of `msg`.",
        ),
        entry(
            "rpc",
            "await (dest, body, timeout=1000)",
            "Sends a request with a new `msg_id` and returns the body of the response, also if it is an error. `TimeoutError` if there is no response within `timeout` ms.",
        ),
        entry(
            "emit",
            "(text)",
            "Sends one line of JSON with `src`, `dest` and `body`, exactly as it is. An invalid line isn't sent, and the run reports why.",
        ),
    ],
};

pub const TIME: ApiSection = ApiSection {
    title: "Time",
    description: "Timers end when the process crashes.",
    entries: &[
        entry("sleep", "await (ms)", "Waits, from 0 ms to a day."),
        entry(
            "every",
            "(ms, handler)",
            "Calls a function every `ms` milliseconds (at least 1), for the first time after `ms`. The function takes no arguments and can be an `async def`.",
        ),
        entry("after", "(ms, handler)", "Calls a function without arguments once, after `ms` milliseconds."),
        entry(
            "work",
            "await (ms)",
            "Simulates a computation: occupies one of the node's cores for `ms` milliseconds, or longer if the core is slow. If all cores are busy, it waits for one. This is how queues and overload arise.",
        ),
        entry(
            "now",
            "()",
            "Milliseconds since this process started. It never goes back. If the node's clock drifts, it runs too fast or too slowly. It counts whole milliseconds, so an interval that you compute from it can be up to 1 ms short.",
        ),
        entry(
            "clock",
            "()",
            "The node's wall clock: milliseconds since 1970. It can be wrong, drift, and jump in both directions.",
        ),
        entry(
            "interval",
            "()",
            "`(earliest, latest)` in milliseconds since 1970. The true time lies between them, both included.",
        ),
    ],
};

pub const MAILBOXES: ApiSection = ApiSection {
    title: "Mailboxes",
    description: "A queue with which one handler of a node can wait for another.",
    entries: &[
        entry("mailbox", "()", "Creates an empty mailbox."),
        entry("mailbox.put", "(value)", "Adds a value at the end. Never waits."),
        entry(
            "mailbox.take",
            "await (timeout=None)",
            "Removes and returns the oldest value. Waits until there is one. `TimeoutError` if none arrives within `timeout` ms.",
        ),
    ],
};

pub const OUTPUT: ApiSection = ApiSection {
    title: "Output",
    description: "`print` works too, and the page shows every variable at the top level of a program.",
    entries: &[
        entry("log", "(*values)", "Shows a line on the timeline, with spaces between the values."),
        entry("metric", "(name, value)", "Records a number under a name."),
    ],
};

pub const ASYNCIO: ApiSection = ApiSection {
    title: "Tasks with asyncio",
    description: manual_text(include_str!("asyncio.md")),
    entries: &[],
};

pub const MAELSTROM: ApiSection = ApiSection {
    title: "Programs for Maelstrom",
    description: manual_text(include_str!("maelstrom.md")),
    entries: &[],
};

pub const PYTHON: ApiSection =
    ApiSection { title: "Python", description: manual_text(include_str!("python.md")), entries: &[] };

pub const FILES: ApiSection =
    ApiSection { title: "Several files", description: manual_text(include_str!("files.md")), entries: &[] };
