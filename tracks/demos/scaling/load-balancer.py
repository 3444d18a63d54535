"""A load balancer with three policies.

Try FALL = 1, and then drop a single ping.
What happens to that healthy server?
"""
servers = ["s1", "s2", "s3"]
policy = "round-robin"
timeouts = 0


@node.on("configure")
def on_configure(msg: dict) -> None:
    global policy
    policy = msg["body"].get("policy", policy)
    reply(msg, {"type": "configure_ok"})


def choose() -> str | None:
    if policy == "least-connections":
        return least_busy()
    return pick(healthy(servers) if policy == "health-checks" else servers)


async def forward(request: dict) -> dict:
    global timeouts
    server = choose()
    if server is None:
        return REFUSED
    running[server] += 1
    try:
        return await send_to(server, {"id": None, **request})
    except TimeoutError:
        timeouts += 1
        return TIMED_OUT
    finally:
        running[server] -= 1


async def probe_all() -> None:
    if policy == "health-checks":
        await asyncio.gather(*[probe(server) for server in servers])


@node.view
def view() -> dict:
    counts = {server: running.get(server, 0) for server in servers}
    return {
        "role": policy,
        "running": counts,
        "load": "/".join(str(count) for count in counts.values()),
        "down": sorted(down) if policy == "health-checks" else [],
        "timeouts": timeouts,
    }
