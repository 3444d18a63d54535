"""An application server that keeps writes until the next flush."""
from sim import clock, node, reply, rpc, sleep

dirty: dict[str, tuple[int, int]] = {}  # (version, value) by key
last_version = 0


def next_version() -> int:
    """Versions follow the wall clock, so they keep rising after a restart."""
    global last_version
    last_version = max(last_version + 1, clock())
    return last_version


async def db_write(key: str, version: int, value: int) -> None:
    """Raises TimeoutError after 300 ms."""
    body = {"type": "write", "key": key, "version": version, "value": value}
    await rpc("db", body, timeout=300)


async def read(key: str) -> int:
    if key in dirty:
        return dirty[key][1]
    return (await rpc("db", {"type": "read", "key": key}))["value"]


@node.start
async def run() -> None:
    global last_version
    # A burst of writes can have taken versions that are ahead of the clock.
    last_version = max([record[1] for record in log_records()], default=0)
    recover()
    while True:
        await sleep(500)
        await flush()


@node.on("get")
async def on_get(msg: dict) -> None:
    reply(msg, {"type": "get_ok", "value": await read(msg["body"]["key"])})


@node.on("put")
async def on_put(msg: dict) -> None:
    await write(msg["body"]["key"], msg["body"]["value"])
    reply(msg, {"type": "put_ok"})
