# Lets a node that reads `sys.stdin` find out whether a message has arrived.
import sys


def select(rlist: list, wlist: list, xlist: list, timeout: float | None = None, /) -> tuple[list, list, list]:
    if list(rlist) != [sys.stdin] or wlist:
        raise NotImplementedError("This playground's Python does not have `select` for anything but `sys.stdin`")
    return [sys.stdin] if sys.stdin._wait(timeout) else [], [], []
