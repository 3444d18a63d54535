"""Every node keeps the highest value of each key, and counts the updates that it knows."""
import json

from sim import disk, every, node, reply, send

updates = []
unconfirmed = []


def spread(update):
    for peer in node.peers:
        unconfirmed.append([peer, update])
        send(peer, {"type": "copy", "update": update})


async def store(update):
    if update not in updates:
        updates.append(update)
    disk.write("updates.new", json.dumps(updates))
    await disk.sync("updates.new")
    if disk.exists("updates.new"):
        disk.rename("updates.new", "updates")


@node.start
def recover():
    if disk.exists("updates"):
        updates.extend(json.loads(disk.read("updates")))
    for update in updates:
        spread(update)


@node.on("set")
async def on_set(msg):
    update = [msg["body"]["key"], msg["body"]["value"]]
    await store(update)
    spread(update)
    reply(msg, {"type": "set_ok"})


@node.on("copy")
async def on_copy(msg):
    await store(msg["body"]["update"])
    send(msg["src"], {"type": "copy_ok", "update": msg["body"]["update"]})


@node.on("copy_ok")
def on_copy_ok(msg):
    global unconfirmed
    unconfirmed = [entry for entry in unconfirmed if entry != [msg["src"], msg["body"]["update"]]]


def resend():
    for peer, update in unconfirmed:
        send(peer, {"type": "copy", "update": update})


every(100, resend)


@node.on("read")
def on_read(msg):
    values = {}
    for key, value in updates:
        values[key] = max(value, values.get(key, 0))
    reply(msg, {"type": "read_ok", "values": values, "count": len(updates)})
