"""One server of the chain.

In each epoch, a stream of entries flows from the head to the tail. The first entry
is the head's whole state, and each further entry is a client's request.
"""
from coordinator import HEARTBEAT_MS, NAME as COORDINATOR
from sim import after, crypto, every, node, now, reply, rpc, send
from store import Store

RESEND_MS = 50
REQUEST_TIMEOUT_MS = 1000

UNAVAILABLE = {"type": "error", "code": 11}
OUTCOME_UNKNOWN = {"type": "error", "code": 0}

ME = f"{node.id}/{crypto.hex(crypto.random_bytes(4))}"


def address(member: str) -> str:
    return member.split("/")[0]


class Link:
    """This server's place in the chain of one epoch."""

    def __init__(self, epoch: int, chain: list[str]) -> None:
        self.epoch = epoch
        self.head = chain[0] if ME in chain else None
        rest = chain[chain.index(ME) + 1 :] if ME in chain else []
        self.successor = rest[0] if rest else None
        self.applied = 0
        self.unacknowledged: list[dict] = []
        self.admitted: set[str] = set()

    def append(self, entry: dict) -> None:
        self.applied += 1
        if "state" in entry:
            store.restore(entry["state"])
        else:
            result = store.apply(entry["request"])
            if self.successor is None:
                send(entry["origin"], {"type": "result", "id": entry["id"], "result": result})
        if self.successor:
            if not self.unacknowledged:
                after(0, self.pass_on)
            self.unacknowledged.append(entry)

    async def pass_on(self) -> None:
        assert self.successor
        while self.unacknowledged and self is link:
            count = len(self.unacknowledged)
            body = {
                "type": "entries",
                "epoch": self.epoch,
                "to": self.successor,
                "first": self.applied - count,
                "entries": self.unacknowledged,
            }
            try:
                await rpc(address(self.successor), body, timeout=RESEND_MS)
            except TimeoutError:
                continue
            self.unacknowledged = self.unacknowledged[count:]


store = Store()
link = Link(0, [])
requests = 0
waiting: dict[str, tuple[int, dict]] = {}  # the deadline and the client's message, by ID


def start() -> None:
    for kind in ("read", "write", "cas"):
        node.on(kind)(on_request)
    node.on("chain")(on_chain)
    node.on("submit")(on_submit)
    node.on("entries")(on_entries)
    node.on("result")(on_result)
    every(HEARTBEAT_MS, tick)


def tick() -> None:
    send(COORDINATOR, {"type": "heartbeat", "member": ME, "epoch": link.epoch, "has_state": link.applied > 0})
    for overdue in [name for name, (deadline, _) in waiting.items() if deadline <= now()]:
        reply(waiting.pop(overdue)[1], OUTCOME_UNKNOWN)


def on_chain(msg: dict) -> None:
    global link
    if msg["body"]["epoch"] > link.epoch:
        link = Link(msg["body"]["epoch"], msg["body"]["chain"])
        if link.head == ME:
            link.append({"state": store.snapshot()})


def on_request(msg: dict) -> None:
    global requests
    if link.head is None:
        reply(msg, UNAVAILABLE)
        return
    requests += 1
    entry = {"id": f"{ME}/{requests}", "origin": node.id, "request": msg["body"]}
    waiting[entry["id"]] = (now() + REQUEST_TIMEOUT_MS, msg)
    send(address(link.head), {"type": "submit", "epoch": link.epoch, "entry": entry})


def on_submit(msg: dict) -> None:
    # An entry is valid in one epoch only, so that epoch's head sees all its duplicates.
    entry = msg["body"]["entry"]
    if msg["body"]["epoch"] == link.epoch and link.head == ME and entry["id"] not in link.admitted:
        link.admitted.add(entry["id"])
        link.append(entry)


def on_entries(msg: dict) -> None:
    body = msg["body"]
    if body["epoch"] != link.epoch or body["to"] != ME:
        return
    # The predecessor starts at its first unacknowledged entry, so there is never a gap.
    for entry in body["entries"][link.applied - body["first"] :]:
        link.append(entry)
    reply(msg, {"type": "entries_ok"})


def on_result(msg: dict) -> None:
    if msg["body"]["id"] in waiting:
        reply(waiting.pop(msg["body"]["id"])[1], msg["body"]["result"])
