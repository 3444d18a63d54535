"""A primary-backup store with a view service.

The coordinator publishes numbered views. A view names a primary and, if there is another server, a backup.
The primary sends every batch of requests to the backup before it responds. That includes reads: a backup that has
moved on to a later view refuses, so a replaced primary can't return old values.

Only a backup that has the primary's state is ever promoted. If there is none, the store waits.
"""
import coordinator
import server
from sim import node


@node.start
async def start() -> None:
    if node.id != coordinator.NAME:
        await server.run()
