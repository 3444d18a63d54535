"""A replicated list. Each leader first gives its history to the others."""
import json

from sim import disk, every, node, now, reply, send, work

# Each server has its own timeout, so that votes are rarely split.
TIMEOUT_MS = 200 + 150 * node.ids.index(node.id)
MAJORITY = len(node.ids) // 2 + 1
UNAVAILABLE = 11  # the error code for "temporarily unavailable"

promised = 0  # this server ignores epochs before this one
epoch = 0  # the epoch of the last leader that it joined
history: list[int] = []
role = "follower"
deadline = TIMEOUT_MS
votes: set[str] = set()
stored: dict[str, int] = {}  # how many values each joined server has
waiting: dict[int, dict] = {}  # writes, by position in the history


async def save(name: str, value: int | list[int]) -> None:
    """A crash leaves the file's old content or its new content."""
    disk.write(name, json.dumps(value))
    await disk.sync(name)


def load(name: str, default: str) -> str:
    return "".join(disk.read_lines(name)) or default


@node.start
def recover() -> None:
    global promised, epoch, history
    promised, epoch = int(load("promised", "0")), int(load("epoch", "0"))
    history = json.loads(load("history", "[]"))
    every(50, tick)


def become(new_role: str) -> None:
    global role, deadline
    role, deadline = new_role, now() + TIMEOUT_MS
    waiting.clear()


async def promise(number: int) -> None:
    global promised
    if number > promised:
        promised = number
        await save("promised", promised)


async def enter_epoch(number: int) -> None:
    global epoch
    epoch = number
    await save("epoch", epoch)


async def import_history(values: list[int]) -> None:
    global history
    await work(100)  # the cost of rebuilding the database
    history = values
    await save("history", history)


def rank() -> list[int]:
    return [epoch, len(history)]


async def tick() -> None:
    global votes
    if role == "leader":
        broadcast()
    elif role != "joining" and now() >= deadline:
        become("candidate")
        votes, number = {node.id}, promised + 1
        await promise(number)
        for peer in node.peers:
            send(peer, {"type": "elect", "epoch": number, "rank": rank()})


@node.on("elect")
async def on_elect(msg: dict) -> None:
    number = msg["body"]["epoch"]
    if role == "joining" or number <= promised:
        return
    is_granted = msg["body"]["rank"] >= rank()
    if is_granted or role != "follower":
        become("follower")
    await promise(number)
    if is_granted:
        send(msg["src"], {"type": "vote", "epoch": number})


@node.on("vote")
async def on_vote(msg: dict) -> None:
    global stored
    if role == "candidate" and msg["body"]["epoch"] == promised:
        votes.add(msg["src"])
        if len(votes) >= MAJORITY:
            become("joining")
            await enter_epoch(promised)
            stored = {node.id: len(history)}
            become("leader")
            broadcast()


def broadcast() -> None:
    for peer in node.peers:
        kind = "propose" if peer in stored else "new_leader"
        send(peer, {"type": kind, "epoch": epoch, "history": history})


@node.on("new_leader")
async def on_new_leader(msg: dict) -> None:
    number = msg["body"]["epoch"]
    if role != "joining" and number >= promised and number > epoch:
        become("joining")
        await promise(number)
        await enter_epoch(number)
        await import_history(msg["body"]["history"])
        become("follower")
    await on_propose(msg)


@node.on("propose")
async def on_propose(msg: dict) -> None:
    global history
    number, values = msg["body"]["epoch"], msg["body"]["history"]
    if role == "joining" or not number == epoch == promised:
        return
    become("follower")
    if history[:len(values)] != values:
        history = values
    await save("history", history)
    send(
        msg["src"],
        {"type": "ack", "epoch": number, "length": len(values)},
    )


def is_serving() -> bool:
    return role == "leader" and len(stored) >= MAJORITY


def committed() -> int:
    return sorted(stored.values())[-MAJORITY]


@node.on("ack")
def on_ack(msg: dict) -> None:
    if role == "leader" and msg["body"]["epoch"] == epoch:
        name = msg["src"]
        stored[name] = max(stored.get(name, 0), msg["body"]["length"])
        for position in [p for p in waiting if p <= committed()]:
            reply(waiting.pop(position), {"type": "write_ok"})


@node.on("write")
async def on_write(msg: dict) -> None:
    if not is_serving():
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    history.append(msg["body"]["value"])
    length = len(history)
    waiting[length] = msg
    broadcast()
    await save("history", history)
    stored[node.id] = length


@node.on("read")
def on_read(msg: dict) -> None:
    if not is_serving():
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    reply(msg, {"type": "read_ok", "values": history[:committed()]})


@node.view
def view() -> dict:
    picture = {"kind": "logs", "title": "Histories", "differences": True,
               "rows": {node.id: history},
               "notes": {node.id: f"epoch {epoch}"}}
    return {"role": role, "epoch": epoch, "picture": picture}
