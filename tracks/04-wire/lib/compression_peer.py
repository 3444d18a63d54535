# A node program that sends chosen payloads to n2, to test how n2 unpacks them.
from sim import compress, connect, crypto, node, reply


@node.on("send")
async def on_send(msg: dict) -> None:
    """Sends `flag`, then `size` zeros that were compressed `times` times, without the last `cut` bytes."""
    body = msg["body"]
    layers = [bytes(body["size"])]
    for _ in range(body["times"]):
        layers.append(await compress(layers[-1]))
    original = layers[-2] if body["flag"] == [1] and body["times"] else layers[-1]
    reply(msg, {"type": "send_ok", "digest": crypto.hex(crypto.sha256(original)[:4])})
    packed = bytes(body["flag"]) + layers[-1][:len(layers[-1]) - body["cut"]]
    conn = await connect("n2")
    while packed:
        await conn.writable()
        packed = packed[conn.write(packed):]
    conn.end()
