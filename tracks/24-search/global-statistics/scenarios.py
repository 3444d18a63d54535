"""Three shards have different topics. Each search is compared with one index that has all their documents."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.search_index import SCORE_TOLERANCE, Documents, asked, field, found, hit_fields, listed, put_settings, random_text
from lib.staged import check_stage
from sim import client, cluster, constant, fault, gather, heal, net, random, scenario, sleep, start, trace, uniform

TABLE = ["n1", "n2", "n3"]
SHOPS = [
    ["lamp", "desk lamp", "lamp with a green lamp shade"],
    ["blue wool sofa, shown with lamp", "oak desk", "oak chair", "steel shelf"],
    ["large green wool rug with blue stripes, woven by hand"],
]


class Index:
    def __init__(self, latency):
        self.nodes, self.caller = cluster(nodes=4, latency=latency), client()
        self.texts = [{} for _ in TABLE]

    async def fill(self, name):
        await put_settings(name, self.caller, self.nodes, {"routing_table": TABLE})
        for number, (shard, source) in enumerate([(shard, source) for shard in range(3) for source in SHOPS[shard]]):
            await self.put(shard, f"d{number + 1}", source)

    async def put(self, shard, id, source):
        await self.caller.call(TABLE[shard], {"type": "shard_index" if source else "shard_delete", "id": id, "text": source})
        self.texts[shard][id] = source

    async def query(self, query, size=10):
        return await self.caller.call("n4", {"type": "query", "text": query, "size": size}, timeout=1500)

    def model(self, shards):
        model = Documents()
        for shard in shards:
            for id, source in self.texts[shard].items():
                model.put(id, source)
        return model

    def expect(self, name, op, context="", counted=(0, 1, 2), searched=(0, 1, 2)):
        model, begin = self.model(counted), f"{context} {asked(op)}".strip()
        hits = [hit for hit in model.ranked(op.request["text"]) if any([hit[0] in self.texts[shard] for shard in searched])]
        hits, terms = hits[: op.request["size"]], sorted({term for term, _ in model.tokens(op.request["text"])})
        right = {"doc_count": len(model.terms), "total_length": sum([len(each) for each in model.terms.values()])}
        right["doc_freq"] = {term: len([id for id in model.terms if term in model.terms[id]]) for term in terms}
        sent = [m for m in trace.messages(type="shard_query") if m["body"].get("text") == op.request["text"]][-1:]
        used = sent[0]["body"].get("statistics") if sent else None
        note = "" if used == right else f" Its query phase used the statistics {used} (expected: {right})."
        ids = [id for id, _ in hits]
        check_stage(name, hit_fields(op, "_id") == ids, f"{begin} {found(op)} (expected: {listed(ids)}).{note}", op)
        for (id, score), got in zip(hits, hit_fields(op, "_score") or []):
            close = isinstance(got, (int, float)) and abs(got - score) <= SCORE_TOLERANCE
            check_stage(name, close, f"{begin} gave {id} the score {got} (expected: {score}).{note}", op)
        counts = {"total": 3, "successful": len(searched), "failed": 3 - len(searched)}
        check_stage(name, field(op, "_shards") == counts, f"{begin} got _shards {field(op, '_shards')} (expected: {counts}).", op)


@scenario("Each shard holds another shop", checks=["same-as-one-index", "one-more-round-trip"], seeds=1)
async def shops():
    index = Index(constant(10))
    await index.fill("same-as-one-index")
    for query, size in [("lamp", 10), ("Desks", 10), ("blue wool", 1), ("lamp green lamps", 10), ("teak", 10), ("the", 10)]:
        op = await index.query(query, size)
        index.expect("same-as-one-index", op)
        reason = f"{asked(op)} took {op.took() if op.ok else 1500:,.0f} ms. A round trip takes 20 ms (expected: two of them)."
        check_stage("one-more-round-trip", op.ok and op.took() < 55, reason, op)
        terms = [term for term, _ in Documents().tokens(query)]
        for message in [m for m in trace.messages(type="dfs_ok") if m["sent_at"] > op.sent_at]:
            extra = [term for term in message["body"].get("doc_freq") or [] if term not in terms]
            reason = f"For {asked(op)}, {message['src']} also sent the frequencies of {listed(extra)} (expected: the query's terms)."
            check_stage("one-more-round-trip", not extra, reason, message)
    await index.put(2, "d8", None)
    await index.put(1, "d5", "oak lamp")
    index.expect("same-as-one-index", await index.query("lamp"), "Two documents had changed since the first search for lamp.")
    happened(operations=15)


@scenario("Shards fail before and between the phases", checks=["failures-reported"], seeds=1)
async def failures():
    index, name = Index(constant(10)), "failures-reported"
    await index.fill(name)
    fault.kill("n1")
    op = await index.query("wool")
    index.expect(name, op, "n1 was down.", [1, 2], [1, 2])
    again = [message for message in trace.messages(src="n4", dest="n1") if message["sent_at"] > op.sent_at + 100]
    reason = f"n1 was silent in the DFS phase of {asked(op)}, but n4 asked it again (expected: it is left out)."
    check_stage(name, not again, reason, again)
    searching = start(index.query("wool"))
    await sleep(100)
    fault.kill("n2")
    index.expect(name, await searching, "n1 was down, and n2 crashed after its DFS response.", [1, 2], [2])
    net.isolate("n4")
    index.expect(name, await index.query("wool"), "n4 could reach no shard.", [], [])
    await heal(100)
    index.expect(name, await index.query("lamp"), "All nodes were running again.")
    happened(kills=2)


@scenario("Searches overlap, and documents change between them", checks=["same-as-one-index"])
async def overlapping():
    index = Index(uniform(2, 20))
    await index.fill("same-as-one-index")
    for _ in range(2):
        for _ in range(4):
            shard = random.randrange(3)
            await index.put(shard, f"s{shard}-{random.randrange(3)}", random.choice([None, random_text(), random_text()]))
        for op in await gather(*[index.query(query, random.randint(2, 6)) for query in ["lamp", "desk", "oak desk"]]):
            index.expect("same-as-one-index", op, "Searches can overlap here.")
    happened(operations=20)


@scenario("A shard returns while a search for many terms waits for it", checks=["failures-reported"], seeds=1)
async def returning_shard():
    index, name, words = Index(constant(10)), "failures-reported", " ".join(names(large(105), "w"))
    await index.fill(name)
    await index.put(1, "long", words)
    net.cut("n4", "n1")
    searching = start(index.query(words))
    await sleep(100)
    await heal(0)
    await sleep(random.randint(385, 395))
    index.expect(name, await index.query("lamp"), "n1 was reachable again, while an older search still waited for it.")
    index.expect(name, await searching, "n1 was cut off during the DFS phase.", [1, 2], [1, 2])
    for number in range(6):
        cut = net.drop(["dfs_ok", "query_ok"][number // 5], "n1")
        await index.put(1, "long", "lamp " * (number + 1))
        await gather(*[index.put(2, f"{letter}{number}", "lamp") for letter in "eE"])
        context = f"n1 failed again, in the {['DFS', 'query'][number // 5]} phase."
        index.expect(name, await index.query("lamp", number), context, [0, 1, 2] if number == 5 else [1, 2], [1, 2])
        net.heal(cut)
    index.expect(name, await index.query("lamp", 50), "n1 was reachable again.")
    happened(faults=1)
