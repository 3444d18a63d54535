from sim import invariant

committed = []
committed_in = {}  # The length of the committed log, by epoch.
checked = {}
leaders = {}
epochs = {}
copies = {}  # Every broker that has ever had an entry, by its position and epoch.


@invariant
def one_leader_per_epoch(node):
    if node.leading:
        first = leaders.setdefault(node.epoch, (node.id, node.restarts))
        assert first == (node.id, node.restarts), f"Epoch {node.epoch} has two leaders."


@invariant
def epochs_only_grow(node):
    if node.started:
        assert node.epoch >= epochs.get(node.id, 0), f"{node.id} went back to epoch {node.epoch}."
        epochs[node.id] = node.epoch


@invariant
def committed_entries_agree_and_have_two_copies(node, nodes, crashed):
    for at in range(len(committed), len(node.entries)):
        copies.setdefault((at, node.entries[at]["epoch"]), set()).add(node.id)
    first = checked.get((node.id, node.restarts), 0)
    checked[(node.id, node.restarts)] = node.applied
    for at in range(first, node.applied):
        entry = node.entries[at]
        if at == len(committed):
            committed.append(entry)
            committed_in[node.epoch] = at + 1
            needed = min(2, len(nodes) + len(crashed))
            assert len(copies[(at, entry["epoch"])]) >= needed, f"Only {node.id} has the committed entry {at}."
        assert committed[at] == entry, f"{node.id} committed another entry at {at}."


@invariant
def a_leader_has_all_earlier_commits(node):
    if node.leading:
        length = max([0] + [n for epoch, n in committed_in.items() if epoch < node.epoch])
        assert node.entries[:length] == committed[:length], f"The leader {node.id} lacks a committed entry."
