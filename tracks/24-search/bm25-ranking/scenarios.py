"""Queries are compared with the BM25 scores of a reference model."""
from lib.evidence import happened
from lib.faults import crash
from lib.search_index import SCORE_TOLERANCE, Documents, asked, found, hit_fields, listed, random_text, write
from sim import check, client, cluster, heal, random, scenario, uniform

CHECKS = ["right-order", "right-scores"]
CATALOGUE = "Catalogue: lamp, sofa, rug, shelf, clock, mirror, lamp shade, vase"


def is_score(value, expected):
    return isinstance(value, (int, float)) and abs(value - expected) < SCORE_TOLERANCE and value == round(value, 4)


def inputs(model, id, query):
    """The numbers that belong into the lesson's formula."""
    average = sum([len(terms) for terms in model.terms.values()]) / len(model.terms)
    counts = [
        f"f = {model.terms[id].count(term)} and n = {len(model.matching(term))} for {term}"
        for term in sorted(set(query.split()))
    ]
    return f"N = {len(model.terms)}, average_length = {average:.2f} over all documents, {', '.join(counts)}"


async def expect_ranking(caller, node, model, query, context="", order_check="right-order", size=50):
    op = await caller.call(node, {"type": "query", "text": query, "size": size}, timeout=200)
    hits = model.ranked(query)
    expected = listed([f"{id} with {score}" for id, score in hits])
    reason = f"{asked(op)} {found(op)} (expected: {expected}). {context}".strip()
    if check(order_check, hit_fields(op, "_id") == [id for id, _ in hits], reason, witness=op):
        for (id, score), value in zip(hits, hit_fields(op, "_score")):
            reason = f"{asked(op)} gave {id} ({len(model.terms[id])} tokens) the score {value} (expected: {score})."
            if not is_score(value, score):
                reason += f" The expected score comes from {inputs(model, id, query)}."
            check("right-scores", is_score(value, score), reason, witness=op)


async def start_shop(texts):
    nodes, caller, model = cluster(nodes=1, clients=uniform(1, 10)), client(), Documents()
    for number, source in enumerate(texts):
        await write("right-order", caller, nodes, model, f"d{number + 1}", source)
    return caller, model


@scenario("A long catalogue competes with a short description", checks=CHECKS)
async def lengths():
    caller, model = await start_shop([CATALOGUE, "Desk lamp", "Oak desk", "Wool rug"])
    await expect_ranking(caller, "n1", model, "lamp", "d1 has 10 tokens, and d2 has 2.")
    await expect_ranking(caller, "n1", model, "oak")
    happened(operations=6)


@scenario("One seller repeats a common word", checks=CHECKS)
async def repeats():
    texts = ["lamp lamp lamp lamp lamp teak", "lamp teak teak sofa rug desk", "lamp", "blue lamp", "oak lamp", "the"]
    caller, model = await start_shop(texts)
    await expect_ranking(caller, "n1", model, "teak lamp", "5 of 6 documents have lamp, and 2 have teak.")
    await expect_ranking(caller, "n1", model, "lamp", "5 of 6 documents have lamp.")
    happened(operations=8)


@scenario("Two nodes get the same documents in opposite orders", checks=["ties-by-id", "right-scores"])
async def ties():
    nodes, caller, model = cluster(nodes=2, clients=uniform(1, 10)), client(), Documents()
    documents = [("d3", "oak desk"), ("d1", "blue desk"), ("d4", "steel desk"), ("d2", "green desk")]
    for node, order in zip(nodes, [documents, documents[::-1]]):
        for id, source in order:
            await write("ties-by-id", caller, [node], model, id, source)
    for node in nodes:
        await expect_ranking(caller, node, model, "desk", "All four scores are equal.", "ties-by-id")
    # The exact scores are 0.99196 and 0.99201, which are equal once they are rounded.
    for id, count in [("d6", 76), ("d5", 75)]:
        await write("ties-by-id", caller, ["n1"], model, id, "rug " * count)
    await expect_ranking(caller, "n1", model, "rug", "The two rounded scores are equal.", "ties-by-id")
    happened(operations=10)


@scenario("Documents change between queries, and the node restarts", checks=CHECKS)
async def changes():
    caller, model = await start_shop([random_text() for _ in range(9)])
    for batch in range(3):
        for query in ["lamp", "desk", random_text(2, 2), random_text(1, 3)]:
            await expect_ranking(caller, "n1", model, query, f"The index had {len(model.texts)} documents.")
        for source in [None, random_text(), random_text(8, 14), None, random_text()]:
            await write("right-order", caller, ["n1"], model, f"d{random.randint(1, 15)}", source)
        if batch == 1:
            await crash("n1", 50)
            await heal(50)
    happened(kills=1, operations=30)


@scenario("A query has over a hundred hits, and documents are replaced", checks=CHECKS, seeds=1)
async def many_hits():
    caller, model = await start_shop([random.choice(["lamp", "oak lamp"]) for _ in range(random.randint(101, 105))])
    await expect_ranking(caller, "n1", model, "lamp", f"All {len(model.texts)} documents have lamp.", size=200)
    words = " ".join([f"w{number}" for number in range(35)])
    for id, source in [("d9", "teak " * 1100), ("d9", "teak"), ("d10", "teak"), ("d10", ""), ("Z", "teak"), ("d2", "teak " + words)]:
        await write("right-order", caller, ["n1"], model, id, source)
        await expect_ranking(caller, "n1", model, "teak", f"{id} had just got a text of {len(source.split())} tokens.")
    await expect_ranking(caller, "n1", model, words)
    happened(operations=100)
