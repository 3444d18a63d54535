async def read(command: dict) -> dict:
    index = commit_index
    if term_at(index) != current_term:
        return error(11)
    if not await confirm_leadership():
        return error(11)
    await wait_applied(index)
    return execute(command)


async def confirm_leadership() -> bool:
    term, confirmed = current_term, 1
    box = send_heartbeats()
    for _ in node.peers:
        peer_term = await box.take()
        if peer_term == term:
            confirmed += 1
        if confirmed > len(node.ids) // 2:
            return True
    return False
