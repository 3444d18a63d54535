"""A search runs on a tree of nodes: n1 calls n2 and n3, n3 calls n4."""
import asyncio

from sim import after, node, now, reply, rpc, send, work

CHILDREN = {"n1": ["n2", "n3"], "n3": ["n4"]}.get(node.id, [])
STEP_MS = 20
REMEMBER_MS = 1000
DONE = {"type": "search_ok"}
CANCELLED = {"type": "error", "code": 14, "text": "CANCELLED"}


class Call:
    def __init__(self, request: dict) -> None:
        self.request = request
        self.steps: int = 2 if CHILDREN else request["steps"]
        self.cancelled = False
        self.children: list[tuple[str, int]] = []  # node and call ID


# The key of a call is its caller's name and its ID.
running: dict[tuple, Call] = {}
early_cancels: set[tuple] = set()
last_id = 0
steps_done = 0
steps_at: dict[str, list[int]] = {}  # for the checks


async def run_call(key: tuple, call: Call) -> dict:
    """Do the steps, then call the children, unless cancelled."""
    if key in early_cancels:
        return CANCELLED
    running[key] = call
    try:
        for _ in range(call.steps):
            if call.cancelled:
                break
            await do_step(call)
        if not call.cancelled:
            await call_children(call)
    finally:
        del running[key]
    return CANCELLED if call.cancelled else DONE


def cancel(key: tuple) -> None:
    """Cancel a call and its children, or remember the key."""
    if key in running:
        call = running[key]
        call.cancelled = True
        for child, child_id in call.children:
            send(child, {"type": "cancel", "id": child_id})
    else:
        early_cancels.add(key)
        after(REMEMBER_MS, lambda: early_cancels.discard(key))


async def do_step(call: Call) -> None:
    global steps_done
    steps_at.setdefault(call.request["text"], []).append(now())
    await work(STEP_MS)
    steps_done += 1


async def call_children(call: Call) -> None:
    """Call all children at once, and wait for their responses."""
    global last_id
    responses = []
    for child in CHILDREN:
        last_id += 1
        call.children.append((child, last_id))
        request = {**call.request, "id": last_id}
        responses.append(rpc(child, request, timeout=5000))
    await asyncio.gather(*responses)


@node.on("search")
async def on_search(msg: dict) -> None:
    key = (msg["src"], msg["body"]["id"])
    reply(msg, await run_call(key, Call(msg["body"])))


@node.on("cancel")
def on_cancel(msg: dict) -> None:
    cancel((msg["src"], msg["body"]["id"]))


@node.view
def view() -> dict:
    return {
        "running": len(running),
        "early_cancels": len(early_cancels),
        "steps_at": steps_at,
    }
