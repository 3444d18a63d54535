"""Pictures of atomic commit protocols: who has voted, who is in doubt, and who has decided what."""
from lib.drawing import Run, sequence, unless_down
from lib.run_queries import counted, delivered, down, last_delivered, lines_of, of_type, response_to, variables

PARTICIPANTS, ACCEPTORS = ["n2", "n3", "n4"], ["n1", "n5", "n6"]
DECISIONS = ("commit", "abort")
ROLES = {"n1": "coordinator", **{name: "participant" for name in PARTICIPANTS}}
COLORS = {"commit": "green", "abort": "orange", "no": "orange", "read-only": "blue"}


def about(messages: list[dict], txn: int) -> list[dict]:
    """Returns those of the latest messages that belong to a payment."""
    found, others, index = [], 0, len(messages)
    # Retries over a cut link don't count, because they would push the payment's first messages out of the search.
    while index and others < 90:
        index -= 1
        if messages[index]["body"].get("txn") == txn:
            found.append(messages[index])
        elif not messages[index]["lost"]:
            others += 1
    return found[::-1]


def votes_on(run: Run, txn: int) -> dict:
    """Returns the vote that each participant has sent."""
    return {vote["src"]: vote["body"]["vote"] for vote in about(of_type(run, "vote"), txn)}


def vote_items(run: Run, txn: int) -> dict:
    """Returns each participant's vote as an item, which says so if no copy of the vote has got through."""
    heard = [vote["src"] for vote in about(of_type(run, "vote"), txn) if not vote["lost"]]
    return {name: vote if name in heard else {"label": vote, "note": "lost", "tone": "faded"} for name, vote in votes_on(run, txn).items()}


def states_in(run: Run, txn: int) -> dict:
    """Returns each participant's state: from its variables if it runs the learner's program, or else from its messages."""
    states = {name: "in doubt" if vote == "yes" else "abort" for name, vote in votes_on(run, txn).items()}
    for message in about(of_type(run, "decide", "inquire_ok"), txn):
        name, decision = message["dest"], message["body"].get("decision")
        if message["arrived"] is not None and decision in DECISIONS and states.get(name) not in DECISIONS:
            states[name] = decision
    for name in PARTICIPANTS:
        own = variables(run, name)
        if "decisions" in own:
            states[name] = own["decisions"].get(txn, "in doubt" if txn in own["prepared"] else None)
    return {name: states[name] for name in PARTICIPANTS if states.get(name)}


def state_items(states: dict) -> dict:
    """Returns an item for each state, with the decisions in red if they differ."""
    tone = "bad" if all(decision in states.values() for decision in DECISIONS) else "solid"
    return {name: {"label": state, "color": COLORS.get(state), "tone": tone if state in DECISIONS else "dashed"} for name, state in states.items()}


def accounts(run: Run) -> dict:
    """Draws the account of the latest payment on each participant, in red unless it shows exactly the committed changes."""
    requests = delivered(run, "prepare")
    txn, account = (requests[-1]["body"]["txn"], requests[-1]["body"]["account"]) if requests else (1, "a0")
    rows: dict = {}
    votes = vote_items(run, txn)
    for name in [name for name in PARTICIPANTS if "balances" in variables(run, name)]:
        own = variables(run, name)
        bodies = [request["body"] for request in requests if request["dest"] == name]
        deltas = {body["txn"]: body["delta"] for body in bodies if body["account"] == account}
        expected = 100 + sum(delta for number, delta in deltas.items() if own["decisions"].get(number) == "commit")
        balance = own["balances"].get(account)
        rows[name] = {"balance": {"label": balance, "tone": None if balance == expected else "bad"}}
        for number, change in own["prepared"].items():
            if change[0] == account:
                rows[name]["locked by"] = {"label": f"payment {number}", "tone": "dashed"}
        fields = {"change": f"{deltas[txn]:+}" if txn in deltas else None, "vote": votes.get(name), "decision": own["decisions"].get(txn)}
        rows[name].update({column: text for column, text in fields.items() if text})
    columns = ["change", "vote", "locked by", "decision", "balance"]
    return {"kind": "table", "title": f"Payment {txn} on account {account}", "rows": rows, "columns": columns, "notes": down(run)}


def record_summary(line: str, other: str) -> tuple[str, str]:
    """Guesses the kind and the payment of a log record, because the learner chooses its fields."""
    words = [word for word in ("end", "commit", "abort") if f'"{word}"' in line]
    numbers = "".join(letter if letter.isdigit() else " " for letter in line.split('"txn"')[-1]).split()
    return (words or [other])[0], (numbers or ["?"])[0]


def recovery(run: Run) -> list[dict]:
    """Draws n3's account above its log."""
    lines = lines_of(run, "n3", "log")
    items = [" ".join(record_summary(line, "yes to")) for line in lines[-5:]]
    log = {"kind": "logs", "title": "Log on disk", "rows": {"n3": items}, "first": len(lines) - len(items) + 1, "unit": "record"}
    return [accounts(run), log]


def payment_states(run: Run) -> dict:
    """Draws each participant's state in the latest payments."""
    numbers = sorted({message["body"]["txn"] for message in delivered(run, "pay")})[-4:]
    rows = {f"payment {txn}": state_items(states_in(run, txn)) for txn in numbers}
    note = f"Down: {', '.join(sorted(run.crashed))}" if run.crashed else "All nodes are running."
    return {"kind": "table", "title": "What each node knows", "rows": rows, "columns": PARTICIPANTS, "note": note}


def coordinator_memory(run: Run) -> dict:
    """Draws what the coordinator has logged and remembers, beside the participants' states."""
    picture, own = payment_states(run), run.nodes.get("n1", {})
    for word, txn in [record_summary(line, "record") for line in lines_of(run, "n1", "log")[-8:]]:
        picture["rows"].get(f"payment {txn}", {})["n1's log"] = word
    memory = {txn: "undecided" for txn in own.get("undecided", [])}
    memory.update({txn: f"{counted(len(names), 'ack')} due" for txn, names in own.get("unacked", {}).items()})
    for txn, text in memory.items():
        picture["rows"].get(f"payment {txn}", {})["n1"] = text
    return {**picture, "columns": ["n1's log", "n1", *PARTICIPANTS]}


def short_label(message: dict) -> dict:
    """Returns the vote or decision in a message, or else its type."""
    body = message["body"]
    label = "ack" if body["type"] == "ack" else body.get("vote") or body.get("decision") or body["type"]
    return {"label": label, "color": COLORS.get(label)}


def exchange(run: Run, requests: list[dict], title: str) -> dict:
    """Draws requests and their responses as arrows."""
    chosen = [each for request in requests[-9:] for each in (request, request["reply"]) if each]
    return sequence(run, sorted(chosen, key=lambda message: message["sent"]), short_label, title)


def protocol(run: Run) -> dict | str:
    """Draws the messages between the coordinator and the participants in the latest payment."""
    txn = last_delivered(run, "pay").get("txn", 1)
    requests = about(of_type(run, "prepare", "decide", "commit_one_phase"), txn)
    if not requests:
        return f"n1 hasn't asked for votes on payment {txn}."
    return {**exchange(run, requests, f"Messages of payment {txn}"), "notes": ROLES}


def inquiries(run: Run) -> dict:
    """Draws n3's latest round of inquiries."""
    return exchange(run, [message for message in of_type(run, "inquire") if message["src"] == "n3"][-3:], "n3 asks while it is in doubt")


def decisions_told(run: Run) -> dict:
    """Draws the coordinator's first decision, and the inquiries with their responses."""
    chosen = of_type(run, "decide")[:1] + of_type(run, "inquire", "inquire_ok")[:4]
    return {**sequence(run, chosen, short_label, "The first decision, and later inquiries"), "notes": ROLES}


def phases(run: Run) -> dict:
    """Draws how far each participant has come in the latest payment."""
    txn = last_delivered(run, "pay").get("txn", 1)
    votes, states = vote_items(run, txn), state_items(states_in(run, txn))
    rows: dict = {name: {"vote": votes[name]} if name in votes else {} for name in PARTICIPANTS}
    for message in about(delivered(run, "pre_commit"), txn):
        name = message["dest"]
        if name in rows:
            rows[name]["pre-commit"] = f"from {message['src']}"
            if states.get(name, {}).get("label") == "in doubt":
                states[name] = {"label": "pre-committed", "tone": "dashed"}
    for name, item in states.items():
        rows[name]["state"] = item
    backups = [message["src"] for message in about(of_type(run, "get_state"), txn)]
    note = f"The coordinator n1 is {'down' if 'n1' in run.crashed else 'running'}."
    if backups:
        note += f" {backups[-1]} took over, and then crashed." if backups[-1] in run.crashed else f" {backups[-1]} has taken over."
    columns = ["vote", "pre-commit", "state"]
    return {"kind": "table", "title": f"Payment {txn}", "rows": rows, "columns": columns, "notes": down(run), "note": note}


def accepted_votes(run: Run) -> dict:
    """Draws the vote that each acceptor holds for each participant, solid where a majority holds it in one ballot."""
    txn = last_delivered(run, "prepare", "phase2a", "phase2b", "take_over").get("txn", 1)
    rows: dict = {name: {} for name in ACCEPTORS}
    for participant in PARTICIPANTS:
        held = {name: variables(run, name).get("accepted", {}).get((txn, participant)) for name in ACCEPTORS}
        for name, proposal in held.items():
            if proposal:
                tone = "solid" if list(held.values()).count(proposal) > 1 else "dashed"
                color = "blue" if proposal["vote"] == "prepared" else "orange"
                rows[name][participant] = {"label": proposal["vote"], "note": f"ballot {proposal['ballot']}", "color": color, "tone": tone}
    rows["state"] = state_items(states_in(run, txn))
    title = f"Payment {txn}: the votes that each acceptor holds"
    notes = {**{name: "acceptor" for name in ACCEPTORS}, **down(run)}
    return {"kind": "table", "title": title, "rows": rows, "columns": PARTICIPANTS, "notes": notes}


@unless_down("n3")
def primary_lock(run: Run) -> dict:
    """Draws the lock and the newest version of each key of the latest transfer."""
    table, rows = variables(run, "n3"), {}
    changes = [message["body"]["changes"] for message in delivered(run, "transfer")[-2:]] or [{}]
    keys = sorted(changes[0] if set(changes[-1]) < set(changes[0]) else changes[-1])
    committed = {version[1] for key in keys for version in table.get("versions", {}).get(key, [])}
    started = [request["body"] for request in of_type(run, "prewrite")[-6:] if response_to(request).get("ok")]
    for key in keys:
        lock, versions = table.get("locks", {}).get(key), table.get("versions", {}).get(key, [])
        rows[key] = {"committed": {"label": f"{versions[-1][2]} at {versions[-1][0]}", "tone": "solid"} if versions else "100 at 0"}
        if lock:
            label = "primary" if lock["primary"] == key else f"see {lock['primary']}"
            rows[key].update({"lock": {"label": label, "tone": "dashed"}, "prewritten": f"{lock['value']} at {lock['start_ts']}"})
        for start_ts in [body["start_ts"] for body in started if body["key"] == key][-1:]:
            if not lock and (key, start_ts) in table.get("rolled_back", []) and all(version[1] != start_ts for version in versions):
                rows[key]["lock"] = {"label": "rolled back", "tone": "bad" if start_ts in committed else "faded"}
    return {"kind": "table", "title": "The table on n3: values at timestamps", "rows": rows, "columns": ["prewritten", "lock", "committed"]}
