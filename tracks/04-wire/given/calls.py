"""Remote procedure calls: many at once on one channel."""
from typing import Any

from sim import after, mailbox, node, reply, sleep


async def call(channel: Channel, method: str, args: dict) -> Any:
    """Send a request with a new ID, and return its result.

    Raise ConnectionError if the channel closes first.
    """
    channel.last_id += 1
    inbox = mailbox()
    channel.calls[channel.last_id] = inbox
    request = {"id": channel.last_id, "method": method, "args": args}
    send_frame(channel, request)
    response = await inbox.take()
    if response is None:
        raise ConnectionError("the channel closed")
    return response["result"]


async def read_loop(channel: Channel) -> None:
    """Serve requests, and pass responses to their calls.

    Ignore all other frames. When the channel closes,
    make its open calls fail.
    """
    while (frame := await read_frame(channel)) is not None:
        if "method" in frame:
            spawn(serve(channel, frame))
        elif "result" in frame and frame.get("id") in channel.calls:
            channel.calls.pop(frame["id"]).put(frame)
    for inbox in channel.calls.values():
        inbox.put(None)


def spawn(coroutine: Any) -> None:
    """Run a call of an async function in the background."""
    after(0, lambda: coroutine)


async def serve(channel: Channel, request: dict) -> None:
    """Run the requested method, which sends the response."""
    await methods[request["method"]](channel, request)


async def echo(channel: Channel, request: dict) -> None:
    """Respond with `value` after `ms` milliseconds."""
    args = request["args"]
    await sleep(args["ms"])
    send_frame(channel, {"id": request["id"], "result": args["value"]})


methods: dict[str, Any] = {"echo": echo}


@node.on("call")
async def on_call(msg: dict) -> None:
    """Call a method of another node for a client."""
    body = msg["body"]
    channel = channel_to(body["to"])
    try:
        result = await call(channel, body["method"], body["args"])
        reply(msg, {"type": "call_ok", "result": result})
    except ConnectionError:
        reply(msg, {"type": "error", "code": 0})  # outcome unknown
