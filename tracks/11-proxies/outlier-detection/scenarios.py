"""Backends fail in planned ways. One request per backend shows which of them a gateway uses."""
from lib.evidence import happened
from lib.gateways import chosen_ms, configure, fetch, respond, start_gateways
from lib.staged import check_stage, failed
from sim import figure, gather, heal, net, now, random, scenario, sleep, start, trace, uniform

AVOIDS, TOLERATES, RETURNS = "avoids-failing-backend", "tolerates-errors", "comes-back"
FEW = "it had fewer than five failures in a row"
EJECTION_MIN, EJECTION_MAX, OUTAGE_MS = 250, 2000, 10_000
plan = {"status": 200, "delay": 0}  # how b2 responds; it stays silent if the status is None
reached = []


async def backend(msg):
    reached.append(msg["dest"])
    status, delay = (plan["status"], plan["delay"]) if msg["dest"] == "b2" else (200, 0)
    if delay:
        await sleep(delay)
    if status is not None:
        respond(msg, status)


def ejection_ms(node):
    return chosen_ms(node, "EJECTION_MS", 1000, (EJECTION_MIN, EJECTION_MAX), RETURNS)


async def setup():
    await configure(start_gateways(1, ["b1", "b2"], backend), backends=["b1", "b2"], eject_outliers=True)


async def sample(node, count):
    """Sends `count` requests, waits 20 ms, and returns the backends that they reached."""
    reached.clear()
    for _ in range(count):
        start(fetch(node))
    await sleep(20)
    return set(reached)


def judge(name, ok, node, reason):
    witness = None if ok else trace.messages(src=node, type="request")[-2:]
    check_stage(name, ok, f"At {now() - 20:,.0f} ms, {node} {reason}.", witness)


async def in_use(name, statuses, reason, delay=0):
    for status in statuses:
        plan.update({"status": status, "delay": delay})
        judge(name, "b2" in await sample("n1", 2), "n1", f"skipped b2, although {reason}")


async def ejected(since, count, then):
    """Tests the start and the end of the count-th ejection. Afterwards b2 responds with the status `then`."""
    duration = count * ejection_ms("n1")
    period = f"from {since:,.0f} to {since + duration:,.0f} ms. That is ejection {count} since its last success, "
    period += f"so it lasts {count} × EJECTION_MS"
    for at in [since + 10, since + duration - 20]:
        await sleep(max(0, at - now()))
        used = await sample("n1", 2)
        judge(AVOIDS, "b2" not in used, "n1", f"sent a request to b2, whose failures should eject it {period}")
        judge(TOLERATES, "b1" in used, "n1", "skipped b1, which never failed")
    await sleep(20)
    await in_use(RETURNS, [then], f"its ejection should last only {period}")


def plot_costs():
    # The fifth request leaves at 80 ms. The k-th ejection and its test put k * EJECTION_MS + 30 ms between two
    # requests. So this is the lowest EJECTION_MS with which n ejections outlast the outage:
    lowest = {n: max(EJECTION_MIN, (OUTAGE_MS - 80 - 30 * n) / (n * (n + 1) / 2)) for n in range(1, 10)}
    possible = [n for n in lowest if lowest[n] <= EJECTION_MAX]
    times = [message["sent_at"] for message in trace.messages(dest="b2")]
    longest = max(later - earlier for earlier, later in zip(times, times[1:]))
    # Five requests fail at first, and one more after each ejection but the last.
    figure("failed requests", len(times) - 1, optimum=5 + min(possible) - 1)
    figure("longest pause in using b2", round(longest), "ms", optimum=int(min(n * lowest[n] for n in possible)) + 30)


@scenario("b2 fails every request for ten seconds", checks=[AVOIDS, TOLERATES, RETURNS], seeds=1)
async def failing_backend():
    await setup()
    await in_use(TOLERATES, [500] * 5, FEW)
    count = 0
    while plan["status"] != 200:
        count += 1
        await ejected(now() - 10, count, 503 if now() + count * ejection_ms("n1") + 10 < OUTAGE_MS else 200)
    if not failed:
        plot_costs()
    happened(operations=20)


@scenario("b2 hangs, recovers, and fails again", checks=[AVOIDS, TOLERATES, RETURNS], seeds=1)
async def late_results():
    await setup()
    await in_use(TOLERATES, [None] * 7, FEW)
    await in_use(TOLERATES, [200], FEW, delay=480)
    # The fifth request left at 80 ms and times out at 580 ms. Two more timeouts and the success follow.
    await ejected(580, 1, 500)
    await ejected(now() - 10, 2, 404)
    await in_use(TOLERATES, [500] * 5, f"{FEW} since its status 404, which is a success")
    await ejected(now() - 10, 1, 200)
    happened(operations=30)


@scenario("b2 rejects bad requests, and fails now and then", checks=["ignores-client-errors", TOLERATES], seeds=1)
async def harmless_errors():
    await setup()
    await in_use("ignores-client-errors", [400, 404, 401, 429, 400, 200], "it had only rejected bad requests")
    await in_use(TOLERATES, [500, 503, 500, 500, 499], FEW)
    await in_use(TOLERATES, [500, 200], f"{FEW} since its status 499, which is a success")
    happened(operations=20)


@scenario("Two gateways lose all responses for a moment", checks=["keeps-half", AVOIDS, RETURNS])
async def network_outage():
    names = ["b1", "b2", "b3", "b4"]
    nodes = start_gateways(2, names, backend, uniform(2, 8))
    for node, count in zip(nodes, random.sample([3, 4], 2)):
        await configure([node], backends=names[:count], eject_outliers=True)
        for name in names[:count]:
            net.cut_one_way(name, node)
        await gather(*[fetch(node) for _ in range(6 * count)])
        await heal(10)
        used = len(await sample(node, count))
        reason = f"used {used} of its {count} backends after an outage (expected: 2)"
        judge("keeps-half", used >= 2, node, reason)
        judge(AVOIDS, used <= 2, node, reason)
        await sleep(ejection_ms(node))
        used = len(await sample(node, count))
        judge(RETURNS, used == count, node, f"used {used} of its {count} backends, but all ejections should be over")
    happened(faults=1)


@scenario("b2 fails once a minute, and is then ejected over 30 times", checks=[AVOIDS, TOLERATES, RETURNS], seeds=1)
async def many_ejections():
    await setup()
    for status in [500, 304, 501, 502, 599, 505, 507]:
        await sleep(65_000)
        await in_use(TOLERATES, [status], FEW)
    await ejected(now() - 10, 1, 500)
    duration = ejection_ms("n1")
    for count in range(2, 33):
        await sleep(count * duration + 20)
        await in_use(RETURNS, [500], f"its ejection {count} should have lasted {count} × EJECTION_MS")
    await ejected(now() - 10, 33, 200)
    await in_use(TOLERATES, [500] * 5, f"{FEW} since its last success")
    await ejected(now() - 10, 1, 200)
    happened(operations=100)
