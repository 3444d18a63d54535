"""Nodes and clients send framed texts to n2, which delivers them to the actor `app`."""
from lib.connections import connections_of, framed, try_connect, write_all
from lib.faults import crash
from lib.inputs import large, names
from sim import activity, actor, check, client, cluster, constant, heal, net, pack, random, scenario, sleep, trace


def setup(chunk):
    cluster(nodes=2, latency=constant(20), clients=constant(5))
    caller, delivered = client(), []
    actor("app", lambda msg: delivered.append(msg["body"].get("text")))
    for source in ["n1", caller.name]:
        net.link(source, "n2", chunk=chunk)
    return caller, delivered


def show(texts, index):
    if index >= len(texts):
        return "nothing"
    text = str(texts[index])
    return repr(text) if len(text) <= 30 else f"{text[:20]!r}... with {len(text):,} characters"


def compare(name, delivered, expected, context):
    same = 0
    while same < min(len(delivered), len(expected)) and delivered[same] == expected[same]:
        same += 1
    reason = f"{context} As text {same + 1}, n2 delivered {show(delivered, same)} (expected: {show(expected, same)})."
    if same < len(delivered) and delivered[same] in expected[same + 1:]:
        reason += " A text was skipped."
    check(name, delivered == expected, reason, witness=trace.segments(dest="n2")[-1:])
    activity(len(trace.connections()) > 0, "Nobody connected to n2.")
    delivered.clear()


async def write(caller, data):
    conn = await try_connect(caller, "n2")
    if conn:
        await write_all(conn, data)
    await sleep(100)


@scenario("Three words share a connection", checks=["every-message"])
async def words():
    caller, delivered = setup((6, 9))
    texts = ["hello", "world", "again"]
    caller.send("n1", {"type": "send", "to": "n2", "texts": texts})
    await sleep(200)
    compare("every-message", delivered, texts, "n1 sent 3 words.")


@scenario("Several frames arrive in one read", checks=["prompt"])
async def one_read():
    caller, delivered = setup((1460, 1460))
    texts = ["one", "two", "three", ""]
    await write(caller, b"".join([framed(text) for text in texts]))
    compare("prompt", delivered, texts, "c1 sent 4 frames in one segment, and kept the connection open.")


@scenario("Bytes arrive one by one, and the receiver crashes inside a frame", checks=["every-message"])
async def single_bytes():
    caller, delivered = setup((1, 1))
    await write(caller, framed("whole") + framed("cut short")[:random.randint(5, 12)])
    await crash("n2", 50)
    await heal(50)
    compare("every-message", delivered, ["whole"], "c1 sent one frame and a part of another.")
    texts = random.sample(["café", "", "日本語", " a\nb\n", "\0\0\0\0", "x"], 6)
    caller.send("n1", {"type": "send", "to": "n2", "texts": texts})
    await sleep(200)
    compare("every-message", delivered, texts, "n1 sent 6 texts, one byte per segment.")


@scenario("The largest frame, and lengths beyond it", checks=["every-message", "rejects-huge"])
async def limits():
    caller, delivered = setup((4000, 16000))
    texts = ["a" * random.randint(256, 6000), "b" * 65536, "end"]
    await write(caller, b"".join([framed(text) for text in texts]))
    context = "c1 sent 3 frames with payloads of up to 65,536 bytes."
    if any([connection["reset_at"] is not None for connection in connections_of(caller.name)]):
        context += " n2 reset the connection, but exactly 65,536 bytes are allowed, and the header doesn't count."
    compare("every-message", delivered, texts, context)
    for length in [1195725856, 65537]:
        await write(caller, pack(length, 4))
        connection = connections_of(caller.name)[-1]
        reason = f"c1 announced a payload of {length:,} bytes, and got no reset within 100 ms (expected: a reset at once)."
        check("rejects-huge", connection["reset_at"] is not None, reason, witness=connection)


@scenario("n1 sends the largest text, and over 250 short ones that arrive together", checks=["every-message", "rejects-huge"], seeds=1)
async def many_frames():
    caller, delivered = setup((16000, 16000))
    texts = ["é" * 32768] + names(large(260)) + ["same", "same", "", "", "\ufeffE\u0301\r\n"]
    caller.send("n1", {"type": "send", "to": "n2", "texts": texts})
    await sleep(500)
    compare("every-message", delivered, texts, f"n1 sent {len(texts)} texts.")
    length = random.randint(2**31, 2**32 - 1)
    await write(caller, framed("fine") + pack(length, 4))
    connection = connections_of(caller.name)[-1]
    reason = f"After a complete frame, c1 announced a payload of {length:,} bytes, and got no reset within 100 ms (expected: a reset at once)."
    check("rejects-huge", connection["reset_at"] is not None, reason, witness=connection)
    delivered.clear()
    await write(caller, framed("unfinished")[:7])
    net.link(caller.name, "n2", chunk=(60000, 60000))
    texts = ["same", "a" * 65536, "b" * 65536, "c" * 65535]
    await write(caller, b"".join([framed(text) for text in texts]))
    compare("every-message", delivered, texts, "c1 sent 4 frames, while another connection was in the middle of a frame.")
