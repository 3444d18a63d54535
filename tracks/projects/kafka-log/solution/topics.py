"""The logs and committed offsets that clients see. They follow from the committed requests, in their order."""

POLL_LIMIT = 50

logs: dict[str, list] = {}
committed_offsets: dict[str, int] = {}


def apply(request: dict) -> dict:
    """Carries out a committed request, and returns its response."""
    if request["type"] == "send":
        messages = logs.setdefault(request["key"], [])
        messages.append(request["msg"])
        return {"type": "send_ok", "offset": len(messages) - 1}
    if request["type"] == "commit_offsets":
        for key, offset in request["offsets"].items():
            committed_offsets[key] = max(offset, committed_offsets.get(key, 0))
        return {"type": "commit_offsets_ok"}
    offsets = {key: committed_offsets[key] for key in request["keys"] if key in committed_offsets}
    return {"type": "list_committed_offsets_ok", "offsets": offsets}


def read(offsets: dict[str, int]) -> dict[str, list]:
    found = {}
    for key, first in offsets.items():
        messages = logs.get(key, [])[first : first + POLL_LIMIT]
        if messages:
            found[key] = [[first + index, message] for index, message in enumerate(messages)]
    return found
