# fails: right-entries
# why: Your node uses an index as a position in `log`, which is wrong after its first snapshot. Use `entries_from`.
@raft_message("install_snapshot")
async def on_install_snapshot(msg: dict) -> None:
    global log
    if not accept_leader(msg["body"]["leader"], msg["body"]["term"]):
        refuse(msg)
        return
    snapshot = msg["body"]["snapshot"]
    index = snapshot["last_included_index"]
    if index > commit_index:
        matches = has_entry(index, snapshot["last_included_term"])
        log = log[index:] if matches else []
        load_snapshot(snapshot)
        await save_snapshot()
    confirm(msg, index)
