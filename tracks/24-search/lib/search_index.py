# A reference model of a search index, and the requests and comparisons of the search track.
import math
import re
from typing import Any

from lib.requests import describe, text
from sim import check, crypto, gather, random, unpack

STOP_WORDS = (
    "a an and are as at be but by for if in into is it no not of on or such that the their then there these they "
    "this to was will with"
).split()
SUFFIXES = [["ies", "y"], ["ss", "ss"], ["ing", ""], ["ed", ""], ["s", ""]]
# Analysis leaves these words as they are. The first ones are drawn most often.
WORDS = "lamp desk oak chair steel blue shelf sofa wool rug green clock".split()
# Two scores that were rounded to 4 decimals can differ by one unit, if they were added up in another order.
SCORE_TOLERANCE = 0.00011


def random_text(least: int = 1, most: int = 8) -> str:
    """Some of `WORDS`, with repeats."""
    return " ".join([WORDS[min(random.randrange(12), random.randrange(12))] for _ in range(random.randint(least, most))])


def stable_hash(value: str) -> int:
    """The hash that the given code uses for routing."""
    return unpack(crypto.sha256(value)[:4])


class Documents:
    """The texts of one index, searched by brute force."""

    def __init__(self) -> None:
        self.texts: dict[str, str] = {}
        self.terms: dict[str, list[str]] = {}
        self.stop_words, self.suffixes = STOP_WORDS, SUFFIXES

    def stem(self, word: str) -> str:
        for suffix, ending in self.suffixes:
            if word.endswith(suffix) and len(word) >= len(suffix) + 3:
                return word[: -len(suffix)] + ending
        return word

    def tokens(self, source: str) -> list[tuple[str, int]]:
        words = re.findall("[a-z0-9]+", source.lower())
        return [(self.stem(word), at) for at, word in enumerate(words) if word not in self.stop_words]

    def put(self, id: str, source: str | None) -> None:
        """Replaces a document. `None` deletes it."""
        self.texts.pop(id, None)
        self.terms.pop(id, None)
        if source is not None:
            self.texts[id], self.terms[id] = source, [term for term, _ in self.tokens(source)]

    def configure(self, stop_words: list[str], suffixes: list[list[str]]) -> None:
        self.stop_words, self.suffixes = stop_words, suffixes
        for id, source in list(self.texts.items()):
            self.put(id, source)

    def matching(self, query: str) -> list[str]:
        wanted = [term for term, _ in self.tokens(query)]
        return sorted([id for id, terms in self.terms.items() if wanted and all(term in terms for term in wanted)])

    def ranked(self, query: str) -> list[tuple[str, float]]:
        """The ID and the BM25 score of each match, the best first."""
        scores, count = {id: 0.0 for id in self.matching(query)}, len(self.terms)
        average = sum([len(terms) for terms in self.terms.values()]) / max(count, 1)
        for term in sorted({term for term, _ in self.tokens(query)}):
            containing = len([id for id, terms in self.terms.items() if term in terms])
            idf = math.log(1 + (count - containing + 0.5) / (containing + 0.5))
            for id in list(scores):
                frequency = self.terms[id].count(term)
                scores[id] += idf * frequency / (frequency + 1.2 * (0.25 + 0.75 * len(self.terms[id]) / average))
        return best_first([(id, round(score, 4)) for id, score in scores.items()])


def best_first(hits: list[tuple[str, float]]) -> list[tuple[str, float]]:
    return sorted(hits, key=lambda hit: (-hit[1], hit[0]))


def field(op: Any, name: str) -> Any:
    """A field of a successful response, or None."""
    return op.body.get(name) if op.ok else None


def hit_fields(op: Any, name: str) -> list | None:
    """One field of each hit, or None if the response has no list of hits."""
    hits = field(op, "hits")
    if not isinstance(hits, list) or not all(isinstance(hit, dict) for hit in hits):
        return None
    return [hit.get(name) for hit in hits]


def found(op: Any) -> str:
    """The result of a query in words: "found d1, d4", "found nothing", "got no response"."""
    ids = hit_fields(op, "_id")
    return f"got {text(op.body)}" if ids is None else f"found {listed(ids)}"


def listed(items: list) -> str:
    more = f" and {len(items) - 12} more" if len(items) > 12 else ""
    return ", ".join([str(item) for item in items[:12]]) + more if items else "nothing"


def asked(op: Any) -> str:
    """A query in words: 'c1's query "oak desk" to n1 at 30 ms'."""
    kind = "phrase query" if op.request.get("phrase") else op.request["type"]
    return f"{op.client}'s {kind} \"{op.request['text']}\" to {op.node} at {op.sent_at:,.0f} ms"


def write_request(id: str, source: str | None) -> dict:
    return {"type": "delete", "id": id} if source is None else {"type": "index", "id": id, "text": source}


async def write(name: str, caller: Any, nodes: list[str], model: Documents, id: str, source: str | None) -> None:
    """Indexes or deletes a document on each node, and in the model. It retries while a node restarts."""
    model.put(id, source)
    for node in nodes:
        op = await caller.call(node, write_request(id, source), timeout=100)
        for _ in range(4):
            if op.body is None:
                op = await caller.call(node, write_request(id, source), timeout=100)
        check(name, op.ok, f"{describe(op)} got {text(op.body)} (expected: a confirmation).", witness=op)


async def expect_hits(name: str, caller: Any, node: str, query: dict, ids: list[str], context: str = "") -> Any:
    """Checks that a query finds exactly these documents, in any order."""
    op = await caller.call(node, {"type": "query", "size": 100, **query}, timeout=200)
    hits = hit_fields(op, "_id")
    ok = hits is not None and sorted(hits, key=str) == sorted(ids)
    check(name, ok, f"{asked(op)} {found(op)} (expected: {listed(ids)}). {context}".strip(), witness=op)
    return op


async def put_settings(name: str, caller: Any, nodes: list[str], settings: dict) -> None:
    """Changes the settings on each node."""
    for op in await gather(*[caller.call(node, {"type": "put_settings", "settings": settings}) for node in nodes]):
        reason = f"{op.node} got new settings at {op.sent_at:,.0f} ms, and {op.client} got {text(op.body)}."
        check(name, op.ok, reason + " Expected: put_settings_ok.", witness=op)
