"""A key-value store on Raft, with client sessions and ReadIndex.

Try to skip confirm_leadership() in read().
What does the old leader return now?
"""
CELLS_MAX = 6

news: dict[str, str] = {}  # the note under the table


async def serve(command: dict) -> dict:
    if command["type"] != "read":
        return await replicate(command)
    response = await read(command)
    if response.get("code") == 11:
        text = f"No majority confirmed that {node.id} leads, so it refused"
    else:
        text = f"A majority confirmed that {node.id} leads, so it served"
    news["note"] = f"{text} a read."
    return response


def apply(command: dict) -> dict:
    news.clear()
    if "client" not in command:
        return execute(command)
    client, seq = command["client"], command["seq"]
    if client not in sessions or seq > sessions[client]["seq"]:
        sessions[client] = {"seq": seq, "response": execute(command)}
    else:
        text = "is in the log again, but it doesn't run again."
        news["note"] = f"The request of {client} {text}"
    last = sessions[client]
    return last["response"] if seq == last["seq"] else error(14)


# ---- The view ----


def command_label(command: dict | None) -> str:
    if command is None:
        return "empty"
    sign = {"write": "=", "append": "+="}.get(command["type"])
    if sign is None:
        return f"{command['type']} {command['key']}"
    return f"{command['key']}{sign}{command['value']}"


def row_notes() -> dict:
    return {} if role == "follower" else {node.id: role}


def log_picture() -> dict:
    last, majority = last_index(), len(node.ids) // 2 + 1
    cells = [
        {"label": command_label(e["command"]), "note": e["term"], "color": e["term"]}
        for e in log[-CELLS_MAX:]
    ]
    picture = {
        "kind": "logs",
        "title": "Logs with terms: solid entries are committed",
        "differences": True,
        "rows": {node.id: cells},
        "first": {node.id: last - len(cells) + 1},
        "commit": {node.id: commit_index},
        "notes": row_notes(),
    }
    if role == "leader" and commit_index < last:
        copies = 1 + len([n for n in match_index.values() if n >= last])
        share = f"{copies} of the {majority} confirmations"
        picture["note"] = f"{node.id} has {share} that its entry {last} needs."
    return picture


def store_picture() -> dict:
    cells = {key: store[key] for key in sorted(store)[:3]}
    for client in sorted(sessions)[:1]:
        cells[f"last request of {client}"] = f"number {sessions[client]['seq']}"
    title = "Each node's copy of the store"
    return {"kind": "table", "title": title, "rows": {node.id: cells}, **news}


@node.view
def view() -> dict:
    return {
        **raft_view(),
        "store": store,
        "sessions": sessions,
        "picture": [log_picture(), store_picture()],
    }
