"""Netsplit's `sim` for CPython: your node runs as a real process, with real sockets and files.

It is for learning, and has no authentication. `python3 -m sim --help` lists the commands.
Times are milliseconds. In Netsplit's manual, "What a node's program may use" describes each call.
"""
import os
import sys

# Even Python 2 must get this far.
if sys.hexversion < 0x030B0000:
    sys.stderr.write("sim needs Python 3.11 or later, but this is Python " + sys.version.split()[0] + ".\n")
    sys.exit(2)

# The program's folder comes last, so that a file such as `queue.py` can't break this package.
sys.path.sort(key=lambda folder: os.path.realpath(folder) == os.path.dirname(os.path.dirname(os.path.realpath(__file__))))

from . import crypto, disk
from .encoding import compress, decompress, pack, unpack
from .messages import emit, node, reply, rpc, send
from .process import after, clock, every, log, mailbox, metric, now, sleep, work
from .simulated import connect, interval, invariant, raft_invariants, sign, verify

# These are the names of version 0.1.
fold, unfold = compress, decompress

__all__ = [
    "after", "clock", "compress", "connect", "crypto", "decompress", "disk", "emit", "every", "interval", "invariant",
    "log", "mailbox", "metric", "node", "now", "pack", "raft_invariants", "reply", "rpc", "send", "sign", "sleep",
    "unpack", "verify", "work",
]
