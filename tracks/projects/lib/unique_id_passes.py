"""The sentences after a pass in the project on unique IDs. docs/drawing.md describes them."""
import json

from lib.call_pictures import is_ok
from lib.drawing import Run
from lib.run_queries import running_and_crashed

IDS_MIN = 5


def ids_by_node(run: Run) -> dict[str, list]:
    """Returns the IDs that clients have received from each node."""
    found: dict[str, list] = {name: [] for name in running_and_crashed(run)}
    for op in run.operations:
        if is_ok(op) and "id" in op["response"]:
            found.setdefault(op["node"], []).append(op["response"]["id"])
    return found


def distinct_count(run: Run) -> int:
    """Returns how many IDs clients have received, or 0 if two are the same."""
    texts = [json.dumps(value) for values in ids_by_node(run).values() for value in values]
    return len(texts) if len(set(texts)) == len(texts) else 0


def one_node(run: Run) -> str | None:
    """Waits until at least ten requests have their IDs, and no request is open."""
    count = distinct_count(run)
    if count < 10 or count != len(run.operations) or len(run.nodes) != 1:
        return None
    return f"Your node {list(run.nodes)[0]} has responded to {count} requests, and has given each a different ID."


def partitioned(run: Run) -> str | None:
    """Waits until every node has made several IDs, while no message between nodes has arrived."""
    found = ids_by_node(run)
    if len(found) < 2 or any([len(values) < IDS_MIN for values in found.values()]) or not distinct_count(run):
        return None
    if any([sent["src"] in found and sent["dest"] in found and sent["arrived"] is not None for sent in run.messages]):
        return None
    *names, last = found
    return (
        f"Your nodes {', '.join(names)} and {last} have made {distinct_count(run)} IDs "
        "without hearing from each other, and no two IDs are the same."
    )
