"""A node that fills its disk, floods its peers, prints or lists its files on request."""
from sim import disk, node, reply, send, sleep

MEGABYTE = "x" * 1_000_000


@node.on("fill")
def fill(msg):
    disk.write("old", "kept")
    errors = []
    for write, name in [(disk.append, "old"), (disk.write, "old"), (disk.write, "new")]:
        try:
            write(name, MEGABYTE)
        except OSError as error:
            errors.append(str(error))
    reply(msg, {"type": "fill_ok", "errors": errors, "files": disk.list(), "content": disk.read("old")})


@node.on("flood")
async def flood(msg):
    for peer in node.peers * 40:
        send(peer, {"type": "ballast", "text": MEGABYTE})
        await sleep(1)
    reply(msg, {"type": "flood_ok"})


@node.on("save")
async def save(msg):
    name = msg["body"].get("name", str(msg["body"].get("msg_id")))
    disk.append(name, "x")
    await disk.sync(name)
    reply(msg, {"type": "save_ok"})


@node.on("files")
def files(msg):
    reply(msg, {"type": "files_ok", "files": {name: disk.read(name) for name in disk.list()}})


@node.on("print")
def print_text(msg):
    print(msg["body"]["text"], "\ud800")
    reply(msg, {"type": "print_ok", "text": msg["body"]["text"]})


@node.on("debug")
def debug(msg):
    breakpoint()
    reply(msg, {"type": "debug_ok"})


@node.on("forward")
def forward(msg):
    send("n2", {"type": "respond", "request": msg})


@node.on("respond")
def respond(msg):
    reply(msg["body"]["request"], {"type": "forward_ok", "by": node.id})
