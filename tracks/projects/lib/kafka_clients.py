# The clients of the Kafka-style log. They remember what brokers have confirmed, and read it back.
from typing import Any

from lib.outside import COUNT_MAX, FIRST_VALUE, Call, all_served, calls, is_served, outcome, require_forms, told
from lib.outside import well_formed, with_late_response
from lib.requests import ask_all
from sim import activity, check, client, gather, measure, now, random, sleep

STARTUP_MS = 2000
TIMEOUT_MS = 1000
POLL_LAG_MS = 1000
RECOVERY_MS = 3000
# Before a deadline, a failed request costs nothing, so clients give up sooner and notice a recovery sooner.
PROBE_MS = 250
FIELDS = {"send": {"offset": int}, "poll": {"msgs": dict}, "commit_offsets": {}, "list_committed_offsets": {"offsets": dict}}


def is_offset(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and 0 <= value <= COUNT_MAX


def offset_problem(op: Any) -> str:
    """Returns the problem in the fields of a response, or an empty text."""
    kind, body = op.request["type"], op.body
    if kind == "send" and not is_offset(body["offset"]):
        return "`offset` must be a whole number from 0 on."
    if kind == "list_committed_offsets" and not all([is_offset(offset) for offset in body["offsets"].values()]):
        return "`offsets` must map keys to whole numbers. Leave out a key that has no committed offset."
    if kind == "poll":
        for pairs in body["msgs"].values():
            if not isinstance(pairs, list) or not all([isinstance(p, list) and len(p) == 2 and is_offset(p[0]) for p in pairs]):
                return "`msgs` must map each key to a list of pairs [offset, message]."
    return ""


def last_message(op: Any, key: str) -> Any:
    """The message with the highest offset that a send or a poll has reported for this key."""
    return op.request["msg"] if op.request["type"] == "send" else op.body["msgs"][key][-1][1]


class Clients:
    """Three keys, the requests for them, and the checks of all responses."""

    def __init__(self, nodes: list[str]) -> None:
        self.nodes = nodes
        self.keys = [f"k{number}" for number in random.sample(range(100), 3)]
        self.callers = {node: client() for node in nodes}
        self.ops: list = []
        # A single broker also gets the message 0, which a careless test takes for a missing one.
        self.sent = FIRST_VALUE if len(nodes) > 1 else 0
        self.has_read_to_end = True
        require_forms("responses", FIELDS, offset_problem)
        # For each key: the highest offset that a client has seen, and the operation that first showed it.
        self.ends: dict[str, tuple] = {}

    def note(self, op: Any) -> bool:
        """Checks the form of a response and remembers its offsets. Returns whether it is a usable success."""
        self.ops.append(op)
        if not well_formed("responses", op):
            return False
        kind = op.request["type"]
        if kind == "send":
            self.raise_end(op.request["key"], op.body["offset"], op)
        elif kind == "poll":
            for key, pairs in op.body["msgs"].items():
                if pairs:
                    self.raise_end(key, pairs[-1][0], op)
        return True

    def raise_end(self, key: str, offset: int, op: Any) -> None:
        if key not in self.ends or offset > self.ends[key][0]:
            self.ends[key] = (offset, op)

    async def call(self, node: str, body: dict, timeout: float = TIMEOUT_MS, caller: Any = None) -> Any:
        """Returns the operation if it is a usable success, and otherwise None."""
        op = await (caller or self.callers[node]).call(node, body, timeout=timeout)
        return op if self.note(op) else None

    async def send(self, node: str, key: str, timeout: float = TIMEOUT_MS, caller: Any = None, padding: str = "") -> Any:
        number, self.sent = self.sent, self.sent + 1
        message = f"{number}-{padding}" if padding else number
        return await self.call(node, {"type": "send", "key": key, "msg": message}, timeout, caller)

    async def poll_ends(self, node: str, timeout: float = TIMEOUT_MS, caller: Any = None) -> Any:
        """Polls from the last known message of each key, to see messages that no broker has confirmed yet."""
        offsets = {key: self.ends[key][0] if key in self.ends else 0 for key in self.keys}
        return await self.call(node, {"type": "poll", "offsets": offsets}, timeout, caller)

    async def commit(self, node: str, keys: list[str], timeout: float = TIMEOUT_MS) -> Any:
        offsets = {key: self.ends[key][0] for key in keys if key in self.ends}
        return await self.call(node, {"type": "commit_offsets", "offsets": offsets}, timeout)

    async def list_offsets(self, node: str, timeout: float = TIMEOUT_MS, caller: Any = None) -> Any:
        return await self.call(node, {"type": "list_committed_offsets", "keys": self.keys}, timeout, caller)

    async def use(self, node: str, timeout: float = TIMEOUT_MS) -> bool:
        """Lists the offsets, sends to every key and commits, up to the first failure. Returns whether all succeeded."""
        if not await self.list_offsets(node, timeout):
            return False
        for key in random.sample(self.keys, len(self.keys)):
            if not await self.send(node, key, timeout):
                return False
        return await self.commit(node, self.keys, timeout) is not None

    async def must_work(self, node: str, deadline: float, context: str, risks_data: bool = False) -> float:
        """Uses a broker until everything succeeds, which it must from the deadline on. Returns when that was."""
        while now() < deadline:
            began = now()
            if await self.use(node, PROBE_MS):
                check("available", True)
                return now()
            await sleep(max(0, began + PROBE_MS - now()))
        before = len(self.ops)
        await self.use(node)
        failed = [op for op in calls(self.ops[before:]) if op.client == self.callers[node].name and not is_served(op)]
        if failed:
            await self.report_outage(failed[0], context, risks_data)
        else:
            check("available", True)
        return now()

    async def report_outage(self, failed: Any, context: str, risks_data: bool) -> None:
        """A broker that misses data often refuses every request. So polls find out whether any broker has the messages."""
        body = {"type": "poll", "offsets": {key: 0 for key in self.keys}}
        polls = calls(await ask_all(client(), self.nodes, body, PROBE_MS))
        working = [op.node for op in polls if op.ok]
        if risks_data and self.ends and len(polls) == len(self.nodes) and not working:
            key = max(self.ends, key=lambda name: self.ends[name][1].done_at)
            end, source = self.ends[key]
            reason = f"After 3 s to recover, no broker returns any message, not even offset {end} of key {key}, "
            reason += f"which {source.node} reported at {source.done_at:,.0f} ms. The brokers have lost data, or can't load it: "
            reason += f"{outcome(polls[0])} (expected: poll_ok)."
            check("kept", False, told(context, reason), [source, *polls], source, last_message(source, key), key)
        reason = f"After 3 s to recover, {outcome(failed)} (expected: {failed.request['type']}_ok)."
        if working and failed.node not in working:
            reason += f" Polls work on {' and '.join(working)}."
        check("available", False, told(context, reason), failed)

    async def read_back(self, node: str, deadline: float = 0, context: str = "", offsets: dict | None = None) -> None:
        """Polls a broker until it has returned the last known message of every key, which it must from the deadline on."""
        ends = dict(self.ends)
        wanted = dict(offsets or {key: 0 for key in ends})
        while wanted:
            op = await self.callers[node].call(node, {"type": "poll", "offsets": dict(wanted)}, timeout=TIMEOUT_MS)
            if not op.events:
                self.has_read_to_end = False
                return
            if not self.note(op):
                if op.sent_at >= deadline:
                    all_served("available", [op], context)
                    return
                await sleep(PROBE_MS)
                continue
            is_stuck = True
            for key, first in list(wanted.items()):
                pairs, (end, source) = op.body["msgs"].get(key), ends[key]
                if pairs and pairs[-1][0] >= first:
                    is_stuck, wanted[key] = False, pairs[-1][0] + 1
                    if wanted[key] > end:
                        del wanted[key]
                elif op.sent_at >= max(deadline, source.done_at + POLL_LAG_MS):
                    reason = f"At {source.done_at:,.0f} ms, {source.node} responded to a {source.request['type']} "
                    reason += f"with offset {end} of key {key}. But a poll to {node} at {op.sent_at:,.0f} ms returned "
                    reason += f"no message of that key from offset {first} on (expected: at least one)."
                    check("kept", False, told(context, reason), [source, op], source, last_message(source, key), key)
                    return
            if is_stuck:
                await sleep(PROBE_MS)
        check("kept", True)

    async def expect_recovery(self, nodes: list[str], context: str, since: float | None = None, risks_data: bool = False) -> float:
        """These brokers must handle all requests and return all messages within 3 s. Returns the ms until they worked.

        `risks_data` says that the fault has erased a disk, or its unsynced content.
        """
        since = float(now() if since is None else since)
        deadline = since + RECOVERY_MS
        times = await gather(*[self.must_work(node, deadline, context, risks_data) for node in nodes])
        await gather(*[self.read_back(node, deadline, context) for node in nodes])
        return max(times) - since

    async def judge(self, workload: Any = None) -> None:
        """Ends a run without faults, in which every request must have succeeded."""
        for op in calls(workload or []):
            self.note(op)
        await gather(*[self.read_back(node) for node in self.nodes])
        all_served("available", self.ops)
        self.check_history(workload.ops() if workload else [])

    def check_late_refusals(self) -> None:
        """`check.kafka` sees only the responses that came before their timeout."""
        sends = {str(op.request["msg"]): op for op in self.ops if op.request["type"] == "send" and op.body is None}
        for poll in [op for op in self.ops if op.ok and op.request["type"] == "poll"]:
            for key, message in [(key, str(pair[1])) for key, pairs in poll.body["msgs"].items() for pair in pairs]:
                send = with_late_response(sends.pop(message)) if message in sends else None
                if send and send.code == 11 and send.request["key"] == key:
                    reason = f"{outcome(send)}, which promises that it has no effect. "
                    reason += f"But a poll to {poll.node} at {poll.sent_at:,.0f} ms returned its message."
                    check("offsets", False, reason, [*send.events, *poll.events], send, send.request["msg"], key)

    def check_history(self, workload_ops: list | None = None) -> None:
        activity(len(self.ops) >= 10, f"Clients sent only {len(self.ops)} requests.")
        about_messages = [op for op in self.ops if not isinstance(op, Call) and op.request["type"] in ("send", "poll")]
        about_messages += [op for op in workload_ops or [] if op["type"] in ("send", "poll")]
        # One poll may lag or stop early. So if a shrunk run lacks the following polls, an unseen message proves nothing.
        if not self.has_read_to_end and measure.kafka(about_messages)["bad_error_types"] == ["unseen"]:
            return
        # The second call would repeat a failure of the first one under the wrong name.
        if check.kafka("offsets", about_messages)["valid"] is True:
            check.kafka("committed", durable_commits=True)
            self.check_late_refusals()
