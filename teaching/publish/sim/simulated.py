"""The calls that exist only in the simulator. They have types for your editor, and raise an error here."""
from typing import Any, Protocol

from .aliases import Data, Handler, Pending

# A program that uses one of these gets a note when it starts.
UNAVAILABLE = {
    "connect", "interval", "sign", "verify", "invariant", "raft_invariants", "node.accept", "node.intercept", "node.overhear",
    "crypto.pbkdf2", "crypto.slow_hash", "crypto.seal", "crypto.open", "crypto.x25519_public", "crypto.x25519_shared",
    "crypto.ed25519_public", "crypto.ed25519_sign", "crypto.ed25519_verify",
}


def unavailable(name: str) -> NotImplementedError:
    assert name in UNAVAILABLE
    return NotImplementedError(f"{name} exists only in Netsplit's simulator, and this node runs on CPython")


class Conn(Protocol):
    peer: str

    async def read(self, limit: int = 65536) -> bytes: ...
    def write(self, data: Data) -> int: ...
    async def writable(self) -> None: ...
    def end(self) -> None: ...
    def reset(self) -> None: ...


def connect(dest: str) -> Pending[Conn]:
    raise unavailable("connect")


def interval() -> tuple[int, int]:
    raise unavailable("interval")


def sign(body: object) -> str:
    raise unavailable("sign")


def verify(node: str, body: object, signature: object) -> bool:
    raise unavailable("verify")


def invariant(function: Handler) -> Handler:
    raise unavailable("invariant")


def raft_invariants(*, term: Any, is_leader: Any, **variables: Any) -> None:
    raise unavailable("raft_invariants")
