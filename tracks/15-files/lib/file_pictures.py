"""Pictures of a distributed file system: its names, chunks and copies."""
import hashlib

from lib.drawing import Run, sequence, unless_down
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, down, last_body, last_delivered, of_type, running_and_crashed, variables

BLOCK_BYTES, PACKET_BYTES, THRESHOLD = 16, 1000, 10


def chunk_servers(run: Run) -> list[str]:
    """Returns all nodes except n1."""
    return sorted(name for name in running_and_crashed(run) if name != "n1")


def chunk_copies(run: Run) -> dict:
    """Draws which server stores which chunk of the latest file."""
    prefix = last_delivered(run, "write").get("path", "/")[1:] + "-"
    rows: dict = {}
    for server in chunk_servers(run):
        tone = "faded" if server in run.crashed else None
        files = {chunk: data for chunk, data in run.files(server).items() if chunk.startswith(prefix)}
        rows[server] = {chunk: {"label": f"{len(data):,} bytes", "color": chunk, "tone": tone} for chunk, data in files.items()}
    columns = sorted({chunk for row in rows.values() for chunk in row})
    return {"kind": "table", "title": "Copies of each chunk", "rows": rows, "columns": columns, "notes": down(run)}


@unless_down("n1")
def namespace(run: Run) -> dict:
    """Draws the directory tree, with a path whose directory is missing in red."""
    paths = variables(run).get("tree", {})
    items: dict = {}
    roots = []
    for path in sorted(paths):
        parent, name = path.rsplit("/", 1) if "/" in path else ("?", path)
        items[path] = {"id": path, "label": f"{name}/" if paths[path] == "dir" else name, "children": []}
        if path == "/":
            roots.append(items[path])
        elif paths.get(parent or "/") == "dir":
            items[parent or "/"]["children"].append(items[path])
        else:
            items[path].update({"label": path, "note": "no directory", "tone": "bad"})
            roots.append(items[path])
    return {"kind": "tree", "title": "Namespace", "roots": roots}


@unless_down("n1")
def placement(run: Run) -> dict | str:
    """Draws the load of each server, and where the latest chunk went."""
    state, chosen = variables(run), last_body(run, "allocate_ok").get("servers") or []
    racks = state.get("racks", {})
    if not racks:
        return "n1 knows no chunk servers."
    tone = "solid" if len({racks.get(name) for name in chosen}) > 1 else "bad"
    rows = {}
    for name, rack in racks.items():
        rows[name] = {"rack": {"label": rack, "color": rack}, "chunks": state["chunk_counts"][name], "recent": len(state["placed_at"][name])}
        if name in chosen:
            rows[name]["latest chunk"] = {"label": "copy", "tone": tone}
    title = "Chunk servers, as the master n1 sees them"
    return {"kind": "table", "title": title, "rows": rows, "columns": ["rack", "chunks", "recent", "latest chunk"]}


@unless_down("n1")
def reports(run: Run) -> dict:
    """Draws each server's chunks beside what the master believes about that server."""
    master, rows = variables(run), {}
    for server in chunk_servers(run):
        held = sorted(name for name in run.files(server) if name != "starts")
        listed = sorted(master.get("chunks_of", {}).get(server, []))
        is_dead = server in master.get("dead", [])
        rows[server] = {
            "on its disk": " ".join(held) or "nothing",
            "master's list": {"label": " ".join(listed) or "nothing", "tone": None if listed == held else "dashed"},
            "newest": str(master.get("newest", {}).get(server, "none")),
            "counts as": {"label": "dead" if is_dead else "alive", "tone": "solid" if is_dead == (server in run.crashed) else "dashed"},
        }
    return {"kind": "table", "title": "What the master knows", "rows": rows, "notes": down(run), "note": "Dashed: the master is out of date."}


def heartbeats(run: Run) -> dict:
    """Draws n2's latest heartbeats with their chunks."""
    chosen = [message for message in of_type(run, "heartbeat") if message["src"] == "n2"][-2:]
    picture = sequence(run, chosen, lambda message: ",".join(sorted(message["body"]["chunks"])), "The chunks in two heartbeats")
    return {**picture, "notes": {"n1": "master"}, "changes": False}


@unless_down("n1")
def repair_queue(run: Run) -> dict:
    """Draws the chunks by the copies that the master counts. Solid ones are being copied, and dashed ones lack a counted copy."""
    state = variables(run)
    running = {copy["chunk"]: f"{copy['source']} to {copy['target']}" for copy in state.get("running", [])}
    rows: dict = {"lost": [], "1 copy": [], "2 copies": [], "3 copies": []}
    unnoticed = set()
    for chunk, holders in sorted(state.get("locations", {}).items()):
        missing = [server for server in holders if server in run.crashed]
        unnoticed.update(missing)
        tone = "bad" if len(holders) not in (1, 2, 3) else "solid" if chunk in running else "dashed" if missing else None
        rows[list(rows)[min(len(holders), 3)]].append({"id": chunk, "label": chunk.split("-")[-1], "tone": tone})
    note = f"Being copied (solid): {', '.join(running.values())}" if running else "No copy is under way."
    if unnoticed:
        note = f"Dashed: n1 still counts a copy on {', '.join(sorted(unnoticed))}. {note}"
    return {"kind": "cells", "title": "Copies of each chunk, as the master n1 sees them", "rows": rows, "note": note}


def records(run: Run) -> dict:
    """Draws the last records in each copy of the chunk, with those that differ from the primary's in red."""
    contents = {name: run.files(name).get("chunk", b"") for name in ["n1", "n2", "n3"]}
    end = max(len(content) for content in contents.values())
    rows: dict = {name: [] for name in contents}
    for name, content in contents.items():
        at = 0
        for piece in content.split(b";")[:-1]:
            record = piece.lstrip(b"\0") + b";"
            at += len(piece) + 1
            start, text = at - len(record), record.decode("utf-8", "replace")
            if at > end - 30:
                tone = None if contents["n1"][start:at] == record else "bad"
                rows[name].append({"id": f"{name} {start}", "label": text, "from": start, "to": at, "color": text, "tone": tone})
    first = min([item["from"] for row in rows.values() for item in row], default=0)
    picture = {"kind": "intervals", "title": "Three copies of the chunk, by byte offset", "rows": rows, "notes": {"n1": "primary"}}
    return {**picture, "unit": "bytes", "span": [first, max(end, 10)]}


@unless_down("n1")
def chunk_versions(run: Run) -> dict:
    """Draws the copies of the latest leased chunk, with one that lacks records but looks current in red."""
    state, chunk = variables(run), last_delivered(run, "lease").get("chunk", "a")
    saved, lease = state.get("versions", {}).get(chunk, 0), state.get("leases", {}).get(chunk) or {}
    holders = list(lease.get("servers", [])) if lease and run.clock("n1") < lease.get("end", 0) else []
    appends = [message for message in of_type(run, "append") if message["body"]["chunk"] == chunk and not message["lost"]]
    appended = [message["dest"] for message in appends if message["arrived"] is not None]
    most, rows = max([appended.count(server) for server in appended], default=0), {}
    for server, version in sorted(state.get("copies", {}).get(chunk, {}).items()):
        is_behind = len([message for message in appends if message["dest"] == server]) < most
        tone = "faded" if version < saved else "bad" if is_behind else None
        rows[server] = {
            "known to n1": {"label": f"version {version}", "note": "stale" if version < saved else None, "tone": tone},
            "data": {"label": counted(appended.count(server), "record"), "tone": tone},
        }
        if server in holders:
            until = f"until {run_time(run, 'n1', lease['end']):,} ms"
            rows[server]["lease"] = {"label": "primary", "note": until, "tone": "solid"} if server == holders[0] else "secondary"
    title = f"Chunk {chunk}: the master n1 has saved version {saved}"
    return {"kind": "table", "title": title, "rows": rows, "columns": ["known to n1", "data", "lease"]}


def pipeline(run: Run) -> dict:
    """Draws when each link carried each packet of the latest chunk."""
    chunk, rows, busy_until = last_delivered(run, "write").get("chunk"), {}, {}
    for message in delivered(run, "packet"):
        packet, sender = message["body"]["packet"], message["src"]
        if packet["chunk"] == chunk:
            # A node sends one packet at a time, so a packet waits for the one before it.
            start, number = max(message["sent"], busy_until.get(sender, 0)), packet["offset"] // PACKET_BYTES + 1
            busy_until[sender] = message["arrived"]
            bar = {"id": f"{sender} {start}", "label": number, "color": number, "from": start, "to": message["arrived"]}
            rows.setdefault(f"{sender} to {message['dest']}", []).append(bar)
    return {"kind": "intervals", "title": "Packets on each link", "rows": rows, "changes": False}


def blocks(run: Run) -> dict:
    """Draws each server's copy of each block, with those that don't match their checksums in red."""
    rows: dict = {}
    for server in ["n1", "n2", "n3"]:
        files = run.files(server)
        for chunk in sorted(name for name in files if not name.endswith(".meta")):
            for number in range(len(files[chunk]) // BLOCK_BYTES):
                data = files[chunk][number * BLOCK_BYTES:(number + 1) * BLOCK_BYTES]
                stored = files.get(f"{chunk}.meta", b"")[number * 8:number * 8 + 8]
                is_intact = hashlib.sha256(data).hexdigest()[:8].encode() == stored
                tone = "bad" if not is_intact else "faded" if server in run.crashed else None
                rows.setdefault(f"{chunk}[{number}]", {})[server] = {"label": data.decode("utf-8", "replace"), "tone": tone}
    return {"kind": "table", "title": "Blocks on each disk", "rows": rows, "note": "A red block doesn't match its checksum."}


@unless_down("n1")
def references(run: Run) -> dict:
    """Draws which files refer to which chunks, and which chunks the master has declared garbage."""
    state = variables(run)
    owners = [(path, "file", chunks) for path, chunks in state.get("files", {}).items()]
    owners += [(path, "upload", chunks) for path, chunks in state.get("uploads", {}).items()]
    owners += [(entry["path"], "in the trash", entry["chunks"]) for entry in state.get("trash", [])]
    nodes, edges = [], []
    for path, place, chunks in owners:
        id = f"{path} {chunks}"
        nodes.append({"id": id, "label": path, "note": place, "tone": "solid" if place == "file" else "dashed"})
        edges += [[id, chunk] for chunk in chunks]
    used = {chunk for _, chunk in edges}
    garbage = [chunk for message in delivered(run, "heartbeat_ok") for chunk in message["body"]["garbage"] or []]
    for chunk in sorted(used | {chunk for message in delivered(run, "begin_upload") for chunk in message["body"]["chunks"]}):
        if chunk in garbage:
            nodes.append({"label": chunk, "layer": 1, "note": "garbage", "tone": "bad" if chunk in used else "faded"})
        else:
            nodes.append({"label": chunk, "layer": 1, "note": None if chunk in used or not state.get("ready") else "orphan"})
    return {"kind": "graph", "title": "Files and their chunks" if state.get("ready") else "Safe mode", "nodes": nodes, "edges": edges}


@unless_down("n1")
def utilization(run: Run) -> dict | str:
    """Draws how full each server is, and the threshold on both sides of the average."""
    state = variables(run)
    capacities, locations = state.get("capacities", {}), state.get("locations", {})
    if not capacities:
        return "n1 knows no chunk servers."
    used = {server: len([chunk for chunk in locations if server in locations[chunk]]) for server in capacities}
    average = 100 * sum(used.values()) / max(sum(capacities.values()), 1)
    bars = {}
    for server, room in capacities.items():
        bars[f"{server} in {state['racks'][server]}"] = {"value": round(100 * used[server] / room), "color": state["racks"][server]}
    short = [chunk for chunk, holders in locations.items() if len(holders) < 3]
    note = f"{counted(len(short), 'chunk')} with fewer than three copies" if short else f"The average is {average:.0f}%."
    lines = {"too empty": max(average - THRESHOLD, 0), "too full": average + THRESHOLD}
    title = "Utilization in percent, as the master n1 sees it"
    return {"kind": "chart", "title": title, "bars": bars, "unit": "%", "lines": lines, "note": note, "changes": False}
