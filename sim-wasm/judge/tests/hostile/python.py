# Exceptions, misuse of await, and unsupported Python features.
# cases.rs describes the format.

#### an await that was forgotten, and its value used
#> 'coroutine' object is not subscriptable
@node.on("add")
async def add(msg):
    answer = rpc("n2", {"type": "x"})
    log(answer["type"])

#### an await that was forgotten on a line of its own
#> `sleep` was called without `await`
@node.on("add")
async def add(msg):
    sleep(20)
    reply(msg, {"type": "add_ok"})

#### an await that was forgotten before one's own function
#> `save` was called without `await`
async def save():
    await disk.sync("log")

@node.on("add")
async def add(msg):
    save()

#### awaiting a number
#> 'int' object can't be awaited
@node.on("add")
async def add(msg):
    await 5

#### awaiting a non-awaitable
#> 'NoneType' object can't be awaited
@node.on("add")
async def add(msg):
    await reply(msg, {"type": "add_ok"})

#### waiting at the top level
#> `await` doesn't work at the top level
await sleep(5)

#### gathering numbers
#> an awaitable is required
import asyncio

@node.on("add")
async def add(msg):
    await asyncio.gather(1, 2)

#### a task of something else than a coroutine
#> a coroutine was expected
import asyncio

@node.on("add")
async def add(msg):
    asyncio.create_task(5)

#### stopping the node to sleep
#> use `await sleep(ms)`
import time

@node.on("add")
def add(msg):
    time.sleep(5)

#### raising in a start handler
#> ValueError: in start
@node.start
def begin():
    raise ValueError("in start")

#### raising in a timer
#> ValueError: in timer
@node.start
def begin():
    every(10, tick)

def tick():
    raise ValueError("in timer")

#### raising in a view
#> ValueError: in view
@node.view
def look():
    raise ValueError("in view")

#### raising in a raw handler
#> ValueError: in raw
@node.raw
def line(text):
    raise ValueError("in raw")

#### raising in a response handler
#> ValueError: in on_reply
@node.on("add")
def add(msg):
    send("n2", {"type": "x", "msg_id": 1})

@node.on_reply
def answered(msg):
    raise ValueError("in on_reply")

#### raising after an await
#> ValueError: behind an await
@node.on("add")
async def add(msg):
    await sleep(3)
    raise ValueError("behind an await")

#### raising a non-string
#> KeyError: 5
@node.on("add")
def add(msg):
    raise KeyError(5)

#### raising two things
#> ValueError: ('a', 5)
@node.on("add")
def add(msg):
    raise ValueError("a", 5)

#### raising a string
#> exceptions must derive from BaseException
@node.on("add")
def add(msg):
    raise "oh"

#### leaving by SystemExit
#> SystemExit: bye
@node.on("add")
def add(msg):
    raise SystemExit("bye")

#### leaving by KeyboardInterrupt
#> KeyboardInterrupt
@node.on("add")
def add(msg):
    raise KeyboardInterrupt

#### leaving from a view
#> SystemExit
@node.view
def look():
    raise SystemExit

#### exit
#> SystemExit
@node.on("add")
def add(msg):
    exit()

#### sys.exit
#> SystemExit: 1
import sys

@node.on("add")
def add(msg):
    sys.exit(1)

#### a misspelt function
#> name 'replyy' is not defined
@node.on("add")
def add(msg):
    replyy(msg, {"type": "add_ok"})

#### an undefined name
#> name 'total' is not defined
@node.on("add")
def add(msg):
    reply(msg, {"type": "add_ok", "total": total})

#### a module that doesn't exist
#> No module named 'numpy'
import numpy

#### the machine's environment
#> KeyError: HOME
import os

@node.on("add")
def add(msg):
    log(os.environ["HOME"])

#### the machine's files
#> Permission denied
@node.on("add")
def add(msg):
    open("/etc/passwd").read()

#### the machine's clock
#> ValueError: 2024-01-01 00:00
import datetime

@node.on("add")
def add(msg):
    raise ValueError(f"{datetime.datetime.now():%F %H:%M}")

#### a name of sim reassigned
#> 'NoneType' object is not callable
send = None

@node.on("add")
def add(msg):
    send("n2", {})

#### node reassigned
#> 'NoneType' object has no attribute 'on'
node = None

@node.on("add")
def add(msg):
    pass

#### an internal name reassigned
#- 'int' object is not callable
_sim_next = 5

#### deleting a name of sim
#> object is not callable
del send
send("n2", {})

#### an async generator
#> does not have async generators
async def numbers():
    yield 1

#### a class with a metaclass
#> does not have metaclasses
class A(metaclass=type):
    pass

#### a class with a base that can't have subclasses
#> does not have subclasses of <class 'range'>
class A(range):
    pass

#### break without a loop
#> 'break' outside loop
break

#### strings with a lone surrogate
#> lone surrogate
@node.on("add")
def add(msg):
    raise ValueError("lone surrogate " + "\ud800")
