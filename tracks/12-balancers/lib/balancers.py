# Load balancers, the servers behind them, and a client whose requests have numbers.
from typing import Any

from lib.requests import text
from sim import check, client, cluster, constant, now, service, trace, view

run: dict = {"client": None, "requests": 0, "work_ms": 0}


def start_balancers(count: int, servers: list[str], work_ms: int = 20, latency: Any = None) -> list[str]:
    """Starts the nodes and returns their names. Each server processes one request at a time."""
    nodes = cluster(nodes=count, latency=latency or constant(1))
    run["client"], run["work_ms"] = client(), work_ms
    for name in servers:
        service("queue-server", name=name, work_ms=work_ms)
    return nodes


async def configure(nodes: list[str], servers: list[str], policy: str) -> None:
    """Sends a list of servers to these balancers. Only the module `load-balancer` reads `policy`."""
    for node in nodes:
        await run["client"].call(node, {"type": "configure", "servers": servers, "policy": policy}, timeout=10)


async def request(node: str, timeout: int = 1000, **fields: Any) -> Any:
    """Sends a request with a new `id`, and waits for the response."""
    run["requests"] += 1
    return await run["client"].call(node, {"type": "request", "id": run["requests"], **fields}, timeout=timeout)


def chosen_servers(ops: list) -> list[str]:
    """The server to which each of these requests was sent, or "no server"."""
    chosen = {message["body"].get("id"): message["dest"] for message in trace.messages(type="work")}
    return [chosen.get(op.request["id"], "no server") for op in ops]


def is_served(op: Any) -> bool:
    """Whether the request succeeded, and took long enough for a server to do its work."""
    return op.ok and op.took() >= run["work_ms"]


def outcome(op: Any) -> str:
    """A sentence such as "Request 7 to n1 at 310 ms got error 11 (temporarily unavailable) after 0 ms."."""
    result = "no response in time" if op.body is None else f"{text(op.body)} after {op.took():,.0f} ms"
    return f"Request {op.request['id']} to {op.node} at {op.sent_at:,.0f} ms got {result}."


def expect_all(name: str, ops: list, is_right: Any, reason: str) -> None:
    """Checks `is_right(op)` for every request. The failure message describes the first wrong one before `reason`."""
    wrong = [op for op in ops if not is_right(op)]
    check(name, not wrong, f"{outcome(wrong[0])} {reason}" if wrong else "", wrong[:1])


def expect_idle(name: str, nodes: list[str]) -> None:
    """Checks that `running` is 0 for all servers. Call it when all requests have ended."""
    for node in nodes:
        running = (view(node) or {}).get("running", {})
        reason = f"All requests had ended by {now():,.0f} ms, but `running` at {node} was {running} (expected: all 0)."
        check(name, not any(running.values()), reason)
