# Lets a node that reads `sys.stdin` find out whether a message has arrived.
#
# Pyright knows only CPython's classes, which have other private members.
# pyright: reportAttributeAccessIssue=false
import sys


def select(rlist: list, wlist: list, xlist: list, timeout: float | None = None, /) -> tuple[list, list, list]:
    if list(rlist) != [sys.stdin] or wlist:
        raise NotImplementedError("This playground's Python does not have `select` for anything but `sys.stdin`")
    is_ready = sys.stdin._poll() if timeout == 0 else sys.stdin._wait(timeout)
    return [sys.stdin] if is_ready else [], [], []
