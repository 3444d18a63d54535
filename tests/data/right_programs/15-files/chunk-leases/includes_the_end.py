# Counts a lease as running in the millisecond of its end, and sorts the servers.
def current_servers(chunk: str) -> list[str]:
    """The servers whose copy isn't stale."""
    return [
        server for server, version in copies[chunk].items()
        if version >= versions[chunk]
    ]


async def raise_version(chunk: str) -> list[str]:
    """Save a new version that only the returned servers can have."""
    servers = sorted(current_servers(chunk), reverse=True)
    while servers:
        version = await next_version()
        confirmed = await announce(chunk, version, servers)
        if confirmed == servers:
            await save_version(chunk, version)
            break
        servers = confirmed
    return servers


async def get_lease(chunk: str) -> dict | None:
    """The running lease, or a new one. None if no server can take it."""
    if chunk in leases and now() <= leases[chunk]["end"]:
        return leases[chunk]
    servers = await raise_version(chunk)
    if not servers:
        return None
    version, end = versions[chunk], now() + LEASE_MS
    leases[chunk] = {"servers": servers, "version": version, "end": end}
    return leases[chunk]
