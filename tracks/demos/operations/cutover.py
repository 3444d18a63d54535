"""A proxy with the phases dual, hold, hold-new and new."""
from sim import node, reply, rpc, sleep

phase = "dual"
writes = {"held": 0, "open": 0}
news: dict[str, str] = {}  # a note about what this proxy did last


def tell(text: str) -> None:
    news["note"] = f"{node.id} {text}."


def current_store() -> str:
    return "new-store" if phase in ("hold-new", "new") else "old-store"


async def call(store: str, body: dict) -> dict:
    try:
        return await rpc(store, body, timeout=150)
    except TimeoutError:
        return {"type": "error", "code": 0, "text": "no response"}


@node.on("read")
async def read(msg: dict) -> None:
    store = current_store()
    response = await call(store, msg["body"])
    if response["type"] == "read_ok":
        tell(f"read {response['value']} from {store}")
    reply(msg, response)


@node.on("write")
async def write(msg: dict) -> None:
    writes["held"] += 1
    if phase.startswith("hold"):
        tell(f"holds a write of {msg['body']['value']}")
    while phase.startswith("hold"):
        await sleep(5)
    writes["held"] -= 1
    writes["open"] += 1
    store = current_store()
    response = await call(store, msg["body"])
    if response["type"] == "write_ok":
        tell(f"wrote {msg['body']['value']} to {store}")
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
    tell(f"has switched to the phase {phase}")
    while phase.startswith("hold") and writes["open"] > 0:
        await sleep(5)
    reply(msg, {"type": "phase_ok"})


def picture() -> dict:
    label = "reads" if phase.startswith("hold") else "reads, writes"
    edges = [{"label": label, "from": node.id, "to": current_store()}]
    if phase == "dual":
        copies = {"label": "copies", "to": "new-store", "tone": "dashed"}
        edges.append({**copies, "from": node.id})
    tone = "marked" if writes["held"] else None
    return {
        "kind": "graph",
        "title": "The phase of each proxy, and the store that it uses",
        "nodes": [
            {"label": node.id, "note": phase, "tone": tone},
            {"label": "old-store", "color": "purple", "layer": 1, "tone": "solid"},
            {"label": "new-store", "color": "green", "layer": 1, "tone": "solid"},
        ],
        "edges": edges,
        **news,
    }


@node.view
def view() -> dict:
    return {"phase": phase, "held": writes["held"], "picture": picture()}
