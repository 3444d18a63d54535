# fails: everywhere
# why: Your node never chooses its last peer, so that server gets no offers. Use `random.choice(node.peers)`.
def tick():
    index = random.randrange(max(1, len(node.peers) - 1))
    send(node.peers[index], {"type": "offer", "messages": sorted(values)})
