# A higher term ends the confirmation at once.
async def read(command: dict) -> dict:
    if term_at(commit_index) != current_term:
        return error(11)
    read_index = commit_index
    if not await confirm_leadership():
        return error(11)
    await wait_applied(max(read_index, commit_index))
    return execute(command)


async def confirm_leadership() -> bool:
    """Whether a majority is still in the term that this node leads."""
    term, confirmed = current_term, 1
    terms = send_heartbeats()
    for _ in node.peers:
        found = await terms.take()
        if current_term != term or (found or 0) > term:
            return False
        if found == term:
            confirmed += 1
        if confirmed > len(node.ids) // 2:
            return True
    return False
