"""`cpython.py PROGRAM SCENARIO COUNT` prints the seconds that CPython needs for one repetition of a scenario in costs.py.

This is a floor: there are no faults, trace or checks. Each message is copied through JSON.
"""
import heapq
import itertools
import json
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from types import CoroutineType, ModuleType, SimpleNamespace

program, scenario, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
code = compile(Path(program).read_text(), program, "exec")
events: list[tuple[int, int, Callable]] = []
numbers = itertools.count()
handlers: dict[tuple[str, str], Callable] = {}
world = SimpleNamespace(now=0, delivered=0)


def after(ms: int, action: Callable) -> None:
    heapq.heappush(events, (world.now + ms, next(numbers), action))


def every(ms: int, action: Callable) -> None:
    after(ms, lambda: (action(), every(ms, action)))


def deliver(line: str) -> None:
    message = json.loads(line)
    if message["dest"] != "c1":
        world.delivered += 1
        handlers[message["dest"], message["body"]["type"]](message)


def send(src: str, dest: str, body: dict) -> None:
    after(1, partial(deliver, json.dumps({"src": src, "dest": dest, "body": body})))


async def sync(_file: str) -> None:
    pass


def start(name: str, ids: list[str]) -> None:
    def on(kind: str) -> Callable:
        return lambda handler: handlers.setdefault((name, kind), handler)

    sys.modules["sim"] = ModuleType("sim")
    vars(sys.modules["sim"]).update(
        node=SimpleNamespace(id=name, ids=ids, peers=[peer for peer in ids if peer != name], on=on, start=partial(after, 0)),
        disk=SimpleNamespace(exists=lambda _: False, append=lambda *_: None, sync=sync),
        send=partial(send, name),
        reply=lambda message, body: send(name, message["src"], body),
        after=after,
        every=every,
        now=lambda: world.now,
    )
    exec(code, {})


def step() -> None:
    world.now, _, action = heapq.heappop(events)
    if isinstance(result := action(), CoroutineType):
        with suppress(StopIteration):
            result.send(None)


def repeat() -> None:
    if scenario == "starts":
        start("n1", nodes)
        return step()
    if not events or scenario == "requests":
        send("c1", "n1", {"type": "serve" if scenario == "rally" else "echo", "echo": "Please echo 1"})
    before = world.delivered
    while world.delivered == before:
        step()


nodes = [f"n{number}" for number in range(1, 6)]
for node in nodes:
    start(node, nodes)
begin = time.process_time()
for _ in range(count):
    repeat()
print((time.process_time() - begin) / count)
