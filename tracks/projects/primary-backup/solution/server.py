"""A server. The latest view says whether it is the primary, the backup, or a spare."""
import random

import coordinator
from sim import every, mailbox, node, reply, rpc, send, sleep
from store import Store, error

RETRY_MS = 30
FORWARD_MS = 400

me = ""
view: dict = {"number": 0, "primary": None, "backup": None}
store = Store()
# The latest view in which this server sent or received the whole state, and the number of batches since then.
copied_in, batches = 0, 0
# The messages that wait for the next batch.
waiting: list[dict] = []
wake_up = mailbox()


async def run() -> None:
    global me
    me = f"{node.id} {random.getrandbits(40)}"
    every(coordinator.PING_MS, ping)
    await lead()


def name_of(member: str) -> str:
    return member.split()[0]


def ping() -> None:
    send(coordinator.NAME, {"type": "ping", "member": me, "view": view["number"], "copied_in": copied_in})


@node.on("view")
def on_view(msg: dict) -> None:
    global view
    if msg["body"]["view"]["number"] > view["number"]:
        view = msg["body"]["view"]
        # A new backup needs the state even if no client sends anything.
        wake_up.put(None)


@node.on("read")
@node.on("write")
@node.on("cas")
async def on_request(msg: dict) -> None:
    body = msg["body"]
    if "client" not in body:
        # The network can duplicate a forwarded request, so every request needs an identity.
        body.update(client=f"{msg['src']} {body['msg_id']}", seq=1)
    if view["primary"] == me:
        waiting.append(msg)
        wake_up.put(None)
    elif view["primary"] is None or msg["src"] in node.ids:
        # Error 11 would promise too much, because another copy of the request may still take effect.
        reply(msg, error(0))
    else:
        reply(msg, await call(view["primary"], body, FORWARD_MS))


async def call(member: str, body: dict, timeout: int) -> dict:
    try:
        return await rpc(name_of(member), body, timeout=timeout)
    except TimeoutError:
        return error(0)


async def lead() -> None:
    """The primary's loop. It handles one batch at a time, so the backup sees all requests in the same order."""
    while True:
        await wake_up.take()
        batch = list(waiting)
        waiting.clear()
        is_safe = await replicate([msg["body"] for msg in batch])
        for msg in batch:
            reply(msg, store.apply(msg["body"]) if is_safe else error(0))


async def replicate(requests: list[dict]) -> bool:
    """Tries until the backup of the current view has these requests. Returns False if this isn't the primary."""
    global copied_in, batches
    while view["primary"] == me:
        if view["backup"] is None:
            return True
        if copied_in != view["number"]:
            if await tell_backup({"type": "install", "state": store.dump()}):
                copied_in, batches = view["number"], 0
        elif not requests:
            return True
        elif await tell_backup({"type": "batch", "index": batches + 1, "requests": requests}):
            batches += 1
            return True
    return False


async def tell_backup(body: dict) -> bool:
    """Returns whether the backup accepted the message, and the view is still the same."""
    number = view["number"]
    response = await call(view["backup"], {**body, "view": number}, RETRY_MS)
    if response.get("code") == 11:
        await sleep(RETRY_MS)
    return response["type"] != "error" and view["number"] == number


@node.on("install")
@node.on("batch")
def on_primary_message(msg: dict) -> None:
    global copied_in, batches
    body = msg["body"]
    if body["view"] != view["number"] or view["backup"] != me:
        reply(msg, error(11))
        return
    # Any of these messages can be a late duplicate.
    if body["type"] == "install" and copied_in != view["number"]:
        store.load(body["state"])
        copied_in, batches = view["number"], 0
    elif body["type"] == "batch" and body["index"] == batches + 1:
        for request in body["requests"]:
            store.apply(request)
        batches += 1
    reply(msg, {"type": f"{body['type']}_ok"})
