"""The sentences after a pass in the tasks that build a store on Raft. docs/drawing.md describes them."""
from lib.call_pictures import is_ok, operations, result
from lib.drawing import Run
from lib.replica_pictures import newest_leader, role_of
from lib.run_queries import delivered, last_answered
from lib.short_path_passes import applied_of, lost_entries


def commands_of(state: dict, kind: str) -> dict[int, dict]:
    """Returns the commands of this type in the log of a node that has no snapshot, by index."""
    commands = enumerate([entry["command"] or {} for entry in state["log"]], 1)
    return {index: command for index, command in commands if command.get("type") == kind}


def survives_crash(run: Run) -> str | None:
    """Waits until a new leader returns the value that a client has written at a node that is now down."""
    writes, reads = operations(run, "write", 1), operations(run, "read", 1)
    if not writes or not reads or not is_ok(writes[0]) or writes[0]["node"] not in run.crashed:
        return None
    key, value, leader = writes[0]["request"]["key"], writes[0]["request"]["value"], newest_leader(run)
    if (reads[0]["node"], reads[0]["request"]["key"], result(reads[0], "value")) != (leader, key, value):
        return None
    return (
        f"Your store has kept the write {key}={value} through the crash of {writes[0]['node']}. "
        f"A client has just read that value from the new leader {leader}."
    )


def reports_replaced(run: Run) -> str | None:
    """Waits until a former leader has returned error 11 for each of the writes whose entries it has lost."""
    refused, leader = [op for op in operations(run, "write", 10) if result(op, "code") == 11], newest_leader(run)
    if len(refused) < 2 or leader in [None, refused[0]["node"]]:
        return None
    name = refused[0]["node"]
    lost = [entry["command"]["key"] for entry in lost_entries(run, name).values() if entry["command"]]
    if sorted(lost) != sorted([op["request"]["key"] for op in refused if op["node"] == name]):
        return None
    return (
        f"Your node {name} has told {len(lost)} waiting clients that their writes failed, "
        f"because the new leader {leader} replaced their entries."
    )


def forwards(run: Run) -> str | None:
    """Waits until a follower has passed the leader's response to a write back to the client."""
    op, leader = last_answered(run), newest_leader(run)
    if op["response"].get("type") != "write_ok" or role_of(run, op["node"]) != "follower":
        return None
    responses = [message for message in delivered(run, "write_ok") if message["sent"] >= op["start"]]
    if (leader, op["node"]) not in [(message["src"], message["dest"]) for message in responses]:
        return None
    return (
        f"Your follower {op['node']} has forwarded a write to the leader {leader}, "
        f"and passed the response back to client {op['client']}."
    )


def runs_once(run: Run) -> str | None:
    """Waits until the leader has applied two entries with the same append, and its store shows only one."""
    leader = newest_leader(run)
    appends = commands_of(run.nodes[leader], "append") if leader else {}
    if leader is None or len(appends) != 2 or applied_of(run.nodes[leader]) < max(appends):
        return None
    first, second = appends.values()
    if first != second or run.nodes[leader]["store"].get(first["key"]) != first["value"]:
        return None
    return (
        f"Your leader {leader} has the append {first['client']} seq {first['seq']} in its log twice, "
        f"but has run it only once. Its store still holds {first['key']}={first['value']}."
    )


def refuses_stale_read(run: Run) -> str | None:
    """Waits until a replaced leader has refused a read of a value that the new leader has overwritten."""
    op = last_answered(run)
    leader = newest_leader(run)
    if leader is None or op["request"].get("type") != "read" or op["response"].get("code") != 11 or op["node"] not in run.nodes:
        return None
    key = op["request"]["key"]
    old = run.nodes[op["node"]]["store"].get(key)
    new = run.nodes[leader]["store"].get(key)
    if old == new:
        return None
    return (
        f"Your old leader {op['node']} has refused a read, because no majority confirmed it. "
        f"It still holds {key}={old}, while the new leader {leader} has {key}={new}."
    )
