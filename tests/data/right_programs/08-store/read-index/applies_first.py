# A read waits for the store before it asks for a confirmation.
async def read(command: dict) -> dict:
    if term_at(commit_index) != current_term:
        return error(11)
    read_index = commit_index
    term = current_term
    await wait_applied(read_index)
    if term != current_term or not await confirm_leadership():
        return error(11)
    return execute(command)


async def confirm_leadership() -> bool:
    """Whether a majority is still in the term that this node leads."""
    term, confirmed = current_term, 1
    terms = send_heartbeats()
    for _ in node.peers:
        if await terms.take() == term:
            confirmed += 1
        if confirmed > len(node.ids) // 2:
            return True
    return False
