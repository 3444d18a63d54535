"""Transactions overlap in each way that validation must notice, and in some that it must allow."""
from lib.attempt_model import AttemptModel
from lib.cluster_hunts import adversary_hunt
from lib.inputs import large, names
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, Raft, kill, state
from lib.raft_logs import commands, last_index
from lib.requests import describe, open_loop, text
from lib.store_clusters import TransactionCluster
from lib.store_models import ValidationModel
from lib.store_transactions import get, judge_list_append, txn, txn_ok
from lib.stores import error, expect, expect_store, judge_stores, start_store
from sim import check, client, gather, heal, now, random, scenario, sleep, start

ATTEMPTS = 5
COMMIT_OK = {"type": "commit_ok"}


def commit(reads, writes):
    return {"type": "commit", "reads": reads, "writes": writes}


def attempts(key):
    """The number of commits in n1's log that have read this key."""
    return len([command for command in commands("n1") if key in command["reads"]])


@scenario("Two withdrawals from different accounts", checks=["serializable", "retries"], seeds=1)
async def write_skew():
    _, user = await start_store()
    await user.call("n1", commit({}, {"cash": 50, "savings": 50}))
    requests = [{"type": "withdraw", "account": account, "amount": 80} for account in ["cash", "savings"]]
    ops = await open_loop(2, 2, lambda i: client().call("n1", requests[i]))
    reason = f"The accounts held 100 together, but both {describe(ops[0])} and {describe(ops[1])} succeeded (expected: one)."
    check("serializable", not (ops[0].ok and ops[1].ok), reason, ops)
    expect("retries", ops[0], {"type": "withdraw_ok"}, "This withdrawal came first.")
    if not ops[1].ok:
        expect("retries", ops[1], error(14), "A second attempt would find only 20, and refuse.")


@scenario("A client sends commits with current and old versions", checks=["serializable", "no-false-conflicts"], seeds=1)
async def validation():
    raft, user = await start_store()

    async def accept(reads, writes):
        op = await user.call("n1", commit(reads, writes))
        expect("no-false-conflicts", op, COMMIT_OK, "Each version is the index of the key's last write, or 0.")
        return last_index("n1")

    async def refuse(reads, writes, context):
        expect("serializable", await user.call("n1", commit(reads, writes)), error(30), context)

    first = await accept({"a": 0}, {"a": 1, "b": 1})
    await refuse({"a": 0}, {"a": 9}, "The key a was missing, but has been created.")
    second = await accept({"a": first, "b": first}, {"b": 2})
    await refuse({"a": first, "b": first}, {"a": 9, "c": 9}, "The key b has changed.")
    await refuse({"b": first, "a": first}, {}, "The key b has changed.")
    await accept({"b": second}, {})
    third = await accept({"a": first, "c": 0}, {"b": 2})
    await refuse({"b": second}, {"c": 9}, "The key b was written again, with the same value.")
    await accept({"a": first, "b": third}, {"a": 0})
    op = await user.call("n1", txn(get("a"), get("b"), get("c")))
    expect("serializable", op, txn_ok(get("a", 0), get("b", 2), get("c")), "All commits that write a 9 had to fail.")
    await judge_stores("serializable", raft)


@scenario("Keys change while a transaction reads them", checks=["serializable"], seeds=1)
async def changing_reads():
    _, user = await start_store()
    # The reads take 5 ms each, and the commit 12 ms. So it comes between the first read and the last.
    for number, last in [(1, "b"), (2, "a")]:
        pending = start(client().call("n1", txn(get("a"), get("x"), get("y"), get("z"), get(last))))
        await user.call("n1", commit({}, {"a": [number], "b": [number]}))
        op = await pending
        values = [step[2] for step in op.body["txn"]] if op.ok else [1, 2]
        reason = f"The keys a and b always change together. {describe(op)} got {text(op.body)}"
        check("serializable", values[0] == values[-1], reason + " (expected: equal first and last values).", op)
    await user.call("n1", commit({}, {"cash": 0, "savings": 100}))
    user.send("n1", commit({}, {"cash": 100, "savings": 0}))
    await sleep(5)
    op = await user.call("n1", {"type": "withdraw", "account": "cash", "amount": 80})
    context = "100 moved from savings to cash between the two reads, so a refusal rests on reads that don't fit together."
    expect("serializable", op, {"type": "withdraw_ok"}, context)


@scenario("Five clients append to one list, and five to their own", checks=["serializable", "no-false-conflicts", "retries"], seeds=1)
async def contention():
    _, user = await start_store()
    # A transaction fails only because another one has succeeded, so the last one needs at most five attempts.
    keys = ["queue"] * ATTEMPTS + [f"own{i}" for i in range(5)]
    ops = await gather(*[client().call("n1", txn(["append", key, i]), timeout=3000) for i, key in enumerate(keys)])
    for op in ops:
        expect("retries", op, {"type": "txn_ok"}, "At most four other transactions wrote this key.")
    for key, op in list(zip(keys, ops))[ATTEMPTS:]:
        reason = f"{describe(op)} shared no key with others, but {attempts(key)} commits had {key} in their reads (expected: 1)."
        check("no-false-conflicts", attempts(key) <= 1, reason, op)
    found = state("n1").get("store", {}).get("queue") or []
    expected = [i for i in range(ATTEMPTS) if ops[i].ok]
    reason = f"The appends of {expected} to the key queue succeeded, but n1 has {found} at {now():,.0f} ms."
    check("serializable", sorted(found) == expected, reason, ops[:ATTEMPTS])


@scenario("A key changes all the time", checks=["retries"], seeds=1)
async def starvation():
    _, user = await start_store()
    pending, done = start(client().call("n1", txn(["append", "hot", 0]), timeout=3000)), []

    async def disturb():
        while not done and now() < 600:
            user.send("n1", commit({}, {"hot": [1]}))
            await sleep(4)

    start(disturb())
    op = await pending
    done.append(op)
    count = attempts("hot")
    if count >= ATTEMPTS or not op.ok:
        # A program that waits between its attempts can outlast the other client.
        if not (op.ok and op.done_at > 600):
            expect("retries", op, error(30), "Another client wrote the key every 4 ms, for up to 600 ms.")
        check("retries", count == ATTEMPTS, f"{describe(op)} put {count} commits that read the key into the log (expected: {ATTEMPTS}).", op)
    check("retries", True)


@scenario("A commit is refused, and another one times out", checks=["retries"], seeds=1)
async def other_errors():
    raft, user = Raft(3), client()
    op = await user.call("n1", txn(["append", "orders", 1]))
    expect("retries", op, error(11), "There is no leader yet.")
    if op.code == 11:
        # Without a leader, an attempt takes only the 5 ms of its read. Five attempts take 25 ms.
        reason = f"There is no leader yet. {describe(op)} got error 11 (temporarily unavailable) after {op.took():,.0f} ms, "
        reason += "although one attempt takes 5 ms. Expected: another attempt only after error 30 (transaction conflict)."
        check("retries", op.took() < 20, reason, op)
    await raft.elect("n1")
    kill("n2", "n3")
    pending = start(user.call("n1", txn(["append", "orders", 2]), timeout=1500))
    await sleep(1050)
    await heal(2 * HEARTBEAT_MS)
    expect("retries", await pending, error(13), "The first commit timed out, because both followers were down.")
    context = "One append timed out, and was committed later."
    expect("retries", await user.call("n1", txn(get("orders"))), txn_ok(get("orders", [2])), context)


@scenario("Maelstrom's txn-list-append workload, with a partition", checks=["serializable"], seeds=1)
async def list_append():
    await judge_list_append("serializable")


@scenario("A read set has more than 100 keys", checks=["serializable", "no-false-conflicts"], seeds=1)
async def many_keys():
    _, user = await start_store()
    keys = names(large())
    await user.call("n1", commit({}, dict.fromkeys(keys, 1)))
    reads = dict.fromkeys(keys, last_index("n1"))
    op = await user.call("n1", commit(reads, {keys[-1]: 2}))
    reason = f"A commit with the current versions of {len(keys)} keys got {text(op.body)} (expected: commit_ok)."
    if check("no-false-conflicts", op.ok, reason, op):
        await user.call("n1", commit(reads, {keys[0]: 9}))
        context = f"A commit of the value 9 had read {len(keys)} keys, and the last of them had changed."
        expect_store("serializable", {**dict.fromkeys(keys, 1), keys[-1]: 2}, context)


@scenario("Conflicts keep returning, also in a transaction of over a second", checks=["serializable", "retries"], seeds=1)
async def many_conflicts():
    _, user = await start_store()
    for number, keys in enumerate([["tea", "milk", "rice"]] * 6 + [names(large(205))]):
        value = [[number], None, 0][number % 3]
        pending = start(user.call("n1", txn(*[get(key) for key in keys]), timeout=5000))
        # A read takes 5 ms. This commit enters the log just before the transaction's, and is applied after its last read.
        await sleep(5 * len(keys) - 3)
        await user.call("n1", commit({}, {keys[-1]: value}))
        op = await pending
        story = f"Transaction {number + 1} read {len(keys)} keys. Before its commit, another one wrote {value} to the last key."
        if not check("retries", op.ok, f"{story} It got {text(op.body)} (expected: a second attempt succeeds).", op):
            return
        found = op.body["txn"][-1][2]
        check("serializable", found == value, f"{story} It returned {found} for that key (expected: {value}).", op)


model_hunt(lambda: random.choice([ValidationModel, AttemptModel])())
adversary_hunt(TransactionCluster)
