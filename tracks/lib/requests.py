# Sending requests, and naming them in failure messages.
from sim import check, gather, sleep

ERRORS = {
    0: "outcome unknown", 10: "not supported", 11: "temporarily unavailable", 12: "malformed request", 13: "crash",
    14: "abort", 20: "key does not exist", 21: "key already exists", 22: "precondition failed",
    30: "transaction conflict",
}
TYPE_WORDS = {str: "text", int: "a whole number", list: "a list", dict: "a dict"}


async def open_loop(count, every_ms, request):
    """Calls `request(i)` every so many ms, without waiting for responses. Returns all results in order."""

    async def send_later(i):
        await sleep(i * every_ms)
        return await request(i)

    return await gather(*[send_later(i) for i in range(count)])


async def ask_all(caller, nodes, body, timeout=1000):
    """Sends one request to every node at once. Returns the operations in the order of `nodes`."""
    return await gather(*[caller.call(node, body, timeout=timeout) for node in nodes])


def readable(value):
    """A value for a message. Text that looks like a number gets quotes, or it would seem to be the expected number."""
    is_like_number = isinstance(value, str) and value.removeprefix("-").replace(".", "", 1).isdigit()
    return f'"{value}"' if is_like_number else f"{value}"


def wrong_type(name, value, expected):
    """The sentence "The ID must be text, but it is 101.", or "" if the value has the expected type."""
    found = f'the text "{value}"' if isinstance(value, str) else f"{value}"
    return "" if isinstance(value, expected) else f"{name} must be {TYPE_WORDS[expected]}, but it is {found[:80]}."


def text(body):
    """A request or response in words: "put (key tea, value 5)", "error 22 (precondition failed)", "no response"."""
    if body is None:
        return "no response"
    if body.get("type") == "error":
        return f"error {body.get('code')} ({ERRORS.get(body.get('code'), 'unknown code')})"
    show = readable if "in_reply_to" in body else str
    fields = [f"{name} {show(value)}" for name, value in body.items() if name not in ("type", "msg_id", "in_reply_to")]
    return f"{body.get('type')} ({', '.join(fields)})" if fields else f"{body.get('type')}"


def request_name(body):
    """Like `text`, but a type without fields gets backticks, because "c1's who" doesn't read as a name."""
    words = text(body)
    return f"`{words}` request" if body is not None and words == body.get("type") else words


def describe(op):
    """Who sent what to whom, and when: "c1's put (key tea, value 5) to n2 at 310 ms"."""
    return f"{op.client}'s {request_name(op.request)} to {op.node} at {op.sent_at:,.0f} ms"


def list_in(op, field, item_type, check_name):
    """The list in a field of a response, or [] after an error. The check fails if the response has no such list."""
    items = op.body.get(field) if op.ok else []
    problem = wrong_type(f"`{field}`", items, list)
    # The float 17.0 equals 17, so it is no reason to fail.
    if not problem and items and not any(isinstance(item, (item_type, float)) for item in items):
        problem = wrong_type(f"Each item of `{field}`", items[0], item_type)
    if problem:
        check(check_name, False, f"{describe(op)} got {op.body.get('type')}. {problem}", op)
    return [] if problem else items
