# Tries the version of its own last write first, and reads only after a conflict.
written: dict[str, dict] = {}


async def increment(path: str, delta: int) -> int | None:
    while True:
        znode = written.pop(path, None) or await retry("get_data", path=path)
        total = znode["data"] + delta
        response = await call(
            "set_data", path=path, data=total, version=znode["version"]
        )
        if response == CONNECTION_LOSS:
            return None
        if response != BAD_VERSION:
            written[path] = {"data": total, "version": response["version"]}
            return total


def set_data(path: str, data: Any, version: int) -> dict:
    """Replace the data if the znode has this version."""
    if path not in tree:
        return NO_NODE
    znode = tree[path]
    if version not in (ANY_VERSION, znode.version):
        return BAD_VERSION
    znode.data = data
    znode.version += 1
    return {"type": "set_data_ok", "version": znode.version}
