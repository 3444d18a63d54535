"""Primary and backup, with the view in lin-kv.

The view names an epoch, its leader, and two holders: the disks that have every committed
entry. The third broker is a spare. Only a holder may take over. The leader needs the other
holder for every batch of requests, so a replaced leader can't respond.
"""
import asyncio
import json
import random
import zlib

from sim import disk, every, mailbox, node, now, reply, rpc, send, sleep

SUSPECT_AFTER = 400
RPC_TIMEOUT = 150
CHUNK = 50
POLL_LIMIT = 100
FIRST_VIEW = {"epoch": 0, "leader": None, "holders": {}}

disk_id = 0
entries: list[dict] = []
epoch = 0
started = False
leading = False
leader: str | None = None
leader_seen = 0
heard: dict[str, int] = {}

applied = 0
topics: dict[str, list] = {}
offsets: dict[str, int] = {}
queue: list[dict] = []
wakeup = mailbox()


def error(code: int) -> dict:
    return {"type": "error", "code": code}


async def call(dest: str, body: dict, timeout: int = RPC_TIMEOUT) -> dict:
    try:
        return await rpc(dest, body, timeout)
    except TimeoutError:
        return error(13)


# The journal

def write_record(record: dict) -> None:
    text = json.dumps(record)
    disk.append("journal", f"{zlib.crc32(text.encode()):08x}{text}\n")


def put(at: int, new: list[dict]) -> None:
    """Replaces the log from position `at` on."""
    global entries
    entries = entries[:at] + new
    write_record({"at": at, "entries": new})


def load() -> None:
    global entries, disk_id
    if disk.exists("journal"):
        intact = 0
        for line in disk.read("journal").split("\n")[:-1]:
            if line[:8] != f"{zlib.crc32(line[8:].encode()):08x}":
                break
            intact += len(line) + 1
            record = json.loads(line[8:])
            if "disk" in record:
                disk_id = record["disk"]
            else:
                entries = entries[:record["at"]] + record["entries"]
        disk.truncate("journal", intact)
    if not disk_id:
        disk_id = random.randint(1, 2**50)
        write_record({"disk": disk_id})


# Views

def see_epoch(number: int) -> None:
    global epoch, leading, leader
    if number > epoch:
        epoch, leading, leader = number, False, None


async def read_view() -> dict | None:
    response = await call("lin-kv", {"type": "read", "key": "view"})
    if response["type"] == "read_ok":
        see_epoch(response["value"]["epoch"])
        return response["value"]
    return FIRST_VIEW if response["code"] == 20 else None


async def change_view(old: dict, new: dict) -> bool:
    body = {"type": "cas", "key": "view", "from": old, "to": new, "create_if_not_exists": True}
    response = await call("lin-kv", body)
    return response["type"] == "cas_ok"


def live_peers() -> list[str]:
    return [peer for peer in node.peers if peer in heard and now() - heard[peer] < SUSPECT_AFTER]


def ping() -> None:
    for peer in node.peers:
        send(peer, {"type": "ping", "epoch": epoch, "leading": leading})


@node.on("ping")
def on_ping(msg: dict) -> None:
    global leader, leader_seen
    body = msg["body"]
    heard[msg["src"]] = now()
    see_epoch(body["epoch"])
    if body["leading"] and body["epoch"] == epoch:
        leader, leader_seen = msg["src"], now()


def leader_is_missing() -> bool:
    return now() - leader_seen > SUSPECT_AFTER and (not node.peers or bool(live_peers()))


@node.start
async def run() -> None:
    global started
    load()
    await disk.sync("journal")
    # The epoch isn't on the disk, so we must learn it before we accept entries.
    while await read_view() is None:
        await sleep(50)
    started = True
    every(100, ping)
    while True:
        await sleep(random.randint(80, 160))
        if leader_is_missing():
            await take_over()


async def take_over() -> None:
    global leading, leader_seen
    old = await read_view()
    if old is None or not leader_is_missing():
        return
    if old["holders"] and old["holders"].get(node.id) != disk_id:
        return
    view = {"epoch": old["epoch"] + 1, "leader": node.id, "holders": old["holders"]}
    if await change_view(old, view) and epoch <= view["epoch"]:
        see_epoch(view["epoch"])
        leading = True
        ping()
        await lead(view)
        leading = False
        for msg in take_queue():
            reply(msg, error(11))
    leader_seen = now()


# The leader

def take_queue() -> list[dict]:
    batch = list(queue)
    queue.clear()
    return batch


async def lead(view: dict) -> None:
    while leading:
        batch = take_queue()
        start = len(entries)
        writes = [msg for msg in batch if msg["body"]["type"] in ("send", "commit_offsets")]
        if writes:
            put(start, [{"epoch": epoch, "op": request_of(msg)} for msg in writes])
        if applied < len(entries):
            await disk.sync("journal")
        if not await replicate(view, start):
            for msg in batch:
                reply(msg, error(13))
            return
        while applied < start:
            apply_next()
        for msg in writes:
            reply(msg, apply_next())
        for msg in batch:
            if msg["body"]["type"] in ("poll", "list_committed_offsets"):
                reply(msg, look_up(msg["body"]))
        try:
            await wakeup.take(200)
        except TimeoutError:
            pass  # An empty batch shows whether the backup still has its copy.


async def replicate(view: dict, start: int) -> bool:
    """Gets the whole log onto a second disk, and makes sure that the view names that disk."""
    if not node.peers:
        return True
    while leading and live_peers():
        for peer in sorted(live_peers(), key=lambda name: name not in view["holders"]):
            peer_disk = await copy_to(peer, start)
            if peer_disk is None:
                continue
            holders = {node.id: disk_id, peer: peer_disk}
            if holders != view["holders"]:
                if not await change_view(view, {**view, "holders": holders}):
                    return False
                view["holders"] = holders
            return leading
        await sleep(20)
    return False


def epoch_before(at: int) -> int:
    return entries[at - 1]["epoch"] if at else 0


async def copy_to(peer: str, at: int) -> int | None:
    """Returns the peer's disk ID once that disk has our whole log."""
    while leading:
        body = {"type": "copy", "epoch": epoch, "at": at, "before": epoch_before(at), "entries": entries[at:at + CHUNK]}
        response = await call(peer, body)
        if response["type"] == "error":
            return None
        at = response["next"]
        if response["type"] == "copy_ok" and at == len(entries):
            return response["disk"]
    return None


# The backup

@node.on("copy")
async def on_copy(msg: dict) -> None:
    body = msg["body"]
    see_epoch(body["epoch"])
    if not started or body["epoch"] < epoch:
        reply(msg, error(11))
        return
    at, new = body["at"], body["entries"]
    if at > len(entries):
        reply(msg, {"type": "rewind", "next": len(entries)})
        return
    if epoch_before(at) != body["before"]:
        reply(msg, {"type": "rewind", "next": max(0, at - CHUNK)})
        return
    for i, entry in enumerate(new):
        if at + i == len(entries) or entries[at + i]["epoch"] != entry["epoch"]:
            put(at + i, new[i:])
            break
    await disk.sync("journal")
    reply(msg, {"type": "copy_ok", "next": at + len(new), "disk": disk_id})


# Clients

def request_of(msg: dict) -> dict:
    return {name: value for name, value in msg["body"].items() if name != "msg_id"}


def apply_next() -> dict:
    global applied
    op = entries[applied]["op"]
    applied += 1
    if op["type"] == "send":
        topic = topics.setdefault(op["key"], [])
        topic.append(op["msg"])
        return {"type": "send_ok", "offset": len(topic) - 1}
    for key, offset in op["offsets"].items():
        offsets[key] = max(offsets.get(key, 0), offset)
    return {"type": "commit_offsets_ok"}


def look_up(body: dict) -> dict:
    if body["type"] == "poll":
        msgs: dict[str, list] = {}
        for key, first in body["offsets"].items():
            found = topics.get(key, [])[first:first + POLL_LIMIT]
            msgs[key] = [[first + i, value] for i, value in enumerate(found)]
        return {"type": "poll_ok", "msgs": msgs}
    known = {key: offsets[key] for key in body["keys"] if key in offsets}
    return {"type": "list_committed_offsets_ok", "offsets": known}


async def forward(msg: dict, dest: str) -> None:
    response = await call(dest, request_of(msg), 800)
    reply(msg, {name: value for name, value in response.items() if name not in ("msg_id", "in_reply_to")})


def on_request(msg: dict) -> None:
    if leading:
        if not queue:
            wakeup.put(None)
        queue.append(msg)
    elif leader is None or msg["src"] in node.ids:
        reply(msg, error(11))
    else:
        asyncio.create_task(forward(msg, leader))


for request_type in ("send", "poll", "commit_offsets", "list_committed_offsets"):
    node.on(request_type)(on_request)
