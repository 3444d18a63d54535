"""A theater's website runs each feature with the method that the learner's test chooses."""
from itertools import product

from lib.crdts import ROUND_MS
from lib.evidence import happened
from lib.requests import describe, text
from sim import check, client, cluster, constant, heal, net, random, scenario, service, sleep

# Each case has the names of the requests, and the counts of them that the invariant forbids.
CASES = [
    ("a", []),
    ("a", [[2]]),  # Both sides make the same request.
    ("a", [[6]]),  # All three lists need two requests.
    ("a", [[7]]),  # The conflict lies beyond the search.
    ("ab", [[1, 1]]),  # The shared history must be empty.
    ("abc", [[0, 1, 1], [1, 0, 0]]),  # The conflict needs the third request.
    ("a", [[1], [4]]),  # A node that refuses the first request never gets to the second.
    ("ab", [[1, 0], [0, 1], [2, 2]]),  # No first request is ever accepted.
    ("ab", [[1, 0], [2, 1]]),  # A node accepts a only after b.
    ("ab", [[1, 0], [5, 1]]),  # The shared history must be b and then a, which isn't sorted.
]


def accepts(holds, history):
    return all([holds(history[:length + 1]) for length in range(len(history))])


def some_conflict(holds, requests):
    lists = [list(chosen) for length in range(3) for chosen in product(requests, repeat=length)]
    for shared in lists:
        sides = [side for side in lists if accepts(holds, shared + side)]
        for left, right in product(sides, repeat=2):
            if not holds(shared + left + right):
                return [shared, left, right]
    return None


def problem_with(found, holds, requests):
    """Why the learner's result is wrong, or None."""
    if found is None:
        conflict = some_conflict(holds, requests)
        return conflict and f"{conflict} is a counterexample"
    parts = found if isinstance(found, list) and len(found) == 3 else [None]
    if not all([isinstance(part, list) and len(part) <= 2 and all([r in requests for r in part]) for part in parts]):
        return "a counterexample consists of three lists of 0 to 2 requests"
    shared, left, right = found
    for history in [shared + left, shared + right]:
        if not accepts(holds, history):
            return f"no node accepts {history}, because the invariant doesn't hold after each request"
    return "the merged history keeps the invariant" if holds(shared + left + right) else None


async def test(caller, names, forbidden):
    requests = list(names)

    def holds(history):
        return [history.count(name) for name in requests] not in forbidden

    op = await caller.call("n1", {"type": "test", "requests": requests, "forbidden": forbidden}, timeout=10)
    found = op.body.get("conflict", "nothing") if op.ok else text(op.body)
    problem = problem_with(found, holds, requests)
    reason = f"An invariant forbids only these counts of the requests {requests}: {forbidden}. "
    check("finds-conflicts", not problem, f"{reason}At {op.done_at:,.0f} ms, n1 returned {found}, but {problem}.", op)


@scenario("Both sides of a partition use all features", checks=["invariants-hold", "available"], seeds=1)
async def partition():
    cluster(nodes=2, latency=constant(10))
    service("lin-kv")
    caller = client()

    async def submit(node, feature, request):
        return await caller.call(node, {"type": "submit", "feature": feature, "request": request}, timeout=500)

    await submit("n1", "vouchers", "issue")
    await submit("n1", "reviews", "publish")
    await sleep(ROUND_MS)
    net.isolate("n2")
    for feature, left, right in [("seat", "book", "book"), ("vouchers", "redeem", "redeem"), ("show", "cancel", "sell")]:
        ops = [await submit("n1", feature, left), await submit("n2", feature, right)]
        reason = f"During a partition, both {describe(ops[0])} and {describe(ops[1])} were accepted. "
        check("invariants-hold", not (ops[0].ok and ops[1].ok), reason + "Together they break the invariant.", ops)
    for feature, request in [("likes", "like"), ("reviews", "review")]:
        op = await submit("n2", feature, request)
        reason = f"n2 was cut off, and {describe(op)} got {text(op.body)} (expected: submit_ok). "
        check("available", op.ok, reason + f"No merge can break the invariant of {feature}.", op)
    await heal(ROUND_MS)
    op = await submit("n2", "seat", "book")
    reason = f"The seat was booked before the partition ended. Then {describe(op)} got {text(op.body)} "
    check("invariants-hold", op.code == 22, reason + "(expected: error 22, precondition failed).", op)
    happened(operations=11)


@scenario("Invariants with rare conflicts, or with none", checks=["finds-conflicts"], seeds=1)
async def special_cases():
    cluster(nodes=1)
    caller = client()
    for requests, forbidden in CASES:
        await test(caller, requests, forbidden)
    happened(operations=len(CASES))


@scenario("Random invariants", checks=["finds-conflicts"])
async def random_invariants():
    cluster(nodes=1)
    caller = client()
    counts = [[a, b] for a in range(5) for b in range(5) if 0 < a + b <= 6]
    for _ in range(15):
        await test(caller, "ab", sorted(random.sample(counts, random.randint(1, 4))))
    happened(operations=15)


@scenario("Conflicts lie at the end of a long search", checks=["finds-conflicts"], seeds=1)
async def long_search():
    cluster(nodes=1)
    caller = client()
    await test(caller, ["unbook", "book", "Book"], [[0, 0, 6]])
    await test(caller, "abcdef", [[0, 0, 0, 0, 0, 3]])
    happened(operations=2)
