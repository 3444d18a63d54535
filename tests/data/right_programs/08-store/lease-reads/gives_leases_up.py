# A failed confirmation and a transfer end the lease.
async def lease_read(command: dict) -> dict:
    global lease_end
    if term_at(commit_index) != current_term:
        return error(11)
    read_index, began = commit_index, now()
    if began >= lease_end or transfer_term == current_term:
        if not await confirm_leadership():
            lease_end = 0
            return error(11)
        lease_end = max(lease_end, began + LEASE_MS)
    await wait_applied(read_index)
    return execute(command)


def transfer(target: str) -> None:
    global transfer_term, lease_end
    lease_end = 0
    transfer_term = current_term
    send_timeout_now(target)
