"""A node that fills its disk or floods its peers on request."""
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


@node.on("forward")
def forward(msg):
    send("n2", {"type": "respond", "request": msg})


@node.on("respond")
def respond(msg):
    reply(msg["body"]["request"], {"type": "forward_ok", "by": node.id})
