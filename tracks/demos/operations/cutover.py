"""A proxy with the phases dual, hold, hold-new and new."""
from sim import node, reply, rpc, sleep

phase = "dual"
writes = {"held": 0, "open": 0}


def current_store() -> str:
    return "new-store" if phase in ("hold-new", "new") else "old-store"


async def call(store: str, body: dict) -> dict:
    try:
        return await rpc(store, body, timeout=150)
    except TimeoutError:
        return {"type": "error", "code": 0, "text": "no response"}


@node.on("read")
async def read(msg: dict) -> None:
    reply(msg, await call(current_store(), msg["body"]))


@node.on("write")
async def write(msg: dict) -> None:
    writes["held"] += 1
    while phase.startswith("hold"):
        await sleep(5)
    writes["held"] -= 1
    writes["open"] += 1
    store = current_store()
    response = await call(store, msg["body"])
    reply(msg, response)
    if store == "old-store" and response["type"] == "write_ok":
        copy = {**msg["body"], "version": response.get("version")}
        while (await call("new-store", copy)).get("code") == 0:
            pass
    writes["open"] -= 1


@node.on("phase")
async def change_phase(msg: dict) -> None:
    global phase
    phase = msg["body"]["phase"]
    while phase.startswith("hold") and writes["open"] > 0:
        await sleep(5)
    reply(msg, {"type": "phase_ok"})


@node.view
def view() -> dict:
    return {"phase": phase, "held": writes["held"]}
