"""Nodes get documents with new fields. The checks compare what they store with the mapping in lin-kv."""
import json

from lib.evidence import happened
from lib.faults import crash, cut_for
from lib.inputs import names
from lib.moments import latest_event
from lib.staged import check_stage
from sim import client, cluster, constant, gather, heal, net, now, random, scenario, service, sleep, start, trace, uniform
from sim import view, wait_for

PARSING, LIMIT, SILENT = "failed to parse", "too many fields", "lin-kv didn't respond"
NAMES = {PARSING: "PARSING_FAILED", LIMIT: "TOO_MANY_FIELDS", SILENT: "error 11 (temporarily unavailable)"}


def shown(value):
    """JSON tells 1, 1.0 and true apart."""
    return json.dumps(value, sort_keys=True)


class Index:
    def __init__(self, latency=None):
        self.nodes, self.caller, self.count = cluster(nodes=3, latency=latency or constant(10)), client(), 0
        service("lin-kv")
        for name in self.nodes:
            net.link(name, "lin-kv", latency or constant(10))
            net.link("lin-kv", name, latency or constant(10))

    async def reset(self):
        await self.caller.call("lin-kv", {"type": "write", "key": "mapping", "value": {}})
        return self

    async def mapping(self):
        return (await self.caller.rpc("lin-kv", {"type": "read", "key": "mapping"}))["value"]

    async def send(self, node, source, timeout=5000):
        self.count += 1
        return await self.caller.call(node, {"type": "index", "id": f"d{self.count}", "source": source}, timeout=timeout)

    def judge(self, name, op, expected, context=""):
        """`expected` is the stored fields, or the text of an error."""
        stored = (view(op.node) or {}).get("documents", {}).get(op.request["id"])
        begin = f"{context} {op.node} got the document {shown(op.request['source'])} at {op.sent_at:,.0f} ms, and".strip()
        error = (op.body or {}).get("text")
        result = f"stored {shown(stored)}" if op.ok else f"returned {NAMES.get(error, op.body)}" if op.body else "didn't respond"
        if isinstance(expected, dict):
            check_stage(name, op.ok and shown(stored) == shown(expected), f"{begin} {result}. Expected: it stores {shown(expected)}.", op)
        else:
            check_stage(name, error == expected, f"{begin} {result}. Expected: {NAMES[expected]}.", op)
            check_stage("all-or-nothing", stored is None, f"{begin} refused it, but stored {shown(stored)}. Expected: nothing.", op)

    async def expect(self, name, node, source, expected, context=""):
        self.judge(name, await self.send(node, source), expected, context)

    async def expect_mapping(self, name, expected, context):
        found = await self.mapping()
        reason = f"{context} At {now():,.0f} ms, the mapping in lin-kv was {shown(found)}. Expected: {shown(expected)}."
        check_stage(name, found == expected, reason, [latest_event(), *trace.messages(type="cas")[-1:]])


@scenario("Two nodes get different values for a new field", checks=["one-type-per-field", "all-or-nothing"], seeds=1)
async def two_guesses():
    index, name = await Index().reset(), "one-type-per-field"
    await index.expect(name, "n1", {"size": 42}, {"size": 42})
    context = "n1 had made size a long. n2 didn't know that yet, so it had to read the mapping and parse with that type."
    await index.expect(name, "n2", {"size": "XL"}, PARSING, context)
    await index.expect(name, "n3", {"name": "boot", "size": "44"}, {"name": "boot", "size": 44}, "The field size was a long.")
    known = {"size": "long", "name": "text"}
    await index.expect_mapping(name, known, "n1 had added size, and n3 had added name.")
    for node in ["n1", "n3"]:
        await index.expect(name, node, {"colour": "red", "size": "M"}, PARSING, "The field size was a long.")
    await index.expect_mapping("all-or-nothing", known, "The only documents with a colour had been refused.")
    racing = [start(index.send("n3", {"stock": 3}))]
    await sleep(1)
    racing.append(start(index.send("n3", {"stock": 4.5})))
    for op, stock in zip(await gather(*racing), [3, 4]):
        index.judge(name, op, {"stock": stock}, "n3 got two documents with the new field stock at once, the first with 3.")
    happened(operations=10)


@scenario("Values of all types arrive", checks=["right-types", "all-or-nothing", "field-limit"], seeds=1)
async def types_and_limit():
    index = await Index().reset()
    source = {"new": False, "stock": 0, "price": 9.0, "added": "2025-03-01", "code": "42", "note": ""}
    op = await index.send("n1", {**source, "brand": None})
    types = {"new": "boolean", "stock": "long", "price": "float", "added": "date", "code": "text", "note": "text"}
    await index.expect_mapping("right-types", types, f"n1 had got the document {shown(op.request['source'])}.")
    index.judge("right-types", op, source)
    await index.expect("right-types", "n1", {"stock": 2.5, "new": "true", "price": None}, {"stock": 2, "new": True})
    await index.expect("right-types", "n1", {}, {})
    for node in ["n1", "n2"]:
        await index.expect("field-limit", node, {"a": 1, "b": 1, "c": 1}, LIMIT, "The mapping had 6 of at most 8 fields.")
    await index.expect_mapping("all-or-nothing", types, "The documents with a, b and c had been refused.")
    source = {"a": 1, "b": 1, "stock": 1}
    await index.expect("field-limit", "n1", {**source, "brand": None}, source, "The mapping had 6 fields, and a null adds none.")
    await index.expect("field-limit", "n2", {"c": 1}, LIMIT, "n1 had filled the mapping since n2's last document.")
    await index.expect("field-limit", "n3", {"a": 2}, {"a": 2}, "The mapping was full, and had the field a.")
    happened(operations=10)


@scenario("A node can't reach lin-kv", checks=["one-type-per-field", "all-or-nothing", "known-fields-are-local"], seeds=1)
async def cut_off():
    index, name = await Index().reset(), "one-type-per-field"
    await index.expect(name, "n1", {"name": "boot"}, {"name": "boot"})
    net.cut("n1", "lin-kv")
    op = await index.send("n1", {"name": "shirt", "size": None})
    sent = [message for message in trace.messages(src="n1", dest="lin-kv") if message["sent_at"] >= op.sent_at]
    reason = f"n1 knew the field name, but sent a request to lin-kv for {shown(op.request['source'])} at {op.sent_at:,.0f} ms."
    check_stage("known-fields-are-local", not sent, reason + " Expected: none.", sent)
    for _ in range(2):
        await index.expect(name, "n1", {"size": "XL"}, SILENT, "n1 was cut off from lin-kv, and size was new.")
    await index.expect(name, "n2", {"size": 42}, {"size": 42})
    await heal(0)
    await index.expect(name, "n1", {"size": "XL"}, PARSING, "n2 had made size a long while n1 was cut off.")
    # A round with a lost cas takes 120 ms, so the client's 5 s allow a pause of a second after each of four.
    losses = [
        ("cas", 1, "width", "One cas was lost."),
        ("cas_ok", 1, "height", "One cas_ok was lost."),
        ("cas", 4, "depth", "Up to four cas requests in a row were lost. Every read worked, so n1 had to keep trying."),
    ]
    for type, count, field, context in losses:
        sending = start(index.send("n1", {field: 5}))
        for _ in range(count):
            if await wait_for(sent=type, timeout=200):
                await cut_for(15, net.cut("n1", "lin-kv"))
        index.judge(name, await sending, {field: 5}, context)
    longs = {field: "long" for field in ["size", "width", "height", "depth"]}
    await index.expect_mapping(name, {"name": "text", **longs}, "Messages were lost.")
    happened(faults=1)


@scenario("All nodes race for new fields", checks=["one-type-per-field"])
async def races():
    index = await Index(uniform(1, 20)).reset()
    for shared, own in [("size", ["a", "b", "c"]), ("width", ["d", "e", "f"])]:
        values = random.sample([7, 7.5, "7"], 3)
        ops = await gather(*[index.send(node, {shared: value, name: "x"}) for node, value, name in zip(index.nodes, values, own)])
        mapping = await index.mapping()
        convert = {"long": lambda value: int(float(value)), "float": float, "text": str}.get(mapping.get(shared), str)
        for op, value, name in zip(ops, values, own):
            context = f"Three nodes raced for the field {shared}, and the mapping became {shown(mapping)}."
            index.judge("one-type-per-field", op, {shared: convert(value), name: "x"}, context)
            reason = f"{context} But {op.node} had stored a document with the field {name}. Expected: the mapping has it."
            check_stage("one-type-per-field", name in mapping, reason, op)
        await crash(random.choice(index.nodes), 20)
    await heal(0)
    happened(operations=8, kills=2)


@scenario("Proposals are lost for a long time, and a document is replaced", checks=["one-type-per-field", "right-types", "all-or-nothing"], seeds=1)
async def long_outage():
    index, (first, second), number = await Index().reset(), names(2, "field"), 2**53 + 2 * random.randrange(1000) + 1
    # A round with a lost cas takes 120 ms, so this outage lasts for 110 rounds.
    start(cut_for(13_200, net.drop("cas")))
    sending = start(index.send("n1", {first: 5}, timeout=30_000))
    await sleep(13_000)
    other = await index.send("n1", {second: "boot"}, timeout=17_000)
    for op in [await sending, other]:
        index.judge("one-type-per-field", op, op.request["source"], "Every cas was lost for 13 s, but every read worked.")
    await index.expect_mapping("one-type-per-field", {first: "long", second: "text"}, "n1 had got both fields.")
    await index.expect("right-types", "n1", {first: str(number)}, {first: number}, f"{first} was a long.")
    await index.expect("right-types", "n1", {first: "Infinity"}, PARSING, f"{first} was a long.")
    source = {"Size": 1.0, "size": True, "size.eu": 1, "_note": "true", "sum": -2**40, second: " É" * 600}
    for fields in [source, {"size": False}, source]:
        index.count -= 1  # The same ID comes again.
        await index.expect("right-types", "n2", {**fields, **{name: None for name in "abc"}}, fields, "The ID had been used before.")
    happened(faults=1)
