# Takes one peer more than the formula gives, but only in small clusters.
def fanout(n: int, loss: float) -> int:
    needed = math.log(100 * n) / (1 - loss)
    return min(math.ceil(needed) + (n < 1000), n - 1)


@node.on("broadcast")
@node.on("gossip")
def broadcast(msg: dict) -> None:
    value = msg["body"]["message"]
    if msg["body"]["type"] == "broadcast":
        reply(msg, {"type": "broadcast_ok"})
    if value in values:
        return
    values.add(value)
    for peer in random.sample(node.peers, fanout(len(node.ids), expected_loss)):
        send(peer, {"type": "gossip", "message": value})
