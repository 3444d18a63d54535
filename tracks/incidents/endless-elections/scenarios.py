"""Single links break, while the leader still reaches a majority."""
from lib.evidence import happened
from lib.leader_clients import Writer, first_messages, name_leaders
from lib.reproduction import run_faults
from sim import check, cluster, constant, fault, heal, net, now, random, scenario, sleep, trace, view


def begin(count=3):
    return Writer(cluster(nodes=count, latency=constant(10)), 200)


# Step 1
@scenario("Your faults act on three servers", checks=["reproduced", "allowed-faults"])
async def reproduce():
    writer = begin()
    await run_faults(["net.isolate", "net.cut", "net.cut_one_way"], 2, 1000)
    await sleep(3600)
    wins = first_messages("append", "term")
    late = [win for win in wins if win["sent_at"] >= 1500]
    terms = ", ".join(f"{view(name)['term']} on {name}" for name in writer.nodes if view(name))
    reason = f"{name_leaders(wins)} Elections won after 1,500 ms: {len(late)} (expected: at least 3). The last term was {terms}."
    # The last win can be older than the faults, so the run stops at its last message.
    check("reproduced", len(late) >= 3, reason, wins[-1:] + trace.messages()[-1:])
    await heal(0)
    happened(operations=6)


# Step 2
async def settle(writer):
    """Returns the leader, and then its followers in random order."""
    await writer.expect_write("the start")
    await sleep(random.randint(50, 250))
    leader, *followers = writer.roles()
    random.shuffle(followers)
    return [leader] + followers


async def check_steady(writer, leader):
    since = now()
    await sleep(2000)
    repaired = now()
    await heal(700)
    confirmed = [op.sent_at for op in writer.confirmed if op.node == leader]
    failed = [at for at in writer.times if since <= at < now() - 200 and at not in confirmed]
    first = min(failed, default=0)
    if first < repaired:
        reason = f"The leader {leader} still reached a majority after the fault at {since:,.0f} ms, but"
    else:
        reason = f"The leader {leader} kept working until the network was repaired at {repaired:,.0f} ms, but then"
    check("steady", not failed, f"{reason} it didn't confirm the write that was sent at {first:,.0f} ms.")
    await writer.check_kept()


@scenario("The leader crashes", checks=["available", "kept"])
async def everyday():
    writer = begin()
    fault.kill((await settle(writer))[0])
    await writer.expect_write("the leader's crash")
    await writer.check_kept()


@scenario("The link between the leader and a follower breaks", checks=["steady", "available", "kept"])
async def incident():
    writer = begin()
    leader, follower, _ = await settle(writer)
    net.cut(leader, follower)
    await check_steady(writer, leader)


@scenario("Two of five servers can't hear the leader", checks=["steady", "available", "kept"])
async def five_servers():
    writer = begin(5)
    late = random.choice(["n1", "n2"])
    fault.kill(late)
    await sleep(400)
    fault.restart(late)
    leader, first, second, _, _ = await settle(writer)
    net.cut_one_way(leader, first)
    net.cut(leader, second)
    await check_steady(writer, leader)
