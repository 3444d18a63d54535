# The rules of a B-tree, checked on the pages that n1 reports.
from typing import Any

from lib.requests import describe, readable, text
from sim import check

MIN_KEYS, MAX_KEYS = 2, 4


def page_problem(page: dict | None, low: str | None, high: str | None) -> str | None:
    """Says what is wrong with a page whose keys must be at least `low` and below `high`. The root has no bounds."""
    if not isinstance(page, dict):
        return "is missing or torn"
    keys = page.get("keys", [])
    kind, count = ("children", len(keys) + 1) if "children" in page else ("values", len(keys))
    if not all([isinstance(key, str) for key in keys]) or keys != sorted(set(keys)):
        return f"has the keys {keys} (expected: texts in order, each once)"
    if len(keys) > MAX_KEYS or (len(keys) < MIN_KEYS and (low, high) != (None, None)):
        return f"has the keys {keys} (expected: {MIN_KEYS} to {MAX_KEYS} keys)"
    if len(page.get(kind, [])) != count:
        return f"has {len(keys)} keys and {len(page.get(kind, []))} {kind} (expected: {count} {kind})"
    if low is not None and keys[0] < low:
        return f"has the key {keys[0]}, but lies right of the separator {low}"
    if high is not None and keys[-1] >= high:
        return f"has the key {keys[-1]}, but lies left of the separator {high}"
    return None


def tree_problem(root: int, pages: dict) -> str | None:
    """Walks down level by level, and describes the first broken rule."""
    level: list = [(root, None, None)]
    seen = []
    while level:
        below = []
        for number, low, high in level:
            if not isinstance(number, int):
                return f"The root or a child is {readable(number)} (expected: a page number, such as `new_page` returns)."
            page = pages.get(number)
            problem = "is in the tree twice" if number in seen else page_problem(page, low, high)
            if problem:
                return f"Page {number} {problem}."
            seen.append(number)
            bounds = [low] + pages[number].get("keys", []) + [high]
            below += list(zip(pages[number].get("children", []), bounds, bounds[1:]))
        leaves = [number for number, _, _ in level if "children" not in pages[number]]
        if leaves and below:
            return f"Page {leaves[0]} is a leaf, but other leaves lie deeper."
        level = below
    return None


async def check_tree(store: Any, context: str) -> bool:
    """Requests all pages, and reports a broken rule under the check `valid-tree`."""
    op = await store.call("pages")
    problem = tree_problem(op.body["root"], dict(op.body["pages"])) if op.ok else f"{describe(op)} got {text(op.body)}."
    return check("valid-tree", problem is None, f"{context} {problem}", witness=op)
