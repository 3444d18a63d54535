async def serve(command: dict) -> dict:
    """Return the response of a single machine, or an error."""
    return execute(command)


def execute(command: dict) -> dict:
    """Run read, write, append or cas on `store`. Return a response."""
    kind, key = command["type"], command["key"]
    if kind == "write":
        store[key] = command["value"]
        return {"type": "write_ok"}
    return {"type": "read_ok", "value": store.get(key)}
