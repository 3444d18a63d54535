"""n1 is the master, and all other nodes are chunk servers."""
from sim import disk, every, log, node, now, reply, send

MASTER = "n1"
HEARTBEAT_MS = 500
DEAD_MS = 1500

# On a chunk server:
incarnation = 0  # 1 after the first start, 2 after a restart, ...
sequence = 0

# On the master, by server:
chunks_of: dict[str, list[str]] = {}
newest: dict[str, tuple[int, int]] = {}  # (incarnation, sequence)
last_heard: dict[str, int] = {}
dead: list[str] = []


def heartbeat() -> None:
    """On a chunk server: send the master a numbered list of chunks."""
    global sequence
    sequence += 1
    send(MASTER, {
        "type": "heartbeat",
        "chunks": stored_chunks(),
        "incarnation": incarnation,
        "sequence": sequence,
    })


@node.on("heartbeat")
def on_heartbeat(msg: dict) -> None:
    """On the master: record a heartbeat, unless you have a newer one."""
    server, body = msg["src"], msg["body"]
    version = (body["incarnation"], body["sequence"])
    if server not in newest or version > newest[server]:
        newest[server] = version
        chunks_of[server] = body["chunks"]
        last_heard[server] = now()


def find_dead() -> list[str]:
    """On the master: all servers that have been silent for DEAD_MS."""
    return [name for name, at in last_heard.items() if now() - at >= DEAD_MS]


def update_dead() -> None:
    global dead
    before, dead = dead, list(find_dead())
    for server in dead:
        if server not in before:
            log(server, "is dead")


def stored_chunks() -> list[str]:
    return [name for name in disk.list() if name != "starts"]


@node.on("create")
def on_create(msg: dict) -> None:
    disk.write(msg["body"]["chunk"], "")
    reply(msg, {"type": "create_ok"})


@node.on("delete")
def on_delete(msg: dict) -> None:
    disk.delete(msg["body"]["chunk"])
    reply(msg, {"type": "delete_ok"})


@node.on("status")
def on_status(msg: dict) -> None:
    chunks = {server: sorted(names) for server, names in chunks_of.items()}
    reply(msg, {"type": "status_ok", "chunks": chunks, "dead": dead})


@node.start
async def start() -> None:
    global incarnation
    if node.id == MASTER:
        every(100, update_dead)
        return
    disk.append("starts", "+")
    await disk.sync("starts")
    incarnation = disk.size("starts")
    every(HEARTBEAT_MS, heartbeat)
