"""Syncs one file at a time, in the order of the calls, as the simulator does. A sync that waits holds no file open."""
import asyncio
import os
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from .event_loop import loop
from .files import sync_and_close


@dataclass
class Sync:
    # This is None once the file has been deleted or replaced.
    path: Path | None
    done: asyncio.Future[None]


waiting: deque[Sync] = deque()
thread = ThreadPoolExecutor(max_workers=1)
worker: asyncio.Task[None] | None = None


def start(path: Path) -> asyncio.Future[None]:
    sync = Sync(path, loop.create_future())
    waiting.append(sync)
    loop.call_in_own_thread(wake_worker)
    return sync.done


def follow(old: Path, new: Path | None) -> None:
    """Lets the waiting syncs follow a file to its new path, or to None if it is gone."""
    for sync in list(waiting):
        if sync.path == old:
            sync.path = new
        elif sync.path == new:
            sync.path = None


def wake_worker() -> None:
    global worker
    if worker is None or worker.done():
        worker = loop.create_hidden_task(work())


async def work() -> None:
    while waiting:
        path = waiting[0].path
        # One call of the system serves all the syncs of this file that are next in line.
        count = 1
        while count < len(waiting) and waiting[count].path == path:
            count += 1
        error = await sync_file(path) if path else None
        for sync in [waiting.popleft() for _ in range(count)]:
            if sync.done.cancelled():
                continue
            if error:
                sync.done.set_exception(error)
            else:
                sync.done.set_result(None)


async def sync_file(path: Path) -> OSError | None:
    try:
        await loop.run_in_executor(thread, sync_and_close, os.open(path, os.O_RDWR))
    except OSError as error:
        return error
    return None
