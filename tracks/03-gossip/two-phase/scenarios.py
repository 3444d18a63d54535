"""Three login servers share a set of valid tokens. When a token is revoked, no server may accept it again."""
from lib.evidence import happened
from lib.faults import crash, crash_when, pause
from lib.inputs import large, numbers
from lib.requests import ask_all, describe, list_in, open_loop, text
from sim import check, client, cluster, constant, disks, fault, gather, heal, net, random, scenario, sleep

# A sync takes 5 ms, and 5 ms are to spare. Another server needs at least 20 ms to respond.
LOCAL_MS = 10
# In each round of 200 ms, a server exchanges its state with one of the two others. If it lacks a change, it chooses the
# wrong one with a chance of 1/2, and the one that has the change must choose wrong, too: 1/4 per round. After 15
# rounds, that is 1 in a billion.
SPREAD_MS = 15 * 200


def start():
    nodes = cluster(nodes=3, latency=constant(10))
    disks.rules(sync_ms=5, crash="lost")
    return nodes, client()


async def change(user, node, kind, token):
    """Adds or removes a token. The server must confirm it on its own."""
    op = await user.call(node, {"type": kind, "element": token}, timeout=500)
    judge_response(op)
    return op


def judge_response(op):
    reason = f"{describe(op)} got {text(op.body)} after {op.took():.0f} ms (expected: a response within {LOCAL_MS} ms)."
    check("works-alone", op.ok and op.took() <= LOCAL_MS + 0.5, reason, op)


def why_back(removal, changes):
    """A sentence, with a space before it, that says what is special about this removal. "" if nothing is."""
    token = removal.request["element"]
    add = [op for op in changes if op.request["type"] == "add" and op.request["element"] == token][-1]
    if add.sent_at > removal.sent_at:
        return f" It was added again at {add.node} at {add.sent_at:,.0f} ms, but an add must not undo a removal."
    if add.node != removal.node and removal.sent_at - add.sent_at < SPREAD_MS:
        return f" The removal came so early that {removal.node} may not have known the token yet."
    return ""


async def judge_reads(user, nodes, changes, names=("keeps-added", "stays-removed")):
    """Every server returns the tokens that were added and never removed."""
    removed = [op.request["element"] for op in changes if op.request["type"] == "remove"]
    for read in await ask_all(user, nodes, {"type": "read"}, timeout=500):
        judge_response(read)
        tokens = (read.body.get("value") if read.ok else None) or []
        for op in changes:
            token, is_add = op.request["element"], op.request["type"] == "add"
            if is_add and token in removed:
                continue
            reason = f"{describe(op)} got {text(op.body)}, and {read.node} {'did not return' if is_add else 'returned'} token "
            reason += f"{token} at {read.sent_at:,.0f} ms.{'' if is_add else why_back(op, changes)}"
            check(names[0] if is_add else names[1], (token in tokens) == is_add, reason, [op, read])


@scenario("Token 17 is revoked at n1", checks=["keeps-added", "stays-removed", "works-alone"], seeds=1)
async def one_token():
    nodes, user = start()
    changes = [await change(user, "n1", "add", token) for token in [4, 9, 17]]
    await sleep(SPREAD_MS)
    changes.append(await change(user, "n1", "remove", 17))
    await sleep(SPREAD_MS)
    await judge_reads(user, nodes, changes)
    happened(ok_operations=7)


@scenario(
    "One server is disconnected for 5 seconds, while tokens are added and revoked on both sides",
    checks=["keeps-added", "stays-removed", "works-alone"],
)
async def disconnected():
    nodes, user = start()
    here, far = random.sample(nodes, 2)
    changes = [await change(user, random.choice(nodes), "add", token) for token in [1, 2, 3]]
    await sleep(SPREAD_MS)
    net.isolate(far)
    for node, kind, token in [
        (here, "remove", 1), (far, "add", 1),  # `far` doesn't know yet that the token was revoked
        (here, "remove", 2), (here, "add", 2),  # a revoked token never becomes valid again
        (far, "add", 4), (here, "remove", 4),  # `here` doesn't know yet that the token exists
        (here, "add", 5), (far, "add", 6),
    ]:
        changes.append(await change(user, node, kind, token))
        await sleep(random.randint(1, 50))
    await sleep(5000)
    await heal(SPREAD_MS)
    await judge_reads(user, nodes, changes)
    happened(ok_operations=14, faults=1)


@scenario("A server crashes as soon as it has confirmed a change", checks=["survives-crash", "works-alone"])
async def crashes():
    nodes, user = start()
    node, changes = random.choice(nodes), []
    net.isolate(node)
    for kind, token in [("add", 1), ("add", 2), ("remove", 1)]:
        op, _ = await gather(change(user, node, kind, token), crash_when(node, f"{kind}_ok", down_ms=100))
        changes.append(op)
        await judge_reads(user, [node], changes, names=("survives-crash", "survives-crash"))
    await heal(SPREAD_MS)
    await judge_reads(user, nodes, changes, names=("survives-crash", "survives-crash"))
    happened(ok_operations=9, kills=3)


@scenario("Over 100 tokens are revoked, and an old state arrives 20 minutes later", checks=["keeps-added", "stays-removed", "works-alone"], seeds=1)
async def many_tombstones():
    _, user = start()
    fault.power_cut(["n2", "n3"])
    peer, tokens = client("n9"), numbers(2 * large())
    valid, revoked = tokens[::2], tokens[1::2]
    await peer.call("n1", {"type": "exchange", "added": valid[2:] + revoked, "removed": revoked[2:]})
    await open_loop(2, 2, lambda i: change(user, "n1", "add", valid[i]))
    await open_loop(2, 2, lambda i: change(user, "n1", "remove", revoked[i]))
    for _ in range(2):
        read = await user.call("n1", {"type": "read"})
        found = set(list_in(read, "value", int, "keeps-added"))
        reason = f"At {read.done_at:,.0f} ms, n1 returned {len(found & set(valid))} of {len(valid)} valid tokens, "
        reason += f"and {len(found - set(valid))} revoked ones (expected: only the valid ones, and all of them)."
        check("keeps-added", found >= set(valid), reason, read)
        check("stays-removed", found <= set(valid), reason, read)
        await pause("n1", 1_200_000)
        await peer.call("n1", {"type": "exchange", "added": tokens, "removed": []})
    happened(operations=8)


@scenario("n1 confirms changes that it already knows, and crashes", checks=["survives-crash", "stays-removed", "works-alone"], seeds=1)
async def known_changes():
    _, user = start()
    fault.power_cut(["n2", "n3"])
    peer, changes = client("n9"), []
    for added, removed in [([], [7]), ([7], [])]:
        await peer.call("n1", {"type": "exchange", "added": added, "removed": removed})
    read = await user.call("n1", {"type": "read"})
    reason = f"n1 received the tombstone of token 7, and then the token. A read got {text(read.body)} (expected: no token)."
    check("stays-removed", not list_in(read, "value", int, "stays-removed"), reason, read)
    for kind, field in [("add", "added"), ("remove", "removed")]:
        # n1 knows the first change from a peer, and the second from a request that still waits for the disk.
        await peer.call("n1", {"type": "exchange", "added": [], "removed": [], field: [0]})
        changes.append(await change(user, "n1", kind, 0))
        peer.send("n1", {"type": kind, "element": 1, "msg_id": 1000 + len(changes)})
        await sleep(2)
        changes.append(await change(user, "n1", kind, 1))
        await crash("n1", 100)
        await judge_reads(user, ["n1"], changes, names=("survives-crash", "survives-crash"))
    happened(operations=11, restarts=2)
