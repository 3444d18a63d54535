# Judging a system from outside: whether clients get responses, how soon, in which form, and at what cost.
#
# `ops` is a workload, or a list of results of `c.call` or `w.ops()`. A shrunk run leaves requests out. Such a request
# has no events, and it never fails a check here.
from typing import Any

from lib.requests import text, wrong_type
from sim import check, client, figure, gather, heal, measure, now, sleep, trace

# These errors report the state of the data, so the system has done its work.
RESULTS = (20, 21, 22)
# After these errors, nobody knows whether the request took effect.
UNKNOWN = (0, 13)
# Clients count their values from here. No term, index, offset or time in ms is this large, so a story can follow them.
FIRST_VALUE = 700_000
# Clients count on from the offsets, tokens and revisions that they get, and a message holds numbers of 64 bits.
COUNT_MAX = 2**63 - 1000
# Some hunts end their texts with this. It has what a careless file format takes for a separator, or counts wrongly.
AWKWARD_TEXT = ' "é|\n:,\\ '

# The deadlines of the waits for a recovery that a shrunk run has left out.
skipped_waits: list[float] = []


class Call:
    """An operation of a workload, with the fields that `c.call` gives."""

    def __init__(self, op: dict) -> None:
        self.client, self.node, self.request, self.events = op["client"], op["node"], op["request"], op["events"]
        self.body, self.ok, self.code = op["response"], op["ok"], op["code"]
        self.sent_at, self.done_at = op["invoked"], op["ended"]
        # A workload hides a malformed response, and keeps only a text about it.
        self.malformed = op["malformed"]

    def took(self) -> float:
        return self.done_at - self.sent_at


def calls(ops: Any) -> list:
    """The operations that have ended, all with the fields that `c.call` gives, so that `describe` can name them."""
    found = [Call(op) if isinstance(op, dict) else op for op in (ops if isinstance(ops, list) else ops.ops())]
    return [op for op in found if op.events and op.done_at is not None]


def with_late_response(op: Any) -> Any:
    """The operation as it would have ended if its client had waited. A late response makes the same promises as any other."""
    if op.body is not None or not op.events:
        return op
    request = next(sent for sent in trace.messages(src=op.client, dest=op.node) if sent["event"] > op.events[0])
    responses = [sent for sent in trace.messages(src=op.node, dest=op.client) if isinstance(sent["body"], dict) and sent["delivered"]]
    responses = [sent for sent in responses if sent["body"].get("in_reply_to") == request["body"]["msg_id"]]
    # A response to one copy of a request says nothing about the others.
    if len(request["delivered"]) != 1 or not responses:
        return op
    body, arrival = responses[0]["body"], responses[0]["delivered"][0]
    is_ok = body.get("type") != "error"
    return Call({
        "client": op.client, "node": op.node, "request": op.request, "events": [op.events[0], arrival["event"]],
        "response": body, "ok": is_ok, "code": None if is_ok else body.get("code"), "malformed": None,
        "invoked": op.sent_at, "ended": arrival["at"],
    })


def is_served(op: Any) -> bool:
    """Whether a request succeeded, or got an error that is a result, such as error 20 (key does not exist)."""
    return op.ok or op.code in RESULTS


def is_excused(op: Any) -> bool:
    """Whether a request needn't be served, because a shrunk run has left out this request or the wait before it."""
    return not op.events or any(op.sent_at < deadline for deadline in skipped_waits)


def told(context: str, reason: str) -> str:
    """A failure message. `context` tells the scenario's faults, so it only counts if a shrunk run has kept them all."""
    return reason if trace.omitted_faults() else f"{context} {reason}".strip()


def shorten(body: dict | None) -> str:
    if body and body.get("type") == "error" and not isinstance(body.get("code"), int):
        return "an error"
    words = text(body)
    return words if len(words) <= 200 else f"{words[:190]}...)"


def outcome(op: Any) -> str:
    """An operation in words: "c1's read (key 3) to n2 at 310 ms got error 11 (temporarily unavailable) after 8 ms"."""
    waited = f" {'within' if op.body is None else 'after'} {op.took():,.0f} ms" if op.body is None or op.took() >= 1 else ""
    request = f"{op.client}'s {shorten(op.request)} to {op.node} at {op.sent_at:,.0f} ms"
    if isinstance(op, Call) and op.malformed:
        return f"{request} got a malformed response: {op.malformed.removesuffix('.')}"
    return f"{request} got {shorten(op.body)}{waited}"


def field_problem(body: dict, fields: dict) -> str:
    """`fields` maps names to `int`, `str`, `list`, `dict`, or None for any value. Returns "" if the body has them all."""
    for field, kind in fields.items():
        if field not in body:
            return f"The response must have the field `{field}`."
        if kind is not None and not isinstance(body[field], kind):
            return wrong_type(f"`{field}`", body[field], kind)
        if kind is int and body[field] > COUNT_MAX:
            return f"`{field}` must leave room for higher numbers of 64 bits."
    return ""


def form_problem(op: Any, fields: dict) -> str:
    """Why a response is neither an error with a code, nor a success with these fields. Returns "" if it is one of them."""
    if not op.ok:
        return field_problem(op.body, {"code": int})
    expected = f"{op.request['type']}_ok"
    if op.body.get("type") != expected:
        return f"The type of the response must be {expected}."
    return field_problem(op.body, fields)


def is_outdated(op: Any) -> bool:
    """Whether the client of a numbered request has sent a later one. A store may then respond in any way."""
    if "seq" not in op.request:
        return False
    requests = [sent["body"] for sent in trace.messages(src=op.client)]
    return any(body.get("client") == op.request["client"] and body["seq"] > op.request["seq"] for body in requests)


def require_forms(name: str, forms: dict, inner_problem: Any = None) -> None:
    """The first malformed response to any client fails the check `name` and ends the run, so no other code sees one.

    `forms` maps types of requests to the fields of their responses, as in `field_problem`. `inner_problem(op)` looks
    into the fields of a success, and returns a sentence or "".
    """

    def find_problem(op: Any) -> str:
        problem = form_problem(op, forms.get(op.request["type"], {}))
        if op.ok and inner_problem and not problem:
            problem = inner_problem(op)
        return f"{outcome(op)}. {problem}" if problem and not is_outdated(op) else ""

    check.responses(name, find_problem)


def well_formed(name: str, op: Any, fields: dict | None = None, errors: Any = None) -> bool:
    """Checks the form of one response, and returns whether it is a success. A missing response doesn't fail the check.

    `fields` is for scenarios without `require_forms`. `errors` lists the allowed error codes, by default all.
    """
    if op.body is None:
        return False
    problem = form_problem(op, fields or {})
    if not op.ok and errors is not None and op.code not in errors:
        codes = ", ".join([str(code) for code in errors])
        problem = f"The allowed error codes are {codes}." if errors else "This request must not fail."
    check(name, not problem, f"{outcome(op)}. {problem}" if problem else "", op)
    return op.ok and not problem


async def retry(
    caller: Any, nodes: list[str], body: dict, within: float, timeout: float = 500, pause: float = 50, once: bool = False
) -> list:
    """Sends a request to one node after the other until it is served, for `within` ms. Returns all attempts.

    With `once`, it stops after an attempt with an unknown outcome, so that the request can't take effect twice.
    """
    attempts, deadline = [], now() + within
    while True:
        op = await caller.call(nodes[len(attempts) % len(nodes)], body, timeout=timeout)
        attempts.append(op)
        if is_served(op) or not op.events or (once and op.code in UNKNOWN) or now() + pause >= deadline:
            return attempts
        await sleep(pause)


async def must_serve(
    name: str, caller: Any, nodes: list[str], body: dict, within: float, context: str = "", timeout: float = 500
) -> Any:
    """Retries a request, and checks that an attempt that starts within `within` ms is served. Returns the last attempt.

    `context` begins the failure message: "n2 crashed at 310 ms."
    """
    attempts = await retry(caller, nodes, body, within, timeout)
    last = attempts[-1]
    if is_served(last) or not last.events:
        check(name, True)
        return last
    tried = f"{caller.name} tried for {within:,.0f} ms without success. The last attempt: " if attempts[1:] else ""
    check(name, False, told(context, f"{tried}{outcome(last)} (expected: {body['type']}_ok)."), attempts[-3:])
    return last


async def recovers(name: str, nodes: list[str], body: dict, within: float, timeout: float = 500) -> list:
    """Ends all faults, and checks that each node serves a request within `within` ms. Returns their last attempts."""
    await heal(0)
    context = f"All faults ended at {now():,.0f} ms."
    return await gather(*[must_serve(name, client(), [node], body, within, context, timeout) for node in nodes])


def all_served(name: str, ops: Any, context: str = "") -> bool:
    """Checks that every operation was served."""
    ended = calls(ops)
    failed = [op for op in ended if not is_served(op)]
    if not failed:
        return check(name, True)
    reason = told(context, f"{outcome(failed[0])} (expected: {failed[0].request['type']}_ok).")
    return check(name, False, f"{reason} {len(failed)} of {len(ended)} requests weren't served.", failed[0])


def time_to_recover(ops: Any, since: float) -> float | None:
    """The ms from `since` to the first response that serves a request sent since then. None if there is none."""
    ends = [op.done_at for op in calls(ops) if op.sent_at >= since and is_served(op)]
    return min(ends) - since if ends else None


def serves_again(name: str, ops: Any, since: float, within: float, context: str) -> bool:
    """Checks that some request sent since `since` was served within `within` ms. `context` says what happened then."""
    took = time_to_recover(ops, since)
    tried = [op for op in calls(ops) if since <= op.sent_at <= since + within]
    if not tried or (took is not None and took <= within):
        return check(name, True)
    found = "No later request was served" if took is None else f"The next request was served {took:,.0f} ms later"
    reason = told(context, f"{found} (expected: within {within:,.0f} ms). For example, {outcome(tried[-1])}.")
    return check(name, False, reason, tried[-3:])


def show_costs(ops: Any = None, qualifier: str = "", messages: float | None = None, latency: float | None = None) -> None:
    """Shows the figures "messages per operation" and "median latency", with their budgets if there are any."""
    cost, median = measure.messages_per_operation(ops).get("value"), measure.latency(ops, quantile=0.5).get("value")
    if cost is not None and median is not None:
        figure(f"messages per operation {qualifier}".strip(), round(cost, 2), at_most=messages)
        figure(f"median latency {qualifier}".strip(), round(median, 1), "ms", at_most=latency)


def show_recovery(ms: float | None, qualifier: str = "", at_most: float | None = None) -> None:
    """Shows the figure "time to recover", unless the system didn't recover."""
    if ms is not None:
        figure(f"time to recover {qualifier}".strip(), round(ms), "ms", at_most=at_most)
