"""The sentences and a picture after a pass in the project distributed-transactions. docs/drawing.md describes them."""
from lib.drawing import Run
from lib.operation_queries import error_code, has_succeeded, joined, overlap, requested, succeeded
from lib.run_queries import counted, started_at

ABORTED = (11, 14, 30)  # the error codes that promise that a transaction had no effect


def appends(op: dict) -> list[tuple]:
    """Returns the key and the number of each append of a transaction."""
    return [(key, number) for kind, key, number in op["request"]["txn"] if kind == "append"]


def lists_read(op: dict) -> dict[int, list]:
    """Returns the last list that a committed transaction has read from each key."""
    return {key: numbers or [] for kind, key, numbers in op["response"]["txn"] if kind == "r"}


def seen_by(reader: dict, writer: dict) -> list[bool]:
    """Returns for each append of a transaction whether a committed transaction has read it."""
    lists = lists_read(reader)
    return [number in lists.get(key, []) for key, number in appends(writer)]


def interrupted(run: Run) -> list[dict]:
    """Returns the transactions with appends that have ended with an unknown outcome."""
    ended = [op for op in requested(run, "txn") if op["end"] is not None and appends(op)]
    return [op for op in ended if not has_succeeded(op) and error_code(op) not in ABORTED]


def final_read(run: Run) -> dict | None:
    """Returns the last committed transaction if it only reads."""
    return next((op for op in succeeded(run, "txn")[-1:] if not appends(op)), None)


def interrupted_appends(run: Run) -> dict:
    """Draws the appends of the interrupted transactions, and whether the final read has found them."""
    rows, notes, read = {}, {}, final_read(run)
    for op in interrupted(run)[-8:]:
        name, found = f"{op['client']} at {op['start']:,.0f} ms", seen_by(read, op) if read else []
        tones = ["solid" if is_found else "faded" for is_found in found] or ["dashed"] * len(appends(op))
        rows[name] = [{"label": f"{key} += {number}", "tone": tone} for (key, number), tone in zip(appends(op), tones)]
        notes[name] = f"{sum(found)} of {len(found)} stored" if read else "unknown"
    return {"kind": "cells", "title": "Appends of the interrupted transactions", "rows": rows, "notes": notes}


def reads_in_order(run: Run) -> str | None:
    """Waits until a later transaction has read all appends to a key."""
    done = succeeded(run, "txn")
    for key, numbers in lists_read(done[-1]).items() if len(done) > 1 else []:
        if len(numbers) > 1 and numbers == [number for op in done for own, number in appends(op) if own == key]:
            return (
                f"Your node {done[-1]['node']} has run {len(done)} transactions. "
                f"The last one has read the {len(numbers)} appends to key {key} in the right order."
            )
    return None


def spans_shards(run: Run) -> str | None:
    """Waits until another node has read an append of a transaction that spans all three shards."""
    done = succeeded(run, "txn")
    if len(done) < 2 or len({key % 3 for key, _ in appends(done[0])}) != 3:
        return None
    if done[-1]["node"] == done[0]["node"] or not any(seen_by(done[-1], done[0])):
        return None
    return (
        f"Your node {done[0]['node']} has committed one transaction on all 3 shards, "
        f"and a later transaction on {done[-1]['node']} has read from it."
    )


def stays_atomic(run: Run) -> str | None:
    """Waits until the final read has found all or none of the appends of each interrupted transaction."""
    read = final_read(run)
    found = [seen_by(read, op) for op in interrupted(run)] if read else []
    whole, absent = len([each for each in found if all(each)]), len([each for each in found if not any(each)])
    if not found or whole + absent != len(found) or not any([started_at(run, name) for name in run.nodes]):
        return None
    return (
        f"Your database has recovered from {counted(len(found), 'interrupted transaction')}: "
        f"{whole} completed, {absent} undone, and none half done."
    )


def reads_snapshot(run: Run) -> str | None:
    """Waits until a read of three shards has seen some transactions completely, and no part of any other."""
    for read in [op for op in succeeded(run, "txn") if not appends(op) and len(op["request"]["txn"]) == 3]:
        keys = set(lists_read(read))
        found = [seen_by(read, op) for op in requested(run, "txn") if {key for key, _ in appends(op)} == keys]
        whole = len([each for each in found if all(each)])
        if len({key % 3 for key in keys}) == 3 and whole and all([all(each) or not any(each) for each in found]):
            return (
                f"Your database gave {read['client']} one snapshot of 3 shards. "
                f"It has all appends of {counted(whole, 'transaction')}, and no part of any other."
            )
    return None


def crossing_pair(run: Run) -> list[dict]:
    """Returns two recent concurrent transactions with known outcomes that each read the key that the other changes."""
    ended = [op for op in requested(run, "txn")[-5:] if has_succeeded(op) or error_code(op) in ABORTED]
    for pair in zip(ended, ended[1:]):
        first, second = [[step[1] for step in op["request"]["txn"]] for op in pair]
        if len(first) == 2 and first == second[::-1] and overlap(*pair):
            return list(pair)
    return []


def prevents_write_skew(run: Run) -> str | None:
    """Waits until two transactions that could cause write skew have ended without it."""
    pair = crossing_pair(run)
    if not pair:
        return None
    keys = sorted([step[1] for step in pair[0]["request"]["txn"]])
    committed = len([op for op in pair if has_succeeded(op)])
    if committed == 2 and not any(seen_by(*pair) + seen_by(*pair[::-1])):
        return None
    how = ["it aborted both transactions", "it aborted one of the two transactions", "one transaction saw the other"]
    return f"Your database has prevented write skew on the keys {joined(keys)}: {how[committed]}."


def commits_without_two(run: Run) -> str | None:
    """Waits until a running node has committed on the keys of the transactions that two crashed nodes had got."""
    done = succeeded(run, "txn")
    if len(run.crashed) != 2 or not done or done[-1]["node"] in run.crashed:
        return None
    keys, last = {key for key, _ in appends(done[-1])}, done[-1]
    earlier = [op for op in requested(run, "txn") if op["node"] in run.crashed and op["start"] < last["start"]]
    if len({key % 2 for key in keys}) != 2 or not any([key in keys for op in earlier for key, _ in appends(op)]):
        return None
    return (
        f"Your node {last['node']} has committed a transaction on both shards, "
        f"although {joined(sorted(run.crashed))} are down."
    )
