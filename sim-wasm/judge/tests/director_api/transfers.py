# The node for the tests of connections between nodes. Both ends read everything at once.
from sim import connect, node, reply

connections: list = []
state: dict = {"read": 0, "closed": None}


@node.accept
async def read_all(conn) -> None:
    connections.append(conn)
    try:
        while data := await conn.read():
            state["read"] += len(data)
        state["closed"] = "end"
        conn.end()
    except ConnectionError:
        state["closed"] = "reset"


@node.on("connect")
async def open_connection(msg: dict) -> None:
    await read_all(await connect("n2"))


@node.on("write")
async def write_all(msg: dict) -> None:
    conn = connections[-1]
    rest = msg["body"].get("text", "x") * msg["body"]["times"]
    accepted = conn.write(rest)
    rest = rest[accepted:]
    while rest:
        await conn.writable()
        rest = rest[conn.write(rest):]
    reply(msg, {"type": "write_ok", "accepted": accepted})
    if msg["body"].get("exit"):
        node.exit()


@node.view
def view() -> dict:
    return state
