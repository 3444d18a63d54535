"""An operator that counts events by key, and takes checkpoints."""
from sim import node, reply, send, sleep

SOURCES = ["s1", "s2", "s3"]
UPLOAD_MS = 100

counts: dict[str, int] = {}
blocked: set[str] = set()  # the sources whose barrier has arrived
buffered: list[dict] = []  # the events behind those barriers
epoch = 0  # the number of the last recovery; older messages are dropped


def on_event(source: str, event: dict) -> None:
    """Count an event, or buffer it if it is behind a barrier."""
    if source in blocked:
        buffered.append(event)
    else:
        count(event)


async def on_barrier(source: str, id: int) -> None:
    """Take checkpoint `id` once all sources have sent their barrier."""
    blocked.add(source)
    if len(blocked) < len(SOURCES):
        return
    snapshot = dict(counts)
    blocked.clear()
    for event in buffered:
        count(event)
    buffered.clear()
    await save_checkpoint(id, snapshot)
    send("coordinator", {"type": "acknowledge", "id": id})


def restore(id: int) -> None:
    """Go back to the state of checkpoint `id`."""
    global counts
    counts = load_checkpoint(id)
    blocked.clear()
    buffered.clear()


def count(event: dict) -> None:
    counts[event["key"]] = counts.get(event["key"], 0) + 1


async def save_checkpoint(id: int, state: dict[str, int]) -> None:
    """Store the state durably. It is read only after UPLOAD_MS."""
    await sleep(UPLOAD_MS)
    await save(f"chk-{id}", state)


def load_checkpoint(id: int) -> dict[str, int]:
    """Return a stored state. Checkpoint 0 is the empty start."""
    return load_saved(f"chk-{id}") or {}


@node.on("event")
def receive_event(msg: dict) -> None:
    if msg["body"]["epoch"] == epoch:
        on_event(msg["src"], msg["body"])


@node.on("barrier")
async def receive_barrier(msg: dict) -> None:
    if msg["body"]["epoch"] == epoch:
        await on_barrier(msg["src"], msg["body"]["id"])


@node.on("restore")
def receive_restore(msg: dict) -> None:
    global epoch
    # A repeated request must not undo the events that were replayed since.
    if msg["body"]["epoch"] > epoch:
        epoch = msg["body"]["epoch"]
        restore(msg["body"]["id"])
    reply(msg, {"type": "restore_ok"})


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "counts": counts})
