"""Web servers keep a price list in memory. They must repair it after crashes and disconnections."""
from lib.evidence import happened, limited, most_within
from lib.faults import crash
from lib.inputs import large, numbers
from lib.requests import ask_all, describe, list_in, open_loop, text
from sim import check, client, cluster, constant, fault, heal, measure, net, now, random, scenario, sleep, trace, wait_for

ROUND_MS = 200
# With push and pull, 12 servers need 3 rounds on average. In 20,000 simulated runs, none needed more than 6.
SPREAD_ROUNDS = 15
# The chance that 10 of 12 random delays lie within the same 20 ms of a round is less than 1 in a million.
TOGETHER_MS, TOGETHER_MAX = 20, 9
CHECKS = ["everywhere", "restart", "spread-out", "cost"]


async def rounds(count):
    """Lets so many rounds pass. Returns False if the servers had to be stopped because they sent too much."""
    return await limited("cost", sleep(count * ROUND_MS), most=500)


async def change(user, node, price):
    op = await user.call(node, {"type": "broadcast", "message": price})
    check("everywhere", op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
    return op


def prices(read, check_name="everywhere"):
    return list_in(read, "messages", int, check_name)


async def judge_reads(user, nodes, changes):
    """Every server has every price."""
    for read in await ask_all(user, nodes, {"type": "read"}):
        lacking = [op for op in changes if op.request["message"] not in prices(read)]
        op = lacking[0] if lacking else changes[0]
        reason = f"{read.node} didn't have price {op.request['message']} at {read.sent_at:,.0f} ms, although all servers "
        reason += f"had worked for 3 s. A client sent it to {op.node} at {op.sent_at:,.0f} ms."
        if not check("everywhere", not lacking, reason + (why_lacking(read.node, op) if lacking else ""), [op, read]):
            return


def why_lacking(node, op):
    """A sentence, with a space before it, if the offers of this server show why it lacks a price."""
    for offer in trace.messages(src=node, type="offer"):
        if op.request["message"] in (offer["body"].get("messages") or []):
            return f" {node} still offered it at {offer['sent_at']:,.0f} ms."
    return same_peer(node)


def same_peer(node):
    """Says so if a server never changes its peer. With 6 servers, 12 random choices are equal in 1 of 5^11 runs."""
    peers = [offer["dest"] for offer in trace.messages(src=node, type="offer")]
    if len(peers) < 12 or len(set(peers)) > 1:
        return ""
    return f" {node} sent all its {len(peers)} offers to {peers[0]}."


def without_reply(op) -> str:
    """Says so, with a space before it, if a server sent `rest` after this offer, but not as a response."""
    for rest in trace.messages(src=op.node, dest=op.client, type="rest"):
        if op.body is None and rest["sent_at"] >= op.sent_at and "in_reply_to" not in rest["body"]:
            return f" {op.node} sent `rest` at {rest['sent_at']:,.0f} ms, but without `in_reply_to`."
    return ""


def judge_choices(nodes: list[str]) -> None:
    """250 random choices among 11 peers leave a server or a position out in less than 1 of 100 million runs."""
    offers = [offer for offer in trace.messages(type="offer") if offer["dest"] in nodes and offer["dest"] != offer["src"]]
    positions = {[node for node in nodes if node != offer["src"]].index(offer["dest"]) for offer in offers}
    chosen = {offer["dest"] for offer in offers}
    missed = [node for node in nodes if node not in chosen]
    missed += [f"`node.peers[{index}]`" for index in range(len(nodes) - 1) if index not in positions]
    if missed and len(offers) >= 250:
        check("everywhere", False, f"None of {len(offers)} offers went to {missed[0]}.", offers[-3:])


def judge_cost(nodes):
    sent, begun = measure.messages_per_operation(among="servers")["messages"], now() // ROUND_MS + 1
    reason = f"In {begun:.0f} rounds, {len(nodes)} servers sent {sent:,} messages. "
    reason += f"That is {sent / begun / len(nodes):.1f} per server and round (expected: at most 2)."
    check("cost", sent <= 2 * begun * len(nodes), reason, trace.messages(type="offer")[-5:])


@scenario("n5 is down when a price changes at n1", checks=["everywhere", "cost"], seeds=1)
async def one_price():
    nodes, user = cluster(nodes=6, latency=constant(10)), client()
    fault.kill("n5")
    changed = await change(user, "n1", 17)
    if await rounds(5):
        await heal(0)
        if await rounds(SPREAD_ROUNDS):
            await judge_reads(user, nodes, [changed])
            judge_cost(nodes)
            happened(kills=1, restarts=1)


@scenario("Half of the servers are disconnected from the others while 10 prices change", checks=["everywhere", "cost"])
async def halves():
    nodes, user = cluster(nodes=8, latency=constant(10)), client()
    net.partition("halves")
    changes = await open_loop(10, 50, lambda i: change(user, random.choice(nodes), i))
    if await rounds(8):
        await heal(0)
        if await rounds(SPREAD_ROUNDS):
            await judge_reads(user, nodes, changes)
            judge_cost(nodes)
            happened(ok_operations=18, cuts=1)


@scenario("12 servers start at the same time. Later, 5 of them restart", checks=CHECKS)
async def restarts():
    nodes, user = cluster(nodes=12, latency=constant(10)), client()
    changes = await open_loop(5, 10, lambda i: change(user, nodes[i], i))
    if not await rounds(SPREAD_ROUNDS):
        return
    await judge_reads(user, nodes, changes)
    fixed = same_peer(nodes[0])
    check("everywhere", not fixed, fixed.strip(), trace.messages(src=nodes[0], type="offer"))
    offers = trace.messages(type="offer")
    most, begin = most_within(TOGETHER_MS, [offer["sent_at"] for offer in offers])
    reason = f"The servers sent {most} offers between {begin:,.0f} and {begin + TOGETHER_MS:,.0f} ms "
    check("spread-out", most <= TOGETHER_MAX, f"{reason}(expected: at most {TOGETHER_MAX}).", offers[:12])
    for node in random.sample(nodes, 5):
        await crash(node, down_ms=50)  # Responses to its earlier offers are lost.
        restarted_at = now()
        responded = await wait_for(delivered="rest", dest=node, timeout=1000)
        read = await user.call(node, {"type": "read"})
        reason = f"{node} restarted at {restarted_at:,.0f} ms and received {'a' if responded else 'no'} `rest` message. "
        reason += f"At {now():,.0f} ms it had {len(prices(read))} prices (expected: {len(changes)})."
        check("restart", responded and len(prices(read)) == len(changes), reason, read)
    if await rounds(8):
        judge_choices(nodes)
    judge_cost(nodes)
    happened(restarts=5, ok_operations=22)


@scenario("A server that other people wrote exchanges prices with yours", checks=["exchange"], seeds=1)
async def foreign_server():
    node, user, peer = random.choice(cluster(nodes=2, latency=constant(10))), client(), client("n9")
    # The first offer is due within two rounds, so five rounds have at least 4 offers. One is to spare.
    await sleep(5 * ROUND_MS)
    offers = trace.messages(src=node, type="offer")
    reason = f"{node} sent {len(offers)} offers in its first 5 rounds (expected: one per round)."
    check("exchange", len(offers) >= 3, reason, offers)
    for price in [3, 5]:
        await user.call(node, {"type": "broadcast", "message": price})
    op = await peer.call(node, {"type": "offer", "messages": [3, 8]})
    reason = f"{node} had the prices 3 and 5. {describe(op)} got {text(op.body)} (expected: rest with 5 only)."
    check("exchange", op.ok and op.body.get("messages") == [5], reason + without_reply(op), op)
    read = await user.call(node, {"type": "read"})
    before = prices(read, "exchange")
    reason = f"{describe(op)} offered price 8, but {node} didn't have it at {read.sent_at:,.0f} ms."
    check("exchange", 8 in before, reason, [op, read])
    peer.send(node, {"type": "rest", "messages": [13]})
    await sleep(1)
    after = await user.call(node, {"type": "read"})
    later = prices(after, "exchange")
    reason = f"{node} had the prices {before}. After a `rest` message with price 13, it had {later}."
    check("exchange", set(before) <= set(later), reason, after)
    happened(ok_operations=4)


@scenario("n1 hears nothing for 110 rounds, and then gets over 1,000 prices and repeated offers", checks=["exchange"], seeds=1)
async def many_prices():
    cluster(nodes=2)
    fault.kill("n2")
    peer, values = client("n9"), numbers(large(1100))
    await sleep(110 * ROUND_MS)
    offers = trace.messages(src="n1", type="offer")
    check("exchange", len(offers) >= 105, f"n1 sent {len(offers)} offers in 110 rounds (expected: one per round).", offers[-2:])
    await peer.call("n1", {"type": "offer", "messages": values})
    op = await peer.call("n1", {"type": "offer", "messages": []})
    check("exchange", op.ok, f"{describe(op)} got {text(op.body)} (expected: rest).{without_reply(op)}", op)
    reason = f"n1 was offered {len(values)} prices. Its response to an empty offer then had {len(prices(op, 'exchange'))} (expected: all)."
    check("exchange", len(prices(op, "exchange")) == len(values), reason, op)
    await sleep(3 * ROUND_MS)
    last = trace.messages(src="n1", type="offer")[-1:]
    count = len(last[0]["body"].get("messages") or []) if last else 0
    check("exchange", count == len(values), f"n1 had {len(values)} prices for 3 rounds, but its latest offer had {count}.", last)
    await crash("n1", 50)
    known = set()
    for offered in [[0], [0], [-1], [-1], [10, -1, 0], [0], [9, -1, 10], [], []]:
        op, expected = await peer.call("n1", {"type": "offer", "messages": offered}), sorted(known - set(offered))
        reason = f"n1 had been offered {sorted(known)} since its restart. {describe(op)} got {text(op.body)} (expected: rest with {expected})."
        check("exchange", op.ok and sorted(prices(op, "exchange")) == expected, reason, op)
        known.update(offered)
    happened(operations=11)
