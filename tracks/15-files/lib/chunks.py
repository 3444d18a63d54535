# A cluster in which n1 runs the learner's program, and all other nodes are chunk servers.
from typing import Any

from sim import client, cluster, constant, disks


def start_servers(servers: list[str], latency: Any = None) -> Any:
    """Starts n1 and these servers, which are named from n2 on. Returns a client."""
    programs = {name: "lib/chunk_server.py" for name in servers}
    cluster(nodes=len(servers) + 1, latency=latency or constant(5), programs=programs)
    disks.rules(sync_ms=2, crash="lost")
    return client()


def holders(servers: list[str]) -> dict[str, list[str]]:
    """For each chunk, those of the servers that have a durable copy."""
    found: dict[str, list[str]] = {}
    for server in servers:
        for chunk, data in disks.durable(server).items():
            if data:
                found.setdefault(chunk, []).append(server)
    return found
