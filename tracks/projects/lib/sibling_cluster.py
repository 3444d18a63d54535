# The steps that the scenarios and the hunts of the Dynamo-style store share.
from lib.sibling_clients import Clients
from sim import clock, cluster, disks, fault, heal, net, now, random, sleep, uniform

STARTUP_MS = 1000
SETTLE_MS = 5000
LARGE_CHARACTERS = 2000


async def begin(count: int = 5, workers: int = 64) -> tuple[list[str], Clients]:
    nodes = cluster(nodes=count, latency=uniform(1, 10), workers=workers)
    disks.rules(sync_ms=2, crash="lost")
    for node in nodes:
        clock.skew(node, random.randint(-120_000, 120_000))
    await sleep(STARTUP_MS)
    return nodes, Clients()


async def shop(clients: Clients, nodes: list[str], keys: list[str], rounds: int) -> None:
    """Gets and puts at random. Some puts use an old context, or none."""
    gets: dict[str, list] = {key: [None] for key in keys}
    for _ in range(rounds):
        key = random.choice(keys)
        gets[key].append(await clients.get(random.choice(nodes), key))
        source = gets[key][-1] if random.random() < 0.6 else random.choice(gets[key])
        await clients.put(random.choice(nodes), key, source)


async def crash(victim: str, disk: str = "keep") -> None:
    """Crashes a node, and loses its messages that are still on their way."""
    cut = net.isolate(victim)
    fault.kill(victim, disk=disk)
    await sleep(11)
    net.heal(cut)


def split(clients: Clients, nodes: list[str], sizes: tuple) -> list[list[str]]:
    """Splits the nodes, in their order, into groups of these sizes."""
    groups = [nodes[sum(sizes[:index]) : sum(sizes[: index + 1])] for index in range(len(sizes))]
    net.partition(*groups)
    clients.expect_within_groups(groups)
    return groups


async def settle(clients: Clients) -> None:
    await heal(SETTLE_MS)
    clients.expect_up_to_date(f"All faults ended at {now() - SETTLE_MS:,.0f} ms.")
