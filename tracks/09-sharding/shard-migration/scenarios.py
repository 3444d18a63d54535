"""The scenario is the controller. Its requests arrive twice or late, and nodes crash as soon as they respond."""
from lib.evidence import happened
from lib.faults import WEAK_MOMENTS, crash
from lib.inputs import large
from lib.requests import describe, text
from lib.shards import KEYS, ShardMover, ShardedStore, append_during_move, moves_under_load, retry_after_move
from lib.staged import check_stage, failed
from lib.walks import take_steps, walk_hunt
from sim import check, client, disks, fault, gather, heal, now, random, scenario, sleep, start, view, wait_for

CHECKS = ["linearizable", "available"]


async def repeat(mover, old, name, expected, context=""):
    """Sends an earlier request again. The response must have the expected fields."""
    op = await mover.caller.call(old.node, old.request)
    is_right = op.body is not None and all(op.body.get(field) == value for field, value in expected.items())
    reason = f"The {op.request['type']} with number {op.request['number']} reached {op.node} again at "
    reason += f"{op.sent_at:,.0f} ms, and got {text(op.body)} (expected: {text(expected)})."
    check(name, is_right, reason + context, op)


async def send_twice_and_crash(mover, node, kind, **fields):
    """The duplicate arrives while the disk is busy with the first request. The node crashes after one response."""
    calls = [start(mover.send(node, kind, 0, **fields)) for _ in range(2)]
    await wait_for(delivered=True, src=node, dest="controller", timeout=500)
    await crash(node, 10)
    first, second = await calls[0], await calls[1]
    return first or second


@scenario("A client appends while the shard moves from n1 to n2", checks=CHECKS, seeds=1)
async def one_move():
    await append_during_move(ShardedStore(3), ShardMover())


@scenario("The old owner's response is lost, and the retry reaches the new owner", checks=CHECKS, seeds=1)
async def lost_response():
    await retry_after_move(ShardedStore(3), ShardMover())


@scenario("Each request of a move arrives a second time", checks=[*CHECKS, "accepts-duplicates"], seeds=1)
async def duplicates():
    store, mover = ShardedStore(3), ShardMover()
    await store.append("n3", 0)
    frozen = await mover.send("n1", "freeze", 0)
    await repeat(mover, mover.ops[0], "accepts-duplicates", {"type": "freeze_ok", "state": frozen.get("state")})
    await mover.move(0, "n2")
    await store.append("n3", 0)
    freeze, install, drop = mover.ops[1:]
    await repeat(mover, freeze, "accepts-duplicates", {"type": "freeze_ok", "state": None})
    await repeat(mover, install, "accepts-duplicates", {"type": "install_ok"})
    await repeat(mover, drop, "accepts-duplicates", {"type": "drop_ok"})
    await store.judge("n3", [0])
    happened(operations=12)


@scenario("The shard moves back to n1, and then the first move arrives again", checks=[*CHECKS, "refuses-old"], seeds=1)
async def late_requests():
    store, mover = ShardedStore(3), ShardMover()
    for target in ["n2", "n1"]:
        await store.append("n3", 0)
        await mover.move(0, target)
    for old in mover.ops[:3]:
        await repeat(mover, old, "refuses-old", {"type": "error", "code": 22})
    reason = "n2 has shard 0 after the drop of move 3 and a late install of move 2 (expected: the shard stays dropped)."
    check("refuses-old", 0 not in (view("n2") or {}).get("stored", []), reason)
    await store.judge("n3", [0])  # A restart would undo changes that were only in memory.
    for node in ["n1", "n2"]:
        await crash(node, 10)
    await sleep(1)
    for old in mover.ops[:3]:
        await repeat(mover, old, "refuses-old", {"type": "error", "code": 22}, " The node had restarted in between.")
    await store.judge("n3", [0])
    happened(operations=17, restarts=2)


@scenario("Each request arrives twice, and the node crashes when it responds", checks=["durable", *CHECKS], seeds=1)
async def crashes():
    store, mover = ShardedStore(3), ShardMover()
    await store.append("n3", 0)
    disks.rules(sync_ms=20)
    frozen = await send_twice_and_crash(mover, "n1", "freeze")
    appending = start(store.append("n3", 0))
    await sleep(50)
    reason = "n1 got the freeze and crashed. After its restart, an append didn't have to wait "
    check("durable", len(store.ops) == 1, reason + "(expected: still frozen).", store.ops[-1])
    for node, kind, fields in [("n2", "install", {"state": frozen.get("state")}), ("n1", "drop", {})]:
        await send_twice_and_crash(mover, node, kind, **fields)
        await sleep(1)
        has_shard = 0 in (view(node) or {}).get("stored", [])
        reason = f"{node} got the {kind} of shard 0 and crashed. After its restart, it "
        reason += "still has the shard's state." if has_shard else "doesn't have the shard."
        check("durable", has_shard == (kind == "install"), reason, mover.ops[-2:])
    await mover.publish(0, "n2")
    await heal(0)
    await appending
    await store.judge("n3", [0])
    happened(restarts=3)


@scenario("Shards keep moving while messages are lost and duplicated", checks=CHECKS)
async def many_moves():
    await moves_under_load(ShardedStore(4), ShardMover())


@scenario("Two shards leave n1 at once, in moves with different numbers", checks=CHECKS, seeds=1)
async def two_shards():
    store, mover, lower = ShardedStore(3), ShardMover(), random.randint(5, 500)

    async def move(shard, number):
        frozen = await mover.send("n1", "freeze", shard, number=number)
        await mover.send("n2", "install", shard, number=number, state=frozen.get("state"))
        await mover.send("n1", "drop", shard, number=number)
        await mover.publish(shard, "n2")

    for shard in (0, 3):
        await store.append("n3", shard)
    await gather(move(0, lower + 1), move(3, lower))
    await store.judge("n3", [0, 3])
    happened(operations=12)


@scenario("A large shard comes and goes, and earlier requests keep arriving", checks=["linearizable", "refuses-old"], seeds=1)
async def large_shard():
    ShardedStore(2)
    mover = ShardMover()
    for number, size in [(9, 0), (255, 1), (65_535, 0), (999_999, large(1030))]:
        keys = [str(index) for index in range(size)]
        state = {"data": dict.fromkeys(keys, ""), "responses": {key: {"type": "put_ok"} for key in keys}}
        await mover.send("n2", "install", 0, number=number, state=state)
        found = (await mover.send("n2", "freeze", 0, number=number + 1)).get("state")
        reason = f"n2 installed {size} keys and {size} responses in move {number}, but the freeze of the next move "
        check("linearizable", found == state, reason + "didn't return them (expected: the same state).", mover.ops[-2:])
        for old in mover.ops[-3:-1] * 2 if size < 2 else []:
            await repeat(mover, old, "refuses-old", {"type": "error", "code": 22}, f" n2 had seen move {number + 1}.")
        await mover.send("n2", "drop", 0, number=number + 1)
    happened(operations=20)


class MovingShard:
    """A shard that never stops moving. The walk plays its controllers, and the nodes that pass requests on."""

    def __init__(self, shard, caller):
        self.shard, self.caller, self.state, self.appends, self.acknowledged = shard, caller, None, 0, {}
        # The controllers' requests in order, of which so many are confirmed. The first stands for the initial map.
        self.requests, self.confirmed = [{"node": "n1", "body": {"type": "install", "number": 1}}], 1

    def latest(self, node, count=None):
        """The last of the first `count` requests that went to this node."""
        bodies = [request["body"] for request in self.requests[:count] if request["node"] == node]
        return bodies[-1] if bodies else {"type": "drop", "number": 1}

    def next_request(self):
        last = self.requests[-1]
        body = {"shard": self.shard, "number": last["body"]["number"]}
        if last["body"]["type"] == "freeze":
            target = random.choice([node for node in ["n1", "n2", "n2", "n3"] if node != last["node"]])
            return {"node": target, "body": {**body, "type": "install", "state": self.state}}
        if last["body"]["type"] == "install" and len(self.requests) > 1:
            return {"node": self.requests[-2]["node"], "body": {**body, "type": "drop"}}
        number = body["number"] + random.randint(1, 3)
        return {"node": self.owner(), "body": {**body, "type": "freeze", "number": number}}

    def owner(self):
        return [request["node"] for request in self.requests if request["body"]["type"] == "install"][-1]

    async def advance(self):
        if self.confirmed == len(self.requests):
            self.requests.append(self.next_request())
        await self.send(len(self.requests) - 1)

    async def repeat(self):
        if len(self.requests) > 1:
            await self.send(random.choice(range(1, len(self.requests))[-random.choice([3, 3, 9]):]))

    async def send(self, index):
        node, body = self.requests[index]["node"], self.requests[index]["body"]
        known = self.latest(node, self.confirmed)
        op = await self.caller.call(node, body)
        got = f"The {body['type']} of shard {self.shard} with number {body['number']} reached {node} at "
        got += f"{op.sent_at:,.0f} ms, and got {text(op.body)}"
        if op.body and known["number"] > body["number"]:
            reason = f"{got}. Expected: error 22 (precondition failed), as {node} confirmed move {known['number']}."
            check_stage("refuses-old", op.code == 22, reason, op)
        elif op.body and self.latest(node)["number"] == body["number"]:
            check_stage("accepts-duplicates", op.ok, f"{got} (expected: success, in {node}'s latest move).", op)
            if body["type"] == "freeze":
                is_gone = op.body.get("state") is None
                reason = f"{got} (expected: the state before the drop of this move, and None after it)."
                is_right = self.latest(node)["type"] == "drop" if is_gone else known != {**body, "type": "drop"}
                check_stage("durable", is_right, reason, op)
                # Another controller concludes from this response that the drop is done.
                index += 2 if is_gone and is_right else 0
        if op.ok and index == self.confirmed and not failed:
            self.state, self.confirmed = op.body.get("state"), index + 1
        if op.ok and random.randrange(5) == 0:
            await self.crash_after(op)

    async def crash_after(self, op):
        await crash(op.node, 0)
        await sleep(0.1)
        known, stored = self.latest(op.node, self.confirmed), (view(op.node) or {}).get("stored")
        if known == self.latest(op.node) and stored is not None:
            reason = f"After the response to {describe(op)} and a restart, {op.node} stored the shards {stored}. "
            reason += f"But its responses had confirmed the {known['type']} of shard {self.shard}."
            check_stage("durable", (self.shard in stored) == (known["type"] != "drop"), reason, op)

    async def use(self):
        """Gets or appends, as a node would whose map may be old. An append can be the retry of a recent one."""
        node = random.choice([self.owner()] * 3 + [request["node"] for request in self.requests[-4:]])
        self.appends += random.randrange(2)
        request, id = {"type": "append", "key": KEYS[self.shard], "value": f"[{self.appends}]"}, f"a{self.appends}"
        if random.randrange(2):
            request, id = {"type": "get", "key": KEYS[self.shard]}, f"g{now()}"
        known, acknowledged = self.latest(node, self.confirmed), dict(self.acknowledged)
        op = await self.caller.call(node, {"type": "apply", "id": id, "op": request})
        got = f"{describe(op)} got {text(op.body)}"
        if op.body and known == self.latest(node):
            reason = f"{got}, although {node} had last confirmed the {known['type']} of move {known['number']}."
            reason = reason if known["number"] > 1 else f"{got}, but {node} hadn't taken part in any move."
            check_stage("durable", op.ok == (known["type"] == "install"), reason, op)
        if op.ok and request["type"] == "append":
            self.acknowledged[request["value"]] = op
        for value, append in acknowledged.items() if op.ok and request["type"] == "get" else []:
            reason = f"{got} (expected: with {value} once, which was acknowledged at {append.done_at:,.0f} ms)."
            check_stage("linearizable", str(op.body.get("value")).count(value) == 1, reason, [append, op])


async def walk():
    ShardedStore(3)
    caller = client("controller")
    disks.rules(sync_ms=random.choice([3, 7]))
    shards = [MovingShard(shard, caller) for shard in random.choice([[0], [0], [0, 3]])]

    async def send():
        shard = random.choice(shards)
        start(random.choice([shard.advance] * 3 + [shard.repeat] * 2 + [shard.use] * 3)())
        await sleep(random.uniform(0.1, 6))

    async def crash_soon():
        node = random.choice(random.choice(shards).requests[-2:])["node"]
        fault.crash(node, **random.choice(WEAK_MOMENTS + [{"after": "send"}] * 4))
        for _ in range(4):
            await send()
            fault.restart(node)
        fault.cancel(node)

    await take_steps(110, [send] * 7 + [crash_soon])
    await heal(200)


WALK_CHECKS = ["linearizable", "accepts-duplicates", "refuses-old", "durable"]
walk_hunt("Moves, their duplicates and appends overlap, and nodes crash among them", WALK_CHECKS, walk)
