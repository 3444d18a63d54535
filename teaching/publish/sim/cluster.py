"""Starts one process for each node and service, and prints their logs."""
import os
import queue
import subprocess
import sys
import threading
from pathlib import Path

from .process import end
from .settings import Settings
from .tcp import listen

# A child prints this line when its port is open.
LISTENING = "listening"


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
        command = [sys.executable, "-u", "-X", "utf8", str(Path(__file__).parent), "node", name, "--child"]
        self.process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            encoding="utf-8", errors="replace", start_new_session=True,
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
        try:
            print(".", end="", file=self.input, flush=True)
            self.copy_log()
        finally:
            ended.put(self.name)


def say(line: str) -> None:
    """One write keeps the lines of several threads apart."""
    print(line + "\n", end="", flush=True)


def run(settings: Settings) -> None:
    """Returns when no node is left."""
    for name, address in settings.addresses.items():
        listen(name, address).close()
    children = {name: Child(name) for name in settings.addresses}
    try:
        if all(child.copy_log(until=LISTENING) for child in children.values()):
            watch(children, settings)
    finally:
        for child in children.values():
            child.process.kill()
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
        name = ended.get()
        running.discard(name)
        say(f"{name} has ended. To start it again: python3 -m sim node {name}")
