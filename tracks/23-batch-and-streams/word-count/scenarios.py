"""A client runs jobs on short texts. Messages are lost, and a worker crashes."""
import re

from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.requests import text
from sim import check, client, cluster, fault, heal, net, random, scenario, start, uniform

WORDS = ["the", "The", "sea", "SEA", "wind", "a", "I", "zigzag", "ship's", "north-west", "deck_crew", "b2b", "1851"]
SEPARATORS = [" ", " ", ", ", ". ", "\n", "!\n", "  ", "; ", ' "', "\t", " (", "] "]


def expected_result(job, texts):
    values = {}
    for line in "\n".join(texts).split("\n"):
        for word in re.findall("[a-z]+", line.lower()):
            values.setdefault(word, []).append(len(line))
    if job == "count":
        return {word: len(lengths) for word, lengths in values.items()}
    return {word: sorted(lengths)[(len(lengths) - 1) // 2] for word, lengths in values.items()}


async def run_job(caller, job, texts):
    # A text is tried 20 times, for 100 ms each.
    op = await caller.call("n1", {"type": "run", "job": job, "texts": texts}, timeout=2100)
    name, result = f"right-{job}s", op.body.get("result") if op.ok else None
    where = f"The {job} job that {caller.name} started at {op.sent_at:,.0f} ms"
    if not check(name, isinstance(result, dict), f"{where} got {text(op.body)} (expected: a result).", witness=op):
        return
    expected = expected_result(job, texts)
    for word in result:
        reason = f"{where} returned the key `{word}`. Expected only words: runs of the letters a to z, in lower case."
        check(name, word in expected, reason, witness=op)
    for word, value in expected.items():
        reason = f"{where} returned {result.get(word, 'nothing')} for `{word}` (expected: {value})."
        if job == "count" and word in result and result[word] != value:
            counts = [expected_result(job, [each]).get(word) for each in texts]
            reason += f" Its counts per text are {[count for count in counts if count]}."
        if not check(name, result.get(word) == value, reason, witness=op):
            return


def random_text():
    return "".join([random.choice(WORDS) + random.choice(SEPARATORS) for _ in range(20)]) + random.choice(WORDS)


@scenario("Three workers count the words of three texts", checks=["right-counts"])
async def three_texts():
    cluster(nodes=4, latency=uniform(1, 20))
    await run_job(client(), "count", ["the sea, the wind", "the wind and the sea", "The sea is calm"])
    happened(operations=1)


@scenario("A second job needs every value of a word", checks=["right-medians", "right-counts"])
async def medians():
    cluster(nodes=4, latency=uniform(1, 20))
    caller = client()
    await run_job(caller, "median", ["fog\nfog", "fog and rain\nfog", "rain at dawn, then fog"])
    await run_job(caller, "count", ["", "12, 13!", "fog"])
    await run_job(caller, "count", [""])
    happened(operations=3)


@scenario("Messages are lost, and a worker crashes", checks=["right-counts", "right-medians"])
async def faults():
    cluster(nodes=4, latency=uniform(1, 20))
    caller = client()
    net.loss(1, 10)
    job = start(run_job(caller, "count", [random_text() for _ in range(6)]))
    await crash("n3", 150)
    await job
    fault.kill("n2")
    await run_job(caller, "median", [random_text() for _ in range(4)])
    await heal(10)
    await run_job(caller, "count", [random_text()])
    happened(kills=2, operations=3)


@scenario("A long text has many different words, and a text comes again", checks=["right-counts"], seeds=1)
async def long_text():
    cluster(nodes=2)
    words = ["".join(random.choices("abcdefghijklmnopqrstuvwxyz", k=random.randint(1, 30))) for _ in range(large())]
    caller, short = client(), f"{words[-1]}é{words[1].upper()} {'o' * large(260)}"
    await run_job(caller, "count", [" ".join(words[:1] * large(2100) + words), short])
    await run_job(caller, "count", [short, short, "." * 70_000 + short])
    happened(operations=1)
