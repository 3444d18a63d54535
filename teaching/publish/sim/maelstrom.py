"""The interface of Maelstrom's library for Python, as in the simulator. A program gets it with `import maelstrom`.

Public programs also use `_send`, `_run`, `_handlers`, `_next_id` and `_tasks`.
"""
import asyncio
import json
from dataclasses import dataclass
from typing import Any, Callable

from . import messages
from .aliases import Handler, Message, Pending
from .encoding import ErrorCode as Error
from .event_loop import loop
from .process import log

Body = dict
RPC_TIMEOUT_SECONDS = 1


@dataclass
class Request:
    src: str
    dest: str
    body: Body


class Node:
    node_id: str
    node_ids: list[str]

    def __init__(self) -> None:
        self._handlers: dict[str, Callable[[Request], Pending[Body]]] = {}
        self._reply_handlers: dict[int, asyncio.Future[Body]] = {}
        self._tasks: set[asyncio.Task[Any]] = set()
        # A response from before a crash must match no request of the new process.
        self._next_id = next(messages.message_ids)

    def handler(self, function: Handler) -> Handler:
        """Handles the requests whose type is the function's name. The function returns the body of the response."""
        self._handlers[function.__name__] = function
        return function

    async def rpc(self, dest: str, body: Body) -> Body:
        """Returns the body of the response. After 1 s, it returns error 0 (timeout) instead."""
        msg_id = body["msg_id"] = self._next_id
        self._next_id += 1
        response = self._reply_handlers[msg_id] = loop.create_future()
        try:
            await self._send(Request(self.node_id, dest, body))
            await asyncio.wait([response], timeout=RPC_TIMEOUT_SECONDS)
        finally:
            self._reply_handlers.pop(msg_id, None)
        if response.done():
            return response.result()
        return {**messages.error_body(Error.TIMEOUT, "RPC request timed out"), "in_reply_to": msg_id}

    async def log(self, *values: object) -> None:
        log(*values)

    def spawn(self, work: Pending[Any]) -> asyncio.Task[Any]:
        task = loop.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    def run(self, init: Callable[[], object] | None = None) -> None:
        """Sets `node_id` and `node_ids`, calls `init`, and handles messages until the process ends."""
        asyncio.run(self._run(init))

    async def _run(self, init: Callable[[], object] | None = None) -> None:
        self.node_id, self.node_ids = messages.node.id, list(messages.node.ids)
        if init is not None:
            init()
        messages.register(messages.hooks, "unhandled", self._respond)
        messages.node.on_reply(self._settle)
        await loop.create_future()

    def _settle(self, message: Message) -> None:
        response = self._reply_handlers.pop(message["body"]["in_reply_to"], None)
        if response is not None:
            response.set_result(message["body"])

    async def _respond(self, message: Message) -> None:
        kind, msg_id = message["body"].get("type"), message["body"].get("msg_id")
        if kind in self._handlers:
            body = await self._handlers[kind](Request(message["src"], message["dest"], message["body"]))
        else:
            body = messages.error_body(Error.NOT_SUPPORTED, "RPC type is not supported")
        if msg_id is not None:
            await self._send(Request(self.node_id, message["src"], {**messages.expect_body(body), "in_reply_to": msg_id}))

    async def _send(self, request: Request) -> None:
        """As in Maelstrom, a number as a key arrives as text."""
        messages.send(request.dest, json.loads(json.dumps(request.body)), request.src)
