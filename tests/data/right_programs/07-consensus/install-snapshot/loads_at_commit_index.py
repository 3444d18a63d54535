# A snapshot at the commit index is loaded, and every snapshot causes a save.
def next_request(peer: str) -> dict:
    if next_index[peer] > snapshot_index:
        return append_request(peer)
    return {
        "type": "install_snapshot",
        "term": current_term,
        "leader": node.id,
        "snapshot": current_snapshot(),
    }


@raft_message("install_snapshot")
async def on_install_snapshot(msg: dict) -> None:
    global log
    if not accept_leader(msg["body"]["leader"], msg["body"]["term"]):
        refuse(msg)
        return
    snapshot = msg["body"]["snapshot"]
    index = snapshot["last_included_index"]
    if index >= commit_index:
        matches = has_entry(index, snapshot["last_included_term"])
        log = entries_from(index + 1) if matches else []
        load_snapshot(snapshot)
    await save_snapshot()
    confirm(msg, index)
