# The everyday library. snippets.rs describes the format, and library.rs tests what needs a node.

## logging: levels, hierarchy and handlers
import io, logging
out = io.StringIO()
logging.basicConfig(stream=out, level="INFO")
leaf, top = logging.getLogger("a.b.c"), logging.getLogger("a")
leaf.debug("hidden")
leaf.info("%s of %03d", "one", 7)
top.setLevel(logging.ERROR)
leaf.warning("hidden")
logging.warning("%(key)r", {"key": "k"})
handler = logging.StreamHandler(out)
handler.setFormatter(logging.Formatter("{levelname:>8}|{who}|{message}", style="{"))
top.addHandler(handler)
top.propagate = False
leaf.error("100%", extra={"who": "n1"})
print(out.getvalue().splitlines())
print(leaf, leaf.parent is top, top.getChild("b.c") is leaf, attempt(lambda: top.setLevel("LOUD")))
#> ['INFO:a.b.c:one of 007', "WARNING:root:'k'", '   ERROR|n1|100%']
#> <Logger a.b.c (ERROR)> True True ValueError

## logging: exceptions, filters and own handlers
import logging
class Collector(logging.Handler):
    def emit(self, record):
        lines = self.format(record).splitlines()
        print(record.levelno, lines[0], "|", lines[-1])
logger = logging.getLogger("own")
logger.addHandler(Collector(level=logging.WARNING))
logger.addFilter(lambda record: "secret" not in record.getMessage())
logger.error("a secret")
class Refused(Exception):
    pass
try:
    raise Refused("full")
except Refused as error:
    logger.exception("failed")
    logger.warning("again", exc_info=error)
logging.disable()
logger.critical("hidden")
#> 40 failed | Refused: full
#> 30 again | Refused: full

## the current exception
import sys, traceback, warnings
try:
    int("x")
except ValueError:
    print(sys.exc_info()[0] is ValueError, traceback.format_exc().splitlines()[-1])
print(sys.exc_info(), traceback.format_exc().strip())
try:
    sys.exit(3)
except SystemExit as error:
    print(error.args, error.code)
warnings.simplefilter("ignore")
warnings.simplefilter("error", DeprecationWarning)
print(warnings.warn("a"), attempt(lambda: warnings.warn("b", DeprecationWarning)))
try:
    raise EOFError("end")
except (BrokenPipeError, IOError, EOFError) as error:
    print(repr(error))
#> True ValueError: invalid literal for int() with base 10: 'x'
#> (None, None, None) NoneType: None
#> (3,) 3
#> None DeprecationWarning
#> EOFError('end')

## os and secrets
import os, random, secrets, sys, uuid
os.environ["PORT"] = "80"
print(os.getenv("PORT"), os.getenv("NO_SUCH_NAME", 1), os.environ.get("NO_SUCH_NAME"), os.getpid() > 0)
def draw():
    random.seed(1)
    return os.urandom(8), secrets.token_hex(8), uuid.uuid4(), random.random()
print([a == b for a, b in zip(draw(), draw())], len(secrets.token_urlsafe(16)), secrets.randbelow(2**70) < 2**70)
print(sys.maxsize, len(sys.argv), isinstance(__file__, str))
#> 80 1 None True
#> [False, False, False, True] 22 True
#> 9223372036854775807 1 True

## dates
import datetime as dt, time
from datetime import date, datetime, timedelta, timezone
print(abs(datetime.now().timestamp() - time.time()) < 1, datetime.utcnow().tzinfo, datetime.now(dt.UTC).tzinfo)
print(datetime.fromtimestamp(86400.25), datetime.fromtimestamp(0, tz=timezone(timedelta(hours=5.5))), date.fromtimestamp(1e9))
print(timedelta(seconds=0.1), dt.timedelta(1.5, milliseconds=-0.0015), attempt(lambda: timedelta(years=1.5)))
print(date(2024, 2, 29).toordinal(), date.fromordinal(738945), time.mktime(datetime(2001, 2, 3, 4).timetuple()))
print(type(date.today()) is date, type(datetime.today()) is datetime)
#> True None UTC
#> 1970-01-02 00:00:00.250000 1970-01-01 05:30:00+05:30 2001-09-09
#> 0:00:00.100000 1 day, 11:59:59.999998 TypeError
#> 738945 2024-02-29 981172800.0
#> True True

## clocks in the methods that Python itself calls
import time
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime
@dataclass
class Entry:
    created: float = field(default_factory=time.time)
    day: datetime = field(default_factory=datetime.now)
class Cache:
    def __contains__(self, deadline):
        return time.monotonic() < deadline
    def __getitem__(self, key):
        return time.time_ns()
print(abs(Entry().created - time.time()) < 1, abs(Entry().day.timestamp() - time.time()) < 1)
print(time.monotonic() + 5 in Cache(), time.monotonic() - 5 in Cache(), abs(Cache()[0] - time.time_ns()) < 10**9)
print(abs(defaultdict(time.perf_counter)["a"] - time.perf_counter()) < 1)
#> True True
#> True False True
#> True

## uuid
import time, uuid
named = uuid.uuid5(uuid.NAMESPACE_DNS, "example.org")
print(named, uuid.uuid3(uuid.NAMESPACE_URL, "a"), named.version, named.fields, named.time, named.clock_seq)
print(uuid.UUID(int=named.int) == uuid.UUID(bytes=named.bytes) == uuid.UUID(named.urn), attempt(uuid.UUID))
first, second = uuid.uuid1(), uuid.uuid1(node=5)
print(first.version, first.time < second.time, second.node, abs(first.time / 1e7 - 12219292800 - time.time()) < 1)
print([each.int for each in sorted([uuid.UUID(int=2), uuid.UUID(int=1)])], uuid.UUID(int=2) >= uuid.UUID(int=1))
#> aad03681-8b63-5304-89e0-8ca8f49461b5 33838e93-63bc-3732-bf9e-b68d970b79c2 5 (2865772161, 35683, 21252, 137, 224, 154657285759413) 217451942204421761 2528
#> True TypeError
#> 1 True 5 True
#> [1, 2] True

## bytearray
bits = alias = bytearray(3)
bits[1] |= 1 << 6
bits.append(10)
bits.extend([97, 98])
bits[:1] = b"xy"
del bits[-1]
bits += b"!"
print(alias, len(bits), list(bits[-2:]), bits == b"xy@\0\na!", b"@" in bits, bits.find(10), bool(bytearray()))
print(bits.split(b"\n"), b">" + bits[:2], bits[:2] * 2, bytearray("é", "utf-8").decode(), bytearray.fromhex("ff").hex())
print([attempt(f) for f in (lambda: bits[9], lambda: bits.append(256), lambda: bytearray("a"), lambda: {bits})])
print(isinstance(bits, bytearray), isinstance(bits, bytes), type(bytes(bits)) is bytes)
#> bytearray(b'xy@\x00\na!') 7 [97, 33] True True 4 False
#> [bytearray(b'xy@\x00'), bytearray(b'a!')] b'>xy' bytearray(b'xyxy') é ff
#> ['IndexError', 'ValueError', 'TypeError', 'TypeError']
#> True False True

## bytearray where bytes are expected
import base64, hashlib, hmac, io, struct, zlib
from hashlib import md5
data = bytearray(b"ab")
hasher = hashlib.sha1()
hasher.update(data)
print(md5(data).hexdigest()[:8], hasher.hexdigest()[:8], base64.b64encode(data), b"-".join([data, b"c"]), "-".join("ab"))
print(struct.unpack(">H", data), struct.pack("3s", data), int.from_bytes(data, "little"), io.BytesIO(data).read())
struct.pack_into("B", data, -1, 7)
print(zlib.crc32(data), zlib.adler32(data), hmac.new(data, data, "sha256").hexdigest()[:8])
#> 187ef443 da23614e b'YWI=' b'ab-c' a-b
#> (24930,) b'ab\x00' 25185 b'ab'
#> 2740706746 13303913 27b46f2c

## locks
import threading
lock, reentrant, slots = threading.Lock(), threading.RLock(), threading.BoundedSemaphore(1)
with lock, reentrant, reentrant, slots:
    print(lock.locked(), lock.acquire(blocking=False), slots.acquire(False))
print(lock.locked(), attempt(lock.release), attempt(reentrant.release), attempt(slots.release))
ready, changed = threading.Event(), threading.Condition()
print(ready.wait(0), ready.set(), ready.wait(), attempt(changed.notify))
with changed:
    print(changed.wait_for(lambda: 7), changed.wait(0), changed.notify_all())
#> True False False
#> False RuntimeError RuntimeError ValueError
#> False None True RuntimeError
#> 7 False None

## threads that never wait
import queue, threading
jobs, mine = queue.Queue(), threading.local()
mine.value = "main"
class Worker(threading.Thread):
    def run(self):
        jobs.put((threading.current_thread().name, hasattr(mine, "value")))
        mine.value = "worker"
for thread in [Worker(name="w"), threading.Thread(target=jobs.put, args=(2,))]:
    thread.start()
    thread.join()
print(jobs.get(), jobs.get(), mine.value, thread.is_alive(), attempt(thread.start), threading.current_thread().name)
#> ('w', False) 2 main False RuntimeError MainThread

## queue
import queue
for kind in (queue.Queue, queue.LifoQueue, queue.PriorityQueue):
    items = kind(maxsize=3)
    for item in (2, 1, 3):
        items.put(item)
    print(attempt(lambda: items.put_nowait(4)), [items.get() for _ in range(3)], attempt(items.get_nowait))
#> Full [2, 1, 3] Empty
#> Full [3, 1, 2] Empty
#> Full [1, 2, 3] Empty

## contextlib
import contextlib, io
with contextlib.suppress(LookupError), contextlib.nullcontext(5) as five:
    print(five)
    {}["a"]
with contextlib.ExitStack() as stack:
    file = stack.enter_context(contextlib.closing(io.StringIO("a")))
    stack.callback(lambda text: print(text, file.closed), "second")
    stack.enter_context(contextlib.suppress(ValueError))
    stack.callback(lambda: print("first"))
    int("x")
print(file.closed, attempt(file.read))
#> 5
#> first
#> second False
#> True ValueError

## small modules
import array, functools, json, numbers, operator, pprint, string, types
counts = array.array("B", [1]) * 2
counts[1] += 254
print(counts, counts.tobytes(), attempt(lambda: counts.append(256)), array.array("f", [0.1]))
print(json.dumps({"a": {2}, "b": [b"x"]}, default=list, sort_keys=True), pow(3, -1, 7), attempt(lambda: pow(2, -1, 4)))
print(types.SimpleNamespace(a=1, b="x"), isinstance(1.5, numbers.Real), isinstance("1", numbers.Number))
print(pprint.pformat({"b": [1, (2,)], "a": {"c": "x" * 9}}, width=16).splitlines()[-2:])
print(string.Template("$a$$ ${b}c $d").safe_substitute({"a": 1}, b=2), operator.lshift(1, 4), operator.not_([]))
@functools.singledispatch
def describe(value):
    return "other"
describe.register(bool, lambda value: "bool")
@describe.register(int)
def _(value):
    return "int"
print(describe(True), describe(1), describe("a"))
#> array('B', [1, 255]) b'\x01\xff' OverflowError array('f', [0.10000000149011612])
#> {"a": [2], "b": [[120]]} 5 ValueError
#> namespace(a=1, b='x') True False
#> ["{'a': {'c': 'xxxxxxxxx'},", " 'b': [1, (2,)]}"]
#> 1$ 2c $d 16 True
#> bool int other

## the rarer ways to name a type, replace a part and test a failure
import re, unittest
from collections import OrderedDict
from datetime import datetime
class Cases(unittest.TestCase):
    @unittest.skip("later")
    def test_skipped(self):
        pass
def tagged():
    pass
setattr(tagged, "kind", 1)
print("a".__class__.__name__, tagged.kind, datetime(2020, 1, 2).replace(2021).year, OrderedDict(a=1, b=2) == OrderedDict(b=2, a=1))
print(re.sub("[0-9]+", lambda found: str(int(found[0]) + 1), "a1 b9"), re.compile("a").sub(lambda found: "b", "aa", count=1))
case = Cases("test_skipped")
with case.subTest(step=1), case.assertRaisesRegex(ValueError, "literal"):
    int("x")
print(attempt(lambda: case.assertCountEqual([1, 2, 1], [1, 1, 2])), attempt(lambda: case.assertMultiLineEqual("a", "b")), attempt(case.test_skipped))
#> str 1 2021 False
#> a2 b10 ba
#> None AssertionError SkipTest
