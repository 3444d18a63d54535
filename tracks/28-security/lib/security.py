# Requests to the document service of the security track, and their results in words.
from typing import Any

from sim import check, client, crypto, random

MEANINGS = {
    400: "invalid_request", 401: "not authenticated", 403: "insufficient_scope", 404: "not found", 409: "conflict",
    500: "damaged record", 503: "unavailable", 42: "bad_certificate", 45: "certificate_expired", 48: "unknown_ca",
    51: "decrypt_error", 10: "not supported",
}
clients: dict = {}


def secret(count: int = 32) -> bytes:
    return bytes([random.randint(0, 255) for _ in range(count)])


def public_key(seed: bytes) -> str:
    return crypto.hex(crypto.ed25519_public(seed))


def from_hex(value: Any) -> bytes:
    """The bytes of hexadecimal text, and no bytes for anything else."""
    try:
        return crypto.unhex(value) if isinstance(value, str) else b""
    except ValueError:
        return b""


def flip_bit(data: str, position: int) -> str:
    """Changes one bit in this digit of hexadecimal text."""
    if not data:
        return "00"
    position %= len(data)
    return data[:position] + f"{int(data[position], 16) ^ 1:x}" + data[position + 1:]


async def ask(sender: str, node: str, type: str, **fields: Any) -> Any:
    """Sends a request from the client of this name, which is created at its first request."""
    if sender not in clients:
        clients[sender] = client(sender)
    return await clients[sender].call(node, {"type": type, **fields}, timeout=3000)


async def configure(nodes: list[str], **config: Any) -> None:
    for node in nodes:
        await ask("operator", node, "configure", **config)


def got(op: Any, name: str) -> Any:
    """A field of a successful response, or None."""
    return op.body.get(name) if op.ok else None


def error_text(code: Any) -> str:
    return f"error {code} ({MEANINGS.get(code, 'unknown code')})"


def outcome(op: Any) -> str:
    if op.body is None:
        return "no response"
    if not op.ok:
        return error_text(op.code)
    fields = [f"{name} {value!r}"[:90] for name, value in op.body.items() if name not in ("type", "msg_id", "in_reply_to")]
    return f"{op.body.get('type')} with {', '.join(fields)}" if fields else f"{op.body.get('type')}"


def expect(name: str, ok: bool, op: Any, action: str, expected: str) -> bool:
    """Checks a response. `action` continues "At 310 ms, mallory ...", and says what the request was."""
    reason = f"At {op.sent_at:,.0f} ms, {op.client} {action}. The result from {op.node} was {outcome(op)}"
    return check(name, ok, f"{reason} (expected: {expected}).", witness=op)


def expect_error(name: str, code: int, op: Any, action: str) -> bool:
    return expect(name, op.code == code, op, action, error_text(code))
