"""Pictures of B-trees and their pages on disk."""
import json

from lib.drawing import Run, unless_down
from lib.run_queries import last_answered, variables

MIN_KEYS, MAX_KEYS = 2, 4
SLOT_BYTES, SEARCH_PAGE_BYTES = 512, 128


def page_at(content: bytes, slot: int, size: int = SLOT_BYTES) -> dict | None:
    """Returns the page in a slot of the file, or None if it is missing or torn."""
    try:
        page = json.loads(content[slot * size:(slot + 1) * size].decode("utf-8", "replace"))
    except ValueError:
        return None
    return page if isinstance(page, dict) else None


def current_pages(run: Run) -> dict:
    """Returns n1's pages by number, with its unsaved changes."""
    state, content = variables(run), run.files("n1").get("pages", b"")
    pages = {number: page_at(content, slot) for number, slot in state.get("places", {}).items()}
    return {**pages, **{number: json.loads(text) for number, text in state.get("changed", {}).items()}}


def page_item(number: int, page: dict) -> dict:
    """Returns a page as a row of keys, in which k07 is shortened to 07."""
    kind = "separator" if "children" in page else "key"
    keys = [{"id": f"{kind} {key}", "label": key[1:] if str(key)[1:].isdigit() else key} for key in page.get("keys", [])]
    return {"id": f"page {number}", "keys": keys} if keys else {"id": f"page {number}", "label": "empty"}


def subtree(number: int, pages: dict, seen: list) -> dict:
    """Returns a page with all pages below it, and adds their numbers to `seen`."""
    page = pages.get(number) if isinstance(number, int) else None
    if not isinstance(page, dict) or number in seen:
        return {"label": f"page {number}", "note": "used twice" if number in seen else "unreadable", "tone": "bad"}
    item, count = page_item(number, page), len(page.get("keys", []))
    if count > MAX_KEYS:
        item.update({"tone": "bad", "note": "too full"})
    elif count < MIN_KEYS and seen:
        item.update({"tone": "bad", "note": "underflow"})
    seen.append(number)
    return {**item, "children": [subtree(child, pages, seen) for child in page.get("children", [])]}


@unless_down("n1")
def tree(run: Run) -> dict:
    """Draws the tree, with the pages that have too many or too few keys in red."""
    pages = current_pages(run)
    root = subtree(variables(run).get("root", 0), pages, []) if pages else {"id": "page 0", "label": "empty"}
    return {"kind": "tree", "title": "B-tree with 2 to 4 keys per page", "roots": [root]}


def slots(run: Run) -> dict:
    """Draws the file of slots, and below it where each page table says that the pages are."""
    files = run.files("n1")
    content = files.get("pages", b"")
    columns = [f"slot {slot}" for slot in range(max(len(content) // SLOT_BYTES, 4))]
    rows: dict = {"pages": {}, "table-0": {}, "table-1": {}}
    notes, versions = {}, {}
    for slot in range(len(content) // SLOT_BYTES):
        page = page_at(content, slot)
        rows["pages"][columns[slot]] = " ".join(page.get("keys", [])) if page else {"label": "torn", "tone": "bad"}
    for name in ["table-0", "table-1"]:
        try:
            versions[name] = json.loads(files.get(name, b"")[9:].decode("utf-8", "replace"))
        except ValueError:
            notes[name] = "torn" if files.get(name) else "missing"
    for name, (version, root, places) in versions.items():
        notes[name] = f"version {version}"
        tone = "solid" if version == max(table[0] for table in versions.values()) else "faded"
        for number, slot in places:
            rows[name][f"slot {slot}"] = {"label": f"page {number}", "note": "root" if number == root else None, "tone": tone}
    return {"kind": "table", "title": "Files, synced or not", "rows": rows, "columns": columns, "notes": notes}


def tree_and_slots(run: Run) -> list[dict | str]:
    """Draws the tree above its files."""
    return [tree(run), slots(run)]


def searched(number: int, content: bytes, request: dict, returned: list) -> dict:
    """Returns a page that a request needs, with the other children folded. A key is wrong unless it was rightly `returned`."""
    page = page_at(content, number, SEARCH_PAGE_BYTES) or {}
    keys, children = page.get("keys", []), []
    start = request.get("key", request.get("start", ""))
    end = request.get("end", start + "\0")
    for at, child in enumerate(page.get("children", [])):
        is_needed = (at == 0 or keys[at - 1] < end) and (at == len(keys) or start < keys[at])
        folded = {"id": f"page {child}", "label": "…", "tone": "faded"}
        children.append(searched(child, content, request, returned) if is_needed else folded)
    item = page_item(number, page)
    for key, cell in zip(keys, item.get("keys", [])):
        if not children and (start <= key < end or key in returned):
            cell["tone"] = "solid" if start <= key < end and key in returned else "bad"
    return {**item, "children": children}


def returned_keys(op: dict) -> list:
    """Returns the keys whose values a get or a scan has found."""
    if "key" in op["request"]:
        return [] if op["response"].get("value") is None else [op["request"]["key"]]
    entries = op["response"].get("entries")
    return [entry[0] for entry in entries if isinstance(entry, list) and entry] if isinstance(entries, list) else []


def search_path(run: Run) -> dict | str:
    """Draws the pages that the latest get or scan needs, and which of their keys n1 has returned."""
    op = last_answered(run)
    request = op["request"]
    if request.get("type") not in ("get", "scan"):
        return "The tree appears with the first get or scan."
    goal = f"get {request['key']}" if "key" in request else f"a scan from {request['start']} to {request['end']}"
    returned = returned_keys(op)
    root = searched(0, run.files("n1").get("pages", b""), request, returned)
    names = ", ".join([str(key) for key in returned[:8]]) + (", …" if len(returned) > 8 else "")
    return {"kind": "tree", "title": f"The pages that {goal} needs", "roots": [root], "note": f"n1 has returned {names or 'nothing'}."}


@unless_down("n1")
def row_entries(run: Run) -> dict:
    """Draws the last rows beside their index entries, with those that don't match in red."""
    leaves = [page for page in current_pages(run).values() if page and "values" in page]
    entries = {key: value for leaf in leaves for key, value in zip(leaf["keys"], leaf["values"])}
    rows: dict = {}
    for key, row in sorted(entries.items()):
        if key.startswith("row/") and isinstance(row, dict):
            rows[key] = {"value": f"{row.get('city')}, {row.get('email')}"}
            for column, wanted in [("city index", f"city/{row.get('city')}/{key[4:]}"), ("email index", f"email/{row.get('email')}")]:
                is_there = entries.pop(wanted, None) is not None
                rows[key][column] = wanted if is_there else {"label": "missing", "tone": "bad"}
    for key, value in entries.items():
        if key.startswith(("city/", "email/")):
            rows.setdefault(f"row/{value}", {})[f"{key.split('/')[0]} index"] = {"label": key, "tone": "bad"}
    rows = dict(list(rows.items())[-7:])
    return {"kind": "table", "title": "Each row has three keys in the tree", "rows": rows, "columns": ["value", "city index", "email index"]}
