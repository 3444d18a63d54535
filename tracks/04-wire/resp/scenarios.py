"""n1 sends pipelines of commands to the Redis server n2."""
from lib.connections import WHOLE_SEGMENTS
from lib.evidence import happened
from lib.inputs import large
from lib.requests import text
from lib.staged import check_stage
from sim import client, cluster, figure, gather, net, random, scenario, trace, uniform

OK = repr("OK")
NOT_A_NUMBER = "RedisError(text='ERR value is not an integer or out of range')"


def setup(chunk):
    cluster(nodes=2, latency=uniform(18, 20), programs={"n2": "lib/resp_server.py"})
    net.link("n1", "n2", chunk=WHOLE_SEGMENTS)
    net.link("n2", "n1", chunk=chunk)
    return client()


def outcome(op):
    errors = [error["message"] for error in trace.errors() if error["at"] >= op.sent_at]
    return f"the exception {errors[0]}" if errors else text(op.body)


async def run(name, caller, steps):
    """Runs one pipeline. Each step is a command and the `repr` of its expected value."""
    op = await caller.call("n1", {"type": "run", "commands": [step[0] for step in steps]}, timeout=2000)
    where = f"n1's pipeline of {len(steps)} commands at {op.sent_at:,.0f} ms"
    check_stage(name, op.ok, f"{where} ended with {outcome(op)} (expected: one value per command).", op)
    values = op.body["values"] if op.ok else []
    for (command, expected), value in zip(steps, values):
        check_stage(name, value == expected, f"In {where}, {str(command)[:200]} returned {value[:200]} (expected: {expected[:200]}).", op)
    check_stage(name, len(values) == len(steps), f"{where} returned {len(values)} values (expected: {len(steps)}).", op)
    return op


def store_and_read(key, value):
    return [(["SET", key, value], OK), (["GET", key], repr(value.encode()))]


@scenario("Store a value and read it", checks=["right-values"])
async def first_value():
    await run("right-values", setup(WHOLE_SEGMENTS), store_and_read("tea", "green"))
    happened(operations=1)


async def all_types(caller):
    amount = random.randint(10, 999)
    await run("right-values", caller, store_and_read("tea", "green") + [
        (["GET", "milk"], "None"),
        (["INCRBY", "tea", "1"], NOT_A_NUMBER),
        (["INCRBY", "stock", "-1"], "-1"),
        (["INCRBY", "stock", str(amount + 1)], str(amount)),
        (["MGET", "milk", "tea"], "[None, b'green']"),
        (["SCAN", "0"], "[b'0', [b'tea', b'stock']]"),
        (["LRANGE", "orders", "0", "9"], "[]"),
        (["LPOP", "orders", "2"], "None"),
    ])
    queued = [["SCAN", "0"], ["INCRBY", "tea", "1"], ["PING"]]
    await run("right-values", caller, [(["MULTI"], OK)] + [(command, "'QUEUED'") for command in queued] + [
        (["EXEC"], f"[[b'0', [b'tea', b'stock']], {NOT_A_NUMBER}, 'PONG']"),
        (["MGET"] + ["milk"] * 12, repr([None] * 12)),
    ])
    await run("right-values", caller, [])
    happened(operations=3)


@scenario("Responses of all types arrive together", checks=["right-values"])
async def together():
    await all_types(setup(WHOLE_SEGMENTS))


@scenario("Responses of all types arrive byte by byte", checks=["right-values"])
async def single_bytes():
    await all_types(setup((1, 1)))


@scenario("Values contain line ends, spaces and parts of RESP", checks=["binary-safe"])
async def any_bytes():
    caller = setup((1, 12))
    for value in ["two\r\nlines", "", " café \0", "\r\n", "$-1\r\n+OK\r\n", "x" * random.randint(100, 150)]:
        await run("binary-safe", caller, store_and_read("note", value) + [(["PING"], "'PONG'")])
    happened(operations=6)


@scenario("Twenty commands over a slow link", checks=["right-values", "one-round-trip"])
async def twenty():
    op = await run("right-values", setup((20, 60)), [(["INCRBY", "visits", "1"], str(i + 1)) for i in range(20)])
    took = op.took() if op.body else 2000
    figure("time for 20 commands", round(took), "ms", at_most=100)
    # Connecting takes a round trip of 36 to 40 ms, and the commands take another. Three take at least 108 ms.
    reason = f"n1 needed {took:,.0f} ms for 20 commands (expected: 40 ms to connect, and 40 ms for all commands)."
    check_stage("one-round-trip", took <= 100, reason, op)
    happened(operations=1)


@scenario("The server sends something else, or stops inside a response", checks=["reports-failures"])
async def damaged():
    caller = setup((3, 20))
    cases = [("HTTP/1.1 400 Bad Request\r\n", 12), ("?1\r\n:1\r\n", 12), ("*2\r\n:1\r\n?-1\r\n", 12), ("\r\n", 12)]
    for response, code in cases + [("$5\r\ngre", 0), ("*2\r\n:1\r\n", 0), ("$5\r\ngreen\r", 0)]:
        await caller.call("n2", {"type": "damage", "text": response})
        op = await caller.call("n1", {"type": "run", "commands": [["GET", "tea"]]})
        expected = "error 12 after a `ValueError`" if code else "error 0 after a `ConnectionError`"
        reason = f"n2 sent {response!r} and ended the connection. n1's pipeline at {op.sent_at:,.0f} ms ended with "
        ok = op.body is not None and op.code == code
        reason += f"{outcome(op)} (expected: {expected})."
        check_stage("reports-failures", ok, reason, op)
    happened(operations=14)


@scenario("Two pipelines run at once, with many commands and large values", checks=["right-values", "one-round-trip"], seeds=1)
async def large_pipelines():
    caller, count, amount = setup((60, 100)), large(), random.randint(2**53, 2**62)
    many = [(["PING"], "'PONG'")] * count + [(["INCRBY", "bytes", str(amount)], str(amount))]
    long = store_and_read("note", "x" * large(5000)) + [(["MGET"] + ["milk"] * count, repr([None] * count))]
    op, _ = await gather(run("right-values", caller, many), run("right-values", caller, long))
    took = op.took() if op.body else 2000
    reason = f"n1 needed {took:,.0f} ms for {len(many)} commands (expected: 40 ms to connect, and 40 ms for all commands)."
    check_stage("one-round-trip", took <= 100, reason, op)
    net.link("n2", "n1", chunk=(30_000, 30_000), send_buffer=2**17)
    await run("right-values", caller, store_and_read("Note", "y" * large(66_000)) + store_and_read("Note", "007"))
    error = "ERR " + "very " * 30 + "long"
    for response, expected in [
        (f"-{error}\r\n", f"RedisError(text={error!r})"),
        ("*5\r\n+\r\n++é \r\n+-1\r\n--1\r\n:0\r\n", "['', '+é ', '-1', RedisError(text='-1'), 0]"),
        ("*1\r\n" * 34 + "*0\r\n", "[" * 35 + "]" * 35),
        ("*1100\r\n" + ":0\r\n" * 1100, repr([0] * 1100)),
    ]:
        await caller.call("n2", {"type": "damage", "text": response})
        await run("right-values", caller, [(["PING"], expected)])
    happened(operations=11)
