"""Values on this node's disk."""
import json
from typing import Any

from sim import disk


async def save(name: str, value: Any) -> None:
    """Store a value. A crash leaves the old one or the new one.

    Two saves under one name must not overlap.
    """
    disk.write(name + ".new", json.dumps(value))
    await disk.sync(name + ".new")
    disk.rename(name + ".new", name)


def load_saved(name: str) -> Any:
    """Return a stored value, or None if there is none."""
    return json.loads(disk.read(name)) if disk.exists(name) else None
