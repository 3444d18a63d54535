"""Nodes follow /config on zk. Clients also set watches on the learner's own server."""
from lib.evidence import happened
from lib.faults import crash, cut_for
from lib.inputs import large, names
from lib.staged import check_stage
from lib.znodes import Caller, describe, lose_next, start_clients, start_server, text
from sim import heal, net, now, random, scenario, sleep, start, trace, uniform, view, wait_for

# A refresh that is under way (3 requests of 40 ms) + the event (20 ms) + one more refresh (120 ms).
SETTLE_MS = 260
NO_READS = ["create_session_ok", "ping_ok", "event"]
SERVER_CHECKS = ["watchers-notified", "one-event-per-watch", "matching-events-only"]


class Config:
    """Changes /config, and compares the nodes' copies with it."""

    def __init__(self, count, latency=None):
        self.nodes, self.admin = start_clients(count, latency)
        self.data, self.last = None, None

    async def change(self, data):
        type = "delete" if data is None else "create" if self.data is None else "set_data"
        self.data, self.last = data, await self.admin.call(type, "/config", **({} if data is None else {"data": data}))

    async def follow(self, data):
        await self.change(data)
        for name in self.nodes:
            self.admin.client.send(name, {"type": "follow"})
        await self.judge()

    async def judge(self, context="", settle_ms=SETTLE_MS):
        await sleep(settle_ms)
        self.compare(context)

    def compare(self, context):
        for name in self.nodes:
            copy = (view(name) or {}).get("config")
            reason = f"At {now():,.0f} ms, {name}'s copy of /config was {copy!r} (expected: {self.data!r}). "
            reason += f"The last change was {describe(self.last)}. {context}".strip()
            if copy != self.data:
                reads = [m["body"] for m in trace.messages(src="zk", dest=name) if m["body"]["type"] not in NO_READS]
                reason += f" Its last reads got: {', then '.join([text(body) for body in reads[-2:]]) or 'nothing'}."
            check_stage("copy-is-current", copy == self.data, reason, self.last)


@scenario("/config is changed, deleted and created again", checks=["copy-is-current"], seeds=1)
async def changes():
    config = Config(2)
    await config.follow("blue")
    for data in ["green", "", None, "red"]:
        await config.change(data)
        await config.judge()
    happened(operations=5)


@scenario("A second change comes in the middle of a refresh", checks=["copy-is-current"], seeds=1)
async def races():
    config = Config(1)
    await config.follow("blue")
    for nth in [1, 2]:
        for first, second in [("green", "red"), ("green", None), ("green", None), ("blue", "red"), (None, "blue")]:
            await wait_for(delivered="ping", timeout=200)  # So no ping counts as a request of the refresh.
            await config.change(first)
            sent = await wait_for(delivered=True, src="n1", dest="zk", nth=nth, timeout=50)
            await config.change(second)
            await config.judge(f"It came right after request {nth} of n1's refresh." if sent else "", 150)
    happened(operations=20)


@scenario("Requests of a refresh are lost", checks=["copy-is-current"], seeds=1)
async def lost_requests():
    config = Config(1)
    await config.follow("blue")
    for type, data in [("exists", None), ("get_data", "green")]:
        start(lose_next(type, "n1", "zk"))
        await config.change(data)
        await sleep(200 + SETTLE_MS)
        lost = [message for message in trace.messages(src="n1", type=type) if message["dropped"]]
        config.compare(f"One {type} from n1 was lost." if lost else "")
    await config.change("red")
    await config.judge()
    happened(faults=1)


@scenario("n1 is the server, and clients set all kinds of watches", checks=SERVER_CHECKS, seeds=1)
async def server():
    admin, watchers = start_server(), [Caller(), Caller(), Caller()]
    first, second, third = watchers

    async def change(type, path, *expected, surplus="matching-events-only", deleted=False):
        """`expected` has a list of events for each watcher."""
        counts = [len(watcher.client.received()) for watcher in watchers]
        op = await admin.call(type, path)
        await sleep(10)
        for watcher, count, wanted in zip(watchers, counts, expected):
            messages = watcher.client.received()[count:]
            got = sorted([f"{m['body'].get('kind')} {m['body'].get('path')}" for m in messages])
            reason = f"After {describe(op)}, {watcher.name} got {' and '.join(got) or 'no event'}. "
            reason += f"Expected: {' and '.join(wanted) or 'no event'}."
            check_stage("watchers-notified", all([event in got for event in wanted]), reason, [op] + messages)
            check_stage("one-event-per-watch", len(set(got)) == len(got), reason, [op] + messages)
            if surplus == "one-event-per-watch":
                reason += f" Its watches had all fired before{', the last ones with NodeDeleted' if deleted else ''}."
            check_stage(surplus, len(got) == len(wanted), reason, [op] + messages)

    async def watch(*reads):
        for watcher, type, path in reads:
            await watcher.call(type, path, watch=True)

    await watch((first, "exists", "/a"), (second, "exists", "/a"), (second, "exists", "/a"), (third, "get_children", "/"))
    await change("create", "/a", ["NodeCreated /a"], ["NodeCreated /a"], ["NodeChildrenChanged /"])
    await change("set_data", "/a", [], [], [], surplus="one-event-per-watch")
    await change("create", "/b", [], [], [], surplus="one-event-per-watch")
    await watch((first, "get_data", "/a"), (second, "get_children", "/a"), (third, "get_children", "/"))
    await change("set_data", "/b", [], [], [])
    await change("set_data", "/a", ["NodeDataChanged /a"], [], [])
    await change("set_data", "/a", [], [], [], surplus="one-event-per-watch")
    await watch((first, "get_data", "/a"), (second, "exists", "/a/x"))
    await change("create", "/a/x", [], ["NodeCreated /a/x", "NodeChildrenChanged /a"], [])
    await watch((second, "get_children", "/a"), (second, "get_children", "/a/x"))
    await change("delete", "/a/x", [], ["NodeDeleted /a/x", "NodeChildrenChanged /a"], [])
    await watch((second, "get_data", "/a"), (second, "get_children", "/a"))
    await change("delete", "/a", ["NodeDeleted /a"], ["NodeDeleted /a"], ["NodeChildrenChanged /"])
    for type, path in [("create", "/a"), ("create", "/a/x")]:
        await change(type, path, [], [], [], surplus="one-event-per-watch", deleted=path == "/a/x")
    # Nobody watches /a/y itself.
    for type in ["create", "delete"]:
        await watch((first, "get_children", "/a"))
        await change(type, "/a/y", ["NodeChildrenChanged /a"], [], [])
    await watch((third, "get_children", "/a/x"))
    await change("delete", "/a/x", [], [], ["NodeDeleted /a/x"])
    happened(operations=20)


@scenario("Bursts of changes, a cut link, and a crash of zk", checks=["copy-is-current"])
async def faults():
    config = Config(3, uniform(1, 20))
    await config.follow("v0")
    for round in range(3):
        for number in range(6):
            await config.change(None if config.data and random.randint(1, 3) == 1 else f"v{round}.{number}")
            await sleep(random.randint(0, 20))
        if round == 0:
            cut = net.cut("n1", "zk")
            await config.change("during the cut")
            await cut_for(450, cut)
        elif round == 1:
            await crash("zk", 450)
            await config.change("after the crash")
        await heal(0)
        # A lost ping and a lost read each time out after 200 ms.
        await config.judge(settle_ms=400 + SETTLE_MS)
    happened(kills=1, cuts=1)


@scenario("Many clients watch one path, and one client watches many", checks=["watchers-notified"], seeds=1)
async def many_watches():
    admin, paths = start_server(), names(large(103), "/app-")
    watchers = [Caller() for _ in range(20)]
    for watcher in watchers:
        await watcher.call("get_children", "/", watch=True)
    for path in paths:
        await admin.call("exists", path, watch=True)
    await sleep(65_000)
    for path in [paths[0], paths[-1]]:
        await admin.call("create", path)
    await sleep(10)
    sent = [(message["dest"], message["body"]["path"]) for message in trace.messages(type="event")]
    count = len(trace.messages(type="get_children_ok") + trace.messages(type="exists_ok"))
    context = f"Clients had set {count} watch(es) a minute earlier."
    for name, path in [(admin.name, paths[0]), (admin.name, paths[-1]), *[(watcher.name, "/") for watcher in watchers]]:
        reason = f"{context} Then {path} changed, but {name} got no event for it."
        check_stage("watchers-notified", (name, path) in sent, reason, None)
    happened(operations=100)


@scenario("/config is replaced at the same version, and reads are lost for long", checks=["copy-is-current"], seeds=1)
async def replaced():
    config = Config(1)
    await config.follow("blue")
    for data in [0, [], "blue", "blue", False]:
        await config.change(None)
        await config.change(data)
        await config.judge("The znode was deleted just before, so its version was 0 again.")
    for type in ["exists", "get_data"]:
        cut = net.drop(type)
        await config.change(f"after {type}")
        await cut_for(5500, cut)
        await config.judge(f"Every {type} was lost for 5.5 s.", 200 + SETTLE_MS)
    happened(faults=2)
