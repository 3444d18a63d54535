async def lease_read(command: dict) -> dict:
    global lease_end
    if term_at(commit_index) != current_term:
        return error(11)
    index, began = commit_index, now()
    leased = began < lease_end and transfer_term != current_term
    if not leased:
        if not await confirm_leadership():
            return error(11)
        lease_end = max(lease_end, began + LEASE_MS)
    await wait_applied(index)
    return execute(command)


def transfer(target: str) -> None:
    global transfer_term
    transfer_term = current_term
    send_timeout_now(target)
