"""The protocol of all modules is that of `raft-kv`: `read`, `write`, `append`.

A module is a function that wraps a handler in another one, so the modules of a
process form a stack. The field `for` of a request lists the numbers of the
users' requests that it serves. A hedged request also has the list `tried`,
which its attempts share: it names the processes to which they have gone.
"""

from collections.abc import Awaitable, Callable
from typing import Any

from sim import metric, node, reply, rpc

Body = dict[str, Any]
Handler = Callable[[Body], Awaitable[Body]]

TIMED_OUT: Body = {"type": "error", "code": 0}
BUSY: Body = {"type": "error", "code": 11}
SOLD_OUT: Body = {"type": "error", "code": 22}
CALL_MS_MAX = 5000

own_tier: list[str] = []
next_tier: list[str] = []


def has_failed(response: Body) -> bool:
    return response["type"] == "error"


def is_order(request: Body) -> bool:
    return request["type"] == "append"


def is_change(request: Body) -> bool:
    return request["type"] in ("write", "append")


def is_plain_read(request: Body) -> bool:
    """Returns whether a cache or a replica may respond to this request."""
    return request["type"] == "read" and "latest" not in request


def may_retry(request: Body, response: Body) -> bool:
    is_final = response == SOLD_OUT or "once" in request
    return has_failed(response) and not is_final


def note(fact: str, request: Body) -> None:
    """Writes a decision into the trace, for the story of a loss."""
    for number in request["for"]:
        metric(fact, number)


def joined(responses: list[Body]) -> Body:
    """Returns one response for all parts of a key."""
    for response in responses:
        if has_failed(response):
            return response
    if isinstance(responses[0].get("value"), str):
        value = "".join(part["value"] for part in responses)
        return {"type": "read_ok", "value": value}
    return responses[0]


def untried(targets: list[str], request: Body) -> list[str]:
    """Leaves out a hedge's first target, if there are others."""
    if "tried" not in request:
        return targets
    others = [name for name in targets if name not in request["tried"]]
    return others or targets


def in_turn(targets: list[str], turn: int, request: Body) -> str:
    first = turn % len(targets)
    return untried(targets[first:] + targets[:first], request)[0]


async def call(target: str, request: Body) -> Body:
    if "tried" in request:
        request = dict(request)
        request.pop("tried").append(target)
    try:
        response = await rpc(target, request, timeout=CALL_MS_MAX)
    except TimeoutError:
        return TIMED_OUT
    response.pop("in_reply_to")
    response.pop("msg_id", None)
    return response


async def responds_to_ping(target: str) -> bool:
    response = await call(target, {"type": "leader"})
    return not has_failed(response)


def serve(tier: list[str], targets: list[str], stack: list[Any]) -> None:
    """Starts this process. The last module of `stack` wraps no handler."""
    own_tier.extend(tier)
    next_tier.extend(targets)
    innermost, options = stack[-1]
    handler: Handler = innermost(**options)
    for module, options in reversed(stack[:-1]):
        handler = module(handler, **options)

    async def on_request(message: Body) -> None:
        request = dict(message["body"])
        del request["msg_id"]
        reply(message, await handler(request))

    def on_ping(message: Body) -> None:
        reply(message, {"type": "leader_ok"})

    for kind in ["read", "write", "append", "copy"]:
        node.on(kind)(on_request)
    node.on("leader")(on_ping)
    node.on_reply(lambda late_response: None)
