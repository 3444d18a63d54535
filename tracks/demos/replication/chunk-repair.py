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
copied_from: dict[str, str] = {}  # by repaired chunk
recovered: list[str] = []  # the chunks from before a restart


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
    chunk = msg["body"]["chunk"]
    if chunk not in chunks and msg["src"] != MASTER:
        copied_from[chunk] = f"from {msg['src']}"
    save(chunk)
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
    recovered.extend(chunks)
    tick = repair_rarest if node.id == MASTER else heartbeat
    tick()
    every(HEARTBEAT_MS, tick)


def draw_chunks() -> dict:
    items = [
        {"label": c, "color": c, "note": copied_from.get(c)}
        for c in sorted(chunks)
    ]
    title = "Chunks on each server"
    return dict(kind="cells", title=title, rows={node.id: items})


def draw_locations() -> dict:
    rows, notes = {}, {}
    for chunk in sorted(chunks):
        name, servers = f"chunk {chunk}", sorted(holders(chunk))
        rows[name] = [{"label": s, "color": chunk} for s in servers]
        if len(servers) < COPIES:
            notes[name] = f"only {len(servers)} of {COPIES}"
    silent = ", ".join(p for p in node.peers if p not in reports)
    note = "All servers report their chunks in heartbeats."
    if recovered and now() <= DEAD_MS:
        note = "The master has restarted, and rebuilds"
        note += " this table from heartbeats."
    elif silent:
        note = f"The master gets no heartbeats from {silent}."
    return {
        "kind": "cells",
        "title": "Copies that the master knows of",
        "rows": rows,
        "notes": notes,
        "slots": COPIES,
        "note": note,
    }


@node.view
def view() -> dict:
    if node.id != MASTER:
        return {
            "role": "server",
            "chunks": sorted(chunks),
            "picture": draw_chunks(),
        }
    copies = [len(holders(chunk)) for chunk in chunks]
    return {
        "role": "master",
        "servers": len(reports),
        "fewest_copies": min(copies, default=None),
        "picture": draw_locations() if chunks else None,
    }
