"""Three nodes elect a leader, which writes to a storage server. Writes of former leaders arrive late."""
from lib.cluster_hunts import adversary_hunt
from lib.election_clusters import FencedCluster
from lib.evidence import happened
from lib.faults import crash
from lib.raft import ROUND_TRIP_MS, Raft, delay, kill
from lib.requests import text
from sim import check, client, clock, disks, fault, heal, join, now, random, scenario, sleep, trace, wait_for

CHECKS = ["no-stale-write", "accepts-current-leader", "keeps-value"]


async def start():
    raft = Raft(3)
    clock.skew("n1", 4000)
    await raft.elect("n1")
    # The storage server joins later, so the voters don't count it as a peer.
    join("storage")
    return raft, client()


def last_write(leader):
    """Returns whether the leader's last write was accepted, its token, and the two messages."""
    messages = trace.messages(src=leader, dest="storage")[-1:] + trace.messages(src="storage", dest=leader)[-1:]
    if len(messages) < 2 or messages[1]["event"] < messages[0]["event"]:
        return False, None, messages
    return bool(messages[1]["body"].get("accepted")), messages[0]["body"].get("token"), messages


async def put(user, leader, value):
    user.send(leader, {"type": "put", "value": value})
    await sleep(ROUND_TRIP_MS)
    accepted, token, messages = last_write(leader)
    reason = f"{leader} is the newest leader, but its write of value {value} with token {token} wasn't accepted."
    check("accepts-current-leader", accepted, reason, messages)
    return accepted


async def judge_value(user, value, context=""):
    read = await user.call("storage", {"type": "read"})
    reason = f"{context}The last accepted value was {value}, but a read at {now():,.0f} ms got {text(read.body)}."
    check("keeps-value", read.ok and read.body["value"] == value, reason, read)


async def judge_late_write(user, old, new, value, context=""):
    """`value` is that of the new leader, or None if its write wasn't accepted."""
    accepted, token, messages = last_write(old)
    reason = f"The storage server accepted a write from the old leader {old} (token {token}) "
    reason += f"after one from the new leader {new} (token {last_write(new)[1]})."
    if trace.crashes("storage"):
        reason += " It restarted in between."
    if value is not None and check("no-stale-write", not accepted, reason + context, messages):
        await judge_value(user, value)


@scenario("n1 is paused just before it sends a write", checks=CHECKS, seeds=1)
async def paused_leader():
    raft, user = await start()
    await put(user, "n1", 10)
    await put(user, "n1", 20)
    fault.pause("n1", before="send", type="write")
    user.send("n1", {"type": "put", "value": 30})
    leader = await raft.wait_for_leader(above=1) or "n2"
    accepted = await put(user, leader, 40)
    await heal(ROUND_TRIP_MS)
    await judge_late_write(user, "n1", leader, 40 if accepted else None)
    happened(pauses=1)


@scenario("The new leader writes the value that is already stored", checks=CHECKS, seeds=1)
async def same_value():
    raft, user = await start()
    await put(user, "n1", 10)
    delay("n1", "storage", 150)
    user.send("n1", {"type": "put", "value": 20})
    await raft.elect("n2")
    accepted = await put(user, "n2", 10)
    await sleep(150)
    context = " n2's write didn't change the value."
    await judge_late_write(user, "n1", "n2", 10 if accepted else None, context)
    happened(messages=1)


@scenario("The storage server crashes right after its responses", checks=CHECKS, seeds=1)
async def crash_after_response():
    raft, user = await start()
    disks.rules(crash="lost")
    delay("n1", "storage", 150)
    user.send("n1", {"type": "put", "value": 10})
    await raft.elect("n2")
    await put(user, "n2", 20)
    user.send("n2", {"type": "put", "value": 30})
    for leader, story in [("n2", "accepted a second write with the same token"), ("n1", "refused an old write")]:
        await wait_for(sent="write_response", src="storage", dest=leader, timeout=200)
        accepted, _, messages = last_write(leader)
        await crash("storage", 10)
        await sleep(1)
        if leader == "n2":
            check("accepts-current-leader", accepted, "n2 is the newest leader, but its second write failed.", messages)
        else:
            reason = "The storage server restarted, and accepted a write from n1 after two from its successor n2."
            check("no-stale-write", not accepted, reason, messages)
        if accepted != (leader == "n2"):
            break
        await judge_value(user, 30, f"The storage server {story}, and crashed right after its response. ")
    happened(restarts=1)


@scenario("Writes are delayed, leaders change, and the storage server restarts", checks=CHECKS)
async def late_writes():
    raft, user = await start()
    old = "n1"
    for value in random.sample(range(100, 1000), 4):
        new = random.choice(raft.others(old))
        delay(old, "storage", 150)
        for late in [1, 2]:
            user.send(old, {"type": "put", "value": late})
        await raft.elect(new)
        delay(old, "storage")
        accepted = await put(user, new, value)
        await crash("storage", random.randint(10, 50))
        await sleep(150)
        await judge_late_write(user, old, new, value if accepted else None)
        old = new
    happened(restarts=4)


@scenario("Terms grow large, values repeat, and old writes arrive 15 minutes late", checks=CHECKS, seeds=1)
async def old_copies():
    raft, user = await start()
    writes = []
    for leader, term in [("n2", 9), ("n1", 10), ("n1", 256), ("n3", 2**16)]:
        user.send(leader, {"type": "append_entries_response", "term": term - 1})
        await raft.elect(leader)
        for value in [7, 0, 7, 0, 0]:
            if not await put(user, leader, value):
                return
            await judge_value(user, value)
        writes.append((term, trace.messages(type="write")[-3]["body"]))
    kill(*raft.nodes)
    fault.pause("storage")
    await sleep(900_000)
    fault.resume("storage")
    for _ in range(3):
        for term, write in writes[:-1] * 4:
            op = await user.call("storage", write)
            reason = f"The leader of term {2**16} had written. At {now():,.0f} ms, a copy of a write from term {term} got "
            check("no-stale-write", op.ok and not op.body["accepted"], reason + f"{text(op.body)} (expected: a refusal).", op)
        await crash("storage", 1)
        await sleep(1)
        await judge_value(user, 0, "The storage server restarted. ")
    happened(restarts=3)


adversary_hunt(FencedCluster)
