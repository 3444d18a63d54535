# A complete three-phase commit node for scenarios. It is the program of 17-transactions/three-phase-commit without accounts.
from asyncio import gather

from sim import after, node, reply, rpc, send

PARTICIPANTS = ["n2", "n3", "n4"]
TAKEOVER_MS = 500

state: str | None = None  # of the only payment


async def call_all(names: list[str], type: str, txn: int) -> dict:
    """The responses that arrive within 100 ms, by sender."""
    responses = {}

    async def call(name: str) -> None:
        try:
            responses[name] = await rpc(name, {"type": type, "txn": txn}, timeout=100)
        except TimeoutError:
            pass

    await gather(*[call(name) for name in names])
    return responses


def announce(txn: int, decision: str) -> None:
    for name in PARTICIPANTS:
        send(name, {"type": "decide", "txn": txn, "decision": decision})


@node.on("pay")
async def on_pay(msg: dict) -> None:
    global state
    txn = msg["body"]["txn"]
    votes = [response["vote"] for response in (await call_all(PARTICIPANTS, "prepare", txn)).values()]
    if votes == ["yes"] * len(PARTICIPANTS):
        await call_all(PARTICIPANTS, "pre_commit", txn)
        state = "commit"
    else:
        state = "abort"
    announce(txn, state)
    reply(msg, {"type": "pay_ok", "txn": txn, "outcome": "committed" if state == "commit" else "aborted"})


@node.on("prepare")
def on_prepare(msg: dict) -> None:
    global state
    txn = msg["body"]["txn"]
    state = state or "in doubt"
    reply(msg, {"type": "vote", "txn": txn, "vote": "no" if state == "abort" else "yes"})

    async def take_over() -> None:
        if state not in ("commit", "abort"):
            announce(txn, await terminate(txn))

    after(TAKEOVER_MS * (PARTICIPANTS.index(node.id) + 1), take_over)


async def terminate(txn: int) -> str:
    states = {name: response["state"] for name, response in (await call_all(PARTICIPANTS, "get_state", txn)).items()}
    for decision in ("commit", "abort"):
        if decision in states.values():
            return decision
    if "pre-committed" not in states.values():
        return "abort"
    await call_all([name for name in states if states[name] == "in doubt"], "pre_commit", txn)
    return "commit"


@node.on("get_state")
def on_get_state(msg: dict) -> None:
    global state
    state = state or "abort"
    reply(msg, {"type": "get_state_ok", "state": state})


@node.on("pre_commit")
def on_pre_commit(msg: dict) -> None:
    global state
    if state == "in doubt":
        state = "pre-committed"
    reply(msg, {"type": "pre_commit_ok"})


@node.on("decide")
def on_decide(msg: dict) -> None:
    global state
    if state not in ("commit", "abort"):
        state = msg["body"]["decision"]


@node.view
def view() -> dict:
    return {"state": state, "states": {"1": state}}
