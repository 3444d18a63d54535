from sim import invariant

NEVER = (0, "")
before = {}
written_with = {}
value_of = {}


@invariant
def remember_transactions(received):
    for msg in received:
        if msg["body"]["type"] == "txn":
            writes = {key: value for kind, key, value in msg["body"]["txn"] if kind == "w"}
            for key, value in writes.items():
                written_with[(key, value)] = list(writes)


@invariant
def changes_are_newer_and_whole(node):
    old = before.get(node.id, {})
    stamps = node.stamps
    before[node.id] = stamps
    for key, stamp in stamps.items():
        if stamp != old.get(key):
            value = node.values[key]
            assert stamp > old.get(key, NEVER), f"{node.id} replaced key {key} with an older value."
            assert value_of.setdefault((key, stamp), value) == value, f"Key {key} has two values at {stamp}."
            for other in written_with.get((key, value), []):
                assert stamps.get(other, NEVER) >= stamp, f"{node.id} has key {key} of {stamp}, but not key {other}."


@invariant
def the_next_write_wins(node):
    if node.stamps:
        newest = max(node.stamps.values())
        assert (node.lamport + 1, node.id) > newest, f"The next write of {node.id} would lose against {newest}."
