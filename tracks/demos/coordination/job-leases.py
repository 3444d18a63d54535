"""Leases jobs to workers, and refuses results with an old token."""
from sim import reply

counts = {"done": 0, "refused": 0}
spans: list[tuple[str, int, dict]] = []  # the worker, token and item
news: dict[str, str] = {}  # the note under the picture


@node.on("submit")
def on_submit(msg: dict) -> None:
    waiting.append(Job(msg))
    reply(msg, {"type": "submit_ok"})


@node.on("idle")
def on_idle(msg: dict) -> None:
    if job := take():
        body = {"job": job.name, "token": job.token, "work_ms": job.work_ms}
        send(msg["src"], {"type": "run", **body})
        item = {"label": job.name, "from": now(), "to": job.expires_at}
        spans.append((msg["src"], job.token, item))
        news.clear()


@node.on("extend")
def on_extend(msg: dict) -> None:
    name, token = msg["body"]["job"], msg["body"]["token"]
    extend(name, token)
    if is_current(name, token):
        end_span(token, leased[name].expires_at, "extended")


@node.on("ran")
def on_ran(msg: dict) -> None:
    worker, token = msg["src"], msg["body"]["token"]
    job = finish(msg["body"]["job"], token)
    counts["done" if job else "refused"] += 1
    if job:
        send(job.client, {**msg["body"], "type": "done"})
        end_span(token, now(), "done")
    else:
        spans.append((worker, 0, {"label": "refused", "tone": "bad", "from": now()}))
        reason = f"token {token} has expired"
        news["note"] = f"The result of {worker} is refused, because {reason}."


def end_span(token: int, at: int, state: str) -> None:
    for _, its_token, item in spans:
        if its_token == token:
            item.update(to=at, note=f"token {token}, {state}")


def look(token: int, item: dict) -> dict:
    if token == 0:
        return item
    if item.get("note", "").endswith("done"):
        return {**item, "tone": "solid"}
    if is_current(item["label"], token):
        return {"note": f"token {token}", **item, "tone": "dashed"}
    return {**item, "note": f"token {token}, expired", "tone": "marked"}


@node.view
def view() -> dict:
    rows: dict[str, list] = {worker: [] for worker in node.peers}
    for worker, token, item in spans[-7:]:
        rows[worker].append(look(token, item))
    title = "Each worker's leases on jobs"
    picture = {"kind": "intervals", "title": title, "rows": rows, **news}
    return {"open": len(waiting) + len(leased), **counts, "picture": picture}
