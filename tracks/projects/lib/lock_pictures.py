"""The picture of the project lock-service: the requests for one lock, or the revisions of puts and watches."""
from typing import Any

from lib.drawing import Run, bars
from lib.leader_pictures import with_leaders
from lib.operation_log import Finding, OperationLog, is_ok, kind_of, list_field, may_take_effect, precedes, whole_field
from lib.operation_queries import PRECONDITION_FAILED, error_code
from lib.project_pictures import ROWS_MAX, at, history, picture_of, short

# Older requests for a lock are left out, because they hardly ever explain a response.
HISTORY_MAX = 80
FORMS = {
    "acquire": [whole_field("token")], "release": [], "put": [whole_field("revision")],
    "watch": [list_field("events", "a list of dicts", lambda event: isinstance(event, dict))],
}

puts_by_revision: dict[int, dict] = {}


def token_of(op: dict) -> Any:
    return op["response"]["token"] if kind_of(op) == "acquire" else op["request"].get("token")


def owner_of(op: dict) -> str | None:
    return op["request"].get("owner")


def same_lock(op: dict) -> list[dict]:
    lock = op["request"]["lock"]
    return [other for other in log.started if other["request"].get("lock") == lock and not precedes(op, other)]


def judge(run: Run, op: dict) -> Finding | None:
    finding = None
    if "lock" in op["request"] and (is_ok(op) or error_code(op) == PRECONDITION_FAILED):
        finding = judge_lock(run, op)
    if is_ok(op) and kind_of(op) == "put":
        return judge_revision(op) or finding
    return judge_watch(op) if is_ok(op) and kind_of(op) == "watch" else finding


def judge_lock(run: Run, op: dict) -> Finding | None:
    others = [other for other in same_lock(op) if other is not op and may_take_effect(other)]
    grants = [other for other in others if kind_of(other) == "acquire" and is_ok(other) and precedes(other, op)]
    if not grants:
        is_first = not any([kind_of(other) == "acquire" for other in others])
        if is_first and is_ok(op) != (kind_of(op) == "acquire"):
            return Finding("No owner has acquired this lock before.", [])
        return None
    grant = grants[-1]
    # A request that overlaps the grant or this operation can have changed the holder.
    later = [other for other in others if kind_of(other) != "put" and other is not grant]
    later = [other for other in later if not is_ok(other) or not precedes(other, grant)]
    if not later:
        return judge_while_held(run, op, grant)
    release = later[0]
    if len(later) == 1 and kind_of(release) == "release" and is_ok(release) and precedes(release, op):
        return judge_while_free(op, grant, release) if token_of(release) == token_of(grant) else None
    return None


def judge_while_held(run: Run, op: dict, grant: dict) -> Finding | None:
    lease_ms = grant["request"]["lease_ms"]
    holds = f"{owner_of(grant)} holds the lock with token {token_of(grant)}"
    is_holder = op["request"].get("owner", owner_of(grant)) == owner_of(grant)
    is_entitled = is_holder and op["request"].get("token", token_of(grant)) == token_of(grant)
    is_new_grant = kind_of(op) == "acquire" and is_ok(op) and (token_of(op) != token_of(grant) or not is_holder)
    if op["end"] < grant["start"] + lease_ms - 1 and (is_ok(op) != is_entitled or is_new_grant):
        return Finding(f"{holds} until {at(grant['start'] + lease_ms)}.", [grant])
    if is_new_grant:
        return judge_token(op, grant)
    if is_ok(op) and not is_entitled:
        return Finding(f"The lock's last grant went to {owner_of(grant)}, with token {token_of(grant)}.", [grant])
    deadline = grant["end"] + 1.25 * lease_ms + 300
    needs_holder = is_ok(op) or (kind_of(op) == "acquire" and not is_holder)
    if needs_holder and op["start"] >= deadline - 1:
        text = f"{owner_of(grant)} hasn't renewed its lease, which was due to end by {at(deadline)}."
        # A new leader may count the lease from its beginning.
        return Finding(text, [grant], len(run.nodes) == 1 and log.last_fault(run) is None)
    return None


def judge_while_free(op: dict, grant: dict, release: dict) -> Finding | None:
    if is_ok(op) != (kind_of(op) == "acquire"):
        return Finding(f"The lock is free, because {owner_of(release)} has released it.", [grant, release])
    return judge_token(op, grant) if is_ok(op) else None


def judge_token(op: dict, grant: dict) -> Finding | None:
    if token_of(op) > token_of(grant):
        return None
    return Finding(f"A new grant needs a token above {token_of(grant)}.", [grant])


def judge_revision(put: dict) -> Finding | None:
    revision = put["response"]["revision"]
    first = puts_by_revision.setdefault(revision, put)
    if first is not put:
        return Finding(f"Two puts have got the revision {revision}.", [first])
    count = len([op for op in log.started if kind_of(op) == "put" and may_take_effect(op)])
    if not 1 <= revision <= count:
        return Finding(f"This is at most put number {count}, so it can't have the revision {revision}.", [])
    return None


def judge_watch(watch: dict) -> Finding | None:
    for revision, event in enumerate(watch["response"]["events"], watch["request"]["revision"]):
        put = puts_by_revision.get(revision)
        if event.get("revision") != revision:
            return Finding(f"The watch has {short(event.get('revision'))} in the place of revision {revision}.", [])
        if put and [event.get("key"), event.get("value")] != [put["request"]["key"], put["request"]["value"]]:
            return Finding(f"The watch has {short(event.get('value'))} as the value of revision {revision}.", [put])
    put = puts_by_revision.get(watch["request"]["revision"])
    if put and not watch["response"]["events"] and put["end"] + 50 < watch["end"]:
        return Finding(f"The watch has ended empty at {at(watch['end'])}, after the put that it asks for.", [put], False)
    return None


def texts(op: dict) -> list[str]:
    request = op["request"]
    response = op["response"] if is_ok(op) else {}
    kind = kind_of(op)
    if kind == "acquire":
        return [f"{owner_of(op)} acquires for {at(request['lease_ms'])}", f"token {response.get('token')}"]
    if kind == "release":
        return [f"{owner_of(op)} releases token {request['token']}", "ok"]
    if kind == "put":
        token = f" with token {request['token']}" if "token" in request else ""
        return [f"put {short(request['value'], 10)}{token}", f"revision {response.get('revision')}"]
    revisions = [event.get("revision") for event in response.get("events", [])]
    return [f"watch from revision {request['revision']}", f"events {short(revisions, 14)}"]


def revision_label(op: dict) -> str:
    return f"{kind_of(op)} {op['request'].get('revision') or (op['response'] or {}).get('revision', '')}"


def draw(run: Run, op: dict) -> dict:
    if "lock" in op["request"]:
        related = [other for other in same_lock(op)[-HISTORY_MAX:] if other["end"] is not None]
        return history(run, f"Requests for the lock {op['request']['lock']}", op, without_repeats(related), texts)
    related = [other for other in log.started[-HISTORY_MAX:] if kind_of(other) in ("put", "watch")]
    if is_ok(op) and not op["finding"] and any([kind_of(other) == "watch" for other in related]):
        return bars(run, related[-ROWS_MAX:], revision_label, "Watches and puts, with their revisions")
    return history(run, "Puts and watches", op, related, texts)


def without_repeats(ops: list[dict]) -> list[dict]:
    """Keeps only the last of the refusals that a waiting owner gets in a row."""
    pairs = zip(ops, ops[1:])
    return [op for op, following in pairs if is_ok(op) or texts(op) != texts(following)] + ops[-1:]


log = OperationLog(FORMS, judge)


def locks(run: Run) -> Any:
    """Draws the last requests for a lock, and marks a response that contradicts its last grant."""
    return with_leaders(run, log, picture_of(run, log, draw))
