# A follower that fetches from n1 when a scenario tells it to, once or every 40 ms.
from sim import every, node, reply, rpc

log: list = []
running = False


async def fetch() -> None:
    offset = len(log)
    try:
        response = await rpc("n1", {"type": "fetch", "offset": offset}, timeout=30)
    except TimeoutError:
        return
    log.extend(response.get("values", [])[len(log) - offset:])


@node.on("catch_up")
async def catch_up(msg: dict) -> None:
    """The first fetch brings the records, and the second reports them."""
    await fetch()
    await fetch()
    reply(msg, {"type": "catch_up_ok"})


@node.on("run")
def run(msg: dict) -> None:
    global running
    running = True


async def tick() -> None:
    if running:
        await fetch()


@node.view
def view() -> dict:
    return {"end": len(log)}


every(40, tick)
