# A coordination server: starting it, sending it requests, and comparing its responses with ZooKeeper's.
from typing import Any

from lib.requests import text as plain_text
from lib.staged import check_stage
from sim import client, cluster, constant, disks, join, net, now, sleep, trace, view, wait_for

CODES = {
    "ConnectionLoss": -4, "BadArguments": -8, "NoNode": -101, "BadVersion": -103, "NoChildrenForEphemerals": -108,
    "NodeExists": -110, "NotEmpty": -111, "SessionExpired": -112,
}
NAMES = {code: name for name, code in CODES.items()}


def text(body: Any) -> str:
    """A request or response in words, with ZooKeeper's names for errors."""
    if body is not None and body.get("type") == "error" and body.get("code") in list(NAMES):
        return f"error {body['code']} ({NAMES[body['code']]})"
    return plain_text(body)


def describe(op: Any) -> str:
    return f"{op.client}'s {text(op.request)} to {op.node} at {op.sent_at:,.0f} ms"


def field(op: Any, name: str) -> Any:
    """A field of a successful response, or None."""
    return op.body.get(name) if op.ok else None


def expect(name: str, op: Any, context: str = "", error: str | None = None, **fields: Any) -> bool:
    """Requires this error, or else a successful response with these fields. Children can have any order."""
    expected = {"type": "error", "code": CODES[error]} if error else {"type": op.request["type"] + "_ok", **fields}
    body = dict(op.body or {})
    if isinstance(body.get("children"), list):
        body["children"] = sorted(body["children"], key=str)
    ok = all([key in body and body[key] == value for key, value in expected.items()])
    reason = "" if ok else f"{context} {describe(op)} got {text(op.body)}. Expected: {text(expected)}."
    check_stage(name, ok, reason.strip(), op)
    return ok


def expect_announced(name: str, event: str, path: str) -> None:
    """Requires that this was n1's last call of `announce`. A prebuilt server doesn't show its calls."""
    last = (view("n1") or {}).get("announced")
    reason = f"At {now():,.0f} ms, n1 had changed {path}, but hadn't called `announce` with {event} for it."
    check_stage(name, last in (None, f"{event} {path}"), reason, None)


class Caller:
    """A client of one server. After `open_session`, its requests name the session."""

    def __init__(self, server: str = "n1", via: Any = None) -> None:
        self.server, self.client, self.session = server, via or client(), None
        self.name = self.client.name

    async def call(self, type: str, path: str | None = None, timeout: int = 200, **fields: Any) -> Any:
        known = {name: value for name, value in [("path", path), ("session", self.session)] if value is not None}
        return await self.client.call(self.server, {"type": type, **known, **fields}, timeout=timeout)

    async def open_session(self) -> Any:
        self.session = None
        self.session = field(await self.call("create_session"), "session")
        return self


def start_server(latency: Any = None) -> Any:
    """Starts the learner's program as the server n1, and returns a caller that is 2 ms away by default."""
    cluster(nodes=1, clients=latency or constant(2))
    disks.rules(sync_ms=1, crash="lost")
    return Caller()


def start_clients(count: int, latency: Any = None) -> tuple[list[str], Any]:
    """Starts the learner's nodes and the prebuilt server zk. Returns the nodes, and a caller that is 1 ms from zk."""
    nodes = cluster(nodes=count, latency=latency or constant(10), clients=constant(1))
    join("zk", program="coordination-server")
    disks.rules(sync_ms=1, crash="lost")
    for name in nodes:
        net.link(name, "zk", ordered=True)
        net.link("zk", name, ordered=True)
    return nodes, Caller("zk")


async def lose_next(type: str, src: str, dest: str) -> None:
    """Loses the next message of this type on a link of at most 10 ms, if there is one within a second."""
    if await wait_for(sent=type, src=src, dest=dest, timeout=1000):
        cut = net.cut_one_way(src, dest)
        await sleep(11)
        net.heal(cut)


async def wake_often(admin: Caller, name: str) -> str:
    """Ends a node's `wait_for_event` more often than any plausible limit allows. Returns a sentence that says so."""
    for _ in range(105):
        admin.client.send(name, {"type": "event"})
        await sleep(50)
    count = len(trace.messages(src=admin.name, dest=name, type="event"))
    return f"{name} was woken {count} time(s), although nothing had changed."
