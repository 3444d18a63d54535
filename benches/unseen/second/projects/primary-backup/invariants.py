from sim import invariant

primaries = {}
states = {}
positions = {}
submitted = {}


@invariant
def one_primary_per_view(node):
    if node.members[:1] == [node.me]:
        first = primaries.setdefault(node.view, (node.id, node.restarts))
        assert first == (node.id, node.restarts), f"View {node.view} has two primaries."


@invariant
def successors_have_confirmed_requests(nodes, received, sent):
    for msg in received:
        if msg["body"]["type"] == "submit":
            submitted[(msg["src"], msg["body"]["msg_id"])] = msg["body"]["op"]
    confirmations = [msg for msg in sent if msg["body"]["type"] == "submit_ok"]
    for msg in confirmations:
        op = submitted[(msg["dest"], msg["body"]["in_reply_to"])]
        if op["type"] == "read":
            continue
        holders = [member for n in nodes for member in n.holders]
        for server in nodes:
            if server.me not in holders:
                continue
            if "client" in op:
                has = server.sessions.get(op["client"], {"seq": 0})["seq"] >= op["seq"]
            else:
                has = op["id"] in server.results
            assert has, f"{server.id} could take over, but lacks the confirmed request {op['id']}."


@invariant
def same_requests_same_data(node):
    state = (node.data, node.sessions)
    first = states.setdefault((node.state_view, node.applied), state)
    assert first == state, f"{node.id} differs after {node.applied} requests."


@invariant
def never_goes_back(node):
    position = (node.view, node.state_view, node.applied)
    assert position >= positions.get((node.id, node.restarts), position), f"{node.id} went back to {position}."
    positions[(node.id, node.restarts)] = position
