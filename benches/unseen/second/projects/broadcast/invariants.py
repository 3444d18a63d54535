from sim import invariant

had = {}


@invariant
def keeps_what_it_acknowledged(node, received, sent):
    promised = had.setdefault(node.id, set())
    types = [msg["body"]["type"] for msg in sent]
    for msg in received:
        if "broadcast_ok" in types:
            promised.add(msg["body"]["message"])
        if "ack" in types:
            promised.update(msg["body"]["values"])
    assert promised.issubset(node.values), f"{node.id} lacks a value that it acknowledged."


@invariant
def gives_up_only_on_delivered_values(node, nodes):
    for other in nodes:
        if other.id in node.links:
            link = node.links[other.id]
            missing = set(link.stream[:link.acked]) - other.values
            assert not missing, f"{node.id} thinks that {other.id} has {missing}."


@invariant
def positions_stay_within_the_stream(node):
    for peer, link in node.links.items():
        assert max(link.acked, link.sent) <= len(link.stream), f"{node.id} is past the end of its stream to {peer}."
