"""The master's files. The scenario plays the chunk servers."""
import json

from sim import disk, node, now, reply, sleep

TRASH_MS = 1000
NOT_FOUND, EXISTS = 20, 21

files: dict[str, list[str]] = {}  # path: chunks
uploads: dict[str, list[str]] = {}  # the same, for unfinished files
trash: list[dict] = []  # {"path", "chunks", "at"}, the oldest first
ready = False
saving = 0  # the number of saves that wait for their sync


def delete(path: str) -> None:
    """Move an existing file to the trash."""
    trash.append({"path": path, "chunks": files.pop(path), "at": now()})


def undelete(path: str) -> int | None:
    """Restore the path's newest entry, or return an error code."""
    if path in files:
        return EXISTS
    for entry in reversed(trash):
        if entry["path"] == path:
            trash.remove(entry)
            files[path] = entry["chunks"]
            return None
    return NOT_FOUND


def empty_trash() -> None:
    """Remove the entries that are at least TRASH_MS old."""
    global trash
    trash = [entry for entry in trash if now() - entry["at"] < TRASH_MS]


def find_garbage(chunks: list[str]) -> list[str]:
    """Those of a server's chunks that it can safely delete."""
    if not ready:
        return []
    lists = [*files.values(), *uploads.values()]
    lists += [entry["chunks"] for entry in trash]
    used = {chunk for names in lists for chunk in names}
    return [chunk for chunk in chunks if chunk not in used]


@node.start
async def recover() -> None:
    global files, uploads, trash, ready
    if disk.exists("state"):
        await sleep(250)  # A real master has much more to read.
    for line in disk.read_lines("state")[-1:]:
        files, uploads, trash = json.loads(line)
    trash = [{**entry, "at": now()} for entry in trash]
    disk.append("state", "")
    ready = True


async def save() -> None:
    global saving
    saving += 1
    disk.append("state", json.dumps([files, uploads, trash]) + "\n")
    await disk.sync("state")
    saving -= 1


@node.on("heartbeat")
async def on_heartbeat(msg: dict) -> None:
    before = len(trash)
    empty_trash()
    garbage = find_garbage(msg["body"]["chunks"])
    if len(trash) != before:
        await save()
    await disk.sync("state")  # A crash must not bring the references back.
    reply(msg, {"type": "heartbeat_ok", "garbage": garbage})


def carry_out(body: dict) -> int | None:
    kind, path = body["type"], body["path"]
    if kind == "undelete":
        return undelete(path)
    if kind == "begin_upload":
        uploads[path] = body["chunks"]
    elif kind == "finish_upload":
        files[path] = uploads.pop(path)
    elif kind == "abort_upload":
        del uploads[path]
    elif path not in files:
        return NOT_FOUND
    elif kind == "snapshot":
        files[body["to"]] = list(files[path])
    elif kind == "delete":
        delete(path)
    return None


@node.on("begin_upload")
@node.on("finish_upload")
@node.on("abort_upload")
@node.on("snapshot")
@node.on("delete")
@node.on("undelete")
@node.on("open")
async def on_request(msg: dict) -> None:
    code = carry_out(msg["body"]) if ready else 11
    if code is not None:
        if saving:  # An error can reveal a change that isn't durable yet.
            await disk.sync("state")
        reply(msg, {"type": "error", "code": code})
        return
    chunks = files.get(msg["body"]["path"])
    await save()
    reply(msg, {"type": msg["body"]["type"] + "_ok", "chunks": chunks})
