"""Clients send requests by plan. A reference bucket follows the balancer's decisions and judges each of them."""
from lib.balancers import configure, is_served, outcome, request, start_balancers
from lib.evidence import group, happened
from lib.inputs import large, names
from sim import check, fault, gather, heal, now, random, scenario, sleep, start, uniform, view

# The reference counts time instead of tokens, so that it needs no fractions.
TOKEN_MS = 100
FULL_MS = 5 * TOKEN_MS
RULES = ["never-above", "full-rate", "right-wait"]


async def send_at(node, plan):
    """Sends a request at each time of the plan, `{key: times}`, and returns them in the order of their arrival."""

    async def send(key, at):
        await sleep(max(0, at - now()))
        return await request(node, api_key=key)

    ops = await gather(*[send(key, at) for key, times in plan.items() for at in times])
    return sorted(ops, key=lambda op: op.events[0])


def judge(ops):
    for key, own in group(ops, lambda op: op.request["api_key"]).items():
        credit_ms, updated_at, full_at = FULL_MS, 0, 0
        for index, op in enumerate(own):
            credit_ms, updated_at = min(FULL_MS, credit_ms + int(op.sent_at) - updated_at), int(op.sent_at)
            full_at = op.sent_at if credit_ms == FULL_MS else full_at
            judge_request(key, own[max(0, index - 5) : index + 1], credit_ms, full_at == op.sent_at)
            if op.code != 429:
                credit_ms = max(0, credit_ms - TOKEN_MS)


def judge_request(key, history, credit_ms, whole_tokens):
    op = history[-1]
    context = f"At {op.sent_at:,.0f} ms, the bucket of {key} at {op.node} "
    context += f"should hold {credit_ms / TOKEN_MS:.2f} tokens. "
    if op.code != 429:
        reason = f"{outcome(op)} It should get error 429 (too many requests)."
        check("never-above", credit_ms >= TOKEN_MS, context + reason, history)
        check("full-rate", op.ok or credit_ms < TOKEN_MS, context + f"{outcome(op)} It should succeed.", history)
        return
    # A sum of fractions can come out just below one token, or a wait just above a whole number.
    may_refuse = credit_ms < TOKEN_MS or (credit_ms == TOKEN_MS and not whole_tokens)
    reason = f"But request {op.request['id']} got error 429 (too many requests). It should succeed."
    if check("full-rate", may_refuse, context + reason, history):
        told, wait_ms = op.body.get("retry_after_ms"), TOKEN_MS - credit_ms
        right = isinstance(told, (int, float)) and wait_ms - 0.001 <= told <= wait_ms + 1
        reason = f"Request {op.request['id']} was told to wait {told} ms (expected: {wait_ms:.0f} ms)."
        check("right-wait", right, context + reason, history)


async def setup(count, work_ms, latency=None):
    await configure(start_balancers(count, ["s1"], work_ms, latency), ["s1"], "round-robin")


@scenario("A crawler sends 100 requests per second", checks=["separate-clients"] + RULES, seeds=1)
async def crawler():
    await setup(1, 20)
    ops = await send_at("n1", {"crawler": range(0, 300, 10), "shop": [95, 195, 295]})
    for op in ops:
        if op.request["api_key"] == "shop":
            # The server has finished the crawler's burst at 101 ms. After that, a request waits for at most one other.
            result = outcome(op).replace("unknown code", "too many requests")
            reason = f"{result} It had the key shop, which was within its limit, so it should succeed within 60 ms."
            check("separate-clients", is_served(op) and op.took() <= 60, reason, op)
    judge(ops)
    happened(operations=33)


@scenario("Clients send bursts just before and after a cleanup", checks=RULES + ["forgets-idle-keys"], seeds=1)
async def cleanup():
    await setup(1, 2)
    plan = {
        "silent": [10] + [900] * 7,
        "boundary": [980] * 5 + [1020] * 2 + [1130] * 2,
        "nearly-full": [520] * 5 + [1005] * 5,
        "returning": [100, 1100] + [2010] * 6,
        "once": [200],
        "empty": [450] * 6,
    }
    load, idle = start(send_at("n1", plan)), []
    for cleanup_at in [1000, 2000]:
        await sleep(cleanup_at + 2 - now())
        kept = (view("n1") or {}).get("keys", [])
        for key, times in plan.items():
            last = max(at for at in times if at < cleanup_at)
            reason = f"The key {key} had sent its last request at {last:,} ms, so its bucket was full. "
            reason += f"After the cleanup at {cleanup_at:,} ms, n1 still had it in `buckets` (expected: deleted)."
            idle.append((key in kept and cleanup_at - last >= FULL_MS, reason, last))
    ops = await load
    judge(ops)
    for is_wrong, reason, last in idle:
        check("forgets-idle-keys", not is_wrong, reason, [op for op in ops if op.sent_at == last])
    happened(operations=40)


@scenario("Requests come at random times, and the server is paused for a while", checks=RULES)
async def random_times():
    await setup(2, 2, uniform(1, 3))
    fast, medium, slow = [random.sample(range(1200), count) for count in [24, 18, 4]]
    load = start(gather(send_at("n1", {"fast": fast}), send_at("n2", {"medium": medium, "slow": slow})))
    await sleep(random.randint(100, 600))
    fault.pause("s1")
    await sleep(200)
    await heal(0)
    for ops in await load:
        judge(ops)
    happened(operations=46, pauses=1)


@scenario("Many keys appear between two bursts, and some are similar", checks=RULES + ["forgets-idle-keys"], seeds=1)
async def many_keys():
    await setup(1, 1)
    keys = names(large(), "customer-key-")
    plan = {key: [10 + index] for index, key in enumerate(keys)}
    plan[keys[0]] = [5] * 5 + [random.randint(210, 290)] * 5
    judge(await send_at("n1", plan))
    await sleep(max(0, 1002 - now()))
    kept = (view("n1") or {}).get("keys", [])
    reason = f"All {len(keys)} buckets were full at 1,000 ms, but the cleanup at n1 kept {len(kept)} (expected: none)."
    check("forgets-idle-keys", not kept, reason)
    similar = ["", "shop", "Shop", "k" * 70 + "1", "k" * 70 + "2"]
    plan = {key: [1100] * 6 for key in similar}
    # A time of 16 bits wraps around between these requests.
    plan[keys[0]] = [65_500] * 6 + [65_599, 65_601] + [66_001] * 5
    judge(await send_at("n1", plan))
    happened(operations=130)
