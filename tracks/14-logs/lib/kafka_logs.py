# Requests to Kafka-style brokers, whose errors carry Kafka's name in the field `text`.
from typing import Any

from lib.requests import describe, text
from lib.staged import check_stage


def outcome(op: Any) -> str:
    """The response in words, with Kafka's name for an error."""
    if op.body is not None and not op.ok and op.body.get("text"):
        return f"the error {op.body['text']}"
    return text(op.body)


def expect_ok(name: str, op: Any, context: str, **fields: Any) -> None:
    """Requires a success with these fields. Only the first failure of a run is reported."""
    right = op.ok and all(op.body.get(key) == value for key, value in fields.items())
    expected = text({"type": f"{op.request['type']}_ok", **fields})
    check_stage(name, right, f"{context} {describe(op)} got {outcome(op)}. Expected: {expected}.", op)


def expect_error(name: str, op: Any, context: str, error: str) -> None:
    """Requires the error with this name. Only the first failure of a run is reported."""
    right = op.body is not None and not op.ok and op.body.get("text") == error
    check_stage(name, right, f"{context} {describe(op)} got {outcome(op)}. Expected: the error {error}.", op)
