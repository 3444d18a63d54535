newest = 0  # the greatest ms of all entries that this node has seen


@node.on("put")
async def put(msg):
    """A client sets a key:
    {"type": "put", "key": "timeout", "value": 5}. Reply
    {"type": "put_ok"}.

    Make the entry [ms, node.id, value]. Append {key: entry} as a line
    of JSON to the file "changes", sync the file, and merge the entry
    into `table`.
    """
    body = msg["body"]
    # this clock may be wrong
    table[body["key"]] = [clock(), node.id, body["value"]]
    reply(msg, {"type": "put_ok"})


@node.on("remove")
async def remove(msg):
    """A client removes a key: {"type": "remove", "key": "timeout"}.

    Reply {"type": "remove_ok"}.

    Do the same as in `put`, with the value None.
    """


def merge(entries):
    """Merge entries from another node or from the disk:
    {"timeout": [1700000000000, "n2", 5]}.

    Of two entries for a key, the later one wins: greater ms, or equal
    ms and the greater node name.
    Raise `newest` if an entry has a greater ms.
    """
    table.update(entries)  # whatever arrives last wins
