"""Last writer, whose clock?"""
import json
import random

from sim import after, clock, disk, every, node, reply, send

ROUND_MS = 200
table = {}  # key -> [ms, node, value], the entry with the greatest stamp; the value of a removed key is None
newest = 0  # the greatest ms of all stamps that this node has seen or given


@node.on("put")
async def put(msg):
    """Give a key a value, whatever it had before."""
    await write(msg["body"]["key"], msg["body"]["value"])
    reply(msg, {"type": "put_ok"})


@node.on("remove")
async def remove(msg):
    """Take a key's value away. What is left is an entry, too: its stamp outlives the older puts that still travel."""
    await write(msg["body"]["key"], None)
    reply(msg, {"type": "remove_ok"})


async def write(key, value):
    """Stamp a value, make it survive a crash, and let it meet what is here."""
    global newest
    newest = max(clock(), newest + 1)  # above all that a client can have read here, however slow this clock is
    change = {key: [newest, node.id, value]}
    disk.append("changes", json.dumps(change) + "\n")
    await disk.sync("changes")
    merge(change)  # and not simply into the table: during the sync a newer entry may have come


@node.on("get")
def get(msg):
    """Tell what is known here; null stands for nothing."""
    entry = table.get(msg["body"]["key"])
    reply(msg, {"type": "get_ok", "value": None if entry is None else entry[2]})


def merge(entries):
    """Of two entries of a key, keep the one with the greater stamp: its ms decide, and if they tie, its node."""
    global newest
    for key, entry in entries.items():
        newest = max(newest, entry[0])
        if key not in table or entry[:2] > table[key][:2]:
            table[key] = entry


# Scaffold: recovery, and the exchange with one random peer in every round.
@node.start
def start():
    """Recover what this node had written down, then begin the rounds at a moment of its own."""
    for line in disk.read_lines("changes"):
        merge(json.loads(line))
    after(random.randrange(ROUND_MS), begin)


def begin():
    swap()
    every(ROUND_MS, swap)


def swap():
    """One round: show one peer, whichever it is, the whole table."""
    send(random.choice(node.peers), {"type": "exchange", "table": table})


@node.on("exchange")
def exchange(msg):
    """A peer shows its table: {"type": "exchange", "table": {"tea": [1700000000000, "n2", 5]}}. Show it this one."""
    reply(msg, {"type": "exchange_ok", "table": table})
    merge(msg["body"]["table"])


@node.on("exchange_ok")
def exchanged(msg):
    """The answer: {"type": "exchange_ok", "table": {"tea": [1700000000000, "n1", null]}}. It ends the exchange."""
    merge(msg["body"]["table"])
