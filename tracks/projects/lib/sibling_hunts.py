# The hunts of the Dynamo-style store.
from lib.adversary import HUNT_WORKERS, Adversary
from lib.available import crashed_during
from lib.contracts import Contract
from lib.habits import chance, some_of
from lib.outside import AWKWARD_TEXT, all_served
from lib.sibling_clients import Clients
from lib.sibling_cluster import LARGE_CHARACTERS, STARTUP_MS, begin, crash, settle, shop, split
from sim import fault, gather, heal, join, now, random, sleep, start


async def attack(nodes: list[str], clients: Clients, contract: Contract) -> tuple[list[str], list[str]]:
    """Returns the keys, and the nodes outside of the last outage. A fault may hit any request, so each may fail."""
    keys = clients.new_keys(random.choice([1, 2, 2, 6, 6, 20, 100]))
    size = random.choice([0, 0, LARGE_CHARACTERS]) if len(keys) <= 20 else 0
    clients.ending = random.choice(["", "", "", AWKWARD_TEXT])
    # The probability that a client reads a key right before it changes that key.
    updates = random.choice([0, 0.3, 0.8])

    async def put(node: str) -> bool:
        key = random.choice(keys)
        # A key keeps few siblings, so that they fit into a message.
        reads_first = chance(updates) or len(clients.puts[key]) % 30 == 29
        if reads_first and not await clients.get(node, key):
            return False
        return await clients.put(node, key, clients.some_source(key), size if len(clients.puts[key]) < 4 else 0)

    clients.may_refuse = nodes
    working = await Adversary(nodes, contract, put, lambda node: clients.get(node, random.choice(keys))).run()
    return [key for key in keys if clients.puts[key]] or keys[:1], working


def few_of(keys: list[str]) -> list[str]:
    return random.sample(keys, min(len(keys), 6))


async def change(clients: Clients, nodes: list[str], key: str) -> None:
    """Puts a value, perhaps with a context from before the faults, and reads it."""
    if chance(0.5):
        await clients.get(random.choice(nodes), key)
    await clients.put(random.choice(nodes), key, clients.some_source(key))
    await clients.get(random.choice(nodes), key)


async def audit(clients: Clients, nodes: list[str], keys: list[str]) -> None:
    for first in range(0, len(keys), 30):
        await clients.read_all(nodes, keys[first : first + 30])
    await gather(*[change(clients, nodes, key) for key in few_of(keys)])


async def hunt_up_to_date(contract: Contract) -> None:
    nodes, clients = await begin(5, HUNT_WORKERS)
    keys, working = await attack(nodes, clients, contract)
    if contract.terms["crashes"] == ["one"]:
        all_served("available", [op for op in clients.ops if op.ok or not crashed_during(op)], "At most one node was down.")
    clients.expect_up_to_date(f"No fault began or ended after {now():,.0f} ms.")
    await audit(clients, working, keys)
    if working == nodes and chance(0.3):
        # A recovery may damage files, which only the next one shows.
        fault.power_cut()
        await heal(STARTUP_MS)
        clients.expect_up_to_date(f"All nodes have been up since {now() - STARTUP_MS:,.0f} ms.")
        await audit(clients, nodes, keys)


async def audit_agreement(clients: Clients, nodes: list[str], keys: list[str]) -> None:
    await gather(*[clients.compare(nodes, key) for key in few_of(keys)])
    await audit(clients, nodes, keys)


async def hunt_groups(loses_disk: bool) -> None:
    """Each group must serve its clients, also if the last partition has only just ended."""
    nodes, clients = await begin(5, HUNT_WORKERS)
    keys = clients.new_keys(random.choice([1, 3, 6]))
    await gather(*[change(clients, nodes, key) for key in keys])
    order = random.sample(nodes, 5)
    for _ in range(random.randint(1, 4)):
        await heal(random.choice([0, 0, 30, random.randint(1, 1500)]))
        order = order if chance(0.4) else random.sample(nodes, 5)
        groups = split(clients, order, random.choice([(2, 3), (2, 3), (2, 2, 1), (4, 1), (2, 1, 1, 1), (3, 1, 1)]))
        for _ in range(random.randint(1, 2)):
            await gather(*[change(clients, group, key) for group in some_of(groups) for key in some_of(keys)])
            await sleep(random.choice([0, 0, 0, 1500, 1500, 6000]))
    if loses_disk:
        await crash(random.choice(nodes), disk="erase")
    elif chance(0.6):
        fault.power_cut(some_of(nodes))
    await settle(clients)
    await audit_agreement(clients, nodes, keys)
    clients.finish()


async def hunt_agreement(contract: Contract, replaces_disks: bool = False) -> None:
    nodes, clients = await begin(5, HUNT_WORKERS)
    clients.allow_stale_gets("")
    keys, working = await attack(nodes, clients, contract)
    if working != nodes:
        clients.expect_within_groups([working, [node for node in nodes if node not in working]])
        await gather(*[change(clients, nodes, key) for key in few_of(keys)])
    await settle(clients)
    # No request helps the nodes to notice the copies that are missing.
    for victim in random.sample(nodes, 5) if replaces_disks else []:
        await crash(victim, disk="erase")
        await settle(clients)
    await audit_agreement(clients, nodes, keys)


async def hunt_newcomer() -> None:
    nodes, clients = await begin(5, HUNT_WORKERS)
    clients.allow_stale_gets("")
    working = start(attack(nodes, clients, Contract(faults=4, recovery_ms=500, waiting=40)))
    await sleep(random.randint(10, 500))
    everyone = [*nodes, join()]
    await sleep(STARTUP_MS)
    keys, _ = await working
    await shop(clients, everyone, keys, 6)
    await settle(clients)
    if random.random() < 0.5:
        # A restart gives a node the new list of nodes.
        await crash(random.choice(everyone), disk=random.choice(["keep", "erase"]))
        await settle(clients)
    await audit_agreement(clients, everyone, keys)
