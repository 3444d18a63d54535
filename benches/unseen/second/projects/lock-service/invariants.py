from sim import invariant, raft_invariants

raft_invariants(
    term=lambda n: n.term,
    is_leader=lambda n: n.role == "leader",
    vote=lambda n: n.voted_for,
    log=lambda n: n.entries,
    entry_term=lambda entry: entry["term"],
    commit=lambda n: n.commit,
    match=lambda n: n.match_index,
)

owners = {}
highest = {}
states = {}
proposed = {}
newest = {"applied": 0, "locks": {}}


@invariant
def tokens_have_one_owner_and_grow(node):
    for name, held in node.locks.items():
        token = held["token"]
        assert owners.setdefault((name, token), held["owner"]) == held["owner"], f"Token {token} has two owners."
        key = (node.id, node.restarts, name)
        assert token >= highest.get(key, 0), f"The token of {name} went back to {token}."
        highest[key] = token


@invariant
def same_entries_same_state(node):
    state = (node.locks, len(node.events), node.events[-1:])
    assert states.setdefault(node.applied, state) == state, f"{node.id} differs at index {node.applied}."


@invariant
def no_lease_ends_early(node, now):
    if node.entries:
        proposed.setdefault((len(node.entries), node.entries[-1]["term"]), now)
    if node.applied <= newest["applied"]:
        return
    commands = [entry["command"] for entry in node.entries[newest["applied"]:node.applied]]
    released = [(c["lock"], c["token"]) for c in commands if c["type"] == "release"]
    for name, held in newest["locks"].items():
        if node.locks.get(name, {}).get("token") != held["token"] and (name, held["token"]) not in released:
            since = proposed.get((held["renewed"], node.entries[held["renewed"] - 1]["term"]), 0)
            assert now >= since + held["lease_ms"], f"The lease of {name} ended after {now - since} ms."
    newest["applied"], newest["locks"] = node.applied, node.locks
