"""Sessions outlive their instances, and instances outlive their sessions."""
from lib.evidence import happened
from lib.faults import crash, cut_for
from lib.inputs import large
from lib.moments import latest_event
from lib.staged import check_stage
from lib.znodes import lose_next, start_clients, wake_often
from sim import actor, actor_reply, fault, gather, heal, join, net, now, random, scenario, sleep, start, trace, uniform
from sim import view, wait_for

GATEWAY = ["live-instances-used", "dead-instances-dropped"]
# A session ends within 10 + 1,000 + 100 ms. The event and the next request take 30 ms.
EXPIRY_MS = 1200
# The next health check begins within 200 ms, and fails after 100 ms.
CHECK_MS = 320


async def start_registry(count, latency=None, gateway=True):
    nodes, admin = start_clients(count, latency)
    if gateway:
        net.link(join("gateway"), "zk", ordered=True)
        net.link("zk", "gateway", ordered=True)
    await admin.call("create", "/payments")
    return nodes, admin


def expect_registered(name, context):
    path, session = f"/payments/{name}", (view(name) or {}).get("session")
    owner = view("zk")["ephemerals"].get(path)
    found = f"belonged to session {owner}" if owner else "wasn't ephemeral" if path in view("zk")["znodes"] else "didn't exist"
    reason = f"{context} At {now():,.0f} ms, {path} {found}. Expected: an ephemeral znode of {name}'s session {session}."
    witness = [latest_event(), *trace.messages(src=name, type="create")[-1:]]
    check_stage("stays-registered", owner is not None and owner == session, reason, witness)


def expect_instances(names, context):
    used = (view("gateway") or {}).get("instances") or []
    reason = f"{context} At {now():,.0f} ms, the gateway used {', '.join(used) or 'no instance'}. Expected: {', '.join(names)}."
    witness = [latest_event(), *trace.messages(dest="gateway", type="get_children_ok")[-1:]]
    check_stage("live-instances-used", all([name in used for name in names]), reason, witness)
    check_stage("dead-instances-dropped", all([name in names for name in used]), reason, witness)


@scenario("An instance restarts before its old session expires", checks=["stays-registered", "no-polling"], seeds=1)
async def quick_restart():
    await start_registry(1)
    await sleep(100)
    expect_registered("n1", "n1 had started.")
    await crash("n1", 100)
    since = now()
    await sleep(EXPIRY_MS)
    expect_registered("n1", "n1 had restarted while its old znode still existed. Then the old session had expired.")
    sent = [m for m in trace.messages(src="n1", dest="zk") if 200 < m["sent_at"] - since < 700 and m["body"]["type"] != "ping"]
    reason = f"n1 sent {len(sent)} requests besides pings from {since + 200:,.0f} to {since + 700:,.0f} ms, while its old znode "
    if sent:
        reason += f"existed, the first at {sent[0]['sent_at']:,.0f} ms. Expected: none, because it waits for an event."
    check_stage("no-polling", not sent, reason, sent[:1])
    happened(kills=1)


@scenario("Messages are lost while an instance registers", checks=["stays-registered"], seeds=1)
async def registration_races():
    _, admin = await start_registry(1, gateway=False)
    await lose_next("create_ok", "zk", "n1")
    await sleep(400)
    expect_registered("n1", "The response to n1's first create was lost.")
    # Only an instance that has returned from `register` sends a ping in response to an event.
    await wait_for(delivered="ping_ok", dest="n1", timeout=300)
    admin.client.send("n1", {"type": "event"})
    pinged = await wait_for(sent="ping", src="n1", timeout=5)
    reason = f"The response to n1's first create was lost. At {now():,.0f} ms, `register` was still waiting for n1's own znode "
    check_stage("stays-registered", pinged, reason + "to go. Expected: it returns.", trace.messages(src="n1", type="create"))
    await crash("n1", 50)
    await sleep(100)
    await lose_next("ping", "n1", "zk")
    await sleep(EXPIRY_MS)
    expect_registered("n1", "n1 had restarted, and a lost ping had ended its wait while the old znode still existed.")
    await crash("n1", 50)
    refused = await wait_for(sent="error", dest="n1", timeout=200)
    moment = " right after error -110 (NodeExists)" if refused else ""
    await admin.call("delete", "/payments/n1")
    await sleep(150)
    expect_registered("n1", f"n1 had restarted, and its old znode had disappeared{moment}.")
    for type in ["create", "get_data"]:
        await crash("n1", 50)
        start(lose_next(type, "n1", "zk"))
        await sleep(EXPIRY_MS)
        expect_registered("n1", f"n1 had restarted, and its first {type} was lost, so it had to be sent again.")
    happened(kills=4)


@scenario("All instances lose their link to zk", checks=GATEWAY + ["stays-registered"])
async def registry_outage():
    nodes, _ = await start_registry(3, uniform(5, 10))
    await sleep(150)
    expect_instances(nodes, "All instances had started.")
    for name in nodes:
        net.cut(name, "zk")
    await sleep(EXPIRY_MS + CHECK_MS)
    expect_instances(nodes, "All instances were healthy, but their sessions had expired.")
    dead = random.choice(nodes)
    fault.kill(dead)
    await sleep(CHECK_MS)
    expect_instances([name for name in nodes if name != dead], f"{dead} had crashed while it was unlisted.")
    await heal(500)
    for name in nodes:
        expect_registered(name, "All instances could reach zk again.")
    expect_instances(nodes, "All instances had registered again.")
    start(cut_for(EXPIRY_MS, net.cut("gateway", "zk")))
    fault.kill(dead)
    await sleep(EXPIRY_MS + 300 + CHECK_MS)
    expect_instances([name for name in nodes if name != dead], f"{dead} had crashed while the gateway was cut off from zk.")
    happened(cuts=4, kills=2)


@scenario("An instance is listed again during its health check", checks=GATEWAY, seeds=1)
async def listed_again():
    _, admin = await start_registry(1)
    actor("slow", lambda msg: None)
    await admin.call("create", "/payments/slow")
    await sleep(100 + CHECK_MS)
    expect_instances(["n1", "slow"], "Two instances were listed.")
    await admin.call("delete", "/payments/slow")
    await wait_for(sent="health", dest="slow", timeout=CHECK_MS)
    await admin.call("create", "/payments/slow")
    await sleep(150)
    expect_instances(["n1", "slow"], "The instance slow was listed again while its health check was waiting for a response.")
    await admin.call("delete", "/payments/slow")
    await sleep(40 + CHECK_MS)
    expect_instances(["n1"], "The instance slow was unlisted and silent.")
    start(lose_next("get_children", "gateway", "zk"))
    await admin.call("create", "/payments/slow")
    # The event and a ping take 30 ms, `retry` waits for 200 ms, and its second attempt takes 20 ms.
    await sleep(300)
    expect_instances(["n1", "slow"], "The instance slow was listed again. One get_children was lost, so it had to be sent again.")
    happened(operations=6, faults=1)


@scenario("An old znode stays for long, and the list is large", checks=["stays-registered", "live-instances-used"], seeds=1)
async def long_wait():
    _, admin = await start_registry(1)
    await admin.call("create", "/payments/n1", data=random.randint(100, 999))
    context = await wake_often(admin, "n1")
    await admin.call("delete", "/payments/n1")
    others = [f"host-{number}" for number in range(large(103))]
    await gather(*[admin.call("create", f"/payments/{name}") for name in others])
    await sleep(3000)
    expect_registered("n1", f"{context} Then the old znode had disappeared.")
    missing = {"n1", *others} - set((view("gateway") or {}).get("instances") or [])
    reason = f"The gateway didn't use {len(missing)} of {len(others) + 1} listed instances. Expected: it uses all."
    check_stage("live-instances-used", not missing, reason, None)
    happened(operations=100)


@scenario("Two instances replace each other, and one stays unlisted for long", checks=GATEWAY, seeds=1)
async def replacements():
    _, admin = await start_registry(1)
    for name in ["host-1", "host-10"]:
        actor(name, lambda msg: actor_reply(msg, {"type": "health_ok"}))
    await admin.call("create", "/payments/host-1")
    await sleep(150)
    for number, healthy_ms in enumerate([0, 0, 300, 11_000]):
        old, new = ("host-10", "host-1") if number % 2 else ("host-1", "host-10")
        await gather(admin.call("delete", f"/payments/{old}"), admin.call("create", f"/payments/{new}"))
        await sleep(100 + healthy_ms)
        context = f"{new} had replaced {old} in the list."
        expect_instances([old, new, "n1"], f"{context} {old} had passed every health check since.")
        await cut_for(20 + CHECK_MS, net.drop("health", dest=old))
        expect_instances([new, "n1"], f"{context} Then {old} had fallen silent.")
        await sleep(100)
    happened(faults=4)
