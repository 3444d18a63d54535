# A broker with one partition, for fault schedules. The leader works in rounds, and sends its whole log in each.
import asyncio
import json

from sim import disk, node, reply, rpc, sleep

MIN_INSYNC_REPLICAS = 2
LAG_MS = 100

role, epoch, records = "follower", 0, 0
log: list = []
waiting: list = []


async def save() -> None:
    global records
    records = len(log)
    disk.write("log", json.dumps([epoch, log]))
    await disk.sync("log")


async def copies_log(name: str) -> bool:
    try:
        response = await rpc(name, {"type": "replicate", "epoch": epoch, "log": log}, timeout=LAG_MS)
    except TimeoutError:
        return False
    return response["type"] == "replicate_ok"


async def lead(isr: list, requests: list) -> bool:
    """Replicates the requests' records, and returns whether they are committed."""
    own_epoch, enough = epoch, len(isr) >= MIN_INSYNC_REPLICAS
    if enough and requests:
        log.extend([msg["body"]["value"] for msg in requests])
        await save()
    results = await asyncio.gather(*[copies_log(name) for name in node.peers])
    in_sync = sorted([node.id] + [name for name, copied in zip(node.peers, results) if copied])
    if in_sync != isr:
        response = await rpc("controller", {"type": "alter_partition", "epoch": own_epoch, "isr": in_sync})
        enough = enough and response["type"] != "error"
    return enough and len(in_sync) >= MIN_INSYNC_REPLICAS


@node.start
async def run() -> None:
    global role, epoch, log, records, waiting
    if disk.exists("log") and disk.size("log") > 0:
        epoch, log = json.loads(disk.read("log"))
        records = len(log)
    while True:
        state = await rpc("controller", {"type": "heartbeat"})
        role = "leader" if state["leader"] == node.id else "follower"
        epoch = max(epoch, state["epoch"])
        requests, waiting = waiting, []
        committed = role == "leader" and await lead(state["isr"], requests)
        for msg in requests:
            reply(msg, {"type": "produce_ok"} if committed else {"type": "error", "code": 0})
        await sleep(50 if role == "leader" else 100)


@node.on("replicate")
async def on_replicate(msg: dict) -> None:
    global epoch, log
    if msg["body"]["epoch"] < epoch:
        reply(msg, {"type": "error", "code": 22, "text": "FENCED_LEADER_EPOCH"})
        return
    if [msg["body"]["epoch"], msg["body"]["log"]] != [epoch, log]:
        epoch, log = msg["body"]["epoch"], msg["body"]["log"]
        await save()
    reply(msg, {"type": "replicate_ok"})


@node.on("produce")
def on_produce(msg: dict) -> None:
    waiting.append(msg)


@node.on("consume")
def on_consume(msg: dict) -> None:
    reply(msg, {"type": "consume_ok", "values": log})
