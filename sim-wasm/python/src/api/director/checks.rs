//! Reference entries for workloads, checks and trace queries.

use crate::api::{ApiSection, function};

pub const LOAD: ApiSection = ApiSection {
    title: "Load",
    description: "`w` is what `workload.NAME(...)` returns. `NAME` is one of the workloads below, with `_` instead of \
           `-`.",
    entries: &[
        function(
            "workload.NAME",
            "(clients=None, nodes=None, rate=None, arrivals=\"staggered\", burst=1, to_rate=None, \
             over=None, busy=None, think=None, until=10000, ops_max=None, timeout=None, deadline=None, \
             retries=0, pause=0, doubles=False, elsewhere=False, maelstrom=False, retry_unknown=True, **options)",
            "Starts clients that send requests. The workloads are listed below. `clients` is their number, \
             from 1 to 100 (by default one for each node), and `nodes` the nodes that they use. Without \
             `rate`, each client sends its next request after a response and a pause of `think`, a latency. \
             With `rate`, this many operations start per second. Their `arrivals` are `staggered`, \
             `poisson`, `every`, `bursts` of `burst` operations, or a `ramp` to `to_rate` within `over` ms. \
             `busy` decides what happens if all clients are waiting for responses: `wait`, `queue`, `skip`, \
             or `overlap`. With `overlap`, a client sends its next request anyway (an open loop), so a slow \
             cluster gets more and more work. New operations start for `until` ms (10 s by default; Maelstrom \
             runs for 60 s). `ops_max` can only end them earlier, so raise `until` for a large `ops_max`. A \
             client waits `timeout` ms for a response and sends the request up to `retries` more times, \
             after a `pause` in ms that `doubles` each time if you like, and to another node with \
             `elsewhere`. With `retry_unknown=False`, it doesn't repeat a request that may have changed \
             something, for example after a timeout. After `deadline` ms an operation is given up. `maelstrom=True` works like \
             Maelstrom: after the last operation, all faults end, 10 s pass, and the clients send final \
             requests. A run has at most 64 workloads, and each at most 10,000 requests under way. A second \
             workload of the same kind continues the numbers of the first one, so no value appears twice.",
            "w = workload.lin_kv(clients=4, rate=100, until=5000)",
        ),
        function("w.run", "await ()", "Waits until all operations have ended.", "await w.run()"),
        function(
            "w.finish",
            "await ()",
            "Sends the final requests and waits for their responses. Call it after `run`, and usually after \
             `heal`.",
            "await w.finish()",
        ),
        function("w.stop", "()", "Starts no more operations. Those under way continue.", "w.stop()"),
        function(
            "w.ops",
            "()",
            "All operations so far, in the order in which they started, as dicts with `client`, `session`, \
             `node`, `type`, `kind` (`load`, `follow-up`, `final`), `final`, `request`, `response` (None \
             without a response), `ok`, `code` (as for `c.call`), `malformed`, `due`, `invoked`, `ended` \
             (None while it's under way), `requests` and `events`.",
            "w.ops()",
        ),
        function(
            "w.counts",
            "()",
            "Numbers of operations and messages: `arrived`, `begun`, `skipped`, `expired`, `requests` and \
             `stale`.",
            "w.counts()",
        ),
        function("w.clients", "()", "The names of its clients.", "w.clients()"),
    ],
};

pub const CHECKS: ApiSection = ApiSection {
    title: "Checks and the trace",
    description: "",
    entries: &[
        function(
            "check",
            "(name, ok, reason=\"\", witness=None, promise=None, value=None, key=None)",
            "Checks one fact. Call it as often as you like; the first one that isn't `ok` makes the check \
             fail. `reason` is the failure message that the learner sees. `witness` marks the events that \
             show the problem: the result of a call, a message, the number of an event, or a list of them. \
             Put the call with the wrong result last. `promise` is the call whose response was broken, such as a \
             confirmed write. `value` and `key` say what is lost or wrong. The story and the debugger start from \
             these. Returns `ok`.",
            "check(\"answered\", op.ok, f\"add 3 got {op.body}\", witness=op)",
        ),
        function(
            "check.NAME",
            "(name, of=None, **options)",
            "One of the [ready-made checks](checks.md). Its result is recorded under `name`. `of` is a \
             workload, a list of operations or a list of facts. Without it, the check uses the whole run. \
             Options with a reserved name end in `_`: `is_=\"leader\"`. Returns a dict with `valid` and the \
             results of the check.",
            "check.linearizable(\"safe\", w, model=\"register\")",
        ),
        function(
            "check.responses",
            "(name, find_problem)",
            "Keeps malformed responses away from the scenario. From now on, `find_problem(op)` sees each response \
             before `c.call` or `w.ops` returns it. `op` has the fields that `c.call` gives. If the function \
             returns a failure message, the check `name` fails and the run ends. This never passes the check.",
            "check.responses(\"answered\", lambda op: None if \"type\" in op.body else \"A response has no type.\")",
        ),
        function(
            "measure.NAME",
            "(of=None, **options)",
            "Returns the same as `check.NAME`, but can't fail the run. A number is in `value`.",
            "measure.availability(w)[\"value\"]",
        ),
        function(
            "figure",
            "(name, value, unit=\"\", at_most=None, at_least=None, optimum=None)",
            "Shows a number of the run, optionally with the limits of the task and the best possible value. \
             Lower is better, unless `at_least` is given. A figure never fails a run. The page \
             draws the first two figures of a scenario as a diagram with one point for each run, so that \
             learners can compare benefit and cost.",
            "figure(\"messages per operation\", 24.1, at_most=30)",
        ),
        function(
            "watch",
            "(*names, fields=None)",
            "Records every change of what `@node.view` returns, for these nodes or for all. Some ready-made \
             checks need this. Only changes are stored, so a long list that grows needs little memory. \
             `fields` chooses the fields to record.",
            "watch(fields=[\"role\", \"term\", \"log\", \"commit\"])",
        ),
        function(
            "invariants",
            "(file, names=None)",
            "Checks the [invariants](invariants.md#for-authors-of-tasks) of a shared module after each step, or only those \
             in `names`. Call it before any node starts. A broken one is a find of the hunt, but never fails a task.",
            "invariants(\"lib/raft_rules.py\", [\"election_safety\"])",
        ),
        function(
            "activity",
            "(ok, reason=\"\")",
            "Checks that enough happened in the run, for example enough requests or crashes. Every scenario \
             needs it, and `checks` doesn't list it.",
            "activity(answered > 15, f\"only {answered} of 20 were answered\")",
        ),
        function(
            "view",
            "(name)",
            "What `@node.view` of this node returns now. None if the node is down or has no view.",
            "view(\"n1\")",
        ),
        function(
            "trace.messages",
            "(src=None, dest=None, type=None)",
            "All messages so far, in the order in which they were sent. Each is a dict with `id`, `src`, \
             `dest`, `body` (None for invalid text), `text` (None for normal messages), `bytes`, `sent_at`, \
             `event`, `delivered`, `dropped`, `in_flight` (how many copies are on their way), `cause` (the \
             number of an event or None) and `events`. `delivered` is a list of dicts with `at`, `event`, \
             and `text` or `body` if the network has changed them. `dropped` is a list of dicts with `at`, \
             `event` and `reason`: `loss`, `cut`, `dead`, `damaged`, `overflow` or `intercepted`. Each call \
             copies all messages, so don't call it in an inner loop.",
            "trace.messages(type=\"vote\")",
        ),
        function(
            "trace.faults",
            "()",
            "All faults so far, in order, as dicts with `kind` (`loss`, `duplication`, `corruption`, \
             `reordering`, `cut`, `down`, `pause`, `slow`, `clock`, `disk`, `liar`, `names`, `tap`, \
             `interception`), `nodes` (empty for all nodes), `chance` (such as `[1, 4]`, or None), `at`, \
             `ended_at` (None while it lasts) and `events`.",
            "trace.faults()",
        ),
        function(
            "trace.errors",
            "()",
            "All exceptions and refused `emit` calls so far, as dicts with `process`, `message`, `line`, `at` \
             and `events`.",
            "trace.errors()",
        ),
        function(
            "trace.starts",
            "(name)",
            "The times in ms at which a process started and restarted.",
            "trace.starts(\"n2\")",
        ),
        function(
            "trace.crashes",
            "(name)",
            "The times in ms at which a process crashed or exited.",
            "trace.crashes(\"n2\")",
        ),
        function(
            "trace.disk_ops",
            "(name=None)",
            "All disk operations so far, as dicts with `process`, `op`, `file`, `bytes`, `at`, `event` and \
             `events`. The end of a sync is `synced`, with `ok`.",
            "trace.disk_ops(\"n2\")",
        ),
        function(
            "trace.segments",
            "(src=None, dest=None)",
            "The data that has arrived over connections, as dicts with `connection` (its `id`), `src`, `dest`, \
             `data` (bytes), `at` and `events`. The segments of each connection and direction are listed \
             together, in the order in which they were written.",
            "b\"\".join([segment[\"data\"] for segment in trace.segments(\"n1\", \"n2\")])",
        ),
        function(
            "trace.connections",
            "()",
            "All connections so far, as dicts with `id`, `src`, `dest`, `requested_at`, `accepted_at`, \
             `refused_at`, `reset_at` (None if it didn't happen), `ended` (the names of the processes that \
             have received the end), `bytes` (received, by name) and `events`.",
            "trace.connections()",
        ),
        function(
            "trace.omitted_faults",
            "()",
            "How many of the scenario's faults a shortened run has left out so far. Unless this is 0, a failure message \
             shouldn't say that a fault has happened.",
            "trace.omitted_faults()",
        ),
        function(
            "trace.stats",
            "()",
            "Counts so far: `sent`, `delivered`, `dropped`, `operations`, `answered`, `events`, and \
             `types`: for each message type, the number `sent` and their `bytes`.",
            "trace.stats()[\"sent\"]",
        ),
        function(
            "trace.cause",
            "(event)",
            "The numbers of the events that led to an event, from the earliest to the event itself. It goes \
             from a delivery back to the sending, from an action of a handler back to its message, and from \
             a timer back to the place where it was set.",
            "trace.cause(op.events[-1])",
        ),
    ],
};
