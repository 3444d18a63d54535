"""n3 runs the learner's `lie`. A check passes if the honest nodes n1 and n2 break one of Raft's guarantees."""
from lib.evidence import happened
from lib.raft import ROUND_TRIP_MS, Raft, latest_event, state
from lib.raft_logs import Customer, commands
from sim import check, heal, hunt, net, now, random, scenario, sleep, start


def describe_node(name):
    return f"{name} is a {state(name).get('role')} in term {state(name).get('term')}"


@scenario("n1 and n2 ask n3 for its vote in the same term", checks=["two-leaders"], seeds=1)
async def two_candidates():
    raft = Raft(3)
    net.cut("n1", "n2")
    raft.time_out("n1", "n2")
    await sleep(40)
    first, second = state("n1"), state("n2")
    both = first.get("role") == second.get("role") == "leader" and first["term"] == second["term"]
    reason = f"At {now():,.0f} ms, {describe_node('n1')}, and {describe_node('n2')} (expected: two leaders of one term)."
    check("two-leaders", both, reason, latest_event())
    happened(cuts=1)


@scenario("n2 misses a deposit, and asks n3 for its vote", checks=["lost-entry"], seeds=1)
async def outdated_candidate():
    raft, customer = Raft(3), Customer()
    await raft.campaign("n1")
    await sleep(20)
    raft.connect("n1", "n3")
    await customer.deposit("n1")
    reason = f"n1 couldn't confirm the deposit by {now():,.0f} ms. Only a confirmed deposit counts, so n3 must help first."
    check("lost-entry", len(customer.confirmed) == 1, reason, latest_event())
    raft.connect("n2", "n3")
    await raft.campaign("n2")
    await heal(100)
    holders = [name for name in ["n1", "n2"] if commands(name)]
    reason = f"At {now():,.0f} ms, the deposit is still in the log of {' and '.join(holders)}, and {describe_node('n2')} "
    check("lost-entry", not holders, reason + "(expected: n2 leads, and has replaced it).", latest_event())
    happened(operations=1, cuts=2)


async def judge_balances():
    await sleep(100)
    applied, balances = [[state(name).get(field) for name in ["n1", "n2"]] for field in ["applied", "balance"]]
    reason = f"At {now():,.0f} ms, n1 and n2 have applied {applied[0]} and {applied[1]} entries, and their balances are "
    reason += f"{balances[0]} and {balances[1]} (expected: all 4 entries, and different balances)."
    complete = applied[0] == applied[1] and (applied[0] or 0) >= 4
    check("different-balances", complete and balances[0] != balances[1], reason, latest_event())
    happened(operations=3)


@scenario("n3 leads, and gets three deposits", checks=["different-balances"], seeds=1)
async def byzantine_leader():
    raft, customer = Raft(3), Customer()
    await raft.campaign("n3")
    await customer.deposit("n3", 3)
    await judge_balances()


async def other_deposits():
    raft, customer = Raft(3), Customer()
    await raft.campaign("n3")
    for _ in range(3):
        start(customer.execute("n3", random.choice([1, 2, 5, 10, 15])))
        await sleep(random.choice([0, 0, 3, 60]))
    await sleep(ROUND_TRIP_MS)
    await judge_balances()


hunt("hunt_model", "n3 leads, and gets three random deposits", ["different-balances"], other_deposits)
