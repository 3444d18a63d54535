"""The three requests with which a controller moves a shard."""


@node.on("freeze")
async def on_freeze(msg: dict) -> None:
    reply(msg, await freeze(msg["body"]["shard"], msg["body"]["number"]))


@node.on("install")
async def on_install(msg: dict) -> None:
    body = msg["body"]
    reply(msg, await install(body["shard"], body["number"], body["state"]))


@node.on("drop")
async def on_drop(msg: dict) -> None:
    reply(msg, await drop(msg["body"]["shard"], msg["body"]["number"]))


async def freeze(shard: int, number: int) -> dict:
    record = shards[shard]
    if number < record["number"]:
        return error(22)
    record.update(number=number, frozen=True)
    # A drop can arrive during the save, and a crash could still undo it.
    state = record["state"]
    await save(shard)
    return {"type": "freeze_ok", "state": state}


async def install(shard: int, number: int, state: dict) -> dict:
    record = shards[shard]
    if number < record["number"]:
        return error(22)
    if number > record["number"]:
        record.update(number=number, frozen=False, state=state)
    await save(shard)
    return {"type": "install_ok"}


async def drop(shard: int, number: int) -> dict:
    record = shards[shard]
    if number < record["number"]:
        return error(22)
    record["state"] = None
    await save(shard)
    return {"type": "drop_ok"}
