"""Models of a B-tree and of an LSM tree count their pages, and know which operations caused them."""
from lib.brokers import expect, field, request
from lib.evidence import happened
from lib.requests import text
from lib.staged import check_stage, failed
from sim import actor, actor_reply, check, client, cluster, figure, gather, now, random, scenario, sleep, trace, uniform

KEYS, OPERATIONS, PAGE_KEYS = 4000, 800, 20
PAGES = KEYS // PAGE_KEYS
KINDS = ["put", "get", "scan"]
RULES = ["random-keys", "right-costs", "right-waits"]


def pages_of(kind, key):
    return range(key // PAGE_KEYS, (key + (9 if kind == "scan" else 0)) // PAGE_KEYS + 1)


def deviation(pages, caused):
    """Says how a wrong cost differs from the right one."""
    exact, excess = caused / OPERATIONS, pages * OPERATIONS - caused
    if pages == caused:
        return " That is the number of pages of all operations together."
    if pages in [int(exact)] + [round(exact, digits) for digits in range(5)]:
        return " That is the right cost, but rounded."
    if excess < 0:
        return " That is too low."
    return " That is too high."


class BTree:
    """The inner pages and the 20 most recently used leaves are in memory."""

    def __init__(self):
        self.is_dirty = {}

    def run(self, kind, keys):
        """Returns the pages that are needed at once, and in the background."""
        count = 0
        for key in keys:
            for page in pages_of(kind, key):
                if page not in self.is_dirty:
                    count += 1
                self.is_dirty[page] = self.is_dirty.pop(page, False) or kind == "put"
                if len(self.is_dirty) > 20 and self.is_dirty.pop(list(self.is_dirty)[0]):
                    count += 1
        dirty, self.is_dirty = list(self.is_dirty.values()).count(True), {page: False for page in self.is_dirty}
        return count, dirty


class LsmTree:
    """One large table and two small ones. After 800 puts, a merge reads their pages and rewrites the large table."""

    def run(self, kind, keys):
        if kind == "put":
            flushed = len(keys) / PAGE_KEYS
            return flushed, flushed + 2 * PAGES * len(keys) / OPERATIONS
        return sum(len(pages_of(kind, key)) + (2 if kind == "scan" else 0) for key in keys), 0


class Store:
    def __init__(self, name, model, pages=0):
        self.name, self.model, self.pages = name, model, pages
        self.debt, self.idle_at, self.keys, self.caused = 0, 0, [], 0
        self.merge_ms, self.idle_ms = random.randint(200, 400), 0
        actor(name, self.on_message)

    def on_message(self, msg):
        body = msg["body"]
        if now() >= self.idle_at:
            self.idle_ms = max(self.idle_ms, now() - self.idle_at)
            self.pages, self.debt, self.idle_at = self.pages + self.debt, 0, now()
        if body["type"] == "run":
            keys = [key for key in body["keys"] if isinstance(key, int)]
            at_once, later = self.model.run(body["kind"], keys)
            self.pages, self.debt, self.caused = self.pages + at_once, self.debt + later, self.caused + at_once + later
            self.keys, self.idle_at = self.keys + keys, max(self.idle_at, now() + (self.merge_ms if later else 0))
        actor_reply(msg, {"type": f"{body['type']}_ok", "pages": round(self.pages), "busy": self.debt > 0})

    async def measure(self, caller, kind, situation):
        self.keys, self.caused, self.idle_ms, self.idle_at = [], 0, 0, max(self.idle_at, now())
        op = await caller.call("n1", {"type": "measure", "store": self.name, "kind": kind}, timeout=self.merge_ms + 10_000)
        keys, pages, expected = self.keys, field(op, "pages"), self.caused / OPERATIONS
        result = f"reported {pages} pages per {kind}" if op.ok else f"got {text(op.body)}"
        context = f"{situation} The measurement of {self.name} {result}."
        # Random keys touch 196 of the 200 pages (deviation: 2), and 400 of them are above the key before (deviation: 8).
        touched = len({key // PAGE_KEYS for key in keys if 0 <= key < KEYS})
        rising = len([1 for key, after in zip(keys, keys[1:]) if key < after])
        reason = f"{context} It used {len(keys)} keys on {touched} of the {PAGES} pages, and {rising} were above the key before. "
        is_random = len(keys) == OPERATIONS and touched >= 180 and 340 <= rising <= 460
        check_stage("random-keys", is_random, reason + f"Expected: {OPERATIONS} random keys below {KEYS:,}, unsorted.", op)
        missing = [key for key in keys if not 0 <= key < KEYS]
        reason = f"{context} It used the keys {missing[:3]}, which don't exist (expected: keys from 0 to {KEYS - 1:,})."
        check_stage("random-keys", not missing, reason, op)
        is_number = isinstance(pages, (int, float))
        right = is_number and abs(pages * OPERATIONS - self.caused) < 0.1
        reason = f"{context} Its operations caused {self.caused:,.0f} pages with their background work, so {expected:g} each."
        check_stage("right-costs", right, reason + (deviation(pages, self.caused) if is_number else ""), op)
        asked = [message for message in trace.messages(dest=self.name) if message["sent_at"] >= op.sent_at]
        reason = f"{context} The store was idle for {self.idle_ms:,.0f} ms before n1's next request (expected: at most 200)."
        check_stage("right-waits", self.idle_ms <= 200, reason, asked[-1:])
        # A request every 50 ms, with room for a shorter pause, and for the first and last request of both waits.
        most = round((now() - op.sent_at) / 20) + 6
        polls = [message for message in asked if message["body"]["type"] == "stats"]
        reason = f"{context} It called `stats` {len(polls)} times in {now() - op.sent_at:,.0f} ms (expected: about once every 50 ms)."
        check_stage("right-waits", len(polls) <= most, reason, polls[-1:])
        return expected


def begin():
    cluster(nodes=1, latency=uniform(1, 5), clients=uniform(1, 5))
    return client()


@scenario("Puts, gets and scans on both stores", checks=RULES)
async def both_stores():
    caller, costs = begin(), {}
    for store in [Store("btree", BTree()), Store("lsm", LsmTree())]:
        for kind in KINDS:
            situation = "The store was new." if kind == "put" else "The store had served other operations before."
            costs[f"{store.name} {kind}"] = await store.measure(caller, kind, situation)
    if not failed:
        for name in ["lsm put", "btree put", "lsm get", "btree get", "lsm scan", "btree scan"]:
            figure(name, round(costs[name], 2), "pages")
    happened(operations=6)


@scenario("The LSM tree is still merging earlier puts", checks=RULES)
async def busy_store():
    caller, store = begin(), Store("lsm", LsmTree(), random.randint(5000, 9000))
    for kind in ["get", "put"]:
        await sleep(10)
        store.debt, store.idle_at, store.merge_ms = store.debt + 440, now() + random.randint(500, 900), random.randint(1200, 2500)
        await store.measure(caller, kind, "A merge of earlier puts was still running at the start.")
    happened(operations=2)


@scenario("Applications choose their store", checks=["right-choice"], seeds=1)
async def choices():
    caller = begin()
    measured = {"btree": {"put": 1.8, "get": 0.9, "scan": 1.3}, "lsm": {"put": 0.6, "get": 1.0, "scan": 3.45}}
    cached = {"btree": {"put": 0.5, "get": 0.1, "scan": 0.2}, "lsm": measured["lsm"]}
    cases = [([0.9, 0.1, 0], measured), ([0.6, 0, 0.4], measured), ([0.2, 0.8, 0], measured), ([0.05, 0.95, 0], measured)]
    for shares, costs in cases + [([0.7, 0, 0.3], measured), ([0.9, 0.1, 0], cached)]:
        mix = dict(zip(KINDS, shares))
        totals = {name: round(sum(mix[kind] * costs[name][kind] for kind in KINDS), 3) for name in costs}
        op = await request(caller, "choose", mix=mix, costs=costs)
        reason = f"For the workload {mix}, n1 responded with {text(op.body)}. The pages per operation are {totals}."
        check("right-choice", field(op, "store") == min(totals, key=lambda name: totals[name]), reason, op)
    happened(operations=6)


@scenario("Both stores are measured at once, and one merges for half a minute", checks=RULES + ["right-choice"], seeds=1)
async def long_merge():
    caller, stores = begin(), [Store("btree", BTree()), Store("lsm", LsmTree(), random.randint(5000, 9000))]
    stores[1].merge_ms = random.randint(30_500, 31_000)
    await gather(*[store.measure(caller, "put", "Both stores were measured at once, and lsm merged for about 31 s.") for store in stores])
    stores[0].debt, stores[0].idle_at = 440, now() + 300
    await stores[0].measure(caller, "put", "The same measurement had run before, and the store was busy with other work.")
    for best in ["lsm", "btree"]:
        costs = {name: {"scan": 0, "get": 5, "put": 1 if name == best else 1.002} for name in ["btree", "lsm"]}
        op = await request(caller, "choose", mix={"put": 0.01, "get": 0.99, "scan": 0}, costs=costs)
        expect("right-choice", op, "The stores differed only slightly.", store=best)
    happened(operations=2)
