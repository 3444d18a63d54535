"""The backup can always take over."""
from typing import Any

from sim import invariant


def is_copied(server: Any, role: str) -> bool:
    return server.view[role] == server.me and server.copied_in == server.view["number"]


@invariant
def the_backup_has_what_the_primary_has(nodes: list) -> None:
    servers = {node.server.me: node.server for node in nodes}
    for primary in servers.values():
        backup = servers.get(primary.view["backup"])
        if backup is None or backup.view != primary.view or not is_copied(primary, "primary"):
            continue
        assert is_copied(backup, "backup"), "The primary has stopped sending its state, but the backup doesn't have it."
        assert backup.batches >= primary.batches, "The primary has applied a batch that the backup lacks."
        if backup.batches == primary.batches:
            assert backup.store.values == primary.store.values, "The same batches have led to different values."
