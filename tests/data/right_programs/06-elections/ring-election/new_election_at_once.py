# The node that finds the candidate crashed starts a new election at once.
async def pass_on(kind: str, name: str) -> None:
    for peer in successors():
        if await deliver(peer, kind, name):
            return
        if peer == name:
            await start_election()
            return


async def start_election() -> None:
    global participant
    if not participant:
        participant = True
        await pass_on("election", node.id)


async def on_election(candidate: str) -> None:
    global participant
    if candidate == node.id:
        await pass_on("elected", node.id)
    elif rank(candidate) > rank(node.id):
        participant = True
        await pass_on("election", candidate)
    else:
        await start_election()


async def on_elected(leader: str) -> None:
    global leader_id, participant
    leader_id, participant = leader, False
    if leader != node.id:
        await pass_on("elected", leader)
