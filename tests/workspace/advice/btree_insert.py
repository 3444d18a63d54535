"""The page split of a B-tree, written from the lesson alone."""

def split(page: dict) -> tuple[dict, str, dict]:
    keys = page["keys"]
    m = len(keys) // 2
    if "values" in page:
        v = page["values"]
        return {"keys": keys[:m], "values": v[:m]}, keys[m], {"keys": keys[m:], "values": v[m:]}
    c = page["children"]
    cut = m + 1
    return {"keys": keys[:m], "children": c[:cut]}, keys[m], {"keys": keys[m + 1:], "children": c[cut:]}


def store(path: list[int], page: dict) -> None:
    if len(page["keys"]) <= MAX_KEYS:
        change_page(path[-1], page)
        return
    left, sep, right = split(page)
    change_page(path[-1], left)
    r = new_page(right)
    if len(path) == 1:
        set_root(new_page({"keys": [sep], "children": [path[-1], r]}))
        return
    parent = read_page(path[-2])
    i = parent["children"].index(path[-1])
    parent["keys"].insert(i, sep)
    parent["children"].insert(i + 1, r)
    store(path[:-1], parent)
