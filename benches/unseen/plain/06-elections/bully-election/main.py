async def start_election():
    global electing, leader_id, heard_alive
    if electing:
        return
    electing = True
    leader_id = None
    while leader_id is None:
        heard_alive = False
        for peer in reversed(list(higher_nodes())):
            send(peer, {"type": "election"})
        await sleep(ALIVE_MS)
        if heard_alive:
            await sleep(COORDINATOR_MS)
            continue
        if leader_id is None:
            leader_id = node.id
            for peer in sorted(node.peers, reverse=True):
                send(peer, {"type": "coordinator"})
    electing = False


@node.on("election")
async def on_election(msg):
    send(msg["src"], {"type": "alive"})
    await start_election()


@node.on("coordinator")
async def on_coordinator(msg):
    global leader_id
    if msg["src"] in higher_nodes():
        leader_id = msg["src"]
    else:
        await start_election()
