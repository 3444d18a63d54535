# Pictures of values that spread through a cluster.
from lib.call_pictures import loss, timeline
from lib.drawing import Run, message_type, unless_down
from lib.replica_pictures import started_at
from lib.run_queries import down, of_type, recent_operations, running_and_crashed


def last_value(run: Run) -> tuple:
    """The value of the last broadcast and the node at which it began, or None twice."""
    ops = recent_operations(run, ["broadcast"])
    return (ops[-1]["request"]["message"], ops[-1]["node"]) if ops else (None, None)


def node_item(run: Run, name: str, knows: bool) -> dict:
    """A node that is solid if it knows the value."""
    if name in run.crashed:
        return {"label": name, "note": "down", "tone": "faded"}
    return {"label": name, "tone": "solid" if knows else None}


def copies_of(run: Run, value: object) -> list[dict]:
    """The last `gossip` messages with a value."""
    return [m for m in run.messages[-400:] if m["body"].get("type") == "gossip" and m["body"].get("message") == value]


def delivery(message: dict) -> dict:
    """The label and tone of a message's arrow."""
    if message["arrived"] is not None:
        return {"label": f"{message['arrived']:,.0f} ms"}
    return {"label": "lost", "tone": "bad"} if message["lost"] else {"tone": "dashed"}


def around_the_circle(neighbours: dict) -> list[str]:
    """The names in depth-first order, which keeps neighbours side by side and avoids most crossings."""
    order: list[str] = []
    stack = list(neighbours)[::-1]
    while stack:
        name = stack.pop()
        if name in neighbours and name not in order:
            order.append(name)
            stack += sorted(neighbours[name], reverse=True)
    return order


def links(run: Run) -> dict:
    """Draws the links between neighbours, with an arrow where the last value was sent."""
    states, (value, _) = running_and_crashed(run), last_value(run)
    sent: dict = {}
    for message in copies_of(run, value):
        link = (message["src"], message["dest"])
        # A copy that follows a lost acknowledgement doesn't change when the value arrived.
        if link not in sent or sent[link]["arrived"] is None:
            sent[link] = message
    edges = []
    for name, state in states.items():
        # A restart makes a node forget its neighbours, but its earlier messages stay in the picture.
        receivers = [dest for src, dest in sent if src == name and dest in states]
        for other in state.get("neighbours") or receivers:
            if (name, other) in sent:
                edges.append({"from": name, "to": other, **delivery(sent[name, other])})
            elif (other, name) not in sent:
                edges.append({"from": name, "to": other, "tone": "faded"})
    order = around_the_circle({name: state.get("neighbours", []) for name, state in states.items()})
    nodes = [node_item(run, name, value in states[name].get("values", [])) for name in order]
    title = "Links between neighbours" if value is None else f"Where and when value {value} arrives"
    note = "Filled nodes have the value. Pale links haven't carried it."
    return {"kind": "graph", "layout": "circle", "title": title, "nodes": nodes, "edges": edges, "note": note}


def arrivals(run: Run) -> dict | str:
    """Draws the copies of the last value over time. Each node's first copy is blue."""
    value, origin = last_value(run)
    if origin is None:
        return "No client has posted a value yet."
    copies, reached, firsts = copies_of(run, value)[:40], {origin}, []
    for message in sorted([m for m in copies if m["arrived"] is not None], key=lambda m: m["arrived"]):
        if message["dest"] not in reached:
            reached.add(message["dest"])
            firsts.append(message)

    def label(message: dict) -> dict:
        return {"label": "new", "color": "blue"} if message in firsts else {"label": "lost" if message["lost"] else "again"}

    picture = timeline(run, f"The copies of value {value}, which began at {origin}", copies, label, sorted(running_and_crashed(run)))
    return picture if copies else {**picture, "note": "No node has sent a copy."}


def delays(run: Run) -> dict | str:
    """Draws how long the last value took to reach each node."""
    value, origin = last_value(run)
    copies = [m for m in copies_of(run, value) if m["arrived"] is not None and m["dest"] != origin]
    if not copies:
        return "No copy of the last price has arrived yet."
    start, bars = min([message["sent"] for message in copies]), {}
    for message in sorted(copies, key=lambda m: m["arrived"]):
        bars.setdefault(message["dest"], round(message["arrived"] - start))
    return {"kind": "chart", "title": f"Time from {origin} to each server, for price {value}", "bars": bars, "unit": "ms"}


def spanning_tree(run: Run) -> dict:
    """Draws the nodes as a tree along their links, and marks nodes with links that the tree doesn't need."""
    states, (value, _) = running_and_crashed(run), last_value(run)
    neighbours = {name: [other for other in state.get("neighbours", []) if other in states] for name, state in states.items()}
    # A restart makes a node forget its links, which doesn't make them redundant at their other ends.
    forgetful = [name for name in sorted(run.nodes) if not neighbours[name] and started_at(run, name) > 0]
    uninformed = [message["dest"] for message in of_type(run, "topology") if message["lost"]]
    unlinked = forgetful + [name for name in uninformed + list(run.crashed) if not neighbours.get(name)]
    neighbours = {name: [other for other in own if other not in unlinked] for name, own in neighbours.items()}
    items: dict = {}
    roots = []
    for root in sorted(states):
        if root in items:
            continue
        items[root] = node_item(run, root, value in states[root].get("values", []))
        roots.append(items[root])
        queue = [root]
        while queue:
            name = queue.pop(0)
            children = [other for other in neighbours[name] if other not in items]
            for child in children:
                items[child] = node_item(run, child, value in states[child].get("values", []))
            items[name]["children"] = [items[child] for child in children]
            if len(neighbours[name]) > len(children) + (name != root):
                items[name]["tone"] = "bad"
            queue += children
    count = len({(min(name, other), max(name, other)) for name in neighbours for other in neighbours[name]})
    note = f"{len(states)} nodes have {count} links."
    if forgetful:
        note += f" Without neighbours since a restart: {', '.join(forgetful)}."
    elif count >= len(states):
        note += f" A tree needs {len(states) - 1}."
    elif value is not None:
        note += " Filled nodes have the last price."
    return {"kind": "tree", "title": "Links between the servers", "roots": roots, "note": note}


def storm(run: Run) -> dict:
    """Draws how often the last messages have carried each value, for a run whose nodes are all stopped."""
    counts: dict = {}
    for message in run.messages[-1000:]:
        if message["body"].get("type") == "gossip":
            name = f"value {message['body'].get('message')}"
            counts[name] = counts.get(name, 0) + 1
    bars = {name: counts[name] for name in sorted(counts, key=lambda name: -counts[name])[:5]}
    title = f"Copies among the last {min(1000, len(run.messages)):,} messages sent"
    return {"kind": "chart", "title": title, "bars": bars, "unit": "copies", "note": f"All {len(run.crashed)} nodes are down."}


def first_copies(run: Run) -> dict | str:
    """Draws each node below the one from which it first got the last value."""
    value, origin = last_value(run)
    if origin is None:
        return "No client has posted a value yet."
    if not run.nodes:
        return storm(run)
    knowing = [name for name, state in run.nodes.items() if value in state.get("values", [])]
    items = {origin: {**node_item(run, origin, origin in knowing), "children": []}}
    copies = copies_of(run, value)
    for message in sorted([message for message in copies if message["arrived"] is not None], key=lambda m: m["arrived"]):
        if message["src"] in items and message["dest"] not in items:
            items[message["dest"]] = {**node_item(run, message["dest"], message["dest"] in knowing), "children": []}
            items[message["src"]]["children"].append(items[message["dest"]])
    for message in copies:
        if message["src"] in items and message["dest"] in run.crashed and message["dest"] not in items:
            items[message["dest"]] = {**node_item(run, message["dest"], False), "note": "down, no copy", "children": []}
            items[message["src"]]["children"].append(items[message["dest"]])
    note = f"{len(knowing)} of {len(run.nodes)} running nodes have the value."
    return {"kind": "tree", "title": f"From whom each node first got value {value}", "roots": [items[origin]], "note": note}


@unless_down("n1")
def batches(run: Run) -> dict | str:
    """Draws the last messages from the root to each child, with the values in them."""
    outbox = run.nodes.get("n1", {}).get("outbox", {})
    if not outbox:
        return "n1 has no outbox for any neighbour."
    rows: dict = {f"to {name}": [] for name in outbox}
    start = started_at(run, "n1")
    for message in [message for message in run.messages[-400:] if message["sent"] >= start]:
        if message["src"] == "n1" and message["dest"] in outbox and message["body"].get("type") == "gossip":
            values = message["body"].get("messages") or []
            label = ", ".join([str(value) for value in values]) if len(values) <= 3 else f"{len(values)} values"
            waits = any([value in outbox[message["dest"]] for value in values])
            style = {"note": "lost", "tone": "faded"} if message["lost"] else {"tone": "dashed" if waits else "solid"}
            rows[f"to {message['dest']}"].append({"label": label, **style})
    rows = {name: cells[-4:] for name, cells in rows.items()}
    return {
        "kind": "cells",
        "title": "Last messages that n1 has sent" + (" since its restart" if start > 0 else ""),
        "rows": rows,
        "note": "Dashed messages aren't acknowledged yet.",
        "changes": False,
    }


def known_values(run: Run) -> dict:
    """Draws which servers know each of the last prices."""
    states = running_and_crashed(run)
    rows = {}
    for op in recent_operations(run, ["broadcast"])[-5:]:
        value = op["request"]["message"]
        rows[f"price {value}"] = [
            {"label": name, "tone": "faded" if name in run.crashed else "solid" if value in state.get("values", []) else "dashed"}
            for name, state in states.items()
        ]
    return {
        "kind": "cells",
        "title": "Who knows each price",
        "rows": rows,
        "note": "Filled servers know it. Faded ones are down.",
    }


def buckets(run: Run) -> dict:
    """Draws the number of reviews in eight buckets, among them those that differ."""
    counts = {}
    for name, state in running_and_crashed(run).items():
        own = [0] * 64
        for id in state.get("values", {}):
            own[id >> 32 & 63] += 1
        counts[name] = own
    differing = [bucket for bucket in range(64) if len({own[bucket] for own in counts.values()}) > 1]
    shown = sorted((differing + [bucket for bucket in range(8) if bucket not in differing])[:8])
    rows = {
        name: {f"#{bucket}": {"label": own[bucket], "tone": "marked" if bucket in differing else None} for bucket in shown}
        for name, own in counts.items()
    }
    note = f"The counts differ in {len(differing)} of 64 buckets."
    return {"kind": "table", "title": "Reviews in each bucket", "rows": rows, "note": note, "notes": down(run)}


def repair(run: Run) -> dict:
    """Draws the messages since the last digest."""
    own: list = []
    names = running_and_crashed(run)
    for message in run.messages[-30:]:
        if message["body"].get("type") == "digest":
            own = []
        if message["src"] in names and message["dest"] in names:
            own.append(message)
    return timeline(run, "One exchange", own, message_type, ["n1", "n2"])


def eager_links(run: Run) -> dict:
    """Draws eager links as lines and lazy links as dashes."""
    states, (value, _) = running_and_crashed(run), last_value(run)
    pairs = {(name, other) for name, state in states.items() for other in state.get("eager", [])}
    for message in run.messages[-200:]:
        if message["src"] in states and message["dest"] in states:
            pairs.update([(message["src"], message["dest"]), (message["dest"], message["src"])])
    edges = [
        {"from": name, "to": other, "tone": "solid" if other in states[name].get("eager", []) else "dashed"}
        for name, other in sorted(pairs)
        if other in states
    ]
    for edge in edges:
        if edge["from"] in run.crashed:
            edge["tone"] = "faded"
    order = around_the_circle({name: [other for first, other in pairs if first == name] for name in states})
    nodes = [node_item(run, name, value in states[name].get("values", {}).values()) for name in order]
    note = "Dashed links are lazy. Filled nodes have the last message."
    return {"kind": "graph", "layout": "circle", "title": "Eager and lazy links", "nodes": nodes, "edges": edges, "note": note}


def spread_times(run: Run) -> dict | str:
    """Draws the six writes that took longest to reach all nodes, or that are still on their way."""
    if not run.nodes:
        return "No node is running."
    arrivals: dict = {}
    for state in run.nodes.values():
        for entry in state.get("heard", []):
            arrivals.setdefault(entry[1], []).append(entry[0])
    bars = []
    for op in recent_operations(run, ["put"], 200):
        times = arrivals.get(op["request"]["key"], [])
        if not times and (op["end"] is not None or loss(run, op)):
            continue  # The write has failed or a crash has erased it, so it isn't on its way.
        done = len(times) >= len(run.nodes)
        ms = round(max(times) - min(times) if done else run.now - op["start"])
        bars.append((ms, op["request"]["key"], "bad" if ms > 2000 else "solid" if done else "dashed"))
    slowest = {key: {"value": ms, "tone": tone} for ms, key, tone in sorted(bars, reverse=True)[:6]}
    picture = {
        "kind": "chart",
        "title": f"Slowest writes: time to reach all {'running nodes' if run.crashed else 'nodes'}",
        "bars": slowest,
        "unit": "ms",
        "lines": {"goal": 2000},
    }
    if any([started_at(run, name) > 0 for name in run.nodes]):
        picture["note"] = "A restarted node must get each write again."
    return picture


def places(run: Run) -> dict:
    """Draws the spanning tree with each node's place among the sorted names."""
    picture, names = spanning_tree(run), sorted(running_and_crashed(run))
    items = list(picture["roots"])
    while items:
        item = items.pop()
        item.update({"note": f"place {names.index(item['label'])}", "tone": None})
        items += item.get("children", [])
    return {**picture, "note": "", "changes": False}


def whole_tree(run: Run) -> dict:
    """Draws the tree with fan-out 4 that the given code computes from the sorted names."""
    states, (value, _) = running_and_crashed(run), last_value(run)
    items = [node_item(run, name, value in states[name].get("values", [])) for name in sorted(states)]
    for place, item in enumerate(items):
        item["children"] = items[4 * place + 1 : 4 * place + 5]
    return {"kind": "tree", "title": "The spanning tree", "roots": items[:1], "note": "Filled nodes have the new price."}
