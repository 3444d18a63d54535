"""A master keeps three copies of every chunk.

Try DEAD_MS = 50 on the master, which is less than the
time between heartbeats. How many servers does it see?
"""

from sim import disk, every, node, now, reply, send

COPIES = 3
HEARTBEAT_MS = 100
DEAD_MS = 250
MASTER = node.ids[0]

chunks: dict[str, int] = {}  # name: known since
reports: dict[str, list[str]] = {}  # by live server
last_heard: dict[str, int] = {}


# ---- The master ----


def holders(chunk: str) -> list[str]:
    return [s for s in reports if chunk in reports[s]]


def targets(chunk: str) -> list[str]:
    """Servers without the chunk, the emptiest first."""
    free = [s for s in reports if chunk not in reports[s]]
    return sorted(free, key=lambda s: (len(reports[s]), s))


@node.on("create")
def on_create(msg: dict) -> None:
    if len(reports) < COPIES:
        reply(msg, {"type": "error", "code": 11})
        return
    chunk = msg["body"]["chunk"]
    save(chunk)
    missing = max(0, COPIES - len(holders(chunk)))
    for server in targets(chunk)[:missing]:
        send(server, {"type": "store", "chunk": chunk})
    reply(msg, {"type": "create_ok"})


@node.on("heartbeat")
def on_heartbeat(msg: dict) -> None:
    reports[msg["src"]] = msg["body"]["chunks"]
    last_heard[msg["src"]] = now()


def repair_rarest() -> None:
    for server in list(reports):
        if now() - last_heard[server] >= DEAD_MS:
            del reports[server]
    for chunk in sorted(chunks, key=lambda c: len(holders(c))):
        if now() - chunks[chunk] <= DEAD_MS:
            continue  # reports may be on their way
        if 0 < len(holders(chunk)) < COPIES and targets(chunk):
            send(holders(chunk)[0], {
                "type": "copy",
                "chunk": chunk,
                "target": targets(chunk)[0],
            })
            return


# ---- A chunk server ----


def heartbeat() -> None:
    send(MASTER, {"type": "heartbeat", "chunks": list(chunks)})


@node.on("store")
def on_store(msg: dict) -> None:
    save(msg["body"]["chunk"])
    heartbeat()


@node.on("copy")
def on_copy(msg: dict) -> None:
    chunk, target = msg["body"]["chunk"], msg["body"]["target"]
    if chunk in chunks:
        send(target, {"type": "store", "chunk": chunk})


# ---- Both roles ----


def save(chunk: str) -> None:
    """Chunks are empty here, so they need no sync."""
    disk.write(f"chunk-{chunk}", "")
    chunks.setdefault(chunk, now())


@node.start
def start() -> None:
    for name in disk.list():
        if name.startswith("chunk-"):
            chunks[name.removeprefix("chunk-")] = now()
    tick = repair_rarest if node.id == MASTER else heartbeat
    tick()
    every(HEARTBEAT_MS, tick)


@node.view
def view() -> dict:
    if node.id != MASTER:
        return {"role": "server", "chunks": sorted(chunks)}
    copies = [len(holders(chunk)) for chunk in chunks]
    return {
        "role": "master",
        "servers": len(reports),
        "fewest_copies": min(copies, default=None),
    }
