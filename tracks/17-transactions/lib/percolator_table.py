# The table and the timestamp oracle of 17-transactions/percolator. Each request changes one row, and is idempotent.
from sim import node, now, reply

OPENING_BALANCE = 100

locks: dict[str, dict] = {}  # by key: {"start_ts", "primary", "value", "at"}
versions: dict[str, list] = {}  # by key, the oldest first: [commit_ts, start_ts, value]
rolled_back: set[tuple] = set()  # (key, start_ts)
last_ts = 0


def respond(msg: dict, **fields: object) -> None:
    reply(msg, {"type": msg["body"]["type"] + "_ok", **fields})


def commit_ts_of(key: str, start_ts: int) -> int | None:
    return next((version[0] for version in versions.get(key, []) if version[1] == start_ts), None)


def holds_lock(key: str, start_ts: int) -> bool:
    return key in locks and locks[key]["start_ts"] == start_ts


@node.on("timestamp")
def on_timestamp(msg: dict) -> None:
    global last_ts
    last_ts += 1
    respond(msg, ts=last_ts)


@node.on("get")
def on_get(msg: dict) -> None:
    key, ts = msg["body"]["key"], msg["body"]["ts"]
    lock = locks.get(key)
    if lock is not None and lock["start_ts"] <= ts:
        respond(msg, lock={"start_ts": lock["start_ts"], "primary": lock["primary"]}, age_ms=now() - lock["at"])
    else:
        values = [value for commit_ts, _, value in versions.get(key, []) if commit_ts <= ts]
        respond(msg, value=values[-1] if values else OPENING_BALANCE)


@node.on("prewrite")
def on_prewrite(msg: dict) -> None:
    body = msg["body"]
    key, start_ts = body["key"], body["start_ts"]
    is_outdated = any(version[0] >= start_ts for version in versions.get(key, []))
    if key not in locks and not is_outdated and (key, start_ts) not in rolled_back:
        locks[key] = {"start_ts": start_ts, "primary": body["primary"], "value": body["value"], "at": now()}
    respond(msg, ok=holds_lock(key, start_ts))


@node.on("commit_key")
def on_commit_key(msg: dict) -> None:
    key, start_ts = msg["body"]["key"], msg["body"]["start_ts"]
    if holds_lock(key, start_ts):
        versions.setdefault(key, []).append([msg["body"]["commit_ts"], start_ts, locks.pop(key)["value"]])
    respond(msg, ok=commit_ts_of(key, start_ts) is not None)


@node.on("roll_back")
def on_roll_back(msg: dict) -> None:
    key, start_ts = msg["body"]["key"], msg["body"]["start_ts"]
    if holds_lock(key, start_ts):
        del locks[key]
    rolled_back.add((key, start_ts))
    respond(msg, ok=commit_ts_of(key, start_ts) is None)


@node.on("find_commit")
def on_find_commit(msg: dict) -> None:
    respond(msg, commit_ts=commit_ts_of(msg["body"]["key"], msg["body"]["start_ts"]))


@node.view
def view() -> dict:
    return {"locks": sorted(locks), "versions": versions}
