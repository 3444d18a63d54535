"""Starts one process for each node and service, and prints their logs."""
import os
import queue
import signal
import subprocess
import sys
import threading
from contextlib import suppress
from pathlib import Path
from typing import NoReturn

from .process import end
from .settings import Settings
from .tcp import listen

# A child prints this line when its port is open.
LISTENING = "listening"
# The log of a node that has ended gets this long to arrive, because a process that the node has started can keep it open.
LOG_SECONDS_MAX = 1
# A signal that reaches another thread doesn't wake the main one, which therefore looks this often.
SIGNAL_SECONDS = 0.2
ENDING_SIGNALS = [number for number in signal.Signals if number.name in ("SIGHUP", "SIGINT", "SIGTERM")]


class Interruption(BaseException):
    def __init__(self, number: int) -> None:
        self.exit_code = 128 + number


def follow_parent() -> None:
    """Waits until all ports of the cluster are open. Later, stdin ends with the parent, even after `kill -9`."""
    def end_with_input() -> None:
        os.read(0, 1)
        end(0)

    print(LISTENING, flush=True)
    os.read(0, 1)
    threading.Thread(target=end_with_input, daemon=True).start()


class Child:
    def __init__(self, name: str) -> None:
        self.name = name
        command = [sys.executable, "-X", "utf8", str(Path(__file__).parent), "node", name, "--child"]
        # Ctrl+C reaches only the parent. If that is killed, the system wakes and ends a paused group.
        self.process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            encoding="utf-8", errors="replace", process_group=0,
        )
        assert self.process.stdin and self.process.stdout
        self.input, self.output = self.process.stdin, self.process.stdout

    def copy_log(self, until: str | None = None) -> bool:
        """Returns whether the awaited line came before the end."""
        for line in self.output:
            if line.rstrip() == until:
                return True
            say(f"{self.name}: {line.rstrip()}")
        return False

    def run(self, ended: queue.Queue[str]) -> None:
        with suppress(BrokenPipeError):
            print(".", end="", file=self.input, flush=True)
        copier = threading.Thread(target=self.copy_log, daemon=True)
        copier.start()
        self.process.wait()
        copier.join(LOG_SECONDS_MAX)
        ended.put(self.name)


def say(line: str) -> None:
    """One write keeps the lines of several threads apart. The nodes go on if nobody reads the output any more."""
    with suppress(OSError):
        sys.stdout.write(line + "\n")


def ignore_signals() -> None:
    for number in ENDING_SIGNALS:
        signal.signal(number, signal.SIG_IGN)


def interrupt(number: int, frame: object) -> NoReturn:
    ignore_signals()
    raise Interruption(number)


def run(settings: Settings) -> None:
    """Returns when no node is left."""
    for name in settings.addresses:
        listen(name, settings).close()
    for number in ENDING_SIGNALS:
        # `nohup` has asked for a cluster that outlives its terminal.
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, interrupt)
    children: dict[str, Child] = {}
    try:
        for name in settings.addresses:
            children[name] = Child(name)
        if all(child.copy_log(until=LISTENING) for child in children.values()):
            watch(children, settings)
    finally:
        ignore_signals()
        for child in children.values():
            child.process.kill()
        for child in children.values():
            child.process.wait()


def watch(children: dict[str, Child], settings: Settings) -> None:
    for name, (host, port) in settings.addresses.items():
        say(f"{name} is process {children[name].process.pid}, on {host}:{port}")
    say("The cluster is running. Ctrl+C ends it.")
    ended: queue.Queue[str] = queue.Queue()
    for child in children.values():
        threading.Thread(target=child.run, args=[ended], daemon=True).start()
    running = set(settings.nodes)
    while running:
        try:
            name = ended.get(timeout=SIGNAL_SECONDS)
        except queue.Empty:
            continue
        running.discard(name)
        say(f"{name} has ended. To start it again: python3 -m sim node {name}")
