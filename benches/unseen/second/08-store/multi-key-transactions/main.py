async def submit(steps: list) -> dict:
    return await replicate({"type": "txn", "txn": steps})


def apply_txn(steps: list) -> dict:
    changes: dict = {}
    results: list = []
    for kind, key, argument in steps:
        value = changes.get(key, store.get(key))
        if kind == "append":
            changes[key] = (value or []) + [argument]
        elif kind == "add":
            changes[key] = (value or 0) + argument
            if changes[key] < 0:
                return error(14)
        results.append([kind, key, value if kind == "r" else argument])
    store.update(changes)
    return {"type": "txn_ok", "txn": results}
