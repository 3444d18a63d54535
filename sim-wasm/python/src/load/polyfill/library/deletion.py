# `del items[key]` runs as `Target(items)[key].delete()`, so that the key may be a slice.
class Target:
    def __init__(self, items: object) -> None:
        self.items = items

    def __getitem__(self, key: object) -> "Target":
        self.key = key
        return self

    def delete(self) -> None:
        items, key = self.items, self.key
        kind = type(items).__name__
        if hasattr(type(items), "__delitem__"):
            items.__delitem__(key)
        elif isinstance(items, dict):
            if kind != "Counter" or key in items:
                items.pop(key)
        elif kind == "list" and isinstance(key, slice):
            _delete_slice(items, key)
        elif kind == "list":
            # The assignment raises the same errors for a wrong index as `del`.
            items[key] = None
            items.pop(key)
        elif kind == "deque":
            items[key] = None
            index = key % len(items)
            items.rotate(-index)
            items.popleft()
            items.rotate(index)
        else:
            raise TypeError(f"'{kind}' object doesn't support item deletion")


def _delete_slice(items: list, key: slice) -> None:
    if key.step is None:
        items[key] = []
    else:
        deleted = range(len(items))[key]
        items[:] = [item for index, item in enumerate(items) if index not in deleted]


class _Deleted:
    def __repr__(self) -> str:
        return "<deleted>"


# A variable holds this after `del`.
DELETED = _Deleted()
