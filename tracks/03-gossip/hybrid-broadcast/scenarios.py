"""Chat servers in a grid, each linked to its neighbours only. A message that a user posts must reach all servers."""
from lib.evidence import group, happened
from lib.inputs import large, numbers
from lib.requests import ask_all, describe, list_in, text
from sim import check, client, cluster, constant, fault, heal, net, now, random, scenario, sleep, trace, uniform

HOP_MS = 20
# A path between two of 9 servers has at most 8 links. 2 ms are to spare.
TREE_MS = 8 * HOP_MS + 2
# If a server of the tree crashes, at most 4 parts are left, so a message must cross 3 gaps. At each gap, a server gets
# the ID, waits 200 ms, requests the message, and gets it: 3 links and the wait.
REPAIR_MS = TREE_MS + 3 * (3 * HOP_MS + 200)


def why_late(since):
    """A sentence about the first graft since that time: a repaired tree needs none."""
    for graft in [message for message in trace.messages(type="graft") if message["sent_at"] >= since][:1]:
        return f" {graft['src']} had to send `graft` to {graft['dest']}."
    return ""


async def post(user, nodes, node, value, within, check_name):
    """Posts a message at a server, and reads all these servers when they must have it."""
    op = await user.call(node, {"type": "broadcast", "message": value})
    check(check_name, op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
    await sleep(within)
    reads = await ask_all(user, nodes, {"type": "read"})
    await sleep(REPAIR_MS)
    why = why_late(op.sent_at) if check_name == "repairs" else ""
    for read in reads:
        reason = f"{read.node} didn't have message {value} at {read.sent_at:,.0f} ms. A user posted it at {node} at "
        reason += f"{op.sent_at:,.0f} ms, and it must arrive within {within} ms.{why}"
        check(check_name, value in list_in(read, "messages", int, check_name), reason, [op, read])


def judge_cost(nodes, links, value):
    """The message was sent once to each other server, and only its ID over the links that are not in the tree."""
    copies = [message for message in trace.messages(type="gossip") if message["body"]["message"] == value]
    twice = [found for found in group(copies, lambda copy: copy["dest"]).values() if len(found) > 1]
    reason = f"Message {value} was sent {len(copies)} times between servers (expected: {len(nodes) - 1}). "
    for found in twice[:1]:
        reason += f"{found[0]['dest']} got it from {' and from '.join([copy['src'] for copy in found])}."
    check("cost", len(copies) < len(nodes), reason, copies)
    ids = [copy["body"]["id"] for copy in copies]
    haves = [message for message in trace.messages(type="have") if message["body"]["id"] in ids]
    most = 2 * (links - len(nodes) + 1)
    reason = f"The ID of message {value} was sent {len(haves)} times (expected: at most {most}, twice per lazy link)."
    used = [{copy["src"], copy["dest"]} for copy in copies]
    for have in [have for have in haves if {have["src"], have["dest"]} in used][:1]:
        reason += f" {have['src']} sent it to {have['dest']}, although the message itself travelled over that link."
    check("cost", len(haves) <= most, reason, haves)


@scenario("Four servers form a square, and users post four messages", checks=["everywhere", "cost"], seeds=1)
async def square():
    nodes, user = cluster(nodes=4, latency=uniform(5, HOP_MS), neighbours="grid"), client()
    for value in range(1, 5):
        await post(user, nodes, random.choice(nodes), value, TREE_MS, "everywhere")
    judge_cost(nodes, 4, 4)
    happened(ok_operations=20)


@scenario("One of nine servers crashes, and restarts later", checks=["everywhere", "repairs", "cost"])
async def crash():
    nodes, user = cluster(nodes=9, latency=uniform(5, HOP_MS), neighbours="grid"), client()
    for value in range(1, 4):
        await post(user, nodes, random.choice(nodes), value, TREE_MS, "everywhere")
    judge_cost(nodes, 12, 3)
    last = [message for message in trace.messages(type="gossip") if message["body"]["message"] == 3]
    victim = random.choice(last)["src"] if last else random.choice(nodes)
    fault.kill(victim)
    live = [node for node in nodes if node != victim]
    await post(user, live, random.choice(live), 4, REPAIR_MS, "everywhere")
    await post(user, live, random.choice(live), 5, TREE_MS, "repairs")
    await heal(0)
    await post(user, nodes, random.choice(live), 6, REPAIR_MS, "everywhere")
    for value in [7, 8]:
        await post(user, nodes, random.choice(nodes), value, TREE_MS, "repairs")
    judge_cost(nodes, 12, 8)
    happened(ok_operations=70, kills=1)


@scenario("Three servers form a triangle, and messages are lost", checks=["everywhere", "repairs", "cost"], seeds=1)
async def triangle():
    # Duplicates usually cross on a link, so that both ends prune it. Here only n2 gets one, and its `prune` is lost.
    nodes, user = cluster(nodes=3, latency=constant(HOP_MS)), client()
    cut = net.cut_one_way("n2", "n3")
    await post(user, nodes, "n1", 1, TREE_MS, "everywhere")
    net.heal(cut)
    duplicates = trace.messages(src="n3", dest="n2", type="gossip")
    reason = "n2 got a duplicate of message 1 from n3, but sent no `prune` to n3."
    check("cost", not duplicates or len(trace.messages(src="n2", dest="n3", type="prune")) > 0, reason, duplicates)
    await post(user, nodes, "n1", 2, TREE_MS, "everywhere")
    again = [message for message in trace.messages(src="n2", dest="n3", type="gossip") if message["body"]["message"] == 2]
    reason = "n2 got a duplicate of message 1 from n3, but still sent it all of message 2."
    check("cost", not (duplicates and again), reason, duplicates[:1] + again)
    # n3 grafts its link to n2, which must then be eager in both directions.
    net.cut("n1", "n3")
    await post(user, nodes, "n1", 3, REPAIR_MS, "everywhere")
    await post(user, nodes, "n3", 4, TREE_MS, "repairs")
    await heal(0)
    await post(user, nodes, "n2", 5, TREE_MS, "repairs")
    happened(ok_operations=20, faults=1)


@scenario("Users post over 100 messages, and a graft names an unknown ID", checks=["everywhere"], seeds=1)
async def many_messages():
    nodes, user, count = cluster(nodes=2, latency=constant(HOP_MS)), client(), large()
    for value in numbers(count):
        await user.call("n1", {"type": "broadcast", "message": value})
    await sleep(TREE_MS)
    peer = client("n9")
    peer.send("n1", {"type": "graft", "id": "n9-1"})
    await sleep(HOP_MS)
    reason = "n9 asked n1 for a message that n1 doesn't have, and got `gossip` (expected: nothing)."
    check("everywhere", not trace.messages(dest="n9", type="gossip"), reason, peer.received())
    for read in await ask_all(user, nodes, {"type": "read"}):
        found = len(list_in(read, "messages", int, "everywhere"))
        check("everywhere", found == count, f"Users posted {count} messages, but {read.node} had {found}.", read)
    happened(operations=count)


@scenario("Two neighbours prune and graft their links to n1 again and again", checks=["repairs"], seeds=1)
async def changing_links():
    peers, known, steps = [client("n8"), client("n9")], {}, []
    cluster(nodes=1, neighbours={"n1": ["n8", "n9"]})
    eager = {"n8": True, "n9": True}
    for number in range(100):
        sender, other = random.sample(peers, 2)
        kind, key = random.choice(["gossip", "gossip", "graft", "prune"]), f"n7-{random.choice([number, number % 2])}"
        if kind == "gossip" and known.get(key) == sender.name:
            sender, other = other, sender  # A second copy over the same link shows no cycle, so a node may ignore it.
        is_new = kind == "gossip" and key not in known
        eager[sender.name] = is_new or kind == "graft"
        expected = {"gossip": [f"prune to {sender.name}"], "graft": [f"gossip to {sender.name}"] * (key in known), "prune": []}[kind]
        if is_new:
            known[key] = sender.name
            expected = [f"{'gossip' if eager[other.name] else 'have'} to {other.name}"]
        sender.send("n1", {"type": kind, **{"gossip": {"id": key, "message": 0}, "graft": {"id": key}, "prune": {}}[kind]})
        story = f"At {now():,.0f} ms, {sender.name} sent `{kind}`"
        story += "" if kind == "prune" else f" with {'a new' if is_new or key not in known else 'a known'} ID"
        steps.append((story, expected))
        await sleep(HOP_MS)
    sent = group(trace.messages(src="n1"), lambda message: int(message["sent_at"] // HOP_MS))
    for number, (story, expected) in enumerate(steps):
        found = [f"{message['body'].get('type')} to {message['dest']}" for message in sent.get(number, [])]
        reason = f"{story}. n1 sent {' and '.join(found) or 'nothing'} (expected: {' and '.join(expected) or 'nothing'})."
        check("repairs", found == expected, reason, sent.get(number))
    happened(messages=100)
