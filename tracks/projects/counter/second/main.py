"""A counter that adds up along a spanning tree.

Each link splits the tree into two sides. A node regularly tells each neighbour
the sum of the adds on its own side of their link. No node knows the share of
every other node, and a message has the same size in a cluster of any size.

A report also says how many adds it covers. The report with the most adds wins,
so a late message or a restarted neighbour can't undo anything.
"""
from sim import disk, every, node, reply, send

FANOUT = 4
REPORT_MS = 250
JOURNAL = "adds"

# The number of adds and their sum, for this node and for each neighbour's side.
parts: dict[str, tuple[int, int]] = {}


def neighbours() -> list[str]:
    me = node.ids.index(node.id)
    children = node.ids[me * FANOUT + 1 : (me + 1) * FANOUT + 1]
    return children if me == 0 else [node.ids[(me - 1) // FANOUT], *children]


def combine(without: str | None = None) -> tuple[int, int]:
    chosen = [part for name, part in parts.items() if name != without]
    return sum(adds for adds, _ in chosen), sum(total for _, total in chosen)


def report() -> None:
    for neighbour in neighbours():
        adds, total = combine(without=neighbour)
        if adds > 0:
            send(neighbour, {"type": "report", "adds": adds, "sum": total})


@node.start
def recover() -> None:
    deltas = [int(line) for line in disk.read_lines(JOURNAL)]
    parts[node.id] = (len(deltas), sum(deltas))
    every(REPORT_MS, report)


@node.on("add")
async def add(msg: dict) -> None:
    delta = msg["body"]["delta"]
    disk.append(JOURNAL, f"{delta}\n")
    # Reports may only cover adds that a crash can't take back.
    await disk.sync(JOURNAL)
    adds, total = parts[node.id]
    parts[node.id] = (adds + 1, total + delta)
    reply(msg, {"type": "add_ok"})


@node.on("read")
def read(msg: dict) -> None:
    _, total = combine()
    reply(msg, {"type": "read_ok", "value": total})


@node.on("report")
def on_report(msg: dict) -> None:
    body = msg["body"]
    known, _ = parts.get(msg["src"], (0, 0))
    if body["adds"] > known:
        parts[msg["src"]] = (body["adds"], body["sum"])
