# A node program that responds to JSON frames, one at a time on each connection.
# It plays a database for queries, and a Kafka-style broker for requests with an `api`.
import json
from typing import Any

from sim import node, pack, reply, sleep, unpack

UNSUPPORTED_VERSION = 35
versions: dict[str, list[int]] = {}


@node.on("configure")
def on_configure(msg: dict) -> None:
    versions.update(msg["body"]["versions"])
    reply(msg, {"type": "configure_ok"})


async def respond(request: dict) -> dict:
    """Raises ValueError for a request that the server can't read."""
    if "api" not in request:
        await sleep(request["ms"])
        return {"value": request["value"]}
    api = request["api"]
    lowest, highest = versions.get(api, [0, -1])
    supported = request["version"] in list(range(lowest, highest + 1))
    if api == "ApiVersions" and supported:
        return {"error_code": 0, "api_keys": versions}
    if api == "ApiVersions":
        return {"error_code": UNSUPPORTED_VERSION, "api_keys": {api: versions[api]}}
    if not supported:
        raise ValueError("unsupported version")
    return {"error_code": 0}


@node.accept
async def serve(conn: Any) -> None:
    buffer = b""
    try:
        while data := await conn.read():
            buffer += data
            while len(buffer) >= 4 and len(buffer) >= (end := 4 + unpack(buffer[:4])):
                payload = json.dumps(await respond(json.loads(buffer[4:end].decode()))).encode()
                conn.write(pack(len(payload), 4) + payload)
                buffer = buffer[end:]
        conn.end()
    except (ConnectionError, ValueError, KeyError):
        conn.reset()
