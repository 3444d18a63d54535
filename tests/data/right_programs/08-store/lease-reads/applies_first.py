# A read waits for the store before it tests its lease.
async def lease_read(command: dict) -> dict:
    global lease_end
    if term_at(commit_index) != current_term:
        return error(11)
    term = current_term
    await wait_applied(commit_index)
    if term != current_term:
        return error(11)
    began = now()
    if began >= lease_end or transfer_term == current_term:
        if not await confirm_leadership():
            return error(11)
        lease_end = max(lease_end, began + LEASE_MS)
    return execute(command)


def transfer(target: str) -> None:
    global transfer_term
    transfer_term = current_term
    send_timeout_now(target)
