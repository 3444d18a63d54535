# A stamp exceeds only those of the written keys.
def write(buffer: dict, key: str, value: Any) -> None:
    buffer[key] = value


def read(buffer: dict, key: str) -> Any:
    return buffer.get(key, store.get(key))


def commit(buffer: dict) -> None:
    stamp = [max([stamps[k][0] for k in buffer if k in stamps], default=0) + 1, node.id]
    merge(buffer, stamp)
    publish(buffer, stamp)


def merge(writes: dict, stamp: list) -> None:
    global counter
    counter = max(counter, stamp[0])
    for key, value in writes.items():
        if key not in stamps or stamp > stamps[key]:
            store[key], stamps[key] = value, stamp
