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
    request = msg["body"]
    if not accept_leader(request["leader"], request["term"]):
        refuse(msg)
        return
    snapshot = request["snapshot"]
    index = snapshot["last_included_index"]
    if index > commit_index:
        fits = has_entry(index, snapshot["last_included_term"])
        log = entries_from(index + 1) if fits else []
        load_snapshot(snapshot)
        await save_snapshot()
    confirm(msg, index)
