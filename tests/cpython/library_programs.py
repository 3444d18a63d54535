"""Random programs over the everyday library. Each applies random operations to a few objects and prints the results."""

import random
import sys
from collections.abc import Callable

HEADER = """\
def show(function):
    try:
        print(repr(function()))
    except Exception as error:
        print(type(error).__name__)
"""


def data(rng: random.Random, size_max: int = 5) -> bytes:
    return bytes(rng.choices(b"ab \n\0\xff", k=rng.randint(0, size_max)))


def span(rng: random.Random) -> str:
    start, stop = (rng.choice(["", rng.randint(-7, 7)]) for _ in range(2))
    return f"{start}:{stop}" + rng.choice(["", "", ":2", ":-1"])


def shown(rng: random.Random, expressions: Callable[[], list[str]], count: int = 8) -> list[str]:
    return [f"show(lambda: {rng.choice(expressions())})" for _ in range(count)]


def bytearrays(rng: random.Random) -> list[str]:
    lines = ["import hashlib, hmac, zlib", f"b = alias = bytearray({rng.choice([3, data(rng), list(data(rng))])!r})"]
    for _ in range(6):
        at, byte, part = rng.randint(-6, 6), rng.choice([0, 97, 255, 256]), data(rng, 3)
        changes = [
            f"b[{at}] ^= {byte}",
            f"b[{span(rng)}] = {part}",
            f"del b[{span(rng)}]",
            f"del b[{at}]",
            f"b += {part}",
        ]
        changes += [
            f"b.append({byte})",
            f"b.extend({part})",
            f"b.insert({at}, {byte})",
            f"b.pop({at})",
            f"b.remove({byte})",
        ]
        lines += [
            "try:",
            f"    {rng.choice(changes)}",
            "except (IndexError, ValueError) as error:",
            "    print(type(error).__name__)",
        ]
        readings = [
            f"b[{span(rng)}]",
            f"b.find({part})",
            f"b.count({part})",
            f"b.split({part})",
            f"{part} + b",
            f"{part} in b",
        ]
        readings += ["b.strip()", "hashlib.md5(b).hexdigest()", "(zlib.crc32(b), zlib.adler32(b))", "int.from_bytes(b)"]
        readings += [f"hmac.digest({data(rng, 150)}, b, {rng.choice(['md5', 'sha256', 'sha512'])!r}).hex()"]
        lines += [f"show(lambda: (alias, {rng.choice(readings)}))"]
    return lines


def files(rng: random.Random) -> list[str]:
    is_text = rng.random() < 0.5

    def content() -> str:
        return repr(data(rng).decode("latin-1") if is_text else data(rng))

    def operations() -> list[str]:
        size = rng.randint(0, 8)
        calls = [
            f"write({content()})",
            f"read({size - 1})",
            "readline()",
            "readlines()",
            f"seek({size})",
            "seek(0, 2)",
            "truncate()",
        ]
        return [f"(file.{call}, file.tell(), file.getvalue())" for call in calls]

    return ["import io", f"file = io.{'String' if is_text else 'Bytes'}IO({content()})", *shown(rng, operations)]


def loggers(rng: random.Random) -> list[str]:
    lines = ["import logging, sys", f"logging.basicConfig(stream=sys.stdout, level={rng.choice([10, 20, 30])})"]
    for number in range(14):
        logger = f"logging.getLogger({rng.choice(['', 'a', 'a.b', 'a.b.c', 'ab'])!r})"
        level = rng.choice(["debug", "info", "warning", "error", "critical"])
        layout = rng.choice(["%(levelname)-8s %(message)s", "%(name)s/%(levelno)03d/%(threadName)s"])
        handler = f"h = logging.StreamHandler(sys.stdout); h.setLevel({level.upper()!r})"
        handler += f"; h.setFormatter(logging.Formatter({layout!r}))"
        record = f"{logger}.{level}('%d is %r', {number}, {data(rng)})"
        changes = [f"{logger}.setLevel({level.upper()!r})", f"{handler}; {logger}.addHandler(h)", f"print({logger})"]
        lines.append(rng.choice([*changes, record, record, record, f"logging.{level}('{number}%')"]))
    # CPython's `asyncio` logs too, and may run after this part.
    return [*lines, "logging.root.handlers.clear()", "logging.root.setLevel(logging.WARNING)"]


def dates(rng: random.Random) -> list[str]:
    def expressions() -> list[str]:
        units = rng.sample(["weeks", "days", "hours", "minutes", "seconds", "milliseconds", "microseconds"], 2)
        amounts = ", ".join(f"{unit}={round(rng.uniform(-9, 9), rng.randint(0, 7))}" for unit in units)
        moment = f"datetime.fromtimestamp({round(rng.uniform(0, 4e9), rng.randint(0, 7))}"
        zoned = f"{moment}, timezone(timedelta(hours={rng.randint(-20, 20) / 2}))).isoformat()"
        return [f"timedelta({amounts})", f"{moment}) + timedelta({amounts})", zoned, f"{moment}).toordinal()"]

    return ["from datetime import datetime, timedelta, timezone", *shown(rng, expressions)]


def queues(rng: random.Random) -> list[str]:
    def operations() -> list[str]:
        put, name = f"q.put_nowait({rng.randint(0, 9)})", rng.choice(["lock", "reentrant", "slots"])
        calls = [put, put, "q.get_nowait()", "q.task_done()", "(q.qsize(), q.full(), q.empty())"]
        return [*calls, f"{name}.acquire(False)", f"{name}.acquire(timeout=0.001)", f"{name}.release()"]

    queue = f"q = queue.{rng.choice(['', 'Lifo', 'Priority'])}Queue({rng.randint(0, 3)})"
    locks = "lock, reentrant, slots = threading.Lock(), threading.RLock(), threading.BoundedSemaphore(2)"
    return ["import queue, threading", queue, locks, *shown(rng, operations, 20)]


def nested(rng: random.Random, depth: int) -> object:
    if depth == 0:
        return rng.choice([None, rng.randint(0, 10**6), "x" * rng.randint(1, 9), 1.5])
    items = [nested(rng, rng.randrange(depth)) for _ in range(rng.randint(0, 4))]
    return rng.choice([items, tuple(items), {f"k{rng.randint(0, 999)}": item for item in items}])


def conversions(rng: random.Random) -> list[str]:
    # We follow CPython 3.14. Older versions read the time of every UUID as if it had version 1.
    time = "u.time" if sys.version_info >= (3, 14) else "u.version in (6, 7) or u.time"

    def expressions() -> list[str]:
        numbers = [rng.randint(-3, 2 ** rng.choice([7, 16, 33])) for _ in range(2)]
        uuid = f"uuid.UUID(int={rng.getrandbits(128)}, version={rng.choice([None, 1, 4])})"
        return [
            f"pprint.pprint({nested(rng, 4)!r}, indent={rng.randint(1, 4)}, width={rng.randint(15, 80)})",
            f"json.dumps([{nested(rng, 1)!r}, {data(rng)}], default={rng.choice(['list', 'repr', 'None'])})",
            f"pow({rng.randint(-50, 50)}, -{rng.randint(1, 3)}, {rng.randint(-30, 30)})",
            f"array.array({rng.choice('bBhHiIqQfd')!r}, {numbers}).tobytes()",
            f"[(u, u.version, u.fields, {time}, uuid.uuid5(u, 'a')) for u in [{uuid}]]",
        ]

    return ["import array, json, pprint, uuid", *shown(rng, expressions)]


def program(rng: random.Random) -> str:
    parts = rng.sample([bytearrays, files, loggers, dates, queues, conversions], 2)
    return HEADER + "".join(f"{line}\n" for part in parts for line in part(rng))
