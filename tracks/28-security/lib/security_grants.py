# Checks of responses whose errors have both an HTTP status and a name, as in OAuth.
from typing import Any

from lib.security import outcome
from sim import check


def expect(name: str, ok: bool, op: Any, action: str, expected: str) -> bool:
    """Checks a response. `action` continues "At 310 ms, mallory ...", and says what the request was."""
    result = f"error {op.code} ({op.body['error']})" if op.body and "error" in op.body and not op.ok else outcome(op)
    reason = f"At {op.sent_at:,.0f} ms, {op.client} {action}. The result from {op.node} was {result}"
    return check(name, ok, f"{reason} (expected: {expected}).", witness=op)


def expect_refusal(name: str, op: Any, action: str, code: int = 400, error: str = "invalid_grant") -> bool:
    return expect(name, op.code == code and op.body.get("error") == error, op, action, f"error {code}, {error}")
