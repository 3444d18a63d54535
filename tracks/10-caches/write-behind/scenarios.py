"""Clients write while the node flushes, the database fails and the node crashes."""
from lib.brokers import crash_at
from lib.evidence import happened
from lib.faults import WEAK_MOMENTS, crash, cut_for
from lib.inputs import large, names
from lib.overlap import at_once
from lib.requests import describe, open_loop, text
from lib.walks import rarely_long, take_steps, walk_hunt
from sim import actor, actor_reply, check, client, cluster, constant, disks, figure, heal, net, now, random, scenario
from sim import sleep, start, trace, wait_for

CHECKS = ["fast", "keeps-writes", "right-values", "short-log"]


class Player:
    """Values rise with each put. The database needs 200 ms, and drops writes of `locked` keys."""

    def __init__(self):
        cluster(nodes=1, latency=constant(5))
        disks.rules(sync_ms=4, crash="lost")
        actor("db", lambda msg: self.serve(msg))
        net.link("db", "n1", constant(195))
        self.caller, self.rows, self.locked, self.last_value, self.promised = client(), {}, [], 0, {}

    def serve(self, msg):
        body, key = msg["body"], str(msg["body"].get("key"))
        version, value = self.rows.get(key, (0, 0))
        if body["type"] == "read":
            actor_reply(msg, {"type": "read_ok", "value": value})
        elif key not in self.locked:
            if all(isinstance(body.get(field), int) for field in ("version", "value")) and body["version"] > version:
                self.rows[key] = (body["version"], body["value"])
            actor_reply(msg, {"type": "write_ok"})

    async def put(self, key, may_fail=False):
        self.last_value += 1
        op = await self.caller.call("n1", {"type": "put", "key": key, "value": self.last_value}, timeout=400)
        reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: put_ok within 25 ms)."
        check("fast", may_fail or (op.ok and op.took() <= 25), reason, op)
        if op.ok:
            self.promised[key] = op

    async def get(self, key):
        put = self.promised.get(key)
        op = await self.caller.call("n1", {"type": "get", "key": key})
        value, least = (op.body or {}).get("value"), put.request["value"] if put else 0
        reason = f"{describe(op)} got {text(op.body)} (expected: the acknowledged value {least}, or a newer one)."
        check("right-values", isinstance(value, int) and value >= least, reason, op)
        return op

    def expect_stored(self, key, when):
        put, stored = self.promised.get(key), self.rows.get(key, (0, 0))[1]
        if put:
            reason = f"{describe(put)} was acknowledged, but {when}, at {now():,.0f} ms, the database has {stored}."
            check("keeps-writes", stored >= put.request["value"], reason, put)

    async def finish(self, context=""):
        # The running flush and the next one take up to 600 ms each for two keys, with a pause of 500 ms after each.
        self.locked = []
        await heal(2400)
        for key in self.promised:
            self.expect_stored(key, "several flushes later")
        size = sum([len(content) for content in disks.files("n1").values()])
        reason = f"At {now():,.0f} ms, long after the last put, n1's log still has {size} bytes (expected: 0)."
        check("short-log", size == 0, f"{reason} {context}".rstrip(), list(self.promised.values()))
        for key in self.promised:
            await self.get(key)


def judge_writes(most, why):
    writes = trace.messages(dest="db", type="write")
    reason = f"n1 sent {len(writes)} writes to the database (expected: at most {most}, {why})."
    check("few-writes", len(writes) <= most, reason, writes)
    return len(writes)


@scenario("A player saves eight positions within 400 ms", checks=[*CHECKS, "few-writes"], seeds=1)
async def one_video():
    player = Player()
    await open_loop(8, 50, lambda _: player.put("intro"))
    await player.get("intro")
    await player.finish()
    figure("database writes", judge_writes(1, "for one key that changed before one flush"), at_most=1, optimum=1)
    happened(operations=8)


@scenario("Two keys change during their flush, and then again before a crash", checks=[*CHECKS, "few-writes"], seeds=1)
async def during_flush():
    player = Player()
    for is_crashing in (False, True):
        await player.put("intro")
        await player.put("finale")
        await wait_for(delivered="write", dest="db", timeout=1000)
        await player.put("finale")
        await player.put("intro")
        await sleep(450)  # The flush has ended, and the next one hasn't begun.
        await player.get("intro")
        if is_crashing:
            await player.put("finale")
            await crash("n1", 20)
            await player.get("finale")
        await player.finish()
        if not is_crashing:
            judge_writes(4, "for two keys in two flushes")
    happened(restarts=1)


@scenario("A paused player saves the same position again during its flush", checks=CHECKS, seeds=1)
async def same_value():
    player = Player()
    await player.put("intro")
    await wait_for(delivered="write", dest="db", timeout=1000)
    player.last_value -= 1
    await player.put("intro")
    await player.finish("A put repeated the value of the one before it.")
    happened(operations=3)


@scenario("One row is locked, and the node crashes twice", checks=CHECKS, seeds=1)
async def locked_row():
    player = Player()
    player.locked = ["intro"]
    for key in ("intro", "finale", "intro"):
        await player.put(key)
    await sleep(1200)
    player.expect_stored("finale", "after the time for a flush in which only intro could time out")
    for _ in range(2):
        await player.get("intro")
        await crash("n1", 20)
    await player.get("intro")
    await player.finish()
    happened(restarts=2)


@scenario("A client reads while a write waits for the disk, and the node crashes", checks=CHECKS, seeds=1)
async def unsynced():
    player = Player()
    await player.put("intro")
    writing = start(player.put("intro", may_fail=True))
    await sleep(1)
    first = await player.get("intro")
    await crash("n1", 20)
    await writing
    second = await player.get("intro")
    reason = f"{describe(first)} got {text(first.body)}, but after a crash n1 returned {text(second.body)}. "
    is_same = first.ok and second.ok and first.body["value"] == second.body["value"]
    check("right-values", is_same, reason + "Readers must not see a value before it is on disk.", [first, second])
    await player.finish()
    happened(restarts=1)


@scenario("Messages to the database are lost, and the node crashes at a random moment", checks=CHECKS)
async def random_faults():
    player = Player()
    net.link("n1", "db", loss=(1, 3))
    for _ in range(2):
        await open_loop(12, random.randint(30, 90), lambda _: player.put(random.choice(["intro", "finale"])))
        await sleep(random.randint(0, 400))
        await crash("n1", 20)
    net.link("n1", "db", loss=(0, 1))
    await player.finish()
    happened(restarts=2, operations=24)


@scenario("Two puts overlap with the start of a flush, and a row stays locked for 90 s", checks=CHECKS, seeds=1)
async def long_lock():
    player = Player()
    await sleep(495)  # The flush at 500 ms begins between the ends of the two syncs.
    await open_loop(2, 2, lambda _: player.put("intro"))
    player.locked = ["finale"]
    await player.put("finale")
    await sleep(90_000)
    await player.finish()
    happened(operations=3)


@scenario("The node crashes with over 100 dirty keys", checks=CHECKS[:3], seeds=1)
async def many_keys():
    player, keys = Player(), names(large(102))
    disks.rules(sync_ms=1)
    net.link("db", "n1", constant(1))
    for key in keys:
        await player.put(key)
    await player.get(keys[0])
    await crash("n1", 20)
    await sleep(3000)
    for key in (keys[0], keys[-1]):
        player.expect_stored(key, "3 s after a restart")
    happened(restarts=1)


@scenario("A viewer rewinds to the same positions, while other rows are locked", checks=CHECKS, seeds=1)
async def rewinding():
    player = Player()
    player.locked = ["Intro", "intro1", "intro2"]
    for key in player.locked:
        await player.put(key)
    for number, values in enumerate([[7], [9, 7], [9, 0], [7, 0], [0, 7], [10, 9], [9], [9]]):
        for value in values:
            player.last_value = value - 1
            await player.put("intro")
        if number % 3 == 2:
            await crash("n1", 20)
        op = await player.get("intro")
        reason = f"After puts of {values}, {describe(op)} got {text(op.body)} (expected: value {values[-1]})."
        check("right-values", op.ok and op.body["value"] == values[-1], reason, op)
        await sleep(3000)  # Two flushes of 1,100 ms, and the pause between them.
        stored = player.rows.get("intro", (0, None))[1]
        reason = f"3 s after puts of {values}, the database has {stored} for intro (expected: {values[-1]}). "
        check("keeps-writes", stored == values[-1], reason + "Only the writes of other keys could time out.", op)
    await player.finish()
    happened(restarts=2)


async def walk():
    player, keys, seen = Player(), ["intro", "finale"], {}
    disks.rules(sync_ms=random.choice([4, 9]), crash=random.choice(["lost", "lost", "kept"]))
    net.link("db", "n1", constant(random.choice([5, 15])))

    async def get(key):
        put, earlier = player.promised.get(key), seen.get(key)
        op = await player.caller.call("n1", {"type": "get", "key": key})
        if not op.ok:
            return
        value, got = op.body.get("value"), f"{describe(op)} got {text(op.body)}"
        least = put.request["value"] if put else 0
        reason = f"{got} (expected: the acknowledged value {least}, or a newer one)."
        if check("right-values", isinstance(value, int) and value >= least, reason, [put, op] if put else op):
            if earlier and value < earlier.body["value"]:
                reason = f"{got}, but {describe(earlier)} had got the newer value {earlier.body['value']}."
                check("right-values", False, reason, [earlier, op])
            seen[key] = op

    async def burst(*faults):
        # Most mistakes need a request at the start, in the middle or at the end of a flush.
        if await wait_for(sent="write", timeout=random.choice([1, 600, 600])):
            await sleep(random.choice([0, 0, 290, 495]))
        works = [player.put(random.choice(keys), may_fail=True) for _ in range(random.randint(0, 3))]
        await at_once(works + [get(random.choice(keys))] + list(faults), random.choice([10, 40]))
        await at_once([get(key) for key in keys])

    async def burst_and_crash():
        moment = random.choice(WEAK_MOMENTS + [{"after": "disk.delete"}])
        await burst(crash_at("n1", timeout=random.choice([50, 350]), nth=random.randint(1, 3), **moment))

    async def crash_twice():
        await crash("n1", 20)
        await crash_at("n1", timeout=5, after="disk", nth=random.randint(1, 6))
        await burst()

    async def disturb_database():
        player.locked = random.sample(keys, random.choice([0, 0, 1, 1, 2]))
        ms = rarely_long([1, 1, 600], 35_000)
        start(cut_for(ms, net.drop("write_ok")))
        await sleep(max(0, ms - 600))

    await take_steps(28, [burst] * 3 + [burst_and_crash] * 3 + [crash_twice, disturb_database])
    player.locked = []
    await sleep(2000)
    await player.finish()


walk_hunt("Puts and gets meet each moment of a flush, of an outage and of a crash", CHECKS[1:], walk)
