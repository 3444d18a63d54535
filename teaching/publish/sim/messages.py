"""The node and its handlers, and the calls that send messages. A transport carries the lines."""
import asyncio
import itertools
import json
import os
from typing import Any, Callable, NoReturn

from .aliases import Body, Handler, Message, Pending
from .arguments import lenient
from .encoding import ErrorCode, decode_line, encode_line
from .event_loop import loop
from .process import end, expect_function, log, seconds, spawn
from .simulated import unavailable

STATUS_REQUEST = "sim_status"
# This client sends the requests that a node gets when it starts. The responses go nowhere.
STARTER = "c-start"

# A transport takes a message, and the same as one line.
Transport = Callable[[Message, bytes], None]
transport: Transport | None = None
handlers: dict[str, Callable[..., Any]] = {}
hooks: dict[str, Callable[..., Any]] = {}
has_handler = asyncio.Event()
open_calls: dict[int, asyncio.Future[Body | None]] = {}
# A response from before a crash must match no request of the new process.
message_ids = itertools.count(int.from_bytes(os.urandom(6)))


def register(table: dict[str, Callable[..., Any]], key: str, handler: Handler) -> Handler:
    expect_function(handler)
    table[key] = handler
    loop.call_in_own_thread(has_handler.set)
    return handler


class Node:
    id: str
    ids: list[str]
    peers: list[str]
    neighbours: list[str]

    def on(self, type: str) -> Callable[[Handler], Handler]:
        """Handles messages of one type. The function gets {"src": ..., "dest": ..., "body": {...}}."""
        if not isinstance(type, str):
            raise TypeError('node.on takes the type of a message: @node.on("echo")')
        return lambda handler: register(handlers, type, handler)

    def start(self, handler: Handler) -> Handler:
        """Runs when the process starts, up to its first `await` before any message is handled."""
        expect_function(handler)
        spawn(handler)
        return handler

    def on_reply(self, handler: Handler) -> Handler:
        """Handles the responses that no `rpc` waits for."""
        return register(hooks, "reply", handler)

    def raw(self, handler: Handler) -> Handler:
        """Gets every message as one line of text, in place of all other handlers."""
        return register(hooks, "raw", handler)

    def view(self, handler: Handler) -> Handler:
        """Returns this node's state for the page, and for `python3 -m sim status`."""
        return register(hooks, "view", handler)

    def exit(self) -> NoReturn:
        """Ends the process. No `try` can stop that."""
        end(0)

    def accept(self, handler: Handler) -> Handler:
        raise unavailable("node.accept")

    def intercept(self, handler: Handler) -> Handler:
        raise unavailable("node.intercept")

    def overhear(self, handler: Handler) -> Handler:
        raise unavailable("node.overhear")


node = Node()


def join(name: str, names: list[str], send_line: Transport | None) -> None:
    global transport
    transport = send_line
    node.id, node.ids = name, list(names)
    node.peers = [other for other in names if other != name]
    node.neighbours = list(node.peers)


# A unit test can import a program that reads `node.ids` at its top level.
join("n1", ["n1"], None)


def expect_body(body: Body) -> Body:
    if not isinstance(body, dict):
        raise TypeError(f'expected a body such as {{"type": "ping"}}, but got {body!r}')
    return body


def error_body(code: ErrorCode, text: str) -> Body:
    return {"type": "error", "code": code, "text": text}


def transmit(message: Message, line: bytes) -> None:
    if message["src"] != node.id:
        raise NotImplementedError("a node can forge the src of a message only in Netsplit's simulator")
    if transport is None:
        raise RuntimeError("this process has no network. Start the program with: python3 -m sim cluster")
    if message["dest"] != STARTER:
        transport(message, line)


def send(dest: str, body: Body, src: str | None = None) -> None:
    """Sends a message without waiting. It is lost if the receiver is down."""
    if not isinstance(dest, str):
        raise TypeError(f'expected the name of the receiver, such as "n2", but got {dest!r}')
    message = {"src": node.id if src is None else src, "dest": dest, "body": expect_body(body)}
    transmit(message, encode_line(message))


def reply(msg: Message, body: Body) -> None:
    """Sends a response to the sender of `msg`."""
    if not isinstance(msg, dict) or "src" not in msg or "body" not in msg:
        raise TypeError("reply takes the whole request first: reply(msg, {...})")
    reference = {"in_reply_to": msg["body"]["msg_id"]} if "msg_id" in msg["body"] else {}
    send(msg["src"], {**expect_body(body), **reference})


@lenient
def rpc(dest: str, body: Body, timeout: float = 1000) -> Pending[Body]:
    """Returns the body of the response, even if that is an error. Raises `TimeoutError` after `timeout` ms."""
    msg_id, delay = next(message_ids), seconds(timeout)
    send(dest, {**expect_body(body), "msg_id": msg_id})
    call = open_calls[msg_id] = loop.create_future()
    timer = loop.call_later(delay, settle, msg_id, None)

    async def response() -> Body:
        result = await call
        timer.cancel()
        if result is None:
            raise TimeoutError(f"{dest} didn't respond within {timeout} ms")
        return result

    return response()


def emit(text: str) -> None:
    """Sends one line of JSON with src, dest and body. An invalid line only appears in the log."""
    try:
        message = decode_line(text.encode())
        transmit(message, json.dumps(message).encode() + b"\n")
    except (ValueError, NotImplementedError) as error:
        log(f"A line wasn't sent: {error}.")


def settle(msg_id: object, response: Body | None) -> bool:
    """Ends an `rpc`, and returns whether one was waiting."""
    call = open_calls.pop(msg_id, None) if isinstance(msg_id, int) else None
    if call is None or call.cancelled():
        return False
    call.set_result(response)
    return True


def receive(message: Message, line: bytes) -> None:
    body = message["body"]
    kind, is_response = str(body.get("type")), "in_reply_to" in body
    if kind == STATUS_REQUEST:
        spawn(report_status, message)
    elif "raw" in hooks:
        spawn(hooks["raw"], line.decode(errors="replace").rstrip("\n"))
    elif is_response and settle(body["in_reply_to"], body):
        return
    elif is_response and "reply" in hooks:
        spawn(hooks["reply"], message)
    elif kind in handlers:
        spawn(handlers[kind], message)
    elif "unhandled" in hooks:
        spawn(hooks["unhandled"], message)
    elif "msg_id" in body and not is_response:
        spawn(reply, message, error_body(ErrorCode.NOT_SUPPORTED, f"no handler for the type {kind}"))


def suggest_topology() -> None:
    """As in `node.neighbours`, every other node is a neighbour."""
    topology = {name: [other for other in node.ids if other != name] for name in node.ids}
    message = {"src": STARTER, "dest": node.id, "body": {"type": "topology", "topology": topology, "msg_id": 2}}
    receive(message, encode_line(message))


def report_status(request: Message) -> None:
    view = hooks["view"]() if "view" in hooks else {}
    fields = view if isinstance(view, dict) else {"view": view}
    brief = {name: value for name, value in fields.items() if isinstance(value, (str, int, float))}
    reply(request, {"process": os.getpid(), "view": brief})
