"""Nodes join and leave through several controllers. The checks look at every map that lin-kv has stored."""
from lib.evidence import happened
from lib.faults import cut_for, pause
from lib.outages import outage
from lib.requests import describe, text
from lib.shards import FIRST_MAP, stored_maps
from lib.walks import delay_one, rarely_long, take_steps, walk_hunt
from sim import check, client, cluster, constant, exponential, figure, gather, heal, net, random, scenario, service
from sim import sleep, start, wait_for

CHECKS = ["no-lost-changes", "numbered", "balanced", "few-moves"]


class Admin:
    def __init__(self, latency):
        self.nodes, self.caller = cluster(nodes=3, latency=latency), client()
        self.members, self.ok = set(self.nodes), True
        service("lin-kv")

    async def change(self, *changes, timeout=5000):
        """Sends changes such as ("join", "n4") at once, to the controllers in `self.nodes`."""
        if not self.ok:
            return
        bodies = [{"type": kind, "node": name} for kind, name in changes]
        ops = await gather(*[self.caller.call(node, body, timeout=timeout) for node, body in zip(self.nodes, bodies)])
        await self.judge(ops, timeout)

    async def judge(self, ops, timeout):
        """Of several requests for one node, the last one in `ops` counts."""
        for op in ops:
            name = op.request["node"]
            self.members = self.members | {name} if op.request["type"] == "join" else self.members - {name}
        read = await self.caller.call("lin-kv", {"type": "read", "key": "shards"})
        found = {str(name) for name in read.body.get("value", FIRST_MAP).get("owners") or [] if name is not None}
        for op in ops:
            check("no-lost-changes", op.ok, f"{describe(op)} got {text(op.body)} within {timeout // 1000} s.", op)
        reason = f"After {' and '.join([describe(op) for op in ops])}, "
        reason += f"the map at {read.sent_at:,.0f} ms had the nodes {sorted(found)} "
        reason += f"(expected: {sorted(self.members)})."
        self.ok = check("no-lost-changes", found == self.members, reason, [*ops, read])


def judge_maps():
    """Returns how many shards moved, and how many had to."""
    old, total, least = FIRST_MAP, 0, 0
    for new, write in stored_maps():
        owners, number = new.get("owners") or [], new.get("number")
        stored = f"{write['src']} stored map {number} at {write['sent_at']:,.0f} ms"
        if not check("numbered", number == old["number"] + 1, f"{stored}, over map {old['number']}.", write):
            break
        check("numbered", owners != old["owners"], f"{stored}, although no owner changed.", write)
        counts = {name: owners.count(name) for name in owners}
        is_even = len(owners) == 12 and max(counts.values()) - min(counts.values()) <= 1
        reason = f"{stored} with these shard counts: {counts} (expected: 12 shards, spread evenly over the nodes)."
        if not check("balanced", is_even and counts.get(None, 12) == 12, reason, write):
            break
        # One map may hold several changes. The most shards stay if the fullest nodes get the larger shares.
        held = sorted([old["owners"].count(name) for name in counts])
        needed = 12 - sum([min(had, share) for had, share in zip(held, sorted(counts.values()))])
        moved = len([name for name, before in zip(owners, old["owners"]) if name != before])
        reason = f"{stored}. It moves {moved} shards (expected: {needed}), from {old['owners']} to {owners}."
        check("few-moves", moved <= needed, reason, write)
        old, total, least = new, total + moved, least + needed
    return total, least


@scenario("Two nodes join at the same time, through different controllers", checks=CHECKS, seeds=1)
async def two_joins():
    await Admin(constant(10)).change(("join", "n4"), ("join", "n5"))
    judge_maps()
    happened(operations=3)


@scenario("The cluster grows to eight nodes, all of them leave, and one joins twice", checks=CHECKS)
async def grow_and_shrink():
    admin = Admin(constant(10))
    for number in random.sample(range(4, 9), 5):
        await admin.change(("join", f"n{number}"))
    for number in random.sample(range(1, 9), 8):
        await admin.change(("leave", f"n{number}"))
    for _ in range(2):
        await admin.change(("join", "n1"))
    moved, least = judge_maps()
    if admin.ok:
        figure("shards moved", moved, at_most=least, optimum=least)
    happened(operations=2)


@scenario("Five compare-and-set requests in a row are lost, and then the response to the sixth", checks=CHECKS, seeds=1)
async def many_attempts():
    admin = Admin(constant(10))

    async def lose_messages():
        for link in [("n1", "lin-kv")] * 5 + [("lin-kv", "n1")]:
            await wait_for(sent="cas", src="n1")
            cut = net.cut_one_way(*link)
            await sleep(50)
            net.heal(cut)

    start(lose_messages())
    await admin.change(("join", "n4"))
    await heal(0)
    await admin.change(("leave", "n2"))
    judge_maps()
    happened(operations=2)


@scenario("Three changes at a time, and one message in ten to or from lin-kv is lost", checks=CHECKS)
async def lossy():
    admin = Admin(exponential(10))
    for node in admin.nodes:
        net.link(node, "lin-kv", loss=(1, 10))
        net.link("lin-kv", node, loss=(1, 10))
    for _ in range(4):
        names = [f"n{number}" for number in random.sample(range(1, 9), 3)]
        await admin.change(*[("leave" if name in admin.members else "join", name) for name in names])
    judge_maps()
    happened(operations=4)


@scenario("Every compare-and-set is lost for half a minute, and then twelve nodes come and go", checks=CHECKS, seeds=1)
async def long_outage():
    admin = Admin(constant(10))
    await outage("cas", lambda: admin.change(("join", f"n{random.randint(20, 99)}"), timeout=120_000), ms=32_000)
    admin.nodes = ["n1", "n1"]
    for number in range(5, 13, 2):
        await admin.change(("join", f"n{number}"), ("join", f"n{number + 1}"))
    # Each controller gets the same request again, after the other one has undone it.
    for _ in range(2):
        for node, kind in [("n1", "leave"), ("n2", "leave"), ("n2", "join")]:
            admin.nodes = [node]
            await admin.change((kind, "n1"))
    judge_maps()
    happened(faults=1)


async def walk():
    admin = Admin(exponential(10))

    async def cause_trouble():
        node, kind = random.choice(admin.nodes), random.choice(["read_ok", "cas", "cas_ok"])
        await wait_for(sent=kind, timeout=100)
        ms, link = rarely_long([30, 250, 500], 12_000, 30), [node, "lin-kv"] if kind == "cas" else ["lin-kv", node]
        await (pause(node, ms) if random.randrange(3) == 0 else cut_for(ms, net.cut_one_way(*link)))

    async def change():
        names = random.sample(["n1", "n2", "n3", "n4", "n5"], random.randint(1, 3))
        changes = [(random.choice(["join", "join", "leave"]), name) for name in names]
        admin.nodes = random.choices(["n1", "n2"], k=3)
        await gather(cause_trouble(), admin.change(*changes, timeout=120_000))

    async def request(node, kind, name):
        return await admin.caller.call(node, {"type": kind, "node": name}, timeout=120_000)

    async def overtake():
        """While a response to one controller is slow, the other makes a change, which the first undoes."""
        (slow, fast), (kind, opposite) = random.sample(["n1", "n2"], 2), random.sample(["join", "leave"], 2)
        name = random.choice(["n4", "n5"])
        first = start(request(slow, kind, random.choice([name, "n3"])))
        await delay_one("lin-kv", slow, 170, exponential(10), nth=random.randint(1, 2))
        ops = [await request(fast, opposite, name), await request(slow, kind, name)]
        await admin.judge([await first, *ops], 120_000)

    await take_steps(20, [change, change, overtake])
    judge_maps()


walk_hunt("Joins and leaves race, while controllers stall and lose messages", CHECKS, walk)
