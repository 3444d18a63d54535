"""Raft: elect a leader, and replicate its log.

Try a majority of 2 in count_vote() and advance_commit(), and
split the network. Can both sides commit a write now?
"""
PICTURE = "log"  # or "votes"
CELLS_MAX = 6

timeout = 0
past_votes: dict[int, str | None] = {}  # by term, since the last restart
former_role: str | None = None  # shown until a new term is saved


async def receive(handler: Callable, msg: dict) -> None:
    global former_role
    former_role = role
    observe_term(msg["body"]["term"])
    await persist_vote()
    former_role = None
    await handler(msg)


async def persist_vote() -> None:
    global saved_vote
    if saved_vote != (current_term, voted_for):
        past_votes[saved_vote[0]] = saved_vote[1]
        await save_vote()
        saved_vote = (current_term, voted_for)


def reset_timer() -> None:
    global timeout, deadline
    timeout = random.randint(TIMEOUT_MIN_MS, TIMEOUT_MAX_MS)
    deadline = now() + timeout


def on_elected() -> None:
    for peer in node.peers:
        next_index[peer] = last_index() + 1
        match_index[peer] = 0
    if commit_index < last_index():
        propose(None)  # This no-op commits the entries of earlier terms.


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


def describe_leader(is_repeat: bool) -> str | None:
    last, majority = last_index(), len(node.ids) // 2 + 1
    if last == 0:
        return f"{node.id} is the leader, so only it can add entries."
    if commit_index < last:
        copies = 1 + len([n for n in match_index.values() if n >= last])
        share = f"{copies} of the {majority} confirmations"
        return f"{node.id} has {share} that its entry {last} needs."
    if is_repeat:
        return f"Entry {last} repeats a client's request, so it changes nothing."
    if term_at(last) != current_term:
        return None
    return f"A majority has stored entry {last} of {node.id}, so it's committed."


def log_picture() -> dict:
    cells, requests = [], []
    for entry in log[-CELLS_MAX:]:
        command, term = entry["command"], entry["term"]
        request = command and "seq" in command and (command["client"], command["seq"])
        note = "retry" if request and request in requests else f"term {term}"
        requests.append(request)
        cells.append({"label": command_label(command), "note": note, "color": term})
    is_repeat = bool(cells) and cells[-1]["note"] == "retry"
    return {
        "kind": "logs",
        "title": "Each node's log: solid entries are committed",
        "differences": True,
        "rows": {node.id: cells},
        "first": {node.id: last_index() - len(cells) + 1},
        "commit": {node.id: commit_index},
        "notes": row_notes(),
        "note": describe_leader(is_repeat) if role == "leader" else None,
    }


def votes_picture() -> dict:
    term, majority = saved_vote[0], len(node.ids) // 2 + 1
    known = {**past_votes, term: saved_vote[1]}
    first = max(1, min(known), term + 1 - CELLS_MAX)
    cells = []
    for at in range(first, term + 1):
        if name := known.get(at):
            cells.append({"label": f"for {name}", "color": name})
        else:
            cells.append({"label": "none", "tone": "faded"})
    picture = {
        "kind": "logs",
        "title": "Votes for a leader, in each term",
        "unit": "term",
        "rows": {node.id: cells},
        "first": {node.id: first},
        "notes": row_notes(),
    }
    if role == "leader":
        cells[-1]["tone"] = "solid"
        picture["note"] = f"{node.id} won a majority of the votes in term {term}."
    elif role == "candidate" and term == current_term:
        cells[-1]["tone"] = "dashed"
        share = f"{len(votes)} of the {majority} votes"
        picture["note"] = f"{node.id} has {share} that it needs in term {term}."
    return picture


@node.view
def view() -> dict:
    return {
        **raft_view(),
        "role": former_role or role,
        "store": store,
        "votes": [] if role == "follower" else sorted(votes),
        "deadline": None if role == "leader" else deadline,
        "timeout": None if role == "leader" else timeout,
        "picture": votes_picture() if PICTURE == "votes" else log_picture(),
    }
