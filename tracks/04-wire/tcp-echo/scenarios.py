"""Clients send bytes through small segments and small buffers, and compare what comes back."""
from lib.connections import connections_of, try_connect, write_all
from lib.inputs import large
from sim import activity, check, client, cluster, gather, heal, net, now, random, scenario, sleep, start, trace, uniform


async def open_connection(chunk, **rules):
    caller = client()
    net.link(caller.name, "n1", chunk=chunk, receive_buffer=2048, **rules)
    net.link("n1", caller.name, chunk=(512, 512), send_buffer=512, receive_buffer=1024)
    return caller.name, await try_connect(caller, "n1")


async def read_up_to(conn, count):
    """Returns the bytes, and whether the server has ended the connection."""
    received = b""
    try:
        while len(received) < count:
            data = await conn.read(timeout=500)
            if not data:
                return received, True
            received += data
    except (ConnectionError, TimeoutError):
        pass
    return received, False


def difference(data, received):
    """A sentence that says where an echo goes wrong."""
    same = 0
    while same < min(len(data), len(received)) and data[same] == received[same]:
        same += 1
    if same == len(received):
        return "The rest didn't come within 500 ms."
    return f"They differ from byte {same:,} on."


async def exchange(data, chunk, read_after=0, ends_first=False):
    """Sends bytes and checks their echo. Unless the client `ends_first`, it waits for the echo before it ends."""
    name, conn = await open_connection(chunk)
    if not check("same-bytes", conn is not None, f"n1 refused the connection of {name}."):
        return
    if await write_all(conn, data) and ends_first:
        conn.end()
    await sleep(read_after)
    received, _ = await read_up_to(conn, len(data))
    reason = f"{name} sent {len(data):,} bytes and got {len(received):,} back (expected: the same bytes). "
    reason += "" if received == data else difference(data, received)
    if check("same-bytes", received == data, reason, witness=connections_of(name)):
        conn.end()
        extra, ended = await read_up_to(conn, 1)
        check("same-bytes", not extra, f"{name} got more than the {len(data):,} bytes that it sent.")
        reason = f"{name} ended its direction, but n1 hadn't ended the other direction 500 ms later."
        check("closes", ended, reason, witness=connections_of(name))


def long_text():
    return "".join([f"{random.randint(0, 999)} " + "日本語 é€" * 8 for _ in range(40)]).encode()


def start_server():
    cluster(nodes=1, clients=uniform(10, 20), crash_on_error=True)


@scenario("One sentence arrives in several segments", checks=["same-bytes", "closes"])
async def sentence():
    start_server()
    await exchange(b"One write can arrive as many reads.", (6, 12))
    activity(len(trace.segments()) >= 3, "The sentence didn't reach n1.")


@scenario("Three clients send 5 kB each and read late", checks=["same-bytes", "closes"])
async def slow_readers():
    start_server()
    await gather(*[exchange(long_text(), (100, 1000), ms, ends) for ms, ends in [(200, True), (300, True), (300, False)]])
    activity(len(trace.segments()) >= 4, "The texts didn't reach n1.")


@scenario("Clients reset while the server reads and writes", checks=["survives-reset", "same-bytes", "closes"])
async def resets():
    start_server()
    bystander = start(exchange(b"Still here.", (4, 8), 600, ends_first=True))
    for data in [b"hello", b"x" * 3000]:
        name, conn = await open_connection((500, 1000))
        if conn and await write_all(conn, data):
            await sleep(100)
            conn.reset()
        await heal(50)
        reason = f"n1 has crashed (expected: it survives the reset of {name}'s connection). A crash breaks the connections of all other clients."
        check("survives-reset", not trace.crashes("n1"), reason, witness=trace.errors())
    await bystander
    activity(len(trace.connections()) == 3, "Some clients didn't connect.")


@scenario("A client keeps writing and never reads", checks=["backpressure"])
async def never_reads():
    start_server()
    name, conn = await open_connection((1000, 1000), send_buffer=1024)
    sent = 0
    while conn and sent < 30_000 and await write_all(conn, b"x" * 1000):
        sent += 1000
    # The four buffers hold 4.6 kB, and one read returns at most 2 kB. The rest of the limit is to spare.
    reason = f"{name} never read, but n1 took {sent:,} bytes from it (expected: at most 20,000)."
    check("backpressure", sent <= 20_000, reason, connections_of(name))
    activity(conn is not None, "n1 refused the connection.")


@scenario("A connection lasts for minutes, and its send buffer holds only 8 bytes", checks=["same-bytes"], seeds=1)
async def long_connection():
    start_server()
    caller = client()
    net.link(caller.name, "n1", chunk=(1460, 1460))
    net.link("n1", caller.name, chunk=(8, 8), send_buffer=8, receive_buffer=8)
    conn = await try_connect(caller, "n1")
    activity(conn is not None, "n1 refused the connection.")
    for number, size in enumerate([1] * large() + [8 * large()] if conn else []):
        data = bytes([random.randrange(256) for _ in range(size)])
        await write_all(conn, data)
        await sleep(65_000 if number == 0 or size > 1 else 0)
        received, _ = await read_up_to(conn, size)
        reason = f"Write {number + 1} of c1 had {size:,} bytes, and {len(received):,} came back (expected: the same bytes)."
        if received != data:
            return check("same-bytes", False, reason, connections_of(caller.name))
    check("same-bytes", True)


@scenario("One client opens 34 connections and resets them, twice, and then sends a megabyte", checks=["same-bytes"], seeds=1)
async def many_connections():
    start_server()
    caller = client()
    net.link(caller.name, "n1", chunk=(30_000, 30_000))
    net.link("n1", caller.name, chunk=(30_000, 30_000))

    async def talk(writes):
        conn = await try_connect(caller, "n1")
        for number, data in enumerate(writes, 1):
            received = (await read_up_to(conn, len(data)))[0] if conn and await write_all(conn, data) else b""
            reason = f"Write {number} on a connection of c1 had {len(data):,} bytes. By {now():,.0f} ms, {len(received):,} came back"
            if not check("same-bytes", received == data, f"{reason} (expected: the same bytes)."):
                break
        return conn

    for data in [b"\n", b"\0"]:
        for conn in await gather(*[talk([data]) for _ in range(34)]):
            if conn:
                conn.reset()
        await sleep(50)
    activity(await talk([b"x" * 30_000] * 36) is not None, "n1 refused the connection.")
