"""Pictures of the indexes that aren't B-trees, and of the buffer pool."""
import hashlib
import json

from lib.drawing import Run, crash_note, unless_down
from lib.run_queries import delivered, down, last_answered, lines_of, of_type, variables

STATES = ["ABSENT", "DELETE_ONLY", "WRITE_ONLY", "PUBLIC"]
FIRST_ROWS = {1: "Oslo", 2: "Lima", 3: "Oslo", 4: "Lima"}  # The store of online-index-build begins with these.


def hash_index(run: Run) -> dict:
    """Draws the latest records of the log, each beside the index entry that leads to it."""
    index, rows, position = run.nodes.get("n1", {}).get("index", {}), [], 0
    for line in lines_of(run, "n1", "data"):
        length = len(line.encode()) + 1
        row: dict = {"record on disk": {"label": line, "tone": "faded" if "n1" in run.nodes else None}}
        for key, place in index.items():
            if isinstance(place, (tuple, list)) and len(place) == 2 and position <= place[0] < position + length:
                tone = "solid" if tuple(place) == (position, length) else "bad"
                row = {"record on disk": line, "index in memory": {"id": key, "label": f"{key}: {tuple(place)}", "tone": tone}}
        rows.append((f"byte {position}", row))
        position += length
    return {"kind": "table", "title": "The log and its index", "rows": dict(rows[-7:]), "columns": ["record on disk", "index in memory"]}


def buffer_pool(run: Run) -> list[dict | str]:
    """Draws the frames and the pages on disk, with a page that is ahead of the synced log in red."""
    state, files = variables(run), run.files("n1")
    synced = state.get("synced_lsn", 0)
    rows: dict = {"page": {}, "usage": {}, "pins": {}}
    for at, frame in enumerate(state.get("frames", [])):
        column = f"frame {at}"
        if frame["page"]:
            page = {"label": f"page {frame['number']}", "note": "dirty" if frame["dirty"] else None}
            rows["page"][column] = {**page, "tone": "dashed" if frame["dirty"] else None}
        rows["usage"][column] = {"label": frame["usage"], "note": "hand", "tone": "solid"} if at == state.get("hand") else frame["usage"]
        rows["pins"][column] = frame["pins"]
    stored: dict = {"coins": {}, "LSN": {}}
    for number in range(8):
        page = json.loads(files.get(f"page-{number}", b"").decode() or '{"balance": 100, "lsn": 0}')
        tone = "bad" if page["lsn"] > synced else None
        stored["coins"][number], stored["LSN"][number] = {"label": page["balance"], "tone": tone}, {"label": page["lsn"], "tone": tone}
    return [
        {"kind": "table", "title": "In memory", "rows": rows, "columns": list(rows["pins"])} if "n1" in run.nodes else "n1 is down.",
        {"kind": "table", "title": f"Pages on disk, with the log synced up to LSN {synced}", "rows": stored},
    ]


@unless_down("n1")
def lsm_tables(run: Run) -> dict:
    """Draws the first entries of each table from the start of the latest scan, with the returned ones solid."""
    state, files = variables(run), run.files("n1")
    request, pairs = last_answered(run)["request"], last_answered(run)["response"].get("pairs") or []
    start, snapshot = request.get("start", ""), request.get("snapshot", state.get("sequence", 0))
    tables = {"memtable": state.get("memtable", [])}
    for number, blocks in reversed(list(enumerate(state.get("tables", [])))):
        names = [name for last_key, name in blocks if last_key >= start][:3]
        tables[f"table {number}"] = [entry for name in names for entry in json.loads(files[name].decode())]
    returned: dict = {}
    for key, number, value in [entry for entries in tables.values() for entry in entries]:
        if [key, value] in pairs and number <= snapshot:
            returned[key] = max(number, returned.get(key, 0))
    rows: dict = {name: [] for name in tables}
    for name, entries in tables.items():
        for key, number, value in [entry for entry in entries if entry[0] >= start][:8]:
            tone = "solid" if returned.get(key) == number else "dashed" if number > snapshot else None
            rows[name].append({"id": number, "label": f"{key}†" if value is None else key, "note": number, "tone": tone})
    title = f"Scan from {start} to {request['end']}, limit {request['limit']}, snapshot {snapshot}" if "end" in request else "Keys with sequence numbers"
    return {"kind": "cells", "title": title, "rows": rows, "note": "Solid: returned. Dashed: after the snapshot. †: tombstone."}


def stored_index(run: Run) -> tuple[dict, set]:
    """Returns the store's cities by row and its index entries, from the requests that it has received."""
    cities, entries = dict(FIRST_ROWS), set()
    for message in delivered(run, "commit", "backfill", "clear_index"):
        body = message["body"]
        if body["type"] == "commit":
            cities.pop((body["old"] or body["new"])["id"], None)
            cities.update({body["new"]["id"]: body["new"]["city"]} if body["new"] else {})
            entries = entries - {str(entry) for entry in body["deletes"] or []} | {str(entry) for entry in body["adds"] or []}
        else:
            entries = {f"{city}/{id}" for id, city in cities.items() if body["type"] == "backfill"}
    return cities, entries


def index_build(run: Run) -> list[dict]:
    """Draws each server's state, and the newest rows with their index entries."""
    states = {name: run.nodes[name].get("state", "ABSENT") if name in run.nodes else None for name in ["n1", "n2"]}
    servers = {name: [{"label": each, "tone": "solid" if each == state else "faded"} for each in STATES] for name, state in states.items()}
    cities, entries = stored_index(run)
    missing = {"label": "missing", "tone": "bad" if set(states.values()) == {"PUBLIC"} else "dashed"}
    rows = {"city": {f"row {id}": city for id, city in cities.items()}, "entry": {f"row {id}": missing for id in cities}}
    wanted = {f"{city}/{id}" for id, city in cities.items()}
    for entry in sorted(entries & wanted) + sorted(entries - wanted):
        rows["entry"][f"row {entry.split('/')[-1]}"] = entry if entry in wanted else {"label": entry, "note": "orphan", "tone": "bad"}
    columns = sorted(rows["entry"], key=lambda name: (len(name), name))[-5:]
    rows = {name: {column: row[column] for column in columns if column in row} for name, row in rows.items()}
    return [
        {"kind": "cells", "title": "State of the index on each server", "rows": servers, "notes": down(run)},
        {"kind": "table", "title": "The newest rows in the store", "rows": rows, "columns": columns},
    ]


def positions(key: str) -> list[int]:
    """Returns the positions of a key in a filter, as the given code does."""
    return sorted({byte % 64 for byte in hashlib.sha256(key.encode()).digest()[:3]})


def counting_filter(run: Run) -> dict | str:
    """Draws the keys and counters of the shard that was changed last, with a bit that the router lacks in red."""
    changes = [message for message in of_type(run, "put", "delete")[-40:] if message["arrived"] is not None][-4:]
    shard = changes[-1]["dest"] if changes else "n2"
    if shard in run.crashed:
        return crash_note(run)
    own, bits = variables(run, shard), run.nodes.get("n1", {}).get("summaries", {}).get(shard)
    last_change = {message["body"]["key"]: message["body"]["type"] for message in changes if message["dest"] == shard}
    recent = list(last_change)[-2:]
    columns = sorted({at for key in recent for at in positions(key)})
    rows: dict = {}
    for key in recent:
        absence = "deleted" if last_change[key] == "delete" else "absent"
        item = {"label": "+1", "color": key} if key in own.get("keys", []) else {"label": absence, "tone": "faded"}
        rows[key] = {at: item for at in positions(key)}
    rows["counters"], rows["bits"] = {at: own["counters"][at] for at in columns if own}, {}
    needed = [at for key in own.get("keys", []) for at in positions(key)]
    for at in columns if bits else []:
        missing = "bad" if changes[-1]["reply"] else "dashed"
        rows["bits"][at] = {"label": bits[at], "tone": "solid" if bits[at] else missing if at in needed else None}
    notes = {"counters": f"on {shard}", "bits": "on n1"}
    return {"kind": "table", "title": "Positions of the latest keys in the filter", "rows": rows, "columns": columns, "notes": notes}
