"""A game server that adds up points. It saves each change to its journal, together with what `once` remembers."""
import json

from sim import disk, node, reply

windows = {}  # client -> what `once` remembers of it. It survives a crash, as JSON: all keys come back as text.
total = 0
runs = []  # The requests that changed the total: [client, incarnation, seq]


@node.on("add")
async def add(msg):
    body, client = msg["body"], msg["body"]["client"]
    record = {"client": client, "life": body["life"], "seq": body["seq"], "delta": body["delta"]}
    before = len(runs)

    def run():
        apply(record)
        return {"type": "add_ok", "total": total}

    answer = once(client, body["life"], body["seq"], body["done_below"], run)
    for _ in runs[before:]:
        disk.append("journal", json.dumps({**record, "window": windows.get(client)}) + "\n")
    if answer is not None:
        await disk.sync("journal")
        reply(msg, answer)


def apply(record):
    global total
    total += record["delta"]
    runs.append([record["client"], record["life"], record["seq"]])


@node.start
def recover():
    disk.append("journal", "")  # Creates the file.
    for line in disk.read_lines("journal"):
        record = json.loads(line)
        apply(record)
        if record["window"] is not None:
            windows[record["client"]] = record["window"]


@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "total": total, "runs": runs})


@node.view
def memory():
    stored = [json.dumps(window).count("add_ok") for window in windows.values()]
    return {"answers_for_one_client": max(stored, default=0)}
