# The interface of the Python library in Maelstrom's repository (demo/python/maelstrom.py). Public programs also use
# `_send`, `_run`, `_handlers`, `_next_id` and `_tasks`, so these keep their meaning.
#
# Pyright knows only CPython's classes, which have other private members.
# pyright: reportAttributeAccessIssue=false
import asyncio
import json
from dataclasses import dataclass
from enum import IntEnum

_RPC_TIMEOUT_SECONDS = 1


Body = dict


@dataclass
class Request:
    src: str
    dest: str
    body: Body


class Error(IntEnum):
    TIMEOUT = 0
    NODE_NOT_FOUND = 1
    NOT_SUPPORTED = 10
    TEMPORARILY_UNAVAILABLE = 11
    MALFORMED_REQUEST = 12
    CRASH = 13
    ABORT = 14
    KEY_DOES_NOT_EXIST = 20
    KEY_ALREADY_EXISTS = 21
    PRECONDITION_FAILED = 22
    TXN_CONFLICT = 30

    def is_definite(self) -> bool:
        return self.name not in ("TIMEOUT", "CRASH")


def _error(code: Error, text: str) -> Body:
    return {"type": "error", "code": code, "text": text}


class Node:
    def __init__(self) -> None:
        self._handlers: dict[str, Callable] = {}
        self._reply_handlers: dict[int, asyncio.Future] = {}
        self._tasks: set[asyncio.Task] = set()
        self._next_id = 1

    def handler(self, f: Callable) -> Callable:
        self._handlers[f.__name__] = f
        return f

    async def rpc(self, dest: str, body: Body) -> Body:
        """Returns the response, or error 0 (timeout) if none arrives in time."""
        number = body["msg_id"] = self._next_id
        self._next_id = number + 1
        await self._send(Request(self.node_id, dest, body))
        response = self._reply_handlers[number] = asyncio.Future()
        timer = _sim_py_scheduler.call_later(_RPC_TIMEOUT_SECONDS, response._release)
        try:
            result = await response
        finally:
            timer.cancel()
            self._reply_handlers.pop(number, None)
        return result or _error(Error.TIMEOUT, "RPC request timed out") | {"in_reply_to": number}

    async def log(self, *values: object) -> None:
        print(*values)

    def spawn(self, coro: Any) -> asyncio.Task:
        task = asyncio.create_task(coro)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    def run(self, init: Callable | None = None) -> None:
        asyncio.run(self._run(init))

    async def _run(self, init: Callable | None = None) -> None:
        self._on_init = init
        _sim_node._fallback = _sim_node._on_reply = self._receive
        # If a task withholds the names, its scenario sends them in an `init` message.
        if hasattr(_sim_node, "id") and hasattr(_sim_node, "ids"):
            self._initialize(_sim_node.id, list(_sim_node.ids))
        await asyncio.Future()

    def _initialize(self, node_id: str, node_ids: list[str]) -> None:
        self.node_id, self.node_ids = node_id, node_ids
        on_init, self._on_init = self._on_init, None
        if on_init is not None:
            on_init()

    def _receive(self, message: dict) -> None:
        request = Request(message["src"], message["dest"], message["body"])
        if not request.body.get("in_reply_to"):
            self.spawn(self._respond(request))
        elif (response := self._reply_handlers.pop(request.body["in_reply_to"], None)) and not response.done():
            response.set_result(request.body)

    async def _respond(self, request: Request) -> None:
        # The handler may change the request.
        client, me, kind, number = request.src, request.dest, request.body.get("type"), request.body.get("msg_id")
        if kind == "init":
            self._initialize(request.body["node_id"], request.body["node_ids"])
            body = {"type": "init_ok"}
        elif kind in self._handlers:
            body = await self._handlers[kind](request)
        else:
            body = _error(Error.NOT_SUPPORTED, "RPC type is not supported")
        if number is None:
            return
        if not isinstance(body, dict):
            raise TypeError(f"the handler `{kind}` must return the body of its response, a dict, not {body!r}")
        await self._send(Request(me, client, body | {"in_reply_to": number}))

    async def _send(self, req: Request) -> None:
        # As in Maelstrom, the body travels as JSON. That turns keys into text, for example.
        body = json.loads(json.dumps(req.body))
        if req.src == getattr(self, "node_id", req.src):
            _sim_send(req.dest, body)
        else:
            _sim_send(req.dest, body, src=req.src)
