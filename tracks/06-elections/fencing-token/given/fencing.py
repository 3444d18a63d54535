"""The leader writes to a storage server, which takes no part in elections."""
import json

from sim import clock, disk, node, now, reply, send

highest_token = 0  # on the storage server: the highest accepted token
value: int | None = None  # on the storage server: the last accepted value


async def check_timer() -> None:
    """As in election.py, but the storage server is never a candidate."""
    if node.id != "storage" and role != "leader" and now() >= deadline:
        await start_election()


@node.view
def view() -> dict:
    """The storage server runs the same program, but has no term or timer."""
    if node.id != "storage":
        return election_view()
    unused = {"term": None, "votes": None, "deadline": None}
    return {"role": "storage", "token": highest_token, **unused}


@node.on("put")
def on_put(msg: dict) -> None:
    if role == "leader":
        write = {"token": fencing_token(), "value": msg["body"]["value"]}
        send("storage", {"type": "write", **write})


def fencing_token() -> int:
    return current_term


@node.on("write")
async def on_write(msg: dict) -> None:
    await in_turn(handle_write, msg)


async def handle_write(msg: dict) -> None:
    accepted = await accept_write(msg["body"]["token"], msg["body"]["value"])
    reply(msg, {"type": "write_response", "accepted": accepted})


async def accept_write(token: int, new_value: int) -> bool:
    global highest_token, value
    if token < highest_token:
        return False
    await save(token, new_value)
    highest_token, value = token, new_value
    return True


@node.on("write_response")
def on_write_response(msg: dict) -> None:
    """A refused leader learns the new term from its next heartbeat."""


@node.on("read")
def on_read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "value": value})


async def save(token: int, new_value: int) -> None:
    await replace_file("data", json.dumps([token, new_value]))


def load() -> list:
    """The saved token and value, or 0 and None."""
    return json.loads(disk.read("data")) if disk.exists("data") else [0, None]


@node.start
def recover() -> None:
    global highest_token, value
    highest_token, value = load()
