"""A load balancer with three policies.

Try FALL = 1, and then drop a single ping.
What happens to that healthy server?
"""
OK = {"note": "ok", "tone": None}
FAILED = {"note": "failed", "tone": "bad"}

servers = ["s1", "s2", "s3"]
policy = "round-robin"
timeouts = 0
sent = 0
requests: list[dict] = []  # the last 12 since the policy was set
probes: dict[str, list[bool]] = defaultdict(list)  # the last four


@node.on("configure")
def on_configure(msg: dict) -> None:
    global policy
    policy = msg["body"].get("policy", policy)
    requests.clear()
    reply(msg, {"type": "configure_ok"})


def choose() -> str | None:
    if policy == "least-connections":
        return least_busy()
    return pick(healthy(servers) if policy == "health-checks" else servers)


async def forward(request: dict) -> dict:
    global timeouts, sent
    server = choose()
    if server is None:
        return REFUSED
    running[server] += 1
    sent += 1
    item = {"label": sent, "server": server, "note": "waits", "tone": "dashed"}
    requests[:] = [*requests[-11:], item]
    try:
        response = await send_to(server, {"id": None, **request})
        item.update(FAILED if response["type"] == "error" else OK)
        return response
    except TimeoutError:
        item.update(FAILED)
        timeouts += 1
        return TIMED_OUT
    finally:
        running[server] -= 1


async def probe_all() -> None:
    if policy == "health-checks":
        await asyncio.gather(*[probe(server) for server in servers])


async def probe(server: str) -> None:
    try:
        body = await rpc(server, {"type": "ping"}, timeout=PROBE_TIMEOUT_MS)
        ok = body["type"] == "ping_ok"
    except TimeoutError:
        ok = False
    probes[server] = [*probes[server][-3:], ok]
    on_result(server, ok)


def picture(unused: list[str]) -> list[dict]:
    failed = len([item for item in requests if item["tone"] == "bad"])
    name = policy.replace("-", " ")
    note = f"With {name}, {failed} of {len(requests)} requests have failed."
    routed = {
        "kind": "cells",
        "title": "Requests that the balancer sent to each server",
        "rows": {s: [r for r in requests if r["server"] == s] for s in servers},
        "notes": {server: "marked down" for server in unused},
        "note": note if requests else f"The policy is {name}.",
        "slots": 3,
    }
    if policy != "health-checks":
        return [routed]
    failure = {"label": "failed", "tone": "bad"}
    rows = {s: ["ok" if ok else failure for ok in probes[s]] for s in servers}
    return [routed, dict(kind="cells", title="Latest health probes", rows=rows)]


@node.view
def view() -> dict:
    counts = {server: running.get(server, 0) for server in servers}
    unused = sorted(down) if policy == "health-checks" else []
    return {
        "role": policy,
        "running": counts,
        "load": "/".join(str(count) for count in counts.values()),
        "down": unused,
        "timeouts": timeouts,
        "picture": picture(unused),
    }
