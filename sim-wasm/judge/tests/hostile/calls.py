# Invalid arguments to the node API.
# cases.rs describes the format.

#### send without arguments
#> dest is a name such as "n2", not nothing
@node.on("add")
def add(msg):
    send()

#### send with swapped arguments
#> dest is a name such as "n2", not {'type': 'x'}
@node.on("add")
def add(msg):
    send({"type": "x"}, "n2")

#### send a string
#> body is a dict, not "hello"
@node.on("add")
def add(msg):
    send("n2", "hello")

#### send to an unknown node
#> there is no process "n9"; the processes are n1, n2
@node.on("add")
def add(msg):
    send("n9", {})

#### send with an invalid name
#> send has no argument called "timeout"
@node.on("add")
def add(msg):
    send("n2", {}, timeout=5)

#### reply to nothing
#> reply takes the message that it answers
@node.on("add")
def add(msg):
    reply({"type": "add_ok"})

#### reply to a body
#> reply takes the message that it answers
@node.on("add")
def add(msg):
    reply(msg["body"], {"type": "add_ok"})

#### reply with a string
#> reply takes a body, a dict
@node.on("add")
def add(msg):
    reply(msg, "ok")

#### rpc with a string as the timeout
#> timeout is a number of milliseconds, 0 to a day, not "soon"
@node.on("add")
async def add(msg):
    await rpc("n2", {"type": "x"}, timeout="soon")

#### rpc to a node that doesn't respond
#> TimeoutError: no answer within 10 ms
@node.on("add")
async def add(msg):
    await rpc("c1", {"type": "x"}, timeout=10)

#### sleep without a time
#> ms is missing
@node.on("add")
async def add(msg):
    await sleep()

#### sleep for a negative time
#> ms is a number of milliseconds, 0 to a day, not -5
@node.on("add")
async def add(msg):
    await sleep(-5)

#### sleep for ever
#> ms is a number of milliseconds, 0 to a day, not inf
@node.on("add")
async def add(msg):
    await sleep(float("inf"))

#### work on a string
#> ms is a number of milliseconds, 0 to a day, not "hard"
@node.on("add")
async def add(msg):
    await work("hard")

#### every at once
#> needs at least 1 ms
@node.on("add")
def add(msg):
    every(0, add)

#### every, called at once
#> every(ms, handler) takes a function, its name without brackets, not None
def tick():
    pass

@node.on("add")
def add(msg):
    every(10, tick())

#### after with swapped arguments
#> after(ms, step) takes a function, its name without brackets, not int
@node.on("add")
def add(msg):
    after(add, 10)

#### now with a time
#> now takes 0 arguments, not 1
@node.on("add")
def add(msg):
    now(5)

#### nothing put into a mailbox
#> put(value) needs the value to put into the mailbox
@node.on("add")
def add(msg):
    mailbox().put()

#### a mailbox that stays empty
#> TimeoutError: nothing was put into the mailbox in time
@node.on("add")
async def add(msg):
    await mailbox().take(timeout=5)

#### a mailbox with a string as the timeout
#> take(timeout=...): a number of milliseconds
@node.on("add")
async def add(msg):
    await mailbox().take(timeout="soon")

#### a file without a name
#> disk.append: a file's name is text, not 5
@node.on("add")
def add(msg):
    disk.append(5, "x")

#### a number written to a file
#> disk.write: what is written is text or bytes, not 5
@node.on("add")
def add(msg):
    disk.write("log", 5)

#### a file that doesn't exist
#> there is no file "log" on this disk
@node.on("add")
def add(msg):
    disk.read("log")

#### a file truncated to a negative size
#> a length is 0 or more, not -5
@node.on("add")
def add(msg):
    disk.truncate("log", -5)

#### an unknown disk method
#> 'disk' object has no attribute 'open'
@node.on("add")
def add(msg):
    disk.open("log")

#### a value that is not a number
#> metric(name, value): value is a number
@node.on("add")
def add(msg):
    metric("load", "high")

#### a line that is not JSON
#- a line was not sent: it is not JSON
@node.on("add")
def add(msg):
    emit("junk")

#### a line with a forged sender
#- its "src" is "n2", but this node is "n1"
@node.on("add")
def add(msg):
    emit('{"src": "n2", "dest": "n1", "body": {}}')

#### node.on without a type
#> node.on takes the type of a message
@node.on
def add(msg):
    pass

#### node.on above a class
#> @node.on("add") stands above a function, not type
@node.on("add")
class Add:
    pass

#### node.on with a non-function
#> @node.on("add") stands above a function, not int
node.on("add")(5)

#### node.start with brackets
#> @node.start stands above a function, without brackets
@node.start()
def begin():
    pass

#### node.view with a non-function
#> @node.view stands above a function, without brackets, not dict
node.view({})

#### a handler without its message
#> add() takes 0 positional arguments but 1 was given
@node.on("add")
def add():
    pass

#### a start handler with a message
#> begin() missing 1 required positional argument
@node.start
def begin(msg):
    pass

#### a view with a message
#> look() missing 1 required positional argument
@node.view
def look(msg):
    return {}

#### a view that waits
#- a view cannot hold a call that was not awaited
@node.view
async def look():
    return {}

#### a handler that returns its response
#- the handler for "add" returned a value
@node.on("add")
async def add(msg):
    return {"type": "add_ok"}
