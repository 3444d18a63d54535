# Situations of the project raft-store in which a replaced leader can do harm. Each needs three nodes, and ends healed.
from typing import Any

from lib.elected import finish
from lib.replicated_store import Store, read
from sim import actor_send, client, fault, net, sleep, start, wait_for


def write_in_vain(store: Store, node: str) -> Any:
    """Starts a write of a new key at a leader that has just been cut off."""
    return start(store.call(node, store.fresh(f"key-{store.values}"), 3000, client()))


async def stage_figure_8(store: Store, reads_early: bool) -> None:
    """As in Figure 8 of the Raft paper, a write reaches a majority in a later term, and can still be replaced."""
    first = await store.agree()
    store.split(store.others(first))
    waiting = [write_in_vain(store, first)]
    second = await store.leader()
    store.split(store.others(second))
    waiting.append(write_in_vain(store, second))
    await store.leader()
    await sleep(150)
    if reads_early:
        await store.read_all()
    store.split(store.others(first))
    await store.read_all()
    await store.heal()
    await store.hand_over(first, store.fresh("end"))
    await finish(waiting)
    await store.read_all()
    await store.heal()


async def stage_replaced_write(store: Store, meets_leader: bool) -> None:
    """The old leader has one unconfirmed write, and the others confirm exactly one. So both compete for one position."""
    await store.serve(store.fresh("tea"))
    old = await store.agree()
    store.split(store.others(old))
    waiting = write_in_vain(store, old)
    new = (await store.serve(store.fresh("tea"))).node
    if meets_leader:
        await store.heal()
        await store.agree()
        await store.hand_over(old, store.fresh("milk"))
    else:
        # The third node never hears that the write was confirmed. Both time out, and the old leader gets a head start.
        store.split([new])
        await sleep(700)
        await wait_for(sent=True, src=old, timeout=600)
        store.split(store.others(new))
    await store.read_all()
    await store.heal()
    await waiting


async def stage_old_responses(store: Store, held: list, is_paused: bool) -> None:
    """The actor `network` keeps the responses to a heartbeat in `held`, until a new leader has confirmed a write."""
    await store.serve(store.fresh("tea"))
    old = await store.agree()
    followers = store.others(old)
    await sleep(20)
    held.clear()
    for node in followers:
        net.through(node, old, "network", one_way=True)
    await wait_for(sent=True, src=old, timeout=500)
    await sleep(10)
    responses = list(held)
    if is_paused:
        fault.pause(old)
    for node in followers:
        net.cut_one_way(old, node)
    store.note(followers, f"the leader {old} was cut off", [old])
    await store.serve(store.fresh("tea"))
    first = start(store.call(old, read("tea"), 100, client()))
    await sleep(1)
    fault.resume(old)
    for msg in responses:
        actor_send(msg["src"], msg["dest"], msg["body"])
    await sleep(10)
    await store.call(old, read("tea"), 100)
    await first
    await store.heal()
