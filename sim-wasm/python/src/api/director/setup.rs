//! Reference entries for setting up a scenario: the cluster, time, clients, connections and actors.

use crate::api::{ApiSection, entry, function};

pub const SCENARIO: ApiSection = ApiSection {
    title: "A scenario, its cluster and its time",
    description: "An `async def` with `@scenario` above it. The same program, scenario and seed always give the \
           same run.",
    entries: &[
        function(
            "scenario",
            "@(title, checks=(), seeds=3)",
            "Goes above an `async def` function. The name of the function is the name of the scenario, and \
             `title` tells learners what happens in it. `checks` lists the checks that the scenario uses, \
             without `activity`. Write `seeds=1` if chance hardly changes the scenario. **Run** still tries three \
             seeds, but [`--seeds` and the hunt](failures.md#many-seeds) prefer the other scenarios for further seeds.",
            "@scenario(\"One node crashes\", checks=[\"answered\"])",
        ),
        function(
            "cluster",
            "(nodes=3, latency=None, clients=None, without=(), crash_on_error=False, neighbours=None, \
             cores=1, workers=64, program=None, programs=None, from_zero=False, names=None)",
            "Starts the nodes `n1`, `n2`, ... (1 to 100) and returns their names. Another call adds more \
             nodes. `latency` is the latency between nodes (1 ms by default), and `clients` the latency \
             between clients and nodes (0 by default). `without` lists the functions of `sim` that the task \
             doesn't allow. With `crash_on_error`, an exception in a handler crashes the node. `neighbours` \
             is a shape (`line`, `grid`, `tree2`, `tree3`, `tree4`, `total`) or a dict of lists of names. \
             `cores` is the number of CPU cores of each node, and `workers` the number of handlers that can \
             wait at the same time (at most 512). Further messages queue, and a run that fails has a note about it. \
             `program` makes all nodes run another program than the learner's: one \
             of the [modules](modules.md), or a file of the course such as `\"lib/worker.py\"`. `programs` \
             does this for single nodes: `{\"n2\": \"lib/worker.py\"}`. `names` lists your own names for the nodes. \
             With `from_zero`, the first node is `n0`, as \
             in Maelstrom. A run has at most 200 processes: nodes, services, clients and actors.",
            "cluster(nodes=5, latency=exponential(20), neighbours=\"grid\")",
        ),
        function(
            "join",
            "(name=None, program=None)",
            "Adds a node to the running cluster, with the settings of the last `cluster` call, and returns \
             its name. The default name is the next free `n...`.",
            "join()",
        ),
        function(
            "service",
            "(module, name=None, **options)",
            "Starts a service, one of the [modules](modules.md), and returns its name. The default name is \
             the name of the module.",
            "service(\"lin-kv\")",
        ),
        function("constant", "(ms)", "A latency that is always the same.", "constant(10)"),
        function(
            "uniform",
            "(low, high)",
            "A random latency between two values. All values are equally likely.",
            "uniform(5, 20)",
        ),
        function(
            "exponential",
            "(mean)",
            "A random latency with this mean. Most are short and a few are very long, so messages overtake \
             each other.",
            "exponential(20)",
        ),
        function("sleep", "await (ms)", "Waits for this many ms of simulated time.", "await sleep(100)"),
        function(
            "now",
            "()",
            "The simulated time since the start of the run, in ms with fractions. Use `int(now())` for \
             `random.randint` or `range`. Nodes see whole milliseconds, so a correct program can act up to \
             1 ms too early. Allow for this in your checks.",
            "now()",
        ),
        function(
            "pack",
            "(number, width)",
            "A whole number from 0 on as `width` bytes (1 to 8), as in a node's program.",
            "pack(len(data), 4)",
        ),
        function(
            "unpack",
            "(data)",
            "The number that `pack` stored in these 1 to 8 bytes.",
            "unpack(data[:4])",
        ),
        function(
            "crypto.NAME",
            "(*arguments)",
            "The `crypto` functions of [a node's program](node.md), except `random_bytes`. Here `pbkdf2` takes no \
             simulated time and needs no `await`.",
            "crypto.hmac_sha256(key, text)",
        ),
        function(
            "gather",
            "await (*coroutines)",
            "Runs several coroutines at the same time, waits for all of them, and returns a list of their \
             results.",
            "await gather(load(), chaos())",
        ),
        function(
            "start",
            "(awaitable)",
            "Runs a coroutine in the background while the scenario continues. `await` the returned value to \
             wait for its end and to get its result: `load = start(clients(nodes))`, then the faults, then \
             `await load`. An exception is raised at the `await`; without one, it ends the run. When the \
             scenario returns, background work stops. To give one client many requests at the same time, \
             call `start(c.call(...))` for each.",
            "load = start(clients(nodes))",
        ),
        entry("random", "", "Python's `random` module. Its seed is the seed of the run."),
        function(
            "heal",
            "await (settle=2000)",
            "Ends all faults and waits for `settle` ms. Afterwards the cluster must work normally. Clocks \
             that were set keep their time, and nodes with `fault.byzantine` stay Byzantine.",
            "await heal(2000)",
        ),
        function(
            "wait_for",
            "await (sent=None, delivered=None, disk=None, synced=None, started=None, logged=None, type=None, \
             src=None, dest=None, node=None, file=None, nth=1, receivers=False, timeout=None, crashed=None, \
             paused=None)",
            "Waits until something happens, and continues before anything else does. Choose one: `sent` or \
             `delivered` (True or a message type; `type`, `src` and `dest` narrow it down), `disk` (True or \
             an operation: `append`, `write`, `read`, `truncate`, `rename`, `delete`, `sync`), `synced` \
             (True or a file), `started`, `crashed` or `paused` (True or a node), or `logged` (a text in a \
             `log` or `print` line). `node` and `file` narrow down all but the first two. `nth` waits for the \
             n-th time. With `receivers`, each receiver counts only once. Returns True, or False if it didn't \
             happen within `timeout` ms. An exit counts as a crash. If the named node is already down or \
             paused, `crashed` or `paused` returns True at once.",
            "await wait_for(delivered=\"vote\", dest=\"n2\", nth=3, timeout=1000)",
        ),
    ],
};

pub const CLIENTS: ApiSection = ApiSection {
    title: "Clients and their connections",
    description: "Clients are played by the scenario. `c` is what `client()` returns, and `conn` what `c.connect` \
           returns. The latency between clients and nodes is 0 unless you set it with `cluster` or \
           `net.client_latency`.",
    entries: &[
        function(
            "client",
            "(name=None)",
            "Creates a client. The default names are `c1`, `c2`, ...",
            "c = client()",
        ),
        entry("c.name", "", "The client's name in messages."),
        function(
            "c.call",
            "await (node, body, timeout=1000)",
            "Sends a request and waits for the response. It never raises an exception. The result has `ok`, \
             `body` (None without a response), `code`, `request`, `client`, `node`, `sent_at`, `done_at`, \
             `took()` and `events`. `code` is None after a success, the error code after an error, and 0 \
             without a response. In the last case, nobody knows whether the node has carried out the \
             request.",
            "op = await c.call(\"n1\", {\"type\": \"read\"}, timeout=500)",
        ),
        function(
            "c.rpc",
            "await (node, body, timeout=1000)",
            "Sends a request and returns the body of the response, also if it's an error. Raises \
             TimeoutError if there is no response in time.",
            "body = await c.rpc(\"n1\", {\"type\": \"read\"})",
        ),
        function(
            "c.send",
            "(node, body)",
            "Sends a message without waiting for a response.",
            "c.send(\"n1\", {\"type\": \"add\", \"delta\": 1})",
        ),
        function(
            "c.send_text",
            "(node, text)",
            "Sends any text as a line, also invalid JSON.",
            "c.send_text(\"n1\", \"{\")",
        ),
        function(
            "c.received",
            "()",
            "All messages that the client has received so far, as dicts with `src`, `dest`, `body`, `text`, \
             `at`, `event` and `events`.",
            "c.received()",
        ),
        function(
            "c.connect",
            "await (node, timeout=1000)",
            "Opens a connection. Raises ConnectionError if the node refuses it, and TimeoutError if there \
             is no response.",
            "conn = await c.connect(\"n1\")",
        ),
        function(
            "conn.read",
            "await (limit=65536, timeout=None)",
            "Waits for data and returns 1 to `limit` bytes, or b\"\" at the end. Raises ConnectionError if \
             the connection is broken, and TimeoutError if nothing arrives within `timeout` ms.",
            "data = await conn.read(100)",
        ),
        function(
            "conn.write",
            "(data)",
            "Writes as many bytes as fit into the send buffer, and returns their number.",
            "conn.write(b\"hello\")",
        ),
        function(
            "conn.writable",
            "await (timeout=None)",
            "Waits until the send buffer has room.",
            "await conn.writable()",
        ),
        function("conn.end", "()", "Ends the writing direction. You can still read.", "conn.end()"),
        function(
            "conn.reset",
            "()",
            "Breaks the connection. Data that nobody has read is lost.",
            "conn.reset()",
        ),
        function(
            "streams.open",
            "(name)",
            "How many ends of connections a process has open.",
            "streams.open(\"n1\")",
        ),
    ],
};

pub const ACTORS: ApiSection = ApiSection {
    title: "Actors",
    description: "Actors are services that the scenario plays.",
    entries: &[
        function(
            "actor",
            "(name, handler)",
            "Creates a service that the scenario plays. `handler(msg)`, a plain or `async` function, gets \
             every message that is sent to it, and those that `net.tap` or `net.through` bring. For these, \
             `msg[\"dest\"]` is the original receiver. Any number of handlers can wait at the same time.",
            "actor(\"auditor\", on_message)",
        ),
        function(
            "actor_send",
            "(src, dest, body)",
            "Sends a message from an actor or a client. From a node it only forwards messages that \
             `net.through` has brought.",
            "actor_send(\"auditor\", \"n1\", {\"type\": \"audit\"})",
        ),
        function(
            "actor_reply",
            "(msg, body)",
            "Replies to a message, as the process that the message was sent to. To reply as a node, use \
             `net.through` without `one_way=True`, which leaves the way back out.",
            "actor_reply(msg, {\"type\": \"audit_ok\"})",
        ),
    ],
};
