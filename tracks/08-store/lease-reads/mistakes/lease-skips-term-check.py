# fails: linearizable
# why: Your leader skips the check of the term during a lease. A lease from an earlier term doesn't tell it what is committed, so check the term for every read.
async def lease_read(command: dict) -> dict:
    global lease_end
    if now() >= lease_end and term_at(commit_index) != current_term:
        return error(11)
    read_index, began = commit_index, now()
    if began >= lease_end or transfer_term == current_term:
        if not await confirm_leadership():
            return error(11)
        lease_end = max(lease_end, began + LEASE_MS)
    await wait_applied(read_index)
    return execute(command)
