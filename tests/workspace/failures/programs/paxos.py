"""Single-decree Paxos, in which every node can propose. The client c1 is the learner."""
from sim import node, send

promised, accepted = 0, None
ballot, value, promises = 0, None, {}


def broadcast(body):
    for name in node.ids:
        send(name, body)


@node.on("propose")
def on_propose(msg):
    global ballot, value
    ballot, value = msg["body"]["ballot"], msg["body"]["value"]
    broadcast({"type": "prepare", "ballot": ballot})


@node.on("prepare")
def on_prepare(msg):
    global promised
    if msg["body"]["ballot"] > promised:
        promised = msg["body"]["ballot"]
        send(msg["src"], {"type": "promise", "accepted": accepted})


@node.on("promise")
def on_promise(msg):
    if len(promises) == 2:
        return
    promises[msg["src"]] = msg["body"]["accepted"]
    if len(promises) == 2:
        earlier = [proposal for proposal in promises.values() if proposal is not None]
        broadcast({"type": "accept", "proposal": [ballot, max(earlier)[1] if earlier else value]})


@node.on("accept")
def on_accept(msg):
    global promised, accepted
    if msg["body"]["proposal"][0] >= promised:
        accepted = msg["body"]["proposal"]
        promised = accepted[0]
        send("c1", {"type": "accepted", "proposal": accepted})
