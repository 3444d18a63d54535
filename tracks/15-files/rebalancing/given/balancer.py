"""The balancer moves one chunk at a time. The scenario plays the servers."""
from sim import node, reply, rpc

COPIES = 3
THRESHOLD = 10

racks: dict[str, str] = {}  # by server
capacities: dict[str, int] = {}  # live server: room, in chunks
locations: dict[str, set[str]] = {}  # chunk: live servers that hold it
percent: dict[str, float] = {}  # live server: utilization
average = 0.0


def should_move(source: str, target: str) -> bool:
    """Whether a move between these servers helps the balance."""
    above, below = percent[source] - average, average - percent[target]
    return min(above, below) > 0 and max(above, below) > THRESHOLD


def may_move(chunk: str, source: str, target: str) -> bool:
    """Whether the chunk would keep its number of copies and of racks."""
    holders = locations[chunk]
    before = {racks[server] for server in holders}
    after = {racks[server] for server in holders - {source} | {target}}
    return target not in holders and len(after) >= len(before)


async def move(chunk: str, source: str, target: str) -> None:
    """Copy the chunk. Delete it at the source if that leaves three copies."""
    await copy(chunk, source, target)
    if len(locations[chunk]) > COPIES:
        await delete(chunk, source)


async def copy(chunk: str, source: str, target: str) -> None:
    body = {"type": "copy", "chunk": chunk, "source": source}
    try:
        await rpc(target, body, timeout=60)
    except TimeoutError:
        return
    if target in capacities:
        locations[chunk].add(target)


async def delete(chunk: str, server: str) -> None:
    locations[chunk].discard(server)
    try:
        await rpc(server, {"type": "delete", "chunk": chunk})
    except TimeoutError:
        pass  # The server has died, so its copy is gone too.


def chunks_on(server: str) -> list[str]:
    return [chunk for chunk in locations if server in locations[chunk]]


def next_move() -> tuple | None:
    """Try the fullest source and the emptiest target first."""
    global percent, average
    used = {server: len(chunks_on(server)) for server in capacities}
    percent = {s: 100 * used[s] / capacities[s] for s in capacities}
    average = 100 * sum(used.values()) / sum(capacities.values())
    servers = sorted(percent, key=lambda server: percent[server])
    for source in reversed(servers):
        for target in servers:
            if source != target and should_move(source, target):
                for chunk in chunks_on(source):
                    if may_move(chunk, source, target):
                        return chunk, source, target
    return None


@node.on("balance")
async def on_balance(msg: dict) -> None:
    global racks, capacities, locations
    racks, capacities = msg["body"]["racks"], msg["body"]["capacities"]
    locations = {c: set(held) for c, held in msg["body"]["locations"].items()}
    for _ in range(25):  # Wrong rules could move chunks forever.
        planned = next_move()
        if planned is None:
            break
        await move(*planned)
    reply(msg, {"type": "balance_ok"})


@node.on("dead")
def on_dead(msg: dict) -> None:
    del capacities[msg["body"]["server"]]
    for holders in locations.values():
        holders.discard(msg["body"]["server"])
