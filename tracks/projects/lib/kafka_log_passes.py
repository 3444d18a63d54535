"""The sentences and the picture after a pass in the project kafka-log. docs/drawing.md describes them."""
from lib.drawing import Run
from lib.operation_queries import joined, succeeded
from lib.run_queries import running_and_crashed, started_at

SHOWN = 6  # this many messages fit into a row


def confirmed_sends(run: Run) -> list[dict]:
    """Returns the confirmed sends to the first key that has any, in the order of their offsets."""
    sends = succeeded(run, "send")
    own = [op for op in sends if op["request"]["key"] == sends[0]["request"]["key"]]
    return sorted(own, key=lambda op: op["response"]["offset"])


def polled(run: Run, name: str, key: str) -> dict:
    """Returns the messages of a key, by offset, that a broker has returned since its last start."""
    start = started_at(run, name)
    polls = [op for op in succeeded(run, "poll") if op["node"] == name and op["start"] >= start]
    return {offset: message for op in polls for offset, message in op["response"]["msgs"].get(key) or []}


def return_all(run: Run, names: list[str], sends: list[dict]) -> bool:
    """Returns whether there are several sends, and these brokers have returned each of them at its offset."""
    if len(sends) < 2:
        return False
    logs = [polled(run, name, sends[0]["request"]["key"]) for name in names]
    return all([log.get(op["response"]["offset"]) == op["request"]["msg"] for log in logs for op in sends])


def described(sends: list[dict]) -> str:
    """Returns a text such as "all 4 confirmed messages of k7"."""
    count = "both" if len(sends) == 2 else f"all {len(sends)}"
    return f"{count} confirmed messages of {sends[0]['request']['key']}"


def confirmed_and_polled(run: Run) -> dict:
    """Draws the last confirmed messages of one key, and which of them each broker has returned to a poll."""
    sends = confirmed_sends(run)
    key = sends[0]["request"]["key"] if sends else ""
    shown = {op["response"]["offset"]: op["request"]["msg"] for op in sends[-SHOWN:]}
    confirmed = [{"label": text, "note": f"offset {at}", "tone": "solid"} for at, text in shown.items()]
    rows: dict[str, list] = {"confirmed": confirmed}
    for name in running_and_crashed(run):
        log = polled(run, name, key) if name in run.nodes else {}
        rows[name] = [log.get(offset) for offset in shown]
    notes = {name: "down" if name in run.crashed else "polled" for name in running_and_crashed(run)}
    title = f"Messages of {key or 'one key'}, and what each broker has returned since its start"
    return {"kind": "cells", "title": title, "rows": rows, "notes": notes}


def returns_messages(run: Run) -> str | None:
    """Waits until polls have returned at least four messages of a key."""
    sends = confirmed_sends(run)
    if len(sends) < 4 or not return_all(run, ["n1"], sends):
        return None
    return f"Your broker n1 has returned {described(sends)}, each at its own offset."


def agrees_on_offsets(run: Run) -> str | None:
    """Waits until both brokers have taken messages for one key, and return the same log."""
    sends = confirmed_sends(run)
    if len(sends) < 4 or len({op["node"] for op in sends}) < 2 or not return_all(run, ["n1", "n2"], sends):
        return None
    return (
        f"Your brokers n1 and n2 have both accepted messages for {sends[0]['request']['key']}, "
        f"and both return all {len(sends)} at the same offsets."
    )


def needs_few_messages(run: Run) -> str | None:
    """Waits until 150 operations have ended, and counts the messages of the brokers and lin-kv since the first."""
    done = len([op for op in run.operations if op["response"]])
    if done < 150:
        return None
    inner, start = [*run.nodes, "lin-kv"], run.operations[0]["start"]
    count = len([m for m in run.messages if m["sent"] >= start and m["src"] in inner and m["dest"] in inner])
    return f"Your brokers n1 and n2 have served {done} requests, with {count / done:.1f} internal messages per request."


def survives_power_cut(run: Run) -> str | None:
    """Waits until all brokers have restarted, and return the messages from before and after."""
    sends, starts = confirmed_sends(run), [started_at(run, name) for name in run.nodes]
    if len(starts) < 3 or not any([op["end"] < min(starts) for op in sends]):
        return None
    if not return_all(run, list(run.nodes), sends):
        return None
    return f"Your {len(starts)} brokers have all lost power and restarted. Each still returns {described(sends)}."


def survives_lost_disk(run: Run) -> str | None:
    """Waits until the first broker that has lost its disk returns the messages from before and after."""
    sends, restarted = confirmed_sends(run), [name for name in run.nodes if started_at(run, name)]
    if len(restarted) != 1 or not return_all(run, restarted, sends):
        return None
    return f"Your broker {restarted[0]} has restarted with an empty disk, and still returns {described(sends)}."


def goes_on_without(run: Run, absent: str, since: float) -> str | None:
    """Describes the other two brokers, once both have confirmed a send after this time and return all messages."""
    sends, others = confirmed_sends(run), sorted([name for name in run.nodes if name != absent])
    takers = {op["node"] for op in sends if op["start"] > since}
    if len(others) != 2 or not set(others) <= takers or not return_all(run, others, sends):
        return None
    return f"Your brokers {joined(others)} accept new messages and return {described(sends)}"


def fails_over(run: Run) -> str | None:
    """Waits until two brokers serve clients while the third is down."""
    if len(run.crashed) != 1:
        return None
    absent = list(run.crashed)[0]
    last_sign = max([message["sent"] for message in run.messages if message["src"] == absent], default=0)
    text = goes_on_without(run, absent, last_sign)
    return text and f"{text}, although {absent} is down."


def survives_partition(run: Run) -> str | None:
    """Waits until two brokers serve clients after the third has lost its links to both."""
    lost = [m for m in run.messages if m["lost"] and m["src"] in run.nodes and m["dest"] in run.nodes]
    absent = [name for name in run.nodes if all([name in (m["src"], m["dest"]) for m in lost])]
    if not lost or len(absent) != 1:
        return None
    text = goes_on_without(run, absent[0], lost[0]["sent"])
    return text and f"{text}, although {absent[0]} was cut off."
