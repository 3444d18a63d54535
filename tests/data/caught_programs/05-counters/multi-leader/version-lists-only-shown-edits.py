# fails: no-false-conflict
# A version lists only the shown edits, not what they replaced, so a chain with a missing middle shows a false conflict.
import json
from collections import defaultdict
from itertools import islice

from sim import crypto, disk, every, node, reply, send

ME = crypto.hex(crypto.random_bytes(6))  # a new author at every start
BATCH = 40

feeds: dict[str, list[dict]] = defaultdict(list)  # each author's durable edits, in order
edits: dict[str, dict[str, str | None]] = defaultdict(dict)  # key -> edit ID -> value
replaced: dict[str, set[str]] = defaultdict(set)  # key -> edit IDs
written = 0


def apply(edit: dict) -> None:
    feed = feeds[edit["author"]]
    if edit["n"] == len(feed):
        feed.append(edit)
        edits[edit["key"]][f"{edit['author']}.{edit['n']}"] = edit["value"]
        replaced[edit["key"]].update(edit["over"])


async def keep(batch: list[dict]) -> None:
    for edit in batch:
        disk.append("edits", json.dumps(edit) + "\n")
    await disk.sync("edits")
    for edit in batch:
        apply(edit)


@node.start
def recover() -> None:
    for line in disk.read_lines("edits"):
        try:
            apply(json.loads(line))
        except ValueError:
            pass
    disk.append("edits", "\n")


@node.on("get")
def get(msg: dict) -> None:
    key = msg["body"]["key"]
    live = [value for id, value in edits[key].items() if id not in replaced[key]]
    reply(msg, {"type": "get_ok", "values": live, "version": sorted(set(edits[key]) - replaced[key])})


@node.on("put")
async def put(msg: dict) -> None:
    global written
    body = msg["body"]
    edit = dict(author=ME, n=written, key=body["key"], value=body["value"], over=body["version"])
    written += 1
    await keep([edit])
    reply(msg, {"type": "put_ok"})


def advertise() -> None:
    have = {author: len(feed) for author, feed in feeds.items()}
    for peer in node.peers:
        send(peer, {"type": "have", "have": have})


@node.on("have")
def on_have(msg: dict) -> None:
    have = msg["body"]["have"]
    missing = (e for author, feed in feeds.items() for e in feed[have.get(author, 0):])
    if batch := list(islice(missing, BATCH)):
        send(msg["src"], {"type": "edits", "edits": batch})


@node.on("edits")
async def on_edits(msg: dict) -> None:
    if news := [e for e in msg["body"]["edits"] if e["n"] >= len(feeds[e["author"]])]:
        await keep(news)


every(150, advertise)
