# Reads are repeatable, and a commit without writes sends nothing.


def write(buffer: dict, key: str, value: Any) -> None:
    buffer[key] = (value, True)


def read(buffer: dict, key: str) -> Any:
    return buffer.setdefault(key, (store.get(key), False))[0]


def commit(buffer: dict) -> None:
    writes = {key: value for key, (value, own) in buffer.items() if own}
    if writes:
        stamp = [counter + 1, node.id]
        publish(writes, stamp)
        merge(writes, stamp)


def merge(writes: dict, stamp: list) -> None:
    global counter
    for key in sorted(writes):
        if key not in stamps or stamps[key] <= stamp:
            store[key], stamps[key] = writes[key], list(stamp)
    counter = max(counter, stamp[0])
