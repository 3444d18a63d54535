# All kinds of faults at once for a Raft cluster under load, with proof that each kind has happened.
from lib.evidence import happened
from lib.raft import Raft, kill, restart
from sim import activity, disks, exponential, net, random, sleep, trace, wait_for


async def crash_during_write(names: list[str]) -> bool:
    """Crashes and restarts nodes when the first of them writes. Returns whether that write was torn."""
    await wait_for(disk=random.choice(["append", "append", "write"]), node=names[0], timeout=200)
    old, new = disks.durable(names[0]), disks.files(names[0])
    kill(*names)
    torn = any(left and left not in (old.get(file), new.get(file)) for file, left in disks.files(names[0]).items())
    await sleep(random.randint(1, 100))
    restart(*names)
    await sleep(1)
    return torn


def got_reordered(name: str) -> bool:
    """Whether a request of a leader to this node has overtaken an earlier one."""
    latest = {}
    for message in trace.messages(dest=name, type="append_entries"):
        for copy in message["delivered"][:1]:
            if copy["at"] < latest.get(message["src"], 0):
                return True
            latest[message["src"]] = copy["at"]
    return False


def missed_by_loss(name: str) -> bool:
    """Whether a request to this node was lost on a link that wasn't cut."""
    requests = trace.messages(dest=name, type="append_entries")
    return any(drop["reason"] == "loss" for message in requests for drop in message["dropped"])


async def inject_all_faults(raft: Raft) -> None:
    """Cuts off the leader and crashes up to all nodes, on a bad network. Call `heal` afterwards.

    There are three rounds, and more as long as some kind of fault hasn't happened.
    """
    net.latency(exponential(5))
    net.loss(1, 10, everywhere=True)
    net.duplicate(1, 10, everywhere=True)
    net.reorder(1, 10, 200)
    torn, missing = False, []
    for number in range(15):
        leader = await raft.wait_for_leader() or "n1"
        await sleep(random.randint(0, 200))
        minority = [leader] + random.sample(raft.others(leader), random.randint(0, (len(raft.nodes) - 3) // 2))
        raft.split(minority, raft.others(*minority))
        await sleep(random.randint(300, 800))
        raft.split()
        torn = await crash_during_write(random.sample(raft.nodes, random.choice([1, 1, 2, len(raft.nodes)]))) or torn
        if number >= 2:
            missing = missing_faults(raft, torn)
            if not missing:
                break
    activity(not missing, f"Too little happened to test the program. The run had no {' and no '.join(missing)}.")
    happened(kills=3, restarts=3, cuts=3, ok_operations=5)


def missing_faults(raft: Raft, torn: bool) -> list[str]:
    seen = {
        "torn write": torn,
        "lost message": any(missed_by_loss(name) for name in raft.nodes),
        "reordered message": any(got_reordered(name) for name in raft.nodes),
        "node that got a snapshot": any(message["delivered"] for message in trace.messages(type="install_snapshot")),
    }
    return [kind for kind, found in seen.items() if not found]
