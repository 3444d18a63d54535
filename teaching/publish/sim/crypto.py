"""Hashes and random bytes. Python's standard library has no ciphers or signatures, so those need the simulator."""
import binascii
import hashlib
import hmac
import os

from .aliases import Data, Pending
from .arguments import lenient
from .encoding import as_bytes
from .simulated import unavailable


def sha256(data: Data) -> bytes:
    return hashlib.sha256(as_bytes(data)).digest()


def hmac_sha256(key: Data, data: Data) -> bytes:
    return hmac.digest(as_bytes(key), as_bytes(data), "sha256")


@lenient
def hkdf(secret: Data, salt: Data = b"", info: Data = b"", length: int = 32) -> bytes:
    """Derives a key from a secret that is hard to guess (RFC 5869)."""
    if not 1 <= length <= 8160:
        raise ValueError(f"expected a length of 1 to 8160 bytes, but got {length}")
    key, output = hmac_sha256(salt, secret), b""
    while len(output) < length:
        output += hmac_sha256(key, output[-32:] + as_bytes(info) + bytes([len(output) // 32 + 1]))
    return output[:length]


def equal(a: Data, b: Data) -> bool:
    """The time that this takes doesn't show where the two differ."""
    return hmac.compare_digest(as_bytes(a), as_bytes(b))


def random_bytes(count: int) -> bytes:
    return os.urandom(count)


def hex(data: Data) -> str:
    return as_bytes(data).hex()


def unhex(text: str) -> bytes:
    return binascii.unhexlify(text)


def pbkdf2(password: Data, salt: Data, cost_ms: float) -> Pending[bytes]:
    raise unavailable("crypto.pbkdf2")


# This is the name of version 0.1.
slow_hash = pbkdf2


def seal(key: bytes, nonce: bytes, plaintext: Data, associated: Data = b"") -> bytes:
    raise unavailable("crypto.seal")


def open(key: bytes, nonce: bytes, box: bytes, associated: Data = b"") -> bytes:
    raise unavailable("crypto.open")


def x25519_public(secret: bytes) -> bytes:
    raise unavailable("crypto.x25519_public")


def x25519_shared(secret: bytes, public: bytes) -> bytes:
    raise unavailable("crypto.x25519_shared")


def ed25519_public(seed: bytes) -> bytes:
    raise unavailable("crypto.ed25519_public")


def ed25519_sign(seed: bytes, message: Data) -> bytes:
    raise unavailable("crypto.ed25519_sign")


def ed25519_verify(public: bytes, message: Data, signature: bytes) -> bool:
    raise unavailable("crypto.ed25519_verify")
