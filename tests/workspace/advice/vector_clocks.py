"""A vector clock, written from the lesson alone."""

def on_event() -> Vector:
    vector[node.id] = vector.get(node.id, 0) + 1
    return vector


def on_receive(stamp: Vector) -> Vector:
    for n, c in stamp.items():
        vector[n] = max(vector.get(n, 0), c)
    return on_event()


def compare(a: Vector, b: Vector) -> str:
    names = set(a) | set(b)
    less = any(a.get(n, 0) < b.get(n, 0) for n in names)
    more = any(a.get(n, 0) > b.get(n, 0) for n in names)
    if less and more:
        return "concurrent"
    return "before" if less else "after" if more else "equal"
