# Pictures of caches: their entries, the age of each entry, and the races between a cache and its database.
from lib.call_pictures import arrived_calls, arrows, bar, calls, end_of, is_ok, loss, numbered, operations, records_of, result
from lib.call_pictures import messages_of, state_of, strip, unless_lost, waterfall
from lib.drawing import Run, unless_down
from lib.run_queries import of_type, response_to, started_at


def own_read(get: dict, reads: list[dict]) -> dict | None:
    """The read of the same key that the node sent at the moment when this get arrived."""
    for read in reads:
        if read["start"] == get["start"] and read["client"] == get["node"]:
            if read["request"].get("key") == get["request"]["key"]:
                return read
    return None


def last_gets(run: Run, shows_values: bool = False) -> dict:
    """Draws the last gets as hits and misses."""
    reads, puts, items = calls(run, ["read"], 80), operations(run, "put", 8), []
    for number, get in numbered(run, "get", 7):
        key, value = get["request"]["key"], result(get, "value")
        read = own_read(get, reads)
        is_miss = read is not None
        item = {"id": number, "label": key, "note": "miss" if is_miss else "hit", "tone": None if is_miss else "solid"}
        if shows_values and value is not None:
            earlier = [put for put in puts if is_ok(put) and put["end"] <= get["start"] and put["request"]["key"] == key]
            item["label"] = f"{key} {value}"
            if earlier and earlier[-1]["request"]["value"] != value and not is_miss:
                item.update({"note": "stale hit", "tone": "marked"})
        if read and read["lost"]:
            item.update({"note": "read lost", "tone": "faded"})
        if is_miss or get["response"]:
            items.append(item)
    return strip("Last gets", items)


def database(run: Run) -> dict:
    """The value of each key in the database, as far as its messages show it."""
    values = {}
    # A refused write has no effect, even if the refusal is lost.
    refused = [(write["sent"], write["body"]) for write in of_type(run, "write") if response_to(write).get("type") == "error"]
    for call in arrived_calls(run, ["read", "write"], 400):
        key = str(call["request"].get("key"))
        if call["request"]["type"] == "write" and (call["start"], call["request"]) not in refused:
            values[key] = call["request"].get("value")
        elif is_ok(call):
            values.setdefault(key, result(call, "value"))
    return values


def server_entries(run: Run) -> dict:
    """The unexpired entries of each cache server that a scenario plays, replayed from its requests."""
    servers: dict = {}
    for call in arrived_calls(run, ["cache_set", "cache_delete"], 400):
        request, stored = call["request"], servers.setdefault(call["node"], {})
        stored.pop(str(request.get("key")), None)
        if request["type"] == "cache_set" and run.now < call["arrived"] + (request.get("ttl") or float("inf")):
            stored[str(request.get("key"))] = request.get("value")
    return servers


def lifetimes(run: Run) -> list:
    """Draws each cached copy from its database read to its expiry."""
    rows = {}
    for name, state in sorted(run.nodes.items()):
        for key, (value, own_expiry) in state.get("cache", {}).items():
            expires = started_at(run, name) + own_expiry
            copy = {"label": f"cached: {value}", "from": expires - state.get("TTL_MS", 0), "to": expires}
            rows[f"{key} on {name}"] = [{**copy, "tone": "solid" if run.now < expires else "faded"}]
    for call in arrived_calls(run, ["write"], 400)[-2:]:
        write = {"label": f"{call['request'].get('key')} = {call['request'].get('value')}", "from": call["arrived"]}
        rows.setdefault("writes", []).append(write)
    ages = {"kind": "intervals", "title": "Time to live of each copy", "rows": rows, "lines": {"last event": run.now}}
    return [ages if rows else "No node has a cached copy.", last_gets(run, shows_values=True)]


@unless_down("n1")
def entries(run: Run) -> list[dict]:
    """Draws the cache in the order of use."""
    state = state_of(run, "n1")
    keys, capacity = list(state.get("cache", {})), state.get("capacity", 3)
    row = [{"label": key, "tone": "bad" if index >= capacity else None} for index, key in enumerate(keys)]
    cache = {"kind": "cells", "title": f"Cache with room for {capacity} entries", "rows": {"n1": row}}
    return [{**cache, "slots": capacity, "ends": ["evicted next", "just used"]}, last_gets(run)]


@unless_down("n1")
def segments(run: Run) -> list[dict]:
    """Draws both segments in the order of use."""
    state = state_of(run, "n1")
    protected = [{"label": key, "tone": "solid"} for key in state.get("protected", {})]
    rows = {"protected": protected, "probation": list(state.get("probation", {}))}
    slots = {"protected": state.get("PROTECTED_MAX", 3), "probation": max(0, state.get("CAPACITY", 5) - len(protected))}
    cache = {"kind": "cells", "title": "The cache's two segments", "rows": rows, "slots": slots}
    return [{**cache, "ends": ["leaves next", "just used"]}, last_gets(run)]


def negative_entries(run: Run) -> list[dict]:
    """Draws the prices and the negative entries of each node."""
    rows, slots = {}, {}
    for name, state in sorted(run.nodes.items()):
        most = state.get("ABSENT_MAX", 4)
        rows[f"{name} cache"] = [{"label": key, "note": price} for key, price in state.get("cache", {}).items()]
        rows[f"{name} absent"] = []
        slots.update({f"{name} cache": 1, f"{name} absent": most})
        for index, (key, own_expiry) in enumerate(state.get("absent", {}).items()):
            until = started_at(run, name) + own_expiry
            tone = "bad" if index >= most else "dashed" if run.now < until else "faded"
            note = f"until {until:.0f} ms" if run.now < until else "expired"
            rows[f"{name} absent"].append({"label": key, "note": note, "tone": tone})
    return [{"kind": "cells", "title": "Prices and negative entries", "rows": rows, "slots": slots}, last_gets(run)]


def message_label(body: dict) -> str | None:
    """A short text for the messages that take part in a race. Confirmations have none."""
    kind, value = body.get("type", ""), body.get("value")
    version = f" v{body['version']}" if "version" in body else ""
    token = f"#{str(body['token'])[-2:]}" if "token" in body else ""
    if kind == "cache_get_ok":
        return f"lease {token}" if token else "wait" if body.get("wait") else "miss" if value is None else f"hit {value}"
    labels = {"write": f"write {value}", "read_ok": f"value {value}{version}", "cache_delete": "delete"}
    return {**labels, "cache_set": f"set {value}{version} {token}".strip()}.get(kind)


def race(run: Run, server: str, cached: dict, details: dict) -> dict:
    """Draws the last messages, and below them the latest key's value in the database and in the cache."""
    nodes = [name for name in ["n1", "n2", "n3"] if name != server]
    order = arrows(run, "Order of the messages", ["db", *nodes, server], message_label, 7)
    for op in [op for op in run.operations[-1:] if "key" in op["request"]]:
        key, stored = op["request"]["key"], database(run)
        is_stale = key in cached and key in stored and cached[key] != stored[key]
        is_writing = any([put["end"] is None for put in operations(run, "put", 8)])
        label = f"{key}: the database has {stored[key]}, and the cache" if key in stored else f"{key}: the cache"
        label += f" has {details.get(key, cached.get(key, 'nothing'))}."
        order["note"] = {"label": label, "tone": "bad" if is_stale and not is_writing else None}
    return order


def cache_aside(run: Run) -> dict:
    """Draws the race for the entries of a cache server."""
    cached, details = server_entries(run).get("cache", {}), {}
    last_sets = {str(call["request"].get("key")): call for call in arrived_calls(run, ["cache_set"], 400)}
    for key, value in cached.items():
        if last_sets[key]["request"].get("ttl"):
            details[key] = f"{value}, which expires at {last_sets[key]['arrived'] + last_sets[key]['request']['ttl']:,.0f} ms"
    return race(run, "cache", cached, details)


def lease_race(run: Run) -> dict:
    """Draws the race for the cache server's values and leases, with the last two digits of each token."""
    state = state_of(run, "cache")
    values = state.get("values", {})
    leases = {key: f"lease #{str(lease[0])[-2:]}" for key, lease in state.get("leases", {}).items() if key not in values}
    return race(run, "cache", values, leases)


def version_race(run: Run) -> dict:
    """Draws the race for the cache server's entries, with their versions."""
    live = {key: entry for key, entry in state_of(run, "n3").get("entries", {}).items() if run.clock("n3") < entry[2]}
    start = started_at(run, "n3")
    details = {key: f"{entry[0]} with version {entry[1]}, which expires at {start + entry[2]:,.0f} ms" for key, entry in live.items()}
    return {**race(run, "n3", {key: entry[0] for key, entry in live.items()}, details), "notes": {"n3": "cache"}}


def handled_until(run: Run, get: dict) -> float:
    """When the node stopped working on a get. The client waits longer if the response is lost."""
    response = messages_of(run, get)[1] if get["response"] is None else None
    return response["sent"] if response else end_of(run, get)


def shared_reads(run: Run) -> dict:
    """Draws which gets read the database, and which ones wait. A second read during the first is wrong."""
    reads, rows, notes, previous = calls(run, ["read"], 120), {}, {}, {}
    gets = numbered(run, "get", 40)
    # A check speaks of the get that has just failed, even if later ones have begun.
    just_failed = [(number, get) for number, get in gets[:-8] if get["end"] == run.now and not is_ok(get)][-1:]
    for number, get in just_failed + gets[len(just_failed) - 8:]:
        read = own_read(get, reads)
        label = "reads db" if read else "hit" if get["end"] == get["start"] else "waits"
        source, tone = (get["node"], get["request"]["key"]), "dashed"
        if read:
            earlier, previous[source] = previous.get(source), get
            # A crash ends the node's reads, although their clients still wait.
            has_crashed = earlier and loss(run, earlier) == "lost in the crash"
            tone = "bad" if earlier and get["start"] < handled_until(run, earlier) and not has_crashed else "solid"
            if read["lost"]:
                label, tone = "its read is lost", "bad" if tone == "bad" else "faded"
            elif read["response"] is None and read["response_lost"] is not None:
                label, tone = "db's response is lost", "bad" if tone == "bad" else "faded"
        if tone != "bad" and loss(run, get):
            tone = "faded"
        if result(get, "type") == "error":
            label += f", error {result(get, 'code')}"
            tone = "bad" if tone == "bad" else "marked"
        item = bar(run, get, label)
        rows[f"get {number}"] = [{**item, "label": label if read and read["lost"] else item["label"], "tone": tone}]
        notes[f"get {number}"] = get["request"]["key"]
    return waterfall("Gets and their database reads", rows, notes=notes)


@unless_down("n1")
def cache_servers(run: Run) -> dict:
    """Draws the entries of each cache server under the names that the nodes gave them."""
    members, stored, rows, notes = state_of(run, "n1").get("incarnations", {}), server_entries(run), {}, {}
    current = list(database(run).values())
    lookups = calls(run, ["cache_get"], 30)
    served = [(call["node"], result(call, "value")) for call in lookups[-1:]]
    for server in ["cache1", "cache2", "cache3", "cache4"]:
        rows[server] = []
        notes[server] = f"incarnation {members[server]}" if server in members else "not a member"
        for name, value in stored.get(server, {}).items():
            tone = None if value in current else "bad" if (server, value) in served else "faded"
            note = value if tone is None else f"{value}, old"
            rows[server].append({"id": f"{server} {name}", "label": name, "note": note, "tone": tone})
    note = "".join([f"{call['client']} asked {call['node']} for {call['request'].get('key')}." for call in lookups[-1:]])
    note += " The request was lost." if lookups and lookups[-1]["lost"] else ""
    title = "Entries of the cache servers, and the members as n1 sees them"
    return {"kind": "cells", "title": title, "rows": rows, "notes": notes, "slots": 3, "note": note}


@unless_down("n1")
def freshness(run: Run) -> list:
    """Draws when each entry is fresh and when it is stale."""
    state, reads, rows, notes = state_of(run, "n1"), calls(run, ["read"], 300), {}, {}
    start = started_at(run, "n1")
    for key, (value, fresh_until, kept_until) in list(state.get("cache", {}).items())[:6]:
        stale_at, expires_at = start + fresh_until, start + kept_until
        own = [read for read in reads if read["request"].get("key") == key]
        began = max([read["start"] for read in own if is_ok(read)], default=start)
        rows[key] = [{"label": "fresh", "from": began, "to": stale_at, "tone": "solid"}]
        if expires_at > stale_at:
            rows[key].append({"label": "stale, still served", "from": stale_at, "to": expires_at, "tone": "dashed"})
        notes[key] = "refreshing" if key in state.get("refreshing", []) else str(value)
    waits = []
    for number, get in numbered(run, "get", 7):
        waited = end_of(run, get) - get["start"]
        note = "waits" if get["end"] is None else "timeout" if get["response"] is None else f"{waited:.0f} ms" if waited else "at once"
        note, tone = ("lost", "faded") if loss(run, get) else (note, "solid" if note == "at once" else None)
        waits.append({"id": number, "label": get["request"]["key"], "note": note, "tone": tone})
    ages = {"kind": "intervals", "title": "Life of each entry", "rows": rows, "notes": notes, "lines": {"last event": run.now}}
    return [ages if rows else "The cache is empty.", strip("Waits of the last gets", waits)]


def dirty_values(run: Run) -> dict:
    """Draws the way of each write: into the log, into memory, and at last to the database."""
    logged = [record for _, content in sorted(run.files("n1").items()) for record in records_of(content)]
    dirty = state_of(run, "n1").get("dirty", {})
    rows = {"log": [{"id": f"log {version}", "label": value, "note": key} for key, version, value in logged]}
    rows["dirty"] = [{"id": key, "label": entry[1], "note": key, "tone": "marked"} for key, entry in dirty.items()]
    rows["db"] = []
    for write in calls(run, ["write"])[-8:]:
        item = {"id": f"db {write['start']}", "label": write["request"].get("value"), "note": write["request"].get("key")}
        rows["db"].append(unless_lost(write, {**item, "tone": "solid" if is_ok(write) else "dashed"}))
    notes = {"log": "on disk", "dirty": "in memory", "db": "writes sent"}
    return {"kind": "cells", "title": "Where the written values are", "rows": rows, "notes": notes, "slots": 1}


@unless_down("n1")
def hot_keys(run: Run) -> list[dict]:
    """Draws n1's counters, and where it has looked up its last gets."""
    state, counters, expiries = state_of(run, "n1"), [], []
    for key, count in state.get("counters", {}).items():
        is_copied = run.clock("n1") < state.get("copies", {}).get(key, (0, 0))[1]
        if is_copied:
            expiries.append(f"The copy of {key} expires at {started_at(run, 'n1') + state['copies'][key][1]:,.0f} ms.")
        tone = "bad" if len(counters) >= state.get("COUNTERS_MAX", 4) else "solid" if is_copied else None
        counters.append({"label": key, "note": f"{count}, copied" if is_copied else count, "tone": tone})
    lookups, served = calls(run, ["cache_get"]), {"local copy": 0, "cache1": 0, "cache2": 0, "cache3": 0}
    for get in operations(run, "get", 20):
        lookup = own_read(get, lookups)
        if (lookup and lookup["arrived"] is not None) or (not lookup and get["response"]):
            source = lookup["node"] if lookup else "local copy"
            served[source] = served.get(source, 0) + 1
    table = {"kind": "cells", "title": "Counters", "rows": {"n1": counters}, "slots": state.get("COUNTERS_MAX", 4)}
    table["note"] = " ".join(expiries)
    return [table, {"kind": "chart", "title": "Where the last 20 gets were looked up", "bars": served, "unit": "gets", "changes": False}]
