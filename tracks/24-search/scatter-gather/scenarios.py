"""Clients page through the results of five shards, some of which fail."""
from lib.evidence import happened
from lib.inputs import names
from lib.overlap import at_once
from lib.search_index import (
    Documents, asked, best_first, field, found, hit_fields, listed, put_settings, random_text, stable_hash,
)
from sim import (
    check, client, cluster, constant, fault, gather, heal, net, random, scenario, sleep, start, trace, uniform, wait_for,
)

TABLE = ["n1", "n2", "n3", "n4", "n5"]


class Index:
    def __init__(self, latency):
        self.nodes, self.caller = cluster(nodes=6, latency=latency), client()
        self.shards, self.shard_of = [Documents() for _ in TABLE], {}

    async def fill(self, name, per_shard=4):
        """Every document has "lamp". Only documents of shard 2 have "teak"."""
        await put_settings(name, self.caller, self.nodes, {"routing_table": TABLE})
        ids = [f"d{number}" for number in random.sample(range(10, 100), 5 * per_shard)]
        texts = [f"lamp {random_text(0, 4)}" + (" teak" if at % 5 == 2 else "") for at in range(len(ids))]
        await gather(*[self.put(at % 5, id, texts[at]) for at, id in enumerate(ids)])

    async def put(self, shard, id, source):
        await self.caller.call(TABLE[shard], {"type": "shard_index", "id": id, "text": source})
        self.shards[shard].put(id, source)
        self.shard_of[id] = shard

    def page(self, query, first, size, shards=range(5)):
        hits = best_first([hit for shard in shards for hit in self.shards[shard].ranked(query)])
        ids = [id for id, _ in hits[first : first + size]]
        return [(id, self.shards[self.shard_of[id]].texts[id]) for id in ids], len(hits)

    async def query(self, query, first, size, node="n6", routing=()):
        request = {"type": "query", "text": query, "from": first, "size": size, "routing": list(routing)}
        return await self.caller.call(node, request, timeout=1500)


def expect(name, op, page, total, failed=0, context="", shards=5):
    begin = f"{context} {asked(op)}, with start {op.request['from']} and size {op.request['size']},".strip()
    ids, counts = [id for id, _ in page], {"total": shards, "successful": shards - failed, "failed": failed}
    reason = f"{begin} {found(op)} (expected: {listed(ids)})."
    if sorted(hit_fields(op, "_id") or [], key=str) == sorted(ids) and len(ids) > 1:
        reason += " The hits are right, but their order isn't."
    if not check(name, hit_fields(op, "_id") == ids, reason, witness=op):
        return
    for (id, source), got in zip(page, hit_fields(op, "_source")):
        check(name, got == source, f'{begin} got the _source "{got}" for {id} (expected: "{source}").', witness=op)
    for key, value in {"total": total, "_shards": counts}.items():
        check(name, field(op, key) == value, f"{begin} got {key} {field(op, key)} (expected: {value}).", witness=op)


def expect_little(index, op, page):
    sent = [message for message in trace.messages(src=op.node) if message["sent_at"] >= op.sent_at]
    fetches = [message for message in sent if message["body"].get("type") == "shard_fetch"]
    count = sum([len(message["body"].get("docs") or []) for message in fetches])
    holders = {index.shard_of[id] for id, _ in page}
    reason = f"For {asked(op)}, {op.node} fetched {count} texts with {len(fetches)} requests. "
    reason += f"The page has {len(page)} hits from {len(holders)} shards (expected: one text per hit, one request per shard)."
    check("fetches-little", count <= len(page) and len(fetches) <= len(holders), reason, witness=op)
    window = op.request["from"] + op.request["size"]
    for message in [message for message in sent if message["body"].get("type") == "shard_query"]:
        size = message["body"].get("size")
        reason = f"For {asked(op)}, {op.node} asked {message['dest']} for {size} hits (expected: at most {window})."
        check("fetches-little", isinstance(size, int) and size <= window, reason, witness=message)


@scenario("A customer turns the pages", checks=["fetches-little", "right-page", "in-parallel"])
async def pages():
    index = Index(constant(10))
    await index.fill("right-page")
    cases = [("lamp", 0, 3), ("lamp", 3, 8), ("teak", 0, 3), ("teak", 2, 2), ("lamp", 18, 5), ("lamp", 0, 0), ("pine", 0, 3)]
    for query, first, size in cases:
        op, (page, total) = await index.query(query, first, size), index.page(query, first, size)
        expect_little(index, op, page)
        expect("right-page", op, page, total)
        # Two round trips take 40 ms, and a third would end at 60 ms.
        reason = f"{asked(op)} took {op.took() if op.ok else 1500:,.0f} ms. A round trip takes 20 ms (expected: two of them)."
        check("in-parallel", not op.ok or op.took() < 55, reason, witness=op)
        await sleep(10)
    happened(operations=30)


@scenario("Shards fail before and between the phases", checks=["failures-reported"])
async def failures():
    index, name = Index(constant(10)), "failures-reported"
    await index.fill(name, 3)
    first, second, third, *rest = random.sample(range(5), 5)
    fault.kill(TABLE[first])
    page, total = index.page("lamp", 2, 6, [second, third, *rest])
    op = await index.query("lamp", 2, 6)
    expect(name, op, page, total, 1, f"{TABLE[first]} was down.")
    # One timeout and the fetch take 520 ms, and a second timeout would end at 1,000 ms.
    reason = f"{TABLE[first]} was down, and {asked(op)} took {op.took():,.0f} ms (expected: about 520 ms, without a retry)."
    check(name, not op.ok or op.took() < 1000, reason, witness=op)
    fault.kill(TABLE[second])
    page, total = index.page("lamp", 0, 7, [third, *rest])
    searching = start(index.query("lamp", 0, 7))
    await sleep(15)
    fault.kill(TABLE[third])
    context = f"{TABLE[first]} and {TABLE[second]} were down, and {TABLE[third]} crashed after the query phase."
    expect(name, await searching, [hit for hit in page if index.shard_of[hit[0]] != third], total, 3, context)
    net.isolate("n6")
    expect(name, await index.query("lamp", 0, 3), [], 0, 5, "n6 could reach no shard.")
    await heal(100)
    page, total = index.page("lamp", 0, 15)
    searching = start(index.query("lamp", 0, 15))
    await sleep(15)
    fault.power_cut([TABLE[first], TABLE[second]])
    context = f"{TABLE[first]} and {TABLE[second]} both crashed after the query phase."
    expect(name, await searching, [hit for hit in page if index.shard_of[hit[0]] not in (first, second)], total, 2, context)
    await heal(100)
    page, total = index.page("lamp", 0, 6)
    expect(name, await index.query("lamp", 0, 6), page, total, 0, "All nodes were running again.")
    happened(kills=5)


@scenario("Searches overlap, and a document changes between the phases", checks=["right-page"])
async def overlapping():
    index = Index(uniform(5, 20))
    await index.fill("right-page", 3)
    cases = [(random_text(1, 2), random.randrange(5), random.randint(1, 6), random.choice(["n3", "n6"])) for _ in range(4)]
    for case, op in zip(cases, await gather(*[index.query(*case) for case in cases])):
        expect("right-page", op, *index.page(*case[:3]), 0, f"n3 and n6 got {len(trace.messages(type='query'))} search(es) at once.")
    shops = random.sample(["north", "south", "east", "west"], 2)
    shards = {stable_hash(shop) % 5 for shop in shops}
    op = await index.query("lamp", 1, 4, "n6", shops)
    expect("right-page", op, *index.page("lamp", 1, 4, shards), 0, f"Routing chose the shards {sorted(shards)}.", len(shards))
    page, total = index.page("teak", 0, 2)
    searching = start(index.query("teak", 0, 2))
    await wait_for(sent="query_ok", src="n3", timeout=500)
    await index.put(2, page[0][0], "sold out")
    expect("right-page", await searching, page, total, 0, f"{page[0][0]} was replaced after the query phase.")
    happened(operations=25)


@scenario("One shard has over a hundred hits, and another keeps failing", checks=["right-page"], seeds=1)
async def deep_pages():
    index, ids = Index(constant(10)), names(random.randint(102, 106), "p")
    await index.fill("right-page", 1)
    for id in ids:
        await index.put(0, id, "lamp")
    cases = [("lamp", random.randint(1, 3), len(ids) + 2), ("teak", 0, 2)]
    for case, op in zip(cases, await at_once([index.query(*case) for case in cases])):
        expect("right-page", op, *index.page(*case), 0, f"Shard 0 had {len(ids) + 1} documents, and two searches ran at once.")
    shop = next(name for name in ids if stable_hash(name) % 5 == 2)
    for source in ["teak", "teak " + "é" * 1100]:
        await index.put(2, "again", source)
        op = await index.query("teak", 0, 2, routing=[shop])
        expect("right-page", op, *index.page("teak", 0, 2), 0, "n3 was reachable, and a document had just changed.", 1)
        cut = net.cut("n6", "n3")
        for _ in range(5):
            expect("right-page", await index.query("teak", 0, 2, routing=[shop]), [], 0, 1, "n3 was cut off.", 1)
        net.heal(cut)
    op = await index.query("teak", 8000, 2000, routing=[shop])
    for message in trace.messages(type="shard_query")[-1:]:
        end = message["body"].get("from", 0) + message["body"].get("size", 0)
        reason = f"The page of {asked(op)} ends at hit 10,000, but n6 last asked a shard for the best {end} (expected: 10,000)."
        check("right-page", end >= 10_000, reason, witness=message)
    happened(operations=100)
