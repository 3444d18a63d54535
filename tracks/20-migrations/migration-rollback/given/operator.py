"""The operator's tool. Each function is one request to the database."""
from sim import node, reply, rpc

# 7 adds a column, 8 rounds all balances, 9 adds an index,
# 10 adds a table, and 11 fills that table.
DOWN = {7, 9, 10, 11}

last_request = ""


async def call(kind: str, **fields: object) -> dict:
    global last_request
    last_request = kind
    # A replay of many entries takes long.
    return await rpc("db", {"type": kind, **fields}, timeout=60_000)


async def read_version() -> int:
    return (await call("version"))["version"]


async def migrate_down(version: int) -> None:
    """Undo a migration and lower the version, in one transaction."""
    await call("migrate_down", version=version)


async def restore(version: int) -> int:
    return (await call("restore", version=version))["position"]


async def read_log(after: int) -> list[dict]:
    return (await call("read_log", after=after))["entries"]


async def replay(entries: list[dict]) -> None:
    await call("replay", entries=entries)


async def freeze() -> None:
    await call("freeze")


async def switch() -> None:
    await call("switch")


@node.on("roll_back")
async def receive_roll_back(msg: dict) -> None:
    await roll_back(msg["body"]["target"])
    reply(msg, {"type": "roll_back_ok"})
