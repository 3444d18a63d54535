# The sources of a stream job that is rescaled, and a reference model of where each key group must be.
from math import inf

from lib.moments import latest_event
from lib.requests import ask_all, text
from lib.staged import check_stage, failed
from sim import actor, actor_send, client, cluster, fault, heal, net, now, sleep, trace, uniform

NODES = ["n1", "n2", "n3", "n4"]
SOURCES = ["s1", "s2"]
GROUPS = range(12)
# Two keys of each group, according to the worker's `group_of`.
KEYS = [
    ("rome", "lima"), ("cairo", "accra"), ("bern", "sofia"), ("riga", "pisa"),
    ("delhi", "sydney"), ("miami", "lyon"), ("hanoi", "tunis"), ("tokyo", "perth"),
    ("osaka", "turin"), ("kyiv", "doha"), ("oslo", "paris"), ("baku", "milan"),
]
# A message takes at most 10 ms. The longest chain is a barrier and four moves of one group.
SETTLE_MS = 60


class Job:
    """Starts four workers with plan 0, which uses two of them. The arguments are the parallelisms of later plans."""

    def __init__(self, *later: int) -> None:
        self.plans = [2, *later]
        self.moves = [self.plans_that_move(group) for group in GROUPS]
        self.following = {source: 0 for source in SOURCES}
        self.barriers = {(source, node): 0 for source in SOURCES for node in NODES}
        self.events: list[dict] = []
        self.uncounted: dict[tuple, list[dict]] = {}  # by source and key, oldest first
        self.counts: dict[str, int] = {}
        self.moved: set[tuple] = set()
        self.arrivals: dict[tuple, int] = {}  # by source, worker and plan: the barrier's place in the trace
        self.judged = {"state": 0, "result": 0}
        self.paused: str | None = None
        for name in SOURCES + ["output"]:
            actor(name, lambda msg: None)
        cluster(nodes=4, latency=uniform(1, 10))
        for source, node in self.barriers:
            net.link(source, node, uniform(1, 10), ordered=True)

    def owner(self, group: int, plan: int) -> str:
        return NODES[group * self.plans[plan] // len(GROUPS)]

    def plans_that_move(self, group: int) -> list[int]:
        return [plan for plan in range(1, len(self.plans)) if self.owner(group, plan) != self.owner(group, plan - 1)]

    def send(self, source: str, *groups: int, second_key: bool = False) -> None:
        """Sends one event for each group. Its owner must have been sent the source's last barrier."""
        for group in groups:
            plan, key = self.following[source], KEYS[group][int(second_key)]
            body = {"id": len(self.events) + 1, "key": key, "plan": plan}
            actor_send(source, self.owner(group, plan), {"type": "event", **body})
            name = f"{source}'s event {body['id']} ({key}, group {group}, plan {plan})"
            self.events.append({**body, "source": source, "group": group, "name": name, "status": "sent"})
            self.uncounted.setdefault((source, key), []).append(self.events[-1])

    def barrier(self, source: str, plan: int, nodes: list[str] = NODES) -> None:
        """Sends these workers the barriers that they lack, up to that of `plan`."""
        self.following[source] = max(self.following[source], plan)
        for node in nodes:
            for number in range(self.barriers[source, node] + 1, plan + 1):
                actor_send(source, node, {"type": "barrier", "plan": number, "parallelism": self.plans[number]})
                self.barriers[source, node] = number

    def pause(self, node: str) -> None:
        self.paused = node
        fault.pause(node)

    def resume(self) -> None:
        fault.resume(self.paused)
        self.paused = None

    async def expect(self, context: str) -> None:
        """Waits until all messages have arrived, and checks what the workers did and what they left undone."""
        await sleep(SETTLE_MS)
        if failed:
            return
        states = self.new_messages("state")
        for barrier in trace.messages(type="barrier") if states else []:
            for copy in barrier["delivered"]:
                self.arrivals[barrier["src"], barrier["dest"], barrier["body"]["plan"]] = copy["event"]
        for message in states:
            self.judge_state(context, message)
        for message in self.new_messages("result"):
            self.judge_result(context, message)
        next_moves = [self.expect_moves(context, group) for group in GROUPS]
        overdue = []
        for event in [event for event in self.events if event["status"] != "counted"]:
            if event["plan"] >= next_moves[event["group"]]:
                event["status"] = "waiting"
            elif self.owner(event["group"], event["plan"]) != self.paused:
                overdue.append(event)
        if overdue:
            self.report_overdue(context, overdue[0])
        check_stage("keeps-running", not overdue, "", None)

    async def finish(self, context: str) -> None:
        """Checks that each group has ended up on its last owner alone, and continues its counts there."""
        await heal(0)
        await self.expect(context)
        last = len(self.plans) - 1
        for op in await ask_all(client(), NODES, {"type": "read"}, timeout=50):
            found = op.body.get("groups") if op.ok else text(op.body)
            expected = [group for group in GROUPS if self.owner(group, last) == op.node]
            reason = f"{context} At {now():,.0f} ms, {op.node} held the groups {found} (expected: {expected})."
            check_stage("hand-over", found == expected, reason, op)
        self.send("s1", *GROUPS)
        self.send("s2", 4, 6, 9, second_key=True)
        await self.expect("All moves were over, and the sources sent more events.")

    def new_messages(self, type: str) -> list[dict]:
        messages = trace.messages(type=type)[self.judged[type] :]
        self.judged[type] += len(messages)
        return messages

    def judge_state(self, context: str, message: dict) -> None:
        body, src, dest = message["body"], message["src"], message["dest"]
        group, plan = body.get("group"), body.get("plan")
        said = f"{context} At {message['sent_at']:,.0f} ms, {src} sent group {group} to {dest} for plan {plan}"
        if not isinstance(group, int) or group not in GROUPS or plan not in self.moves[group]:
            check_stage("hand-over", False, f"{said}, but that plan doesn't move that group.", message)
            return
        old, new = self.owner(group, int(plan) - 1), self.owner(group, int(plan))
        check_stage("hand-over", (src, dest) == (old, new), f"{said}. That plan moves it from {old} to {new}.", message)
        reason = f"{said}, for the second time."
        check_stage("hand-over", (group, plan) not in self.moved, reason, message)
        self.moved.add((group, plan))
        late = [source for source in SOURCES if self.arrivals.get((source, src, plan), inf) > message["event"]]
        missing = " and ".join(late)
        check_stage("hand-over", not missing, f"{said}, before it had that plan's barrier from {missing}.", message)
        reason = f"{said}, with the counts {body.get('counts')} (expected: a dict of counts by key)."
        check_stage("hand-over", isinstance(body.get("counts"), dict), reason, message)

    def judge_result(self, context: str, message: dict) -> None:
        body = message["body"]
        id = body.get("id")
        said = f"{context} At {message['sent_at']:,.0f} ms, {message['src']} counted"
        if not isinstance(id, int) or not 1 <= id <= len(self.events):
            check_stage("exact-counts", False, f"{said} an event {id}, which no source sent.", message)
            return
        event = self.events[id - 1]
        said, key = f"{said} {event['name']}", event["key"]
        if event["status"] == "counted":
            check_stage("exact-counts", False, f"{said} for the second time.", message)
            return
        event["status"] = "counted"
        expected = self.counts[key] = self.counts.get(key, 0) + 1
        reason = f"{said} as number {body.get('count')} (expected: {expected})."
        check_stage("exact-counts", body.get("count") == expected, reason, message)
        queue = self.uncounted[event["source"], key]
        reason = f"{said}, although {queue[0]['name']} was older and wasn't counted yet."
        check_stage("source-order", queue.pop(0) is event, reason, message)

    def expect_moves(self, context: str, group: int) -> int:
        """Demands the group's next move if it is due. Returns its plan, or a number above all plans."""
        for plan in self.moves[group]:
            if (group, plan) in self.moved:
                continue
            old, new = self.owner(group, plan - 1), self.owner(group, plan)
            if old != self.paused and all(self.barriers[source, old] >= plan for source in SOURCES):
                reason = f"{context} At {now():,.0f} ms, {old} had the state and both barriers of plan {plan}, "
                reason += f"but hadn't sent group {group} to {new}."
                if not any(key in self.counts for key in KEYS[group]):
                    reason += " The group has no counts yet, but its new owner can't know that."
                check_stage("hand-over", False, reason, [latest_event(), *trace.messages(dest=old)[-3:]])
            return plan
        return len(self.plans)

    def report_overdue(self, context: str, event: dict) -> None:
        """An event that had to wait and still isn't counted is lost. Any other was held back without need."""
        node = self.owner(event["group"], event["plan"])
        witness: list = [latest_event()]
        witness += [sent for sent in trace.messages(dest=node, type="event") if sent["body"]["id"] == event["id"]]
        said = f"{context} At {now():,.0f} ms, {node} hadn't counted {event['name']}"
        if event["status"] == "waiting":
            reason = f"{said}. The event came before its group's state, which has arrived since."
            check_stage("exact-counts", False, reason, witness)
        else:
            check_stage("keeps-running", False, f"{said}, although it had that group's state.", witness)
