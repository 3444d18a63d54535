# An announcement clears `electing` while the election still runs.
async def start_election() -> None:
    global electing, leader_id, heard_alive
    if electing:
        return
    electing, leader_id = True, None
    while leader_id is None:
        heard_alive = False
        for peer in higher_nodes():
            send(peer, {"type": "election"})
        await sleep(ALIVE_MS)
        if heard_alive:
            await sleep(COORDINATOR_MS)
        elif leader_id is None:
            leader_id = node.id
            for peer in node.peers:
                send(peer, {"type": "coordinator"})
    electing = False


@node.on("election")
async def on_election(msg: dict) -> None:
    send(msg["src"], {"type": "alive"})
    await start_election()


@node.on("coordinator")
async def on_coordinator(msg: dict) -> None:
    global leader_id, electing
    if msg["src"] in higher_nodes():
        leader_id, electing = msg["src"], False
    else:
        await start_election()
