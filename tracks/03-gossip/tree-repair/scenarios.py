"""Web servers keep a cached price list. Price changes are broadcast along a tree, and servers of the tree crash."""
from lib.evidence import group, happened
from lib.inputs import numbers
from lib.requests import ask_all, describe, list_in, open_loop, text
from sim import check, client, cluster, constant, fault, heal, now, random, scenario, sleep, trace

HOP_MS = 50
# A node waits so long for an acknowledgement before it goes around a dead node.
TIMEOUT_MS = 150
# A dead node is asked every second whether it is back. The request, the response and the missed values take a hop each.
BACK_MS = 1000 + 3 * HOP_MS + 10


async def change(user, nodes, node, value, within, check_name="everywhere", dead=()):
    """Broadcasts a price change, and reads all live nodes when they must have it."""
    op = await user.call(node, {"type": "broadcast", "message": value})
    check(check_name, op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
    await sleep(op.sent_at + within - now())
    for read in await ask_all(user, [name for name in nodes if name not in dead], {"type": "read"}):
        reason = f"At {read.sent_at:,.0f} ms, {read.node} didn't have value {value}, "
        reason += f"which a client had sent to {node} at {op.sent_at:,.0f} ms "
        reason += f"(expected: within {within} ms)." + (f" {' and '.join(dead)} had crashed." if dead else "")
        known = value in list_in(read, "messages", int, check_name)
        if not check(check_name, known, "" if known else reason + why_late(value), [op, read]):
            return


def why_late(value):
    """A sentence, with a space before it, if a server told the neighbours of a dead node one after another."""
    sent = [copy for copy in trace.messages(type="gossip") if copy["body"].get("message") == value]
    detours = [copy for copy in sent if copy["body"].get("around")]
    for copies in group(detours, lambda copy: f"{copy['src']} {copy['body']['around']}").values():
        first, last = copies[0], copies[-1]
        if last["sent_at"] - first["sent_at"] >= HOP_MS:
            return (f" {first['src']} told {first['dest']} at {first['sent_at']:,.0f} ms, but {last['dest']} only at "
                    f"{last['sent_at']:,.0f} ms.")
    return ""


def judge_once(nodes):
    copies = [copy for copy in trace.messages(type="gossip") if copy["delivered"] and copy["dest"] in nodes]
    for found in group(copies, lambda copy: f"{copy['dest']} {copy['body']['message']}").values():
        reason = f"{found[0]['dest']} got value {found[0]['body']['message']} {len(found)} times: from "
        reason += f"{' and from '.join([copy['src'] for copy in found])} (expected: once)."
        check("once", len(found) == 1, reason, found)


@scenario("The root of 11 servers crashes, and two prices change", checks=["everywhere", "remembers", "once"], seeds=1)
async def root():
    nodes, user = cluster(nodes=11, latency=constant(HOP_MS)), client()
    dead, leaf = min(nodes), max(nodes)
    fault.kill(dead)
    # The tree has 3 rows, so the longest path has 4 links. 10 ms are to spare.
    longest = 4 * HOP_MS + 10
    await change(user, nodes, leaf, 17, longest + TIMEOUT_MS, dead=[dead])
    await change(user, nodes, leaf, 18, longest, "remembers", dead=[dead])
    judge_once(nodes)
    happened(ok_operations=22, kills=1)


@scenario("Two linked servers in a tree of 25 crash, and restart later", checks=["everywhere", "once", "catches-up"])
async def two_in_a_row():
    nodes, user = cluster(nodes=25, latency=constant(HOP_MS)), client()
    order = sorted(nodes)  # Places 1 to 4 are children of place 0.
    # The tree has 4 rows, and the last row has children of place 5 only. So the longest path has 5 links.
    longest = 5 * HOP_MS + 10
    await change(user, nodes, random.choice(nodes), 1, longest)
    dead = [order[0], order[random.randint(1, 4)]]
    for name in dead:
        fault.kill(name)
    live = [name for name in nodes if name not in dead]
    for value in range(2, 5):
        await change(user, nodes, random.choice(live), value, longest + 2 * TIMEOUT_MS, dead=dead)
    judge_once(nodes)
    await heal(BACK_MS)
    for read in await ask_all(user, dead, {"type": "read"}):
        missing = [value for value in range(1, 5) if value not in list_in(read, "messages", int, "catches-up")]
        reason = f"{read.node} restarted {BACK_MS:,} ms before {read.sent_at:,.0f} ms, but lacked the values {missing}."
        check("catches-up", not missing, reason, read)
    for value in range(5, 8):
        await change(user, nodes, random.choice(nodes), value, longest, "catches-up")
    judge_once(nodes)
    happened(ok_operations=170, kills=2)


@scenario("Three linked servers die twice, and several prices are under way at once", checks=["everywhere", "remembers", "once"], seeds=1)
async def three_in_a_row():
    nodes, user = cluster(nodes=11, latency=constant(HOP_MS)), client()
    dead, leaf, values = sorted(nodes)[:3], random.choice(sorted(nodes)[5:]), numbers(4)
    fault.power_cut(dead)
    longest = 4 * HOP_MS + 10
    await open_loop(3, 40, lambda i: change(user, nodes, leaf, values[i], longest + 3 * TIMEOUT_MS, dead=dead))
    await change(user, nodes, leaf, values[3], longest, "remembers", dead=dead)
    await heal(BACK_MS)
    await change(user, nodes, leaf, -1, longest)
    fault.power_cut(dead)
    await change(user, nodes, leaf, 0, longest + 3 * TIMEOUT_MS, dead=dead)
    await sleep(31_000)
    await change(user, nodes, leaf, -2, longest, "remembers", dead=dead)
    judge_once(nodes)
    happened(operations=66, kills=6)
