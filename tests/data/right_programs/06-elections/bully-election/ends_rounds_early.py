# A round ends as soon as its result is certain.
async def start_election() -> None:
    global electing, leader_id, heard_alive
    if electing:
        return
    electing, leader_id = True, None
    while leader_id is None:
        heard_alive = False
        for peer in higher_nodes():
            send(peer, {"type": "election"})
        await sleep(ALIVE_MS if higher_nodes() else 0)
        if heard_alive:
            for _ in range(COORDINATOR_MS // 10):
                if leader_id is None:
                    await sleep(10)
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
    global leader_id
    if msg["src"] in higher_nodes():
        leader_id = msg["src"]
    else:
        await start_election()
