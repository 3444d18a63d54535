"""Sends one request to a running cluster."""
import itertools
import json
import os
import socket
import time

from .aliases import Body
from .encoding import LINE_BYTES_MAX, decode_line, encode_line
from .messages import STATUS_REQUEST
from .process import Refusal
from .settings import Settings

RETRY_SECONDS = 0.05
# After these errors, the request had no effect, and another node may serve it.
REFUSALS = (10, 11)
ERRORS = {
    0: "timeout; the outcome is unknown", 10: "not supported", 11: "temporarily unavailable", 12: "malformed request",
    13: "crash; the outcome is unknown", 14: "aborted", 20: "key does not exist", 21: "key already exists",
    22: "precondition failed", 30: "transaction conflict",
}


def call(settings: Settings, dest: str, body: Body, seconds: float) -> Body | None:
    """Returns None if the node is down, so that the request was never sent."""
    line = encode_line({"src": f"c{int.from_bytes(os.urandom(6))}", "dest": dest, "body": {**body, "msg_id": 1}})
    try:
        connection = socket.create_connection(settings.address_of(dest), seconds)
    except OSError:
        return None
    try:
        with connection, connection.makefile("rb") as lines:
            connection.sendall(line)
            response = lines.readline(LINE_BYTES_MAX)
            if not response:
                raise ConnectionError("it closed the connection")
            return {name: value for name, value in decode_line(response)["body"].items() if name != "in_reply_to"}
    except (OSError, ValueError) as error:
        raise Refusal(f"{dest} gave no response: {error}. The request may still take effect.") from None


def parse_body(text: str) -> Body:
    example = """Write it like '{"type": "read", "key": "tea"}'."""
    try:
        body = json.loads(text)
        encode_line(body)
    except (TypeError, ValueError) as error:
        raise Refusal(f"The request isn't valid JSON: {error}. {example}") from None
    if not isinstance(body, dict) or "type" not in body:
        raise Refusal(f"The request has no type. {example}")
    return body


def find_response(settings: Settings, nodes: list[str], body: Body, seconds: float) -> tuple[str, Body]:
    """Tries the nodes in turn. It never repeats a request whose outcome is unknown."""
    deadline, latest = time.monotonic() + seconds, None
    for attempt, dest in enumerate(itertools.cycle(nodes), 1):
        response = call(settings, dest, body, seconds)
        if response is not None:
            latest = dest, response
            if response.get("type") != "error" or response.get("code") not in REFUSALS:
                break
        if attempt % len(nodes) == 0:
            if time.monotonic() > deadline:
                break
            time.sleep(RETRY_SECONDS)
    if latest is None:
        raise Refusal(f"Couldn't reach {', '.join(nodes)}. To start all nodes: python3 -m sim cluster")
    return latest


def send(settings: Settings, text: str, to: str | None, seconds: float) -> bool:
    """Prints the response, and returns whether it is a success."""
    dest, response = find_response(settings, [to] if to else settings.nodes, parse_body(text), seconds)
    print(f"{dest}: {json.dumps(response, ensure_ascii=False)}")
    is_error, code = response.get("type") == "error", response.get("code")
    if is_error and isinstance(code, int) and code in ERRORS:
        print(f"That is error {code} ({ERRORS[code]}).")
    return not is_error


def print_status(settings: Settings) -> None:
    for name in settings.addresses:
        try:
            status = call(settings, name, {"type": STATUS_REQUEST}, seconds=5)
        except Refusal:
            print(f"{name} doesn't respond")
            continue
        match status:
            case {"process": process, "view": view}:
                print(f"{name} is process {process}", *[f"{field}={value}" for field, value in view.items()])
            case None:
                print(f"{name} is down")
            case _:
                print(f"Another program has the port of {name}: {status}")
