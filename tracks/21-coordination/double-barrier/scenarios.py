"""Four nodes compute in rounds. They report their states to `monitor`, which judges each change."""
from lib.evidence import happened
from lib.faults import pause
from lib.moments import latest_event
from lib.staged import check_stage
from lib.znodes import lose_next, start_clients, text, wake_often
from sim import actor, client, constant, fault, gather, heal, net, now, random, scenario, sleep, start, trace, uniform
from sim import view, wait_for

CHECKS = ["start-together", "finish-together", "barrier-opens"]


class Group:
    def __init__(self, latency=None):
        self.nodes, self.admin = start_clients(4, latency)
        self.user, self.rounds, self.barrier, self.situation, self.states = client(), 0, "", "", {}
        actor("monitor", lambda msg: self.on_report(msg["src"], msg["body"]["type"]))
        for name in self.nodes:
            net.link(name, "monitor", constant(0), ordered=True)

    def on_report(self, name, state):
        if self.states.get(name) == "crashed":
            return
        self.states[name] = state
        witness = trace.messages(src=name, dest="monitor")[-1:]
        if state == "computing":
            absent = [other for other in self.nodes if other not in self.states]
            reason = f"{name} started to compute at {now():,.0f} ms, before {', '.join(absent)} had entered {self.barrier}."
            check_stage("start-together", not absent, f"{self.situation} {reason} Expected: it waits.".strip(), witness)
        if state == "idle":
            busy = [other for other in self.nodes if self.states.get(other) in ("entering", "computing")]
            reason = f"{name} left {self.barrier} at {now():,.0f} ms, before {', '.join(busy)} had finished."
            check_stage("finish-together", not busy, f"{self.situation} {reason} Expected: it waits.".strip(), witness)

    async def begin(self, situation=""):
        self.rounds += 1
        self.barrier, self.situation, self.states = f"/round-{self.rounds}", situation, {}
        await self.admin.call("create", self.barrier)

    def arrive(self, name, work_ms):
        self.user.send(name, {"type": "compute", "barrier": self.barrier, "work_ms": work_ms})

    async def run(self, plan):
        """`plan` has the time of arrival and the length of the work for n1, n2 and so on."""

        async def arrive_later(name, delay, work_ms):
            await sleep(delay)
            self.arrive(name, work_ms)

        await gather(*[arrive_later(name, *times) for name, times in zip(self.nodes, plan)])

    async def expect_done(self, within):
        deadline = now() + within
        while True:
            stuck = [name for name in self.nodes if self.states.get(name) not in ("idle", "crashed")]
            if not stuck or now() >= deadline:
                break
            await sleep(20)
        children = [path.split("/")[-1] for path in view("zk")["znodes"] if path.startswith(self.barrier + "/")]
        waiting = ", ".join([f"{name} was still {self.states.get(name)}" for name in stuck])
        reason = f"{self.situation} At {now():,.0f} ms, {waiting}. The children of {self.barrier} were: "
        reason += f"{', '.join(children) or 'none'}. Expected: all nodes have left."
        check_stage("barrier-opens", not stuck, reason.strip(), [latest_event(), *trace.messages(dest="monitor")[-1:]])

    def crash(self, name):
        fault.kill(name)
        self.states[name] = "crashed"


async def expect_quiet(ms, context):
    since = now()
    await sleep(ms)
    sent = [m for m in trace.messages(dest="zk") if m["sent_at"] > since and m["body"]["type"] != "ping"]
    if sent:
        reason = f"{context} {sent[0]['src']} sent {text(sent[0]['body'])} at {sent[0]['sent_at']:,.0f} ms."
        check_stage("no-herd-effect", False, reason + " Expected: a waiting node only pings until an event arrives.", sent[0])


async def expect_no_events(ms, context):
    since = now()
    await sleep(ms)
    events = [event for event in trace.messages(src="zk", type="event") if event["sent_at"] > since]
    reason = f"{context} By {now():,.0f} ms, zk had sent events to {', '.join([event['dest'] for event in events])}, "
    check_stage("no-herd-effect", not events, reason + "although no node could pass yet. Expected: no event.", events[:4])


@scenario("The nodes arrive one by one", checks=CHECKS, seeds=1)
async def one_by_one():
    group = Group()
    for plan in [[(0, 50), (100, 200), (200, 350), (300, 500)], [(300, 500), (200, 350), (100, 200), (0, 50)]]:
        await group.begin()
        await group.run(plan)
        # Entering takes 5 round trips of 20 ms, and leaving at most 8.
        await group.expect_done(500 + 300)
    happened(operations=2)


@scenario("Three nodes wait for the fourth", checks=CHECKS + ["no-herd-effect"], seeds=1)
async def waiting():
    group = Group()
    await group.begin()
    start(group.run([(0, 20), (100, 150), (200, 300)]))
    await expect_no_events(320, "n1, n2 and n3 entered, and n4 didn't.")
    await expect_quiet(200, "Three nodes were waiting for n4 to enter.")
    group.arrive("n4", 900)
    await sleep(200)
    await expect_no_events(400, "n2 and n3 finished after n1, while n4 was still computing.")
    await expect_quiet(200, "Three nodes were waiting for n4 to finish.")
    await group.expect_done(500)
    await group.begin()
    await group.run([(0, 250), (0, 10), (0, 10), (0, 600)])
    await sleep(250)
    await expect_no_events(250, "n1 finished after n2 and n3, while n4 was still computing.")
    await group.expect_done(500)
    happened(operations=2)


@scenario("A slow node looks after a fast one has left", checks=CHECKS, seeds=1)
async def slow_node():
    group = Group()
    await group.begin("n3 was paused after its create. Meanwhile n4 entered, and n2 finished.")
    await group.run([(0, 400), (0, 10), (100, 10)])
    await wait_for(delivered="create", src="n3", timeout=100)
    group.arrive("n4", 400)
    await pause("n3", 300)
    await group.expect_done(600)
    await group.begin()
    await group.run([(0, 10), (0, 10), (0, 10), (100, 900)])
    await wait_for(sent="computing", src="n4", timeout=300)
    owner = view("zk")["ephemerals"].get(f"{group.barrier}/ready")
    reason = f"At {now():,.0f} ms, ready was an ephemeral znode of session {owner}. Expected: a persistent znode, so that it outlives "
    check_stage("barrier-opens", owner is None, reason + "its creator.", trace.messages(src="n4", type="create")[-1:])
    group.situation = "n4 crashed while it was computing."
    group.crash("n4")
    # The session ends within 1,110 ms.
    await group.expect_done(1110 + 300)
    happened(pauses=1, kills=1)


@scenario("The lowest member crashes while it waits", checks=CHECKS, seeds=1)
async def lowest_crashes():
    group = Group()
    await group.begin("n1 crashed while it was waiting to leave.")
    await group.run([(0, 10), (0, 100), (0, 1700), (0, 100)])
    await sleep(300)
    group.crash("n1")
    await group.expect_done(1400 + 400)
    happened(kills=1)


@scenario("Messages are lost", checks=CHECKS, seeds=1)
async def lost_messages():
    group = Group()
    for type in ["create", "create_ok", "delete", "ping"]:
        await group.begin(f"One {type} was lost between n2 and zk.")
        start(lose_next(type, *(("zk", "n2") if type.endswith("_ok") else ("n2", "zk"))))
        await group.run([(0, 10), (0, 10), (0, 10), (500, 100)])
        await group.expect_done(100 + 200 + 300)
    await group.begin("The request of n4 to create ready was lost.")
    await group.run([(0, 10), (0, 10), (0, 10), (100, 10)])
    await wait_for(delivered="create", src="n4", timeout=100)
    await lose_next("create", "n4", "zk")
    await group.expect_done(200 + 300)
    await group.begin("The znode of n4 disappeared right after n1 had listed the members.")
    await group.run([(0, 200), (0, 10), (0, 10), (0, 900)])
    await wait_for(sent="leaving", src="n1", timeout=400)
    await wait_for(sent="get_children_ok", dest="n1", timeout=100)
    group.crash("n4")
    await group.admin.call("delete", f"{group.barrier}/n4")
    await group.expect_done(300)
    happened(faults=1)


@scenario("Rounds with random timing and pauses", checks=CHECKS)
async def random_rounds():
    group = Group(uniform(1, 10))
    for _ in range(5):
        await group.begin()
        await group.run([(random.choice([0, 5, 60]), random.choice([0, 5, 60])) for _ in group.nodes])
        await sleep(random.randint(0, 80))
        await pause(random.choice(group.nodes), 100)
        await group.expect_done(600)
    await heal(0)
    happened(pauses=5)


@scenario("A node waits long and is woken in vain, and later the lowest member vanishes", checks=CHECKS, seeds=1)
async def long_waits():
    group = Group(constant(5))
    await group.begin("n1 was woken many times while it waited for the others.")
    group.arrive("n1", 10)
    await wake_often(group.admin, "n1")
    await sleep(26_000)
    for name in ["n2", "n3"]:
        group.arrive(name, random.randint(5, 50))
    group.arrive("n4", 5600)
    await wake_often(group.admin, "n1")
    await group.expect_done(2000)
    await group.begin("The znode of n1 disappeared right after n2 had listed the members.")
    await group.run([(0, 10), (0, 200), (0, 10), (0, 600)])
    await wait_for(sent="leaving", src="n2", timeout=400)
    await wait_for(sent="get_children_ok", dest="n2", timeout=100)
    group.crash("n1")
    await group.admin.call("delete", f"{group.barrier}/n1")
    await group.expect_done(800)
    happened(operations=1)
