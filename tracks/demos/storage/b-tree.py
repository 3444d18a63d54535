"""A B-tree with its pages in memory. A restart rebuilds them from a journal.

Try MAX_KEYS = 100. How many levels do 300 keys need?
"""
from sim import disk, node, reply

pages: list[dict] = [{"keys": [], "values": []}]
root = 0  # the number of the top page
last_key = 0
searches: list[str] = []  # the last two since the last insert


def read_page(number: int) -> dict:
    return pages[number]


def change_page(number: int, page: dict) -> None:
    pages[number] = page


def new_page(page: dict) -> int:
    pages.append(page)
    return len(pages) - 1


def set_root(number: int) -> None:
    global root
    root = number


def as_key(number: int) -> str:
    """Leading zeros make the texts sort like their numbers."""
    return f"{number:09}"


def insert_next(count: int) -> None:
    global last_key
    searches.clear()
    for _ in range(count):
        last_key += 1
        insert(as_key(last_key), True)


@node.on("insert")
async def on_insert(msg: dict) -> None:
    disk.append("counts", f"{msg['body']['count']}\n")
    await disk.sync("counts")
    insert_next(msg["body"]["count"])
    reply(msg, {"type": "insert_ok"})


@node.on("find")
def on_find(msg: dict) -> None:
    key = as_key(msg["body"]["key"])
    searches[:] = [*searches[-1:], key]
    result = {"found": bool(get(key)), "pages_read": len(path_to(key))}
    reply(msg, {"type": "find_ok", **result})


@node.start
def recover() -> None:
    insert_next(sum(int(line) for line in disk.read_lines("counts")))


def draw_page(number: int, depth: int, focus: list[int]) -> dict:
    """Fold each inner page that isn't in `focus` into its range of keys."""
    page, keys = pages[number], [int(key) for key in pages[number]["keys"]]
    first = outer_key(number, 0)
    id = f"{len(path_to('')) - depth}-{first}"
    if number not in focus and "children" in page:
        label = f"{first}–{outer_key(number, -1)}"
        note = f"{count_pages(number)} pages"
        return {"id": id, "label": label, "note": note, "tone": "faded"}
    children = [draw_page(n, depth + 1, focus) for n in page.get("children", [])]
    tone = "marked" if searches and number in focus else None
    return dict(id=id, label="", keys=keys, children=children, tone=tone)


def outer_key(number: int, side: int) -> int:
    """Return the first (0) or last (-1) key under a page."""
    page = pages[number]
    if "children" in page:
        return outer_key(page["children"][side], side)
    return int(page["keys"][side]) if page["keys"] else 0


def count_pages(number: int) -> int:
    return 1 + sum(count_pages(n) for n in pages[number].get("children", []))


def picture() -> dict:
    focus = [n for key in searches or [as_key(last_key)] for n in path_to(key)]
    count, levels = len(pages), len(path_to(""))
    keys = " and ".join(str(int(key)) for key in searches)
    if len(searches) == 2:
        note = f"The searches for {keys} each read {levels} of {count} pages."
    elif searches:
        note = f"The search for {keys} read {levels} of {count} pages."
    elif count == 1:
        note = "All keys fit into one page, the root."
    else:
        note = (
            f"Full pages have split: {last_key} keys need"
            f" {count} pages on {levels} levels."
        )
    return {
        "kind": "tree",
        "title": f"B-tree with at most {MAX_KEYS} keys per page",
        "roots": [draw_page(root, 0, focus)],
        "changes": not searches,
        "note": note,
    }


@node.view
def view() -> dict:
    return {
        "root": [int(key) for key in pages[root]["keys"]],
        "levels": len(path_to("")),
        "pages": len(pages),
        "keys": last_key,
        "picture": picture(),
    }
