# The rest of elections.py: replication with snapshots, ReadIndex, and a state machine with sessions.

# ---- the leader

def append(command: str) -> None:
    entry = [term, command]
    save(["log", last_index(), [entry]])
    entries.append(entry)
    mine = term
    index = last_index()

    def synced() -> None:
        global own_match
        if role == "leader" and term == mine:
            own_match = index
            advance()
    when_synced(synced)


def heartbeat() -> None:
    global last_beat
    last_beat = now()
    for peer in node.peers:
        replicate(peer)


def replicate(peer: str, empty: bool = False) -> None:
    prev = next_index[peer] - 1
    if prev < base:
        if not empty:
            busy[peer] = True
            send(peer, {"type": "install", "term": term, "snap": snapshot(), "round": read_round})
        return
    batch = []
    size = 0
    while not empty and prev + len(batch) < last_index() and size < BATCH_BYTES:
        entry = entries[prev + len(batch) - base]
        batch.append(entry)
        size += len(entry[1]) + 40
    if batch:
        busy[peer] = True
    send(peer, {"type": "append", "term": term, "prev": prev, "prev_term": term_at(prev),
                "entries": batch, "commit": commit, "round": read_round})


def push() -> None:
    if queue:
        size = sum([len(e[1]) + 40 for e in entries[commit - base:]])
        while queue and size < WINDOW_BYTES:
            msg = queue.pop(0)
            body = msg["body"]
            command = json.dumps([body["type"], body["key"], body.get("from"),
                                  body["value"] if body["type"] == "write" else body["to"],
                                  body.get("client"), body.get("seq")])
            append(command)
            pending[last_index()] = [term, msg]
            size += len(command) + 40
    for peer in node.peers:
        if not busy[peer] and next_index[peer] <= last_index():
            replicate(peer)


@node.on("appended")
def on_appended(msg: dict) -> None:
    body = msg["body"]
    peer = msg["src"]
    observe(body)
    if role != "leader" or body["term"] != term or body["asked"] != term:
        return
    acked[peer] = max(acked[peer], body["round"])
    if body["ok"]:
        if body["match"] > match[peer]:
            match[peer] = body["match"]
            next_index[peer] = max(next_index[peer], match[peer] + 1)
            busy[peer] = False
    elif body["prev"] == next_index[peer] - 1:
        next_index[peer] = max(match[peer] + 1, min(body["hint"], body["prev"]))
        busy[peer] = False
    advance()


def advance() -> None:
    n = sorted([own_match] + [match[p] for p in node.peers])[-majority()]
    if n > commit and term_at(n) == term:
        apply_to(n)
    serve_reads()
    push()


def serve_reads() -> None:
    if reads:
        confirmed = sorted([read_round] + [acked[p] for p in node.peers])[-majority()]
        while reads and reads[0][0] <= confirmed and reads[0][1] <= commit:
            serve(reads.pop(0)[2])


def serve(msg: dict) -> None:
    key = msg["body"]["key"]
    if key in values:
        reply(msg, {"type": "read_ok", "value": values[key]})
    else:
        reply(msg, {"type": "error", "code": 20})


@node.on("read")
def on_read(msg: dict) -> None:
    global read_round
    if role != "leader":
        reply(msg, {"type": "error", "code": 11})
        return
    read_round += 1
    reads.append([read_round, max(commit, first_index), msg])
    for peer in node.peers:
        replicate(peer, True)
    serve_reads()


def on_update(msg: dict) -> None:
    if role == "leader":
        queue.append(msg)
        push()
    elif len(node.ids) == 1:
        after(1, lambda: on_update(msg))
    else:
        reply(msg, {"type": "error", "code": 11})


node.on("write")(on_update)
node.on("cas")(on_update)


# ---- followers

def follow(msg: dict) -> bool:
    global leader
    observe(msg["body"])
    if msg["body"]["term"] < term:
        respond(msg, {"ok": False, "prev": -1, "hint": 0})
        return False
    step_down()
    leader = msg["src"]
    reset_timer()
    return True


def respond(msg: dict, fields: dict) -> None:
    body = {"type": "appended", "term": term, "asked": msg["body"]["term"], "round": msg["body"]["round"]}
    body.update(fields)
    answer(msg["src"], body)


@node.on("append")
def on_append(msg: dict) -> None:
    if not follow(msg):
        return
    body = msg["body"]
    prev = body["prev"]
    new = body["entries"]
    if prev > last_index():
        respond(msg, {"ok": False, "prev": prev, "hint": last_index() + 1})
        return
    if prev >= base and term_at(prev) != body["prev_term"]:
        hint = prev
        while hint > commit + 1 and term_at(hint - 1) == term_at(prev):
            hint -= 1
        respond(msg, {"ok": False, "prev": prev, "hint": hint})
        return
    end = prev + len(new)
    at = max(prev, base)
    while at < end and at < last_index() and term_at(at + 1) == new[at - prev][0]:
        at += 1
    if at < end:
        del entries[at - base:]
        entries.extend(new[at - prev:])
        save(["log", at, new[at - prev:]])
    apply_to(min(body["commit"], end))
    respond(msg, {"ok": True, "match": end})


@node.on("install")
def on_install(msg: dict) -> None:
    global must_rewrite
    if not follow(msg):
        return
    snap = msg["body"]["snap"]
    index = snap["index"]
    if index > commit:
        if index <= last_index() and term_at(index) == snap["term"]:
            apply_to(index)
        else:
            restore(snap)
            must_rewrite = True
            kick()
    respond(msg, {"ok": True, "match": index})


# ---- the state machine

def apply_to(n: int) -> None:
    global commit
    while commit < n:
        commit += 1
        entry = entries[commit - base - 1]
        result = execute(json.loads(entry[1])) if entry[1] else None
        waiting = pending.pop(commit, None)
        if waiting and waiting[0] == entry[0] and result:
            reply(waiting[1], dict(result))


def execute(command: list) -> dict | None:
    kind, key, old, new, client, seq = command
    if client is not None and client in sessions and seq <= sessions[client][0]:
        return sessions[client][1] if seq == sessions[client][0] else None
    if kind == "cas" and key not in values:
        result = {"type": "error", "code": 20}
    elif kind == "cas" and values[key] != old:
        result = {"type": "error", "code": 22}
    else:
        values[key] = new
        result = {"type": kind + "_ok"}
    if client is not None:
        sessions[client] = [seq, result]
    return result
