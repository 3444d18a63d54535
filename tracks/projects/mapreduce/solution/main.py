"""MapReduce with a coordinator that keeps nothing on disk.

Each worker regularly reports all that it has and does, and gets its next task in the response (worker.py).
The coordinator decides from the latest reports alone what is still missing (coordinator.py). So a lost message,
a crashed worker and a restarted coordinator all need the same handling: wait for the next reports.
Map output stays on its worker, and reduce tasks fetch their partition of it directly.
"""

import coordinator
import worker
from sim import node, reply


@node.start
async def start() -> None:
    if node.id != worker.COORDINATOR or not node.peers:
        await worker.report_forever()


@node.on("run")
def on_run(msg: dict) -> None:
    coordinator.submit(msg)


@node.on("report")
def on_report(msg: dict) -> None:
    reply(msg, coordinator.handle_report(msg["src"], msg["body"]))


@node.on("fetch")
def on_fetch(msg: dict) -> None:
    reply(msg, worker.handle_fetch(msg["body"]))
