//! Reference entries for hunts.

use crate::api::{ApiSection, function};

pub const HUNTS: ApiSection = ApiSection {
    title: "Hunts",
    description: "A hunt is a scenario that only `--hunt` runs, with seed after seed. Its checks must hold for every \
        right program. [Hunting for rare failures](hunt.md) shows how to write one.",
    entries: &[
        function(
            "hunt",
            "(name, title, checks, play, *arguments, weight=1)",
            "Declares a hunt. Each run calls the `async` function `play` with the `arguments`. A hunt with \
             `weight=2` gets twice as many runs as the others.",
            "hunt(\"hunt_crashes\", \"Nodes crash at any moment\", [\"kept\"], play, contract)",
        ),
        function(
            "trace.unusual",
            "await (quiet=250, timeout=1000)",
            "Waits until a node does something that it hasn't done for `quiet` ms or since its start, and continues \
             right after that handler. Returns None after `timeout` ms, and otherwise a dict. It has the `node`, the receiver as \
             `peer`, and the `kind`: `message`, `response` or `disk`. `type` is that of the message, or the name of the \
             disk operation. A message's `shape` is its type, with its flags \
             and which of its lists are empty. A disk operation's is its name and its file. `count` says how often \
             the run has had this shape. `unsynced` says whether the sender of a message has unsynced data, which \
             counts as doing something else. Only one call can wait at a time.",
            "action = await trace.unusual(timeout=100)",
        ),
        function(
            "trace.latest",
            "(count=12)",
            "Returns the latest messages from one node to another, the newest first. Each is a tuple of its sender, \
             its receiver and its type.",
            "senders = [src for src, _, _ in trace.latest()]",
        ),
        function(
            "net.replay",
            "(name, senders=None, since=0, until=None)",
            "Copies of old messages arrive at this node at once, unless their link is cut. For each sender and shape, \
             it copies the last message from between these two times that has no copy yet. `senders` is a list, by \
             default of all nodes.",
            "net.replay(\"n2\", until=now() - 500)",
        ),
    ],
};
