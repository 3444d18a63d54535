# fails: keeps-writes
# A fence is answered without a save, so a restart forgets the promise.
# "promised" is the highest epoch seen, "epoch" that of the primary whose log this is.
state = load({"log": [], "promised": 0, "epoch": 0})
leading = None


def rank(copy: dict) -> tuple[int, int]:
    return copy["epoch"], len(copy["log"])


def is_primary() -> bool:
    return leading == state["promised"]


async def first_yes(body: dict, epoch: int) -> dict | None:
    """Ask both peers until one agrees, or until this epoch is over."""
    deadline = now() + 2000
    while state["promised"] == epoch and now() < deadline:
        for response in await ask(node.peers, body, 1, timeout=100):
            if response["type"] != "error":
                return response
            state["promised"] = max(state["promised"], response["promised"])
    return None


async def replicate(epoch: int) -> bool:
    body = {"type": "replicate", "epoch": epoch, "log": list(state["log"])}
    await save(state)
    return await first_yes(body, epoch) is not None


@node.on("promote")
async def on_promote(msg: dict) -> None:
    global leading
    epoch = msg["body"]["epoch"]
    if epoch <= state["promised"]:
        return reply(msg, UNAVAILABLE)
    state["promised"] = epoch
    await save(state)
    other = await first_yes({"type": "fence", "epoch": epoch}, epoch)
    if other is None or state["promised"] != epoch:
        return reply(msg, UNAVAILABLE)
    state.update(log=max(state, other, key=rank)["log"], epoch=epoch)
    if not await replicate(epoch):
        return reply(msg, UNAVAILABLE)
    if state["promised"] == epoch:
        leading = epoch
    reply(msg, {"type": "promote_ok"})


@node.on("write")
async def on_write(msg: dict) -> None:
    if not is_primary():
        return reply(msg, UNAVAILABLE)
    offset = len(state["log"])
    state["log"].append(msg["body"]["value"])
    confirmed = await replicate(leading)
    reply(msg, {"type": "write_ok", "offset": offset} if confirmed else UNKNOWN)


@node.on("read")
def on_read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "values": state["log"]} if is_primary() else UNAVAILABLE)


@node.on("fence")
@node.on("replicate")
async def on_peer(msg: dict) -> None:
    body = msg["body"]
    if body["epoch"] < state["promised"]:
        return reply(msg, UNAVAILABLE | {"promised": state["promised"]})
    state["promised"] = body["epoch"]
    if body["type"] == "replicate" and rank(body) > rank(state):
        state.update(log=body["log"], epoch=body["epoch"])
    response = {"type": "peer_ok", "epoch": state["epoch"], "log": list(state["log"])}
    if body["type"] == "replicate":
        await save(state)
    reply(msg, response)
