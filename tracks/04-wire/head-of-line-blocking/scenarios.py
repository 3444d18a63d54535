"""n1 fetches large and small texts from n2 over a slow link."""
from lib.connections import FrameClient, connections_of, describe_call, linked_cluster
from lib.evidence import happened
from lib.faults import crash
from lib.requests import open_loop, text
from sim import check, client, figure, gather, heal, net, now, random, scenario, sleep, start, view

# A round trip takes 40 ms, the send buffer and the link hold 10 ms of bytes, and three parts of 2 kB take 60 ms.
SMALL_MS = 120
# The texts and a round trip take 640 ms, which leaves a third of the texts' size for headers and small calls.
LARGE_MS = 850
# Equal responses that take turns end one part apart, with perhaps a small call in between. One after the other, they
# end 300 ms apart.
APART_MS = 150


async def fetch(caller, length, times, may_fail=False, letters="abcdefghijklmnopqrstuvwxyz"):
    """Requests copies of a random word, and returns the operation and its duration."""
    word = "".join(random.choices(letters, k=length))
    body = {"type": "call", "to": "n2", "method": "repeat", "args": {"text": word, "times": times}}
    op = await caller.call("n1", body, timeout=1500)
    if op.ok or not may_fail:
        result = op.body.get("result") if op.ok else None
        got = f"a wrong text of {len(result):,} characters" if isinstance(result, str) else text(op.body)
        reason = f"{describe_call(op)} got {got} (expected: its own {length * times:,} characters)."
        check("whole-responses", result == word * times, reason, witness=op)
    return op, now() - op.sent_at


async def connected():
    linked_cluster(2, send_buffer=512)
    caller = client()
    await fetch(caller, 5, 1)
    return caller


def check_slowest(name, calls, limit):
    op, took = max(calls, key=lambda call: call[1])
    size = len(op.request["args"]["text"]) * op.request["args"]["times"]
    reason = f"{describe_call(op)} for {size:,} characters took {took:,.0f} ms (expected: at most {limit})."
    check(name, took <= limit, reason, witness=op)
    return round(took)


@scenario("A small response follows a large one", checks=["small-calls-fast", "whole-responses"])
async def blocked():
    caller = await connected()
    large = start(fetch(caller, 37, 540))
    await sleep(10)
    check_slowest("small-calls-fast", [await fetch(caller, 5, 1)], SMALL_MS)
    await large
    happened(operations=3)


@scenario(
    "Two downloads and ten small calls",
    checks=["small-calls-fast", "large-calls-finish", "whole-responses", "takes-turns", "no-leak"],
)
async def mixed():
    caller = await connected()
    downloads = [start(fetch(caller, 37, 811)) for _ in range(2)]
    await sleep(random.randint(5, 30))
    small = await open_loop(10, 53, lambda i: fetch(caller, 10, 1))
    small_ms = check_slowest("small-calls-fast", small, SMALL_MS)
    large = sorted(await gather(*downloads), key=lambda call: call[1])
    large_ms = check_slowest("large-calls-finish", large, LARGE_MS)
    reason = f"Two downloads of 30 kB began together, but took {large[0][1]:,.0f} and {large_ms:,} ms (expected: at most "
    reason += f"{APART_MS} ms apart)."
    check("takes-turns", large_ms - large[0][1] <= APART_MS, reason, witness=[op for op, _ in large])
    kept = (view("n1") or {}).get("unfinished", 0)
    reason = f"All calls were over at {now():,.0f} ms, but n1 still had {kept} entries in `parts` (expected: none)."
    check("no-leak", kept == 0, reason)
    figure("slowest small call", small_ms, "ms", at_most=SMALL_MS, optimum=40)
    figure("both downloads", large_ms, "ms", at_most=LARGE_MS, optimum=640)
    happened(operations=13)


@scenario("The server crashes during a download, then sends texts of awkward sizes", checks=["whole-responses"])
async def interrupted():
    caller = await connected()
    start(fetch(caller, 37, 540, may_fail=True))
    await sleep(random.randint(50, 80))
    await crash("n2", 50)
    await heal(50)
    await gather(*[fetch(caller, 1, times) for times in [2048, 2000, 1025, 1, 0]])
    happened(kills=1)


@scenario("Forty downloads run at once, and one text is larger than any frame", checks=["whole-responses", "takes-turns"], seeds=1)
async def many_downloads():
    caller = await connected()
    net.link("n2", "n1", bandwidth=1000, send_buffer=4096)
    await gather(fetch(caller, 37, 1800), *[fetch(caller, 37, random.randint(60, 80)) for _ in range(39)])
    await gather(fetch(caller, 37, 70, letters="é日A"), fetch(caller, 37, 70, letters=" \n"))
    peer = FrameClient("n2")
    net.link("n2", peer.name, bandwidth=1000, send_buffer=512)
    await peer.connect()
    for id in range(12):
        peer.send({"id": id, "method": "repeat", "args": {"text": "x", "times": random.randint(5000, 7000)}})
    await sleep(300)
    # The first response may begin before the other requests have arrived.
    turns = [frame.get("id") for frame in peer.received("part") if frame.get("id") != 0][:22]
    reason = f"Responses 1 to 11 waited together, and n2 sent their parts in the order {turns} (expected: one part of each per round)."
    check("takes-turns", len(set(turns[:11])) == len(set(turns[11:])) == 11, reason, connections_of(peer.name))
    happened(operations=43)
