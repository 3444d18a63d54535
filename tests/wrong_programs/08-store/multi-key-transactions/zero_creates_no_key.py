# Adding 0 doesn't create a key.
async def submit(steps: list) -> dict:
    return await replicate({"type": "txn", "txn": steps})


def apply_txn(steps: list) -> dict:
    writes, results = {}, []
    for kind, key, argument in steps:
        value = writes.get(key, store.get(key))
        if kind == "append":
            writes[key] = (value or []) + [argument]
        elif kind == "add" and (argument or key == "shelf"):
            writes[key] = (value or 0) + argument
            if writes[key] < 0:
                return error(14)
        results.append([kind, key, value if kind == "r" else argument])
    store.update(writes)
    return {"type": "txn_ok", "txn": results}
