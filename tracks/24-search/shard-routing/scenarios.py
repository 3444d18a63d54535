"""Shops store and count their products in an index with five shards."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.overlap import at_once
from lib.requests import describe, text
from lib.search_index import asked, field, listed, put_settings, stable_hash, write_request
from sim import check, client, cluster, fault, heal, join, net, random, scenario, trace, uniform

SHOPS = [f"shop{number}" for number in range(40)]


class Index:
    def __init__(self, size, shards=5):
        self.nodes, self.caller = cluster(nodes=6, latency=uniform(1, 20)), client()
        self.table, self.size, self.stored = random.sample(self.nodes, shards), size, {}

    async def configure(self, name):
        await put_settings(name, self.caller, self.nodes, {"routing_table": self.table, "routing_partition_size": self.size})

    def shard_of(self, id, routing):
        return (stable_hash(id if routing is None else routing) + stable_hash(id) % self.size) % len(self.table)

    async def call(self, request, routing, node=None):
        request = request if routing is None else {**request, "routing": routing}
        return await self.caller.call(node or random.choice(self.nodes), request, timeout=700)

    async def write(self, id, routing, source):
        op, shard = await self.call(write_request(id, source), routing), self.shard_of(id, routing)
        self.stored[(id, shard)] = source
        check("right-shard", op.ok, f"{describe(op)} got {text(op.body)} (expected: a confirmation).", witness=op)
        local = await self.caller.call(self.table[shard], {"type": "shard_get", "id": id})
        reason = f"{describe(op)} belongs to shard {shard} on {local.node}. Afterwards that shard had the text "
        check("right-shard", field(local, "text") == source, f"{reason}{field(local, 'text')} (expected: {source}).", witness=op)

    async def read(self, id, routing, node=None):
        op, shard = await self.call({"type": "get", "id": id}, routing, node), self.shard_of(id, routing)
        source = self.stored.get((id, shard))
        reason = f"{describe(op)} got {text(op.body)} (expected: the text {source} from shard {shard} on {self.table[shard]})."
        check("right-shard", op.ok and field(op, "text") == source, reason, witness=op)

    async def count(self, routings):
        before = len(trace.messages(type="shard_query"))
        op = await self.call({"type": "count", "text": "lamp"}, routings)
        sent = sorted([message["dest"] for message in trace.messages(type="shard_query")[before:]])
        shards = {(stable_hash(shop) + step) % len(self.table) for shop in routings for step in range(self.size)}
        expected = sorted([self.table[shard] for shard in shards] or self.table)
        reason = f"{asked(op)} had the routing values {routings}, with a partition size of {self.size}. "
        reason += f"It went to {listed(sent)} (expected: {listed(expected)}), and got {text(op.body)}."
        check("few-shards", op.ok and sent == expected, reason, witness=op)


@scenario("Each shop has its own routing value", checks=["few-shards", "right-shard"])
async def shops():
    index, shop = Index(1), random.choice(SHOPS)
    await index.configure("right-shard")
    await index.count([shop])
    neighbour = [other for other in SHOPS if other != shop and index.shard_of("", other) == index.shard_of("", shop)][0]
    for routings in [[], [shop, neighbour], random.sample(SHOPS, 3)]:
        await index.count(routings)
    routings = [shop, None, shop, None] + random.sample(SHOPS, 1)
    for number, routing in enumerate(routings):
        await index.write(f"d{number}", routing, f"lamp {number}")
    index.nodes.append(join())
    await index.configure("right-shard")
    for number, routing in enumerate(routings):
        await index.read(f"d{number}", routing, "n7" if number < 3 else None)
        await index.write(f"d{number}", routing, None)
    await index.read("d0", shop)
    happened(operations=35)


@scenario("Each shop is spread over a few shards", checks=["right-shard", "few-shards", "routing-required"])
async def partitions():
    index = Index(random.randint(2, 3), random.randint(4, 5))
    await index.configure("right-shard")
    last = [shop for shop in SHOPS if stable_hash(shop) % len(index.table) == len(index.table) - 1][0]
    for number in range(6):
        shop = last if number < 4 else random.choice(SHOPS)
        await index.write(f"d{number}", shop, f"lamp {number}")
        await index.read(f"d{number}", shop)
    for routings in [[last], [last, last], random.sample(SHOPS, 2), []]:
        await index.count(routings)
    for request in [write_request("d0", "sofa"), write_request("d0", None), {"type": "get", "id": "d0"}]:
        before = len(trace.messages(type="shard_" + request["type"]))
        op = await index.call(request, None)
        sent = len(trace.messages(type="shard_" + request["type"])) - before
        reason = f"{describe(op)} had no routing value, with a partition size of {index.size}. It went to {sent} shards, "
        reason += f"and got {text(op.body)}. Expected: no shard, and error 12 (malformed request)."
        check("routing-required", op.code == 12 and sent == 0, reason, witness=op)
    happened(operations=25)


@scenario("A shard's responses are lost, and then its node crashes", checks=["honest-errors", "right-shard"])
async def silent_shard():
    index, shop = Index(1), random.choice(SHOPS)
    await index.configure("right-shard")
    holder = index.table[index.shard_of("d1", shop)]
    node = random.choice([other for other in index.nodes if other != holder])
    await index.write("d1", shop, "lamp")
    net.cut_one_way(holder, node)
    for request in [write_request("d2", "sofa"), write_request("d3", None)]:
        op = await index.call(request, shop, node)
        reason = f"{holder}'s response was lost. {describe(op)} got {text(op.body)}. Expected: error 0 (outcome unknown)."
        check("honest-errors", op.body is not None and op.code == 0, reason, witness=op)
    fault.kill(holder)
    op = await index.call({"type": "get", "id": "d1"}, shop, node)
    reason = f"d1 exists, but {holder} was down. {describe(op)} got {text(op.body)}. Expected: error 11 (temporarily unavailable)."
    check("honest-errors", op.code == 11, reason, witness=op)
    await heal(100)
    await index.read("d1", shop, node)
    happened(kills=1)


@scenario("Requests overlap, and routing values are empty or many", checks=["right-shard", "few-shards", "honest-errors"], seeds=1)
async def odd_values():
    index, ids, shops = Index(2), names(2, "D" * 70) + [""], names(30, " Café, " * 10)
    await index.configure("right-shard")
    for id in ids:
        for routing in ["", shops[0]]:
            await index.write(id, routing, f"lamp {id} {routing}")
    await at_once([index.read(id, routing, "n1") for id in ids for routing in ["", shops[0]]])
    await index.count([""])
    await index.count(["0"] * large(1030) + shops)
    cut = net.drop("get_ok", dest="n1")
    for _ in range(6):
        op = await index.call({"type": "get", "id": ids[0]}, "", "n1")
        # A node needs no message to read its own shard.
        is_local = index.table[index.shard_of(ids[0], "")] == "n1"
        if is_local and field(op, "text") == index.stored[(ids[0], index.shard_of(ids[0], ""))]:
            check("honest-errors", True)
            continue
        reason = f"Every get_ok to n1 was lost. {describe(op)} got {text(op.body)}. Expected: error 11 (temporarily unavailable)."
        check("honest-errors", op.code == 11, reason, witness=op)
    net.heal(cut)
    index.nodes = ["n2"]  # All writes go through n2, and all reads through n1.
    for source in ["sofa", None, "sofa", None, ""]:
        await index.write(ids[0], "", source)
        await index.read(ids[0], "", "n1")
    happened(operations=20)
