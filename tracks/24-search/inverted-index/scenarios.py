"""A shop indexes, replaces and deletes product descriptions, and customers search them."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.search_index import Documents, asked, expect_hits, random_text, write
from sim import check, client, cluster, disks, gather, heal, random, scenario, sleep, trace, uniform


async def start_shop(name, texts):
    cluster(nodes=1, clients=uniform(1, 10))
    caller, model = client(), Documents()
    for id, source in texts.items():
        await write(name, caller, ["n1"], model, id, source)
    return caller, model


@scenario("Documents are replaced and deleted", checks=["follows-changes"])
async def changes():
    caller, model = await start_shop("follows-changes", {"d1": "oak desk", "d2": "oak chair oak"})
    steps = [
        ("d1", "steel desk", 'd1 had changed from "oak desk" to "steel desk".', ["oak", "steel", "desk"]),
        ("d2", None, "d2 had been deleted.", ["oak", "chair"]),
        ("d9", None, "d9, which never existed, had been deleted.", ["desk"]),
        ("d2", "blue chair", 'd2 had come back as "blue chair".', ["oak", "chair"]),
        ("d3", "blue desk", "d3 had been added.", []),
        ("d1", "", "d1 had changed to an empty text.", ["desk", "steel"]),
        ("d1", None, "d1 had been deleted.", ["desk"]),
    ]
    for id, source, context, queries in steps:
        await write("follows-changes", caller, ["n1"], model, id, source)
        for query in queries:
            await expect_hits("follows-changes", caller, "n1", {"text": query}, model.matching(query), context)
    happened(operations=15)


@scenario("Queries have several words, unknown words, or none", checks=["all-words", "no-texts-read"])
async def several_words():
    texts = {"d1": "oak desk", "d2": "oak chair", "d3": "steel desk", "d4": "oak desk lamp", "d5": "lamp  desktop"}
    caller, model = await start_shop("all-words", texts)
    words = ["oak", "desk", "chair"]
    queries = words + ["oak desk", "lamp desk oak", "chair lamp"] + words + ["oak pine", "pine oak", "oak oak", ""]
    for number, query in enumerate(queries):
        context = "The same query had the right result earlier."
        before = disks.counters("n1")["reads"]
        op = await expect_hits("all-words", caller, "n1", {"text": query}, model.matching(query), context if query in queries[:number] else "")
        reads = disks.counters("n1")["reads"] - before
        check("no-texts-read", reads == 0, f"For {asked(op)}, n1 read {reads} texts from its disk (expected: 0).", witness=op)
    happened(operations=15)


async def edit(model, ids):
    caller = client()
    for _ in range(15):
        source = None if random.randrange(4) == 0 else random_text(0, 6)
        await write("follows-changes", caller, ["n1"], model, random.choice(ids), source)


async def crash_soon():
    await sleep(random.randint(30, 150))
    await crash("n1", 100)


@scenario("Three clients edit documents while the node crashes", checks=["follows-changes"])
async def random_changes():
    caller, model = await start_shop("follows-changes", {})
    await gather(crash_soon(), *[edit(model, [f"d{first + n}" for n in range(4)]) for first in [10, 20, 30]])
    await heal(50)
    for _ in range(15):
        query = random_text(1, 2)
        context = f"n1 had restarted {len(trace.starts('n1')) - 1} time(s) while documents changed."
        await expect_hits("follows-changes", caller, "n1", {"text": query}, model.matching(query), context)
    happened(kills=1, operations=60)


@scenario("Many documents share a word, and one is long", checks=["all-words", "follows-changes"], seeds=1)
async def large_index():
    ids, words = names(102, "d"), names(large(520), "w")
    caller, model = await start_shop("all-words", {**{id: words[0] for id in ids}, "long": " ".join(words)})
    for query in [words[0], words[-1], " ".join(words[:130] + ["pine"])]:
        await expect_hits("all-words", caller, "n1", {"text": query, "size": 200}, model.matching(query))
    for id in [ids[0], "long"]:
        await write("follows-changes", caller, ["n1"], model, id, None)
    for query in [words[0], words[-1]]:
        context = f"The documents {ids[0]} and long had been deleted."
        await expect_hits("follows-changes", caller, "n1", {"text": query, "size": 200}, model.matching(query), context)
    happened(operations=100)


@scenario("The same texts come and go, and words look alike", checks=["follows-changes"], seeds=1)
async def similar_words():
    caller, model = await start_shop("follows-changes", {})
    words = ["oak", "oaken", "x", "0", "o" * 70, "o" * 71]
    first, second = " ".join(words[::2]), " ".join(words[1::2])
    steps = [("d1", source) for source in [first, first, None, first, second, None]]
    for id, source in steps + [(random.choice(["d1", "d10", "D1", ""]), random.choice([first, second, "", None])) for _ in range(4)]:
        await write("follows-changes", caller, ["n1"], model, id, source)
        for word in words:
            ids = [other for other, text in model.texts.items() if word in text.split()]
            context = f'"{id}" had just been {"deleted" if source is None else "indexed"}.'
            await expect_hits("follows-changes", caller, "n1", {"text": word}, ids, context)
    happened(operations=50)
