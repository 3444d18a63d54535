"""A B-tree with its pages in memory. A restart rebuilds them from a journal.

Try MAX_KEYS = 100. How many levels do 300 keys need?
"""
from sim import disk, node, reply

pages: list[dict] = [{"keys": [], "values": []}]
root = 0  # the number of the top page
last_key = 0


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
    result = {"found": bool(get(key)), "pages_read": len(path_to(key))}
    reply(msg, {"type": "find_ok", **result})


@node.start
def recover() -> None:
    insert_next(sum(int(line) for line in disk.read_lines("counts")))


@node.view
def view() -> dict:
    return {
        "root": [int(key) for key in pages[root]["keys"]],
        "levels": len(path_to("")),
        "pages": len(pages),
        "keys": last_key,
    }
