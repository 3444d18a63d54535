def validate(op: dict) -> int | None:
    """Return the lowest error code that applies, or None.

    Change nothing.
    """
    return None


def apply(op: dict) -> None:
    """Carry out a valid mkdir, create, delete or rename in `tree`."""
    kind, path = op["type"], op["path"]
    if kind == "delete":
        tree.pop(path, None)
    elif kind == "rename":
        tree[op["to"]] = tree.pop(path, "file")
    else:
        tree[path] = "dir" if kind == "mkdir" else "file"
