"""The sentences after a pass in the project lock-service. docs/drawing.md describes them."""
from lib.drawing import Run
from lib.operation_queries import PRECONDITION_FAILED, error_code, failed, succeeded


def refused(run: Run, kind: str) -> list[dict]:
    """Returns the operations of this type that got error 22 (precondition failed)."""
    return [op for op in failed(run, kind) if error_code(op) == PRECONDITION_FAILED]


def last_two_grants(run: Run) -> tuple[dict, dict] | None:
    """Returns the latest grant after the one before it for the same lock, if the token has risen."""
    grants = succeeded(run, "acquire")
    own = [op for op in grants if op["request"]["lock"] == grants[-1]["request"]["lock"]]
    if len(own) < 2 or own[-2]["response"]["token"] >= own[-1]["response"]["token"]:
        return None
    return own[-2], own[-1]


def takeover(run: Run) -> tuple[dict, dict] | None:
    """Returns the last two grants of a lock, if another owner has got it after the end of a lease."""
    grants = last_two_grants(run)
    if grants is None or succeeded(run, "release"):
        return None
    old, new = grants
    has_ended = new["end"] >= old["start"] + old["request"]["lease_ms"]
    return grants if has_ended and old["request"]["owner"] != new["request"]["owner"] else None


def excludes(run: Run) -> str | None:
    """Waits until a lock that was refused to a second owner has been released and granted again."""
    grants, rivals = last_two_grants(run), refused(run, "acquire")
    if grants is None or not rivals or not succeeded(run, "release"):
        return None
    (old, new), rival = grants, rivals[0]["request"]
    if rival["lock"] != old["request"]["lock"]:
        return None
    return (
        f"Your service refused {rival['owner']} while {old['request']['owner']} held {rival['lock']}. "
        f"After the release, the token rose from {old['response']['token']} to {new['response']['token']}."
    )


def ends_lease(run: Run) -> str | None:
    """Waits until another owner has got a lock that was never released."""
    grants = takeover(run)
    if grants is None:
        return None
    old, new = [op["request"] for op in grants]
    return (
        f"Your service has given {new['lock']} to {new['owner']}, "
        f"because {old['owner']} didn't renew its lease of {old['lease_ms']:,} ms."
    )


def fences(run: Run) -> str | None:
    """Waits until a put with the previous owner's token is refused."""
    grants, puts = last_two_grants(run), refused(run, "put")
    if grants is None or not puts:
        return None
    (old, new), put = grants, puts[-1]
    is_late = run.operations.index(put) > run.operations.index(new)
    if not is_late or put["request"].get("token") != old["response"]["token"]:
        return None
    return (
        f"Your service has refused a late write with token {old['response']['token']}, because "
        f"{new['request']['owner']} now holds {new['request']['lock']} with token {new['response']['token']}."
    )


def keeps_lease_in_failover(run: Run) -> str | None:
    """Waits until a new leader has passed on a lock after the end of the old leader's lease."""
    grants = takeover(run)
    if grants is None or grants[0]["node"] == grants[1]["node"]:
        return None
    old, new = grants
    return (
        f"Your new leader {new['node']} gave {new['request']['lock']} to {new['request']['owner']} "
        f"only after the lease that {old['request']['owner']} had from {old['node']} had ended."
    )


def wakes_watch(run: Run) -> str | None:
    """Waits until a watch has reported a put that was sent long after it."""
    puts = {op["response"]["revision"]: op for op in succeeded(run, "put")}
    for watch in succeeded(run, "watch"):
        revision = watch["request"]["revision"]
        if watch["response"]["events"] and revision in puts and puts[revision]["start"] > watch["start"]:
            return (
                f"Your node {watch['node']} kept {watch['client']}'s watch open for "
                f"{watch['end'] - watch['start']:,.0f} ms, and then reported the new put with revision {revision}."
            )
    return None
