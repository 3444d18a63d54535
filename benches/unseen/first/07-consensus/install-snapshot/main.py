def next_request(peer: str) -> dict:
    if next_index[peer] <= snapshot_index:
        header = {"term": current_term, "leader": node.id}
        return {"type": "install_snapshot", **header, "snapshot": current_snapshot()}
    return append_request(peer)


@raft_message("install_snapshot")
async def on_install_snapshot(msg: dict) -> None:
    global log
    body = msg["body"]
    snapshot = body["snapshot"]
    end = snapshot["last_included_index"]
    if not accept_leader(body["leader"], body["term"]):
        refuse(msg)
    elif end <= commit_index:
        confirm(msg, end)
    else:
        if has_entry(end, snapshot["last_included_term"]):
            log = entries_from(end + 1)
        else:
            log = []
        load_snapshot(snapshot)
        await save_snapshot()
        confirm(msg, end)
