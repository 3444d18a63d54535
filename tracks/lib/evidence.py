# What the trace shows: whether enough happened, or too much, and which requests and responses processes exchanged.
from sim import activity, check, fault, gather, measure, now, trace, wait_for


def happened(**least):
    """Requires that enough happened to judge the program: `happened(ok_operations=50, cuts=2, kills=1)`."""
    found = measure.happened(**least)
    counts = [f"{name.replace('_', ' ')}: {found.get(name)} (at least {number})" for name, number in least.items()]
    activity(found["valid"] is True, f"Too little happened to test the program. {', '.join(counts)}.")


async def limited(name, work, most=1000):
    """Does some work, and returns whether it came to its end: `if await limited("cost", load()): ...`.

    When nodes and clients send `most` messages within 250 ms, all nodes are stopped and the check `name` fails.
    """
    run = {"over": False, "stopped": False}

    async def guard():
        while not run["over"] and not run["stopped"]:
            run["stopped"] = await wait_for(sent=True, nth=most, timeout=250)
        if run["stopped"]:
            fault.power_cut()
            reason = f"{most:,} messages were sent within 250 ms, up to {now():,.0f} ms, so all nodes were stopped."
            check(name, False, reason)

    async def do():
        await work
        run["over"] = True

    await gather(do(), guard())
    return not run["stopped"]


class Exchange:
    """A request and its response, with the fields that `c.call` gives. `response` is also there if it was lost."""

    def __init__(self, message):
        self.client, self.node, self.request = message["src"], message["dest"], message["body"] or {}
        self.sent_at, self.done_at, self.events = message["sent_at"], None, message["events"]
        self.response, self.body, self.code, self.ok = None, None, None, False

    def answer(self, message):
        self.response, self.events = message["body"], self.events + message["events"]
        if message["delivered"]:
            self.body, self.done_at = message["body"], message["delivered"][0]["at"]
            self.ok, self.code = self.body.get("type") != "error", self.body.get("code")

    def took(self):
        return self.done_at - self.sent_at


def exchanges(dest, type=None):
    """Every request that anybody sent to `dest`, with its response: a list of `Exchange`, in the order of sending."""
    found, by_delivery, by_number = [], {}, {}
    for message in trace.messages(dest=dest, type=type):
        if "in_reply_to" in (message["body"] or {}):
            continue
        exchange = Exchange(message)
        found.append(exchange)
        by_number[f"{exchange.client} {exchange.request.get('msg_id')}"] = exchange
        for copy in message["delivered"]:
            by_delivery[copy["event"]] = exchange
    for message in trace.messages(src=dest):
        number = (message["body"] or {}).get("in_reply_to")
        exchange = by_delivery.get(message["cause"], by_number.get(f"{message['dest']} {number}"))
        if number is None or exchange is None:
            continue
        # The response to a duplicate can overtake the first one.
        if exchange.body is None or (message["delivered"] and message["delivered"][0]["at"] < exchange.done_at):
            exchange.answer(message)
    return found


def group(items, key):
    """Lists of the items with the same `key(item)`: `group(ops, lambda op: op.node)` gives `{"n1": [op, ...], ...}`."""
    groups = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups


def most_within(ms, times):
    """The most of these times that lie within any span of so many ms: (how many, when the span begins)."""
    times, first, most, begin = sorted(times), 0, 0, 0
    for last, at in enumerate(times):
        while at - times[first] >= ms:
            first += 1
        if last - first + 1 > most:
            most, begin = last - first + 1, times[first]
    return most, begin
