"""Paxos with a rotating leader, and a timeout for each round.

Try adding 10 ms per round in timeout_ms(), instead of doubling.
Do the nodes still decide on a slow network? How soon?
"""

from sim import after, clock, node, now, reply, send

FIRST_TIMEOUT_MS = 50
MAJORITY = len(node.ids) // 2 + 1

# A restarted node has lost its promises, so it waits for a new run.
run = 0
started = 0
doubles = False
current = 0  # the round
accepted: list = [0, ""]  # a round and a value
promises: dict[str, list] = {}
acceptors: dict[int, set[str]] = {}  # by round
decision: str | None = None
samples: list[list[int]] = []  # time, timeout, two message delays


@node.on("begin")
def begin(msg: dict) -> None:
    global run, started, doubles, accepted, decision
    if msg["body"]["run"] > run:
        run, doubles = msg["body"]["run"], msg["body"]["doubles"]
        started, decision = now(), None
        accepted = [0, chr(ord("A") + node.ids.index(node.id))]
        acceptors.clear()
        samples.clear()
        enter(1)
    reply(msg, {"type": "begin_ok"})


# ---- Timing, on which only liveness depends ----


def timeout_ms(number: int) -> int:
    return FIRST_TIMEOUT_MS * (2 ** (number - 1) if doubles else 1)


def enter(number: int) -> None:
    global current
    current, own_run = number, run
    promises.clear()
    promises[node.id] = accepted
    broadcast({"type": "promise", "accepted": accepted})
    if samples:
        sample(samples[-1][2])

    def expire() -> None:
        if (run, current, decision) == (own_run, number, None):
            enter(number + 1)

    after(timeout_ms(number), expire)


# ---- Majorities, on which safety depends ----


def is_leader() -> bool:
    return run > 0 and node.id == node.ids[(current - 1) % len(node.ids)]


@node.on("promise")
@node.on("accept")
@node.on("decided")
def on_message(msg: dict) -> None:
    global decision
    sender, body = msg["src"], msg["body"]
    if body["run"] != run:
        return
    if decision is not None:
        if body["type"] == "promise":
            tell(sender, {"type": "decided", "value": decision})
        return
    sample(2 * max(0, clock() - body["sent"]))
    if body["round"] > current:
        enter(body["round"])
    if body["type"] == "decided":
        decision = body["value"]
    elif body["type"] == "accept":
        count(sender, body["round"], body["value"])
        if body["round"] == current:
            accept(body["value"])
    elif body["round"] == current and is_leader():
        promises[sender] = body["accepted"]
        if len(promises) >= MAJORITY:
            accept(max(promises.values(), key=lambda pair: pair[0])[1])


def accept(value: str) -> None:
    """Accepts once per round. The leader's message is its proposal."""
    global accepted
    if accepted[0] < current:
        accepted = [current, value]
        broadcast({"type": "accept", "value": value})
        count(node.id, current, value)


def count(acceptor: str, number: int, value: str) -> None:
    global decision
    acceptors.setdefault(number, set()).add(acceptor)
    if len(acceptors[number]) >= MAJORITY:
        decision = value


def broadcast(body: dict) -> None:
    for peer in node.peers:
        tell(peer, body)


def tell(peer: str, body: dict) -> None:
    send(peer, {**body, "run": run, "round": current, "sent": clock()})


# ---- The picture and the view ----


def sample(needed: int) -> None:
    if not samples:
        samples.append([0, timeout_ms(1), needed])
    samples.append([now() - started, timeout_ms(current), needed])
    del samples[:-40]


def picture() -> list[dict]:
    first = max(1, current - 2)
    row = [{"label": "timeout", "tone": "bad"}] * (current - first)
    if decision is not None:
        row.append({"label": f"decides {decision}", "color": "green"})
    elif run:
        row.append({"label": "waits", "tone": "dashed"})
    rounds = {
        "kind": "logs",
        "title": "Rounds",
        "unit": "round",
        "rows": {node.id: row},
        "first": {node.id: first},
    }
    chart = {
        "kind": "chart",
        "title": f"A round's timeout and the time it needs, at {node.id}",
        "series": {
            "timeout": [[at, limit] for at, limit, _ in samples],
            "2 delays": [[at, needed] for at, _, needed in samples],
        },
        "steps": True,
        "unit": "ms",
        "x_unit": "ms",
    }
    return [rounds, chart] if node.id == node.ids[-1] else [rounds]


@node.view
def view() -> dict:
    return {
        "role": "leader" if is_leader() else "follower",
        "run": run,
        "round": current,
        "timeout_ms": timeout_ms(current),
        "decision": decision,
        "picture": picture(),
    }
