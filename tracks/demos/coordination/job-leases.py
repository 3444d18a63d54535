"""Leases jobs to workers, and refuses results with an old token."""
from sim import reply

counts = {"done": 0, "refused": 0}


@node.on("submit")
def on_submit(msg: dict) -> None:
    waiting.append(Job(msg))
    reply(msg, {"type": "submit_ok"})


@node.on("ran")
def on_ran(msg: dict) -> None:
    job = finish(msg["body"]["job"], msg["body"]["token"])
    counts["done" if job else "refused"] += 1
    if job:
        send(job.client, {**msg["body"], "type": "done"})


@node.view
def view() -> dict:
    return {"open": len(waiting) + len(leased), **counts}
