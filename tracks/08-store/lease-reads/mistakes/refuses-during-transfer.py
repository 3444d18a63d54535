# fails: responds
# why: Your leader refuses all reads after a transfer has begun. Only the lease is unsafe, so use `confirm_leadership()`.
async def lease_read(command: dict) -> dict:
    global lease_end
    if term_at(commit_index) != current_term or transfer_term == current_term:
        return error(11)
    read_index, began = commit_index, now()
    if began >= lease_end or transfer_term == current_term:
        if not await confirm_leadership():
            return error(11)
        lease_end = max(lease_end, began + LEASE_MS)
    await wait_applied(read_index)
    return execute(command)
