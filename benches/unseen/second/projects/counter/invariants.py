from sim import invariant

confirmed = {}
promised = {}
seen = {}
sums = {}


def version(node, owner):
    return node.saved.get(owner, (0, 0))[0]


@invariant
def confirmed_adds_count(node, sent):
    count = confirmed.get(node.id, 0) + len([m for m in sent if m["body"]["type"] == "add_ok"])
    confirmed[node.id] = count
    if sent or node.has_sent:
        assert version(node, node.id) >= count, f"{node.id} has fewer than its {count} confirmed adds."


@invariant
def nobody_knows_more_than_the_owner(node, nodes):
    for other in nodes:
        if other.has_sent:
            assert version(node, other.id) <= version(other, other.id), f"{node.id} is ahead of {other.id}."
        if node.has_sent:
            assert version(other, node.id) <= version(node, node.id), f"{other.id} is ahead of {node.id}."


@invariant
def knowledge_never_gets_older(node):
    for owner, old in seen.get((node.id, node.restarts), {}).items():
        assert version(node, owner) >= old[0], f"{node.id} went back to an older share of {owner}."
    seen[(node.id, node.restarts)] = node.saved


@invariant
def a_version_has_one_sum(node):
    for owner, (number, total) in node.saved.items():
        assert sums.setdefault((owner, number), total) == total, f"Version {number} of {owner} has two sums."


@invariant
def an_acknowledged_share_stays(node, sent):
    mine = promised.setdefault(node.id, {})
    for msg in sent:
        if msg["body"]["type"] == "ack":
            mine[msg["dest"]] = max(mine.get(msg["dest"], 0), msg["body"]["v"])
    if node.has_sent:
        for owner, number in mine.items():
            assert version(node, owner) >= number, f"{node.id} acknowledged version {number} of {owner}, but lacks it."
