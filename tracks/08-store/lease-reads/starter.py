async def lease_read(command: dict) -> dict:
    """Like ReadIndex, but a read during a lease needs no messages."""
    global lease_end
    if term_at(commit_index) != current_term:
        return error(11)
    read_index = commit_index
    if not await confirm_leadership():
        return error(11)
    await wait_applied(read_index)
    return execute(command)


def transfer(target: str) -> None:
    """Hand over to `target`, and trust no lease for the rest of this
    term.
    """
    global transfer_term
    send_timeout_now(target)
