"""A name server, and two independent workers that keep it up to date."""
from sim import log, node, reply, rpc, send, sleep

NAMES = "n1"  # All other nodes are workers.
WARM_UP_MS, DRAIN_MS = 100, 200
KEEP = 3  # Recent plans stay, so that operators can compare them.

plans: dict[int, list] = {0: ["10.0.0.100"]}  # n1: addresses by plan
active = 0  # n1: the plan that lookups use
jobs: dict[int, str] = {}  # worker: what it is doing with each plan


def refuse(msg: dict, code: int, text: str) -> None:
    reply(msg, {"type": "error", "code": code, "text": text})


# The name server
@node.on("lookup")
def on_lookup(msg: dict) -> None:
    if node.id != NAMES:
        return refuse(msg, 10, "Send this to n1.")
    reply(msg, {"type": "lookup_ok", "addresses": plans.get(active, [])})


@node.on("list_plans")
def on_list_plans(msg: dict) -> None:
    reply(msg, {"type": "list_plans_ok", "plans": sorted(plans)})


@node.on("get_active")
def on_get_active(msg: dict) -> None:
    if active not in plans:
        return refuse(msg, 20, "No such plan.")
    reply(msg, {"type": "get_active_ok", "plan": active})


@node.on("activate")
def on_activate(msg: dict) -> None:
    global active
    active = msg["body"]["plan"]
    plans[active] = msg["body"]["addresses"]
    reply(msg, {"type": "activate_ok"})


@node.on("clean_up")
def on_clean_up(msg: dict) -> None:
    for plan in list(plans):
        if plan <= msg["body"]["up_to"]:
            log("deleting plan", plan)
            del plans[plan]


# The workers
async def call(body: dict) -> dict:
    """Repeat a request until the name server responds."""
    while True:
        try:
            response = await rpc(NAMES, body, timeout=100)
        except TimeoutError:
            continue
        if response["type"] == "error":
            raise RuntimeError(response.get("text"))
        return response


async def roll_out(plan: int, addresses: list) -> None:
    if (await call({"type": "get_active"}))["plan"] > plan:
        raise RuntimeError("A newer plan is active.")
    await sleep(WARM_UP_MS)  # The new servers get ready for traffic.
    await call({"type": "activate", "plan": plan, "addresses": addresses})


@node.on("apply")
async def on_apply(msg: dict) -> None:
    if node.id == NAMES:
        return refuse(msg, 10, "Send this to a worker.")
    plan = msg["body"]["plan"]
    try:
        jobs[plan] = "rolling out"
        await roll_out(plan, msg["body"]["addresses"])
        reply(msg, {"type": "apply_ok"})
        jobs[plan] = "draining"
        await sleep(DRAIN_MS)  # The old servers finish their requests.
        send(NAMES, {"type": "clean_up", "up_to": plan - KEEP})
    except RuntimeError as error:
        refuse(msg, 22, str(error))
    jobs.pop(plan, None)


@node.view
def view() -> dict:
    state: dict = {"role": "worker"}
    rows: dict = {node.id: [{"label": p, "note": jobs[p]} for p in jobs]}
    if node.id == NAMES:
        state = {"role": "names", "active": active}
        found = plans.get(active, [{"label": "none", "tone": "bad"}])
        rows = {
            "stored": sorted(plans),
            "active": [active],
            "lookup": found,
        }
    state["picture"] = {"kind": "cells", "title": "Plans", "rows": rows}
    return state
