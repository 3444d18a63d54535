"""Nodes with arbitrary names start together and compete for eight worker IDs."""
from lib.evidence import happened
from lib.faults import cut_for
from lib.identifiers import IdClient, parts
from lib.inputs import large
from sim import actor, actor_send, check, cluster, figure, gather, heal, join, net, random, scenario, service, sleep
from sim import trace, uniform, wait_for

CHECKS = ["unique", "all-start", "claimed"]
WORKER_IDS = 8
# One timeout, and 8 keys with up to 3 requests of 20 ms each, take 580 ms. The rest is room for pauses before retries.
START_MS = 2000


def set_up(count):
    ids = IdClient()
    service("lin-kv")
    nodes = cluster(nodes=1, latency=uniform(2, 10))
    return ids, nodes + [join(f"n{number}") for number in random.sample(range(1000, 10_000), count - 1)]


async def judge(ids, nodes):
    keys = [await ids.caller.call("lin-kv", {"type": "read", "key": f"worker/{n}"}) for n in range(WORKER_IDS)]
    owners = [op.body.get("value") for op in keys]
    for node in nodes:
        owned = [worker for worker, owner in enumerate(owners) if owner == node]
        reason = f"{node} owns the worker IDs {owned} (expected: one), so another node may find none."
        check("all-start", len(owned) <= 1, reason, [keys[worker] for worker in owned])

    def expected(node):
        if node in owners:
            return f"{node} owns worker ID {owners.index(node)}, so `claim_worker_id` should have returned it."
        return f"{node} owns no worker ID, although there were enough when it started."

    await gather(*[ids.request(node, "all-start", why=expected(node)) for node in nodes])
    ids.check_unique()
    for op, batch in ids.issued:
        worker = parts(batch[0])[1]
        owner = owners[worker] if worker < WORKER_IDS else None
        reason = f"{op.node} used worker ID {worker} at {op.done_at:,.0f} ms, but {owner or 'no node'} owns it."
        check("claimed", owner == op.node, reason, op)


@scenario("Three nodes start at the same time", checks=CHECKS, seeds=1)
async def three_nodes():
    ids, nodes = set_up(3)
    await sleep(START_MS)
    await judge(ids, nodes)
    happened(operations=3)


@scenario("Eight nodes take all worker IDs, and a ninth comes too late", checks=CHECKS, seeds=1)
async def all_taken():
    ids, nodes = set_up(WORKER_IDS)
    await sleep(START_MS)
    figure("store requests per node", len(trace.messages(dest="lin-kv")) / WORKER_IDS, optimum=1)
    late = join("n999")
    await sleep(START_MS)
    await ids.request(late)
    await judge(ids, nodes)
    happened(operations=9)


@scenario("n1's first claim reaches the store after its timeout", checks=CHECKS, seeds=1)
async def late_claim():
    ids, nodes = set_up(1)
    claims, held = [], []

    def release():
        if held:
            actor_send("n1", "lin-kv", held.pop())

    async def delay_first_claim(msg):
        """The first claim arrives just before the second one, or after 300 ms."""
        if msg["body"].get("type") == "cas":
            claims.append(msg)
            if len(claims) == 1:
                held.append(msg["body"])
                await sleep(300)
                release()
                return
            release()
            await sleep(15)
        actor_send("n1", "lin-kv", msg["body"])

    actor("router", delay_first_claim)
    net.through("n1", "lin-kv", "router", one_way=True)
    await sleep(300 + START_MS)
    await judge(ids, nodes)
    happened(faults=1)


@scenario("One message in three is lost, and n1 can't reach the store at first", checks=CHECKS)
async def lossy():
    ids, nodes = set_up(WORKER_IDS)
    net.isolate("n1")
    net.loss(1, 3, everywhere=True)
    await sleep(1500)
    await heal(START_MS)
    await judge(ids, nodes)
    happened(faults=2)


@scenario("n1's claim succeeds, but responses are lost for half a minute", checks=CHECKS, seeds=1)
async def long_outage():
    ids, nodes = set_up(1)
    # First no `cas` gets a response, and then no `read` does. Each phase has time for over 130 attempts.
    await wait_for(sent="cas", timeout=1000)
    await cut_for(100 * large(150), net.cut_one_way("lin-kv", "n1"))
    await cut_for(100 * large(150), net.drop("read_ok"))
    await heal(START_MS)
    await judge(ids, nodes)
    happened(faults=2)
