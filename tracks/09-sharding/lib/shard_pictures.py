# Pictures of where keys live: owners, rings, shard maps and ranges.
import hashlib

from lib.call_pictures import timeline
from lib.drawing import Run, crash_note, unless_down
from lib.replica_pictures import having, recent, started_at
from lib.run_queries import delivered, down, of_type, response_to, variables

SHARDS, RING_SIZE = 12, 2**32
# A ring with more points is a tangle, and a row has room for so many keys.
POINTS_MAX = 24
KEYS_MAX = 6


def stable_hash(text: str) -> int:
    """The hash that the given code uses."""
    return int(hashlib.sha256(text.encode()).hexdigest()[:8], 16)


def lookups(run: Run, field: str) -> list[dict]:
    """The last `locate` requests whose responses have this field."""
    return [
        op for op in run.operations[-20:] if op["request"].get("type") == "locate" and field in (op["response"] or {})
    ]


def shares(owners: list, names: list[str], title: str) -> dict:
    """Draws the percentage of the keys that each node owns."""
    bars = {
        name: {"value": round(100 * owners.count(name) / max(1, len(owners)), 1), "color": name}
        for name in sorted(names)
    }
    return {"kind": "chart", "title": title, "bars": bars, "unit": "%"}


def owners(run: Run) -> dict:
    """Draws the keys that each node stores, or the shares of the keys that a client has asked about."""
    found = lookups(run, "owners")
    if found:
        names = found[-1]["response"]["owners"]
        return shares(names, found[-1]["request"]["nodes"], f"Owners of {len(names):,} keys")
    rows = {
        name: [{"label": key, "color": name} for key in state["data"]] for name, state in having(run, "data").items()
    }
    return {"kind": "cells", "title": "The keys that each node stores", "rows": rows, "slots": 3, "notes": down(run)}


def ring_of(points: list, keys: list[str], found: list[str], title: str) -> dict:
    """Draws points and keys on a ring. Each key has the colour of the owner that the program has named."""
    nodes = [{"label": name, "at": point, "color": name, "id": f"{name} {point}"} for point, name in points]
    items = []
    note: object = "Each number is a photo, in its owner's colour."
    for key, owner in zip(keys, found):
        items.append({"label": key.split(":")[-1], "at": stable_hash(key), "color": owner, "id": key})
        following = [name for point, name in sorted(points) if point >= stable_hash(key)] + [name for _, name in sorted(points)]
        if following and following[0] != owner:
            items[-1]["tone"] = "bad"
            note = {"label": f"{key} has gone to {owner}, but the next point is one of {following[0]}.", "tone": "bad"}
    return {"kind": "ring", "title": title, "size": RING_SIZE, "nodes": nodes, "keys": items, "note": note}


def owned_keys(run: Run, found: list[dict]) -> dict:
    """Draws the keys by owner, and those that had another owner in the lookup before. Only a change of members moves keys."""
    last = found[-1]
    keys = last["request"]["keys"]
    earlier = [op for op in found[:-1] if op["request"]["keys"] == keys][-1:]
    old = earlier[0]["response"]["owners"] if earlier else last["response"]["owners"]
    new = last["response"]["owners"]
    changed = members_at(run, last) ^ members_at(run, earlier[0]) if earlier else set()
    rows: dict = {name: [] for name in sorted(members_at(run, last))}
    for key, before, after in zip(keys, old, new):
        cell = {"label": key.split(":")[-1], "color": after, "id": key}
        if before != after:
            cell.update({"note": f"was {before}", "tone": "solid" if changed & {before, after} else "bad"})
        rows.setdefault(str(after), []).append(cell)
    shown = {name: sorted(cells, key=lambda cell: cell.get("tone", "z"))[:KEYS_MAX] for name, cells in rows.items()}
    notes = {name: f"owns {len(cells)}" for name, cells in rows.items()}
    title = f"Photos by owner, as {last['node']} names them"
    if earlier and earlier[0]["node"] != last["node"] and not changed:
        title += f" after {earlier[0]['node']}"
    return {"kind": "cells", "title": title, "rows": shown, "notes": notes, "changes": False}


def members_at(run: Run, lookup: dict) -> set[str]:
    """Returns the members that a lookup's node was last told before that lookup."""
    earlier = run.operations[:run.operations.index(lookup)]
    lists = [op["request"] for op in earlier if op["node"] == lookup["node"] and op["request"].get("type") == "members"]
    return set(max(lists, key=lambda request: request["version"])["nodes"]) if lists else set()


def ring_shares(points: list, title: str) -> dict:
    """Draws the percentage of the ring that lies before each node's points."""
    arcs: dict = {}
    for place, (point, name) in enumerate(points):
        arcs[name] = arcs.get(name, 0) + (point - points[place - 1][0]) % RING_SIZE
    bars = {name: {"value": round(100 * arcs[name] / RING_SIZE, 1), "color": name} for name in sorted(arcs)}
    return {"kind": "chart", "title": title, "bars": bars, "unit": "%"}


def ring(run: Run) -> dict | str:
    """Draws the ring that a request has brought, or else whom a node's own ring gives the keys. Its points are too many."""
    found = lookups(run, "owners")
    if found and "ring" in found[-1]["request"]:
        own = [op for op in found if op["request"].get("ring") == found[-1]["request"]["ring"]]
        keys = [key for op in own for key in op["request"]["keys"]]
        names = [name for op in own for name in op["response"]["owners"]]
        return ring_of(found[-1]["request"]["ring"], keys, names, "Photos on the ring")
    if found:
        return owned_keys(run, found)
    if "n1" in run.crashed:
        return "n1 is down."
    points = variables(run).get("current_ring", [])
    if len(points) > POINTS_MAX:
        return ring_shares(points, f"Shares of n1's ring, which has {len(points)} points")
    return ring_of(points, [], [], f"n1's ring has {len(points)} points")


def rankings(run: Run) -> dict | str:
    """Draws each node's share of the keys beside its weight, or the first rankings if keys have several replicas."""
    found = lookups(run, "replicas")
    if not found:
        return "No keys have been looked up yet."
    keys, replicas = found[-1]["request"]["keys"], found[-1]["response"]["replicas"]
    weights = variables(run, found[-1]["node"]).get("weights", {})
    if not weights:
        return f"{found[-1]['node']} has no weights."
    chart = shares([names[0] for names in replicas if names], list(weights), "Share of the keys")
    chart["bars"] = {f"{name}, weight {weights[name]}": bar for name, bar in chart["bars"].items()}
    rows = {
        key: [{"label": name, "color": name, "id": f"{key} {name}"} for name in names]
        for key, names in zip(keys[:4], replicas)
    }
    has_rankings = found[-1]["request"]["count"] > 1
    return {"kind": "cells", "title": "The first keys' replicas, best first", "rows": rows} if has_rankings else chart


def stored_maps(run: Run) -> list[dict]:
    """The shard maps that lin-kv has stored recently, oldest first."""
    requests, maps = {}, []
    for message in run.messages[-400:]:
        body = message["body"]
        if message["dest"] == "lin-kv" and not message["lost"]:
            requests[(message["src"], body.get("msg_id"))] = body
        elif message["src"] == "lin-kv":
            request = requests.get((message["dest"], body.get("in_reply_to")), {})
            if body["type"] in ["cas_ok", "write_ok"] and request:
                maps.append(request.get("to", request.get("value")))
            elif body["type"] == "read_ok" and not maps:
                maps.append(body["value"])
    if maps:
        return maps
    # Other traffic has pushed lin-kv's messages out of the recent ones.
    return [m["body"]["to"] for m in of_type(run, "cas") if m["dest"] == "lin-kv" and response_to(m).get("type") == "cas_ok"]


def owner_items(names: list, tone: str | None = None) -> list:
    """Draws the owners of all shards, each in its colour."""
    return [{"label": name or "–", "color": name, "tone": tone} for name in names]


def by_shard(title: str, rows: dict) -> dict:
    """Draws rows with one position per shard."""
    return {"kind": "logs", "title": title, "rows": rows, "first": 0, "unit": "shard"}


def maps(run: Run) -> dict:
    """Draws the last shard maps. A shard that has moved is solid, and a map that repeats a number is wrong."""
    history = stored_maps(run)
    if not history or history[0]["number"] == 2:
        history = [{"number": 1, "owners": ["n1", "n2", "n3"] * 4}] + history
    rows = {}
    for before, after in list(zip(history[:1] + history, history))[-5:]:
        items, name = owner_items(after["owners"]), f"map {after['number']}"
        for item, old, new in zip(items, before["owners"], after["owners"]):
            if old != new:
                item["tone"] = "bad" if name in rows else "solid"
        rows[f"{name} again" if name in rows else name] = items
    return {
        **by_shard("The maps that lin-kv has stored", rows),
        "note": "A solid shard has a new owner.",
        "changes": False,
    }


def holders(run: Run) -> list:
    """Draws the node that serves each shard, and marks a shard that several nodes serve or whose node is down."""
    items = []
    states = {**having(run, "stored"), **having(run, "shards")}
    for shard in range(SHARDS):
        serving, frozen = [], []
        for name, state in states.items():
            record = state["shards"][shard] if len(state.get("shards", [])) == SHARDS else {}
            if record.get("state") is not None or shard in state.get("stored", []):
                (frozen if record.get("frozen") else serving).append(name)
        names = serving or frozen
        tone = "bad" if len(serving) > 1 else "solid" if serving else "dashed"
        item = {"label": "+".join(names), "color": names[0] if names else None, "tone": tone}
        if len(names) == 1 and names[0] in run.crashed:
            item.update({"note": "down", "tone": None if serving else tone})
        items.append(item)
    return items


def cached_maps(run: Run) -> dict:
    """Draws where the shards are above each node's cached map, and fades what is stale."""
    rows, notes = {"served by": holders(run)}, {}
    for name, state in having(run, "shard_map").items():
        rows[name], notes[name] = owner_items(state["shard_map"]["owners"]), f"map {state['shard_map']['number']}"
        for item, holder in zip(rows[name], rows["served by"]):
            if holder["tone"] in ["solid", None] and holder["label"] != item["label"]:
                item["tone"] = "faded"
    return {
        **by_shard("Shards and cached maps", rows),
        "notes": {**notes, **down(run)},
        "note": "A dashed shard is frozen. A faded owner is stale.",
    }


def move(run: Run) -> dict:
    """Draws each node's record of the shard that has moved last."""
    requests = recent(run, ["freeze", "install", "drop"], 150)
    shard, rows = requests[-1]["body"]["shard"] if requests else 0, {}
    records = {
        name: state["shards"][shard] for name, state in having(run, "shards").items() if len(state["shards"]) == SHARDS
    }
    serving = [name for name, record in records.items() if record["state"] is not None and not record["frozen"]]
    for name, record in records.items():
        rows[name] = {"number": record["number"]}
        if record["state"] is not None:
            tone = "dashed" if record["frozen"] else "solid" if len(serving) == 1 else "bad"
            rows[name]["shard"] = {"label": "frozen" if record["frozen"] else "serving", "tone": tone}
            if name in run.crashed and tone == "solid":
                rows[name]["shard"] = {"label": "not frozen", "note": "down"}
            rows[name]["data"] = " ".join([value[-12:] for value in record["state"].get("data", {}).values()])
    return {
        "kind": "table",
        "title": f"Each node's record of shard {shard}",
        "rows": rows,
        "columns": ["number", "shard", "data"],
    }


def move_messages(run: Run) -> dict:
    """Draws the controller's requests for a move, and their responses."""
    messages = recent(run, ["freeze", "freeze_ok", "install", "install_ok", "drop", "drop_ok"], 60)[-6:]
    return timeline(run, "Shard 0 moves", messages, move_label, ["n1", "controller", "n2"])


def move_label(message: dict) -> dict:
    """Labels a request of a move with its number."""
    body = message["body"]
    return {"label": f"{body['type']} {body['number']}" if "number" in body else "state" if "state" in body else "ok"}


def plan(run: Run) -> dict:
    """Draws the stored map with its plan, and where the shards really are."""
    current = (stored_maps(run) or [{"number": 1, "owners": ["n1", "n2", "n3"] * 4}])[-1]
    rows = {
        "owners": owner_items(current["owners"]),
        "next": owner_items(current.get("next") or []),
        "served by": holders(run),
    }
    is_unserved = any([item["label"] in run.crashed for item in rows["served by"]])
    note = f"{crash_note(run)} " if is_unserved else ""
    return {**by_shard(f"Map {current['number']} and the shards", rows), "note": note + "A dashed shard is frozen."}


@unless_down("n1")
def scan(run: Run) -> dict:
    """Draws the router's ranges with their keys, and the fetches of the newest scan."""
    states = having(run, "bounds")
    bounds, names = states.get("n1", {}).get("bounds", []), states.get("n1", {}).get("owners", [])
    rows = {name: [] for name in sorted(set(names))}
    for start, end, name in zip(bounds, bounds[1:], names):
        keys = sorted([key for key in states.get(name, {}).get("data", []) if start <= key < end])
        rows[name].append(
            {
                "label": " ".join(keys) if len(keys) < 4 else f"{len(keys)} keys",
                "from": start,
                "to": end,
                "color": name,
                "id": start,
            }
        )
    scans = [op for op in run.operations[-5:] if op["request"].get("type") == "scan"]
    for message in recent(run, ["fetch"], 30) if scans else []:
        body = message["body"]
        if message["sent"] >= scans[-1]["start"]:
            item = {
                "label": "lost" if message["lost"] else f"limit {body['limit']}",
                "from": body["start"],
                "to": body["end"],
                "color": message["dest"],
                "tone": "faded" if message["lost"] else "dashed",
            }
            rows.setdefault(f"fetch from {message['dest']}", []).append(item)
    return {"kind": "ranges", "title": "n1's ranges, and the fetches of the newest scan", "rows": rows, "notes": down(run)}


@unless_down("n1")
def range_cache(run: Run) -> dict:
    """Draws n1's range cache, and the last descriptors that n1 has received."""
    cached = variables(run).get("cached", [])
    start = started_at(run, "n1")
    received = [m["body"]["range"] for m in delivered(run, "locate_ok", "range_changed") if m["arrived"] >= start]
    rows = {}
    for number, descriptor in list(enumerate(received, 1))[-3:]:
        rows[f"received {number}"] = [descriptor_item(descriptor, "dashed")]
    rows["cache"] = []
    for old in cached:
        is_stale = any(
            [
                new["generation"] > old["generation"] and new["start"] < old["end"] and old["start"] < new["end"]
                for new in cached
            ]
        )
        rows["cache"].append(descriptor_item(old, "bad" if is_stale else "solid"))
    return {"kind": "ranges", "title": "n1's range cache", "rows": rows}


def descriptor_item(descriptor: dict, tone: str) -> dict:
    """Draws a range descriptor in the colour of its server."""
    label = f"{descriptor['server']}, gen. {descriptor['generation']}"
    return {
        "label": label,
        "from": descriptor["start"],
        "to": descriptor["end"],
        "color": descriptor["server"],
        "tone": tone,
    }
