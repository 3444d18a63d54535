# UUIDs that are the hash of a name.
import hashlib
from uuid import UUID


def _hashed(algorithm: Callable, version: int, namespace: UUID, name: str | bytes) -> UUID:
    digest = algorithm(namespace.bytes + (name.encode() if isinstance(name, str) else name)).digest()
    return UUID(bytes=digest[:16], version=version)


def uuid3(namespace: UUID, name: str | bytes) -> UUID:
    return _hashed(hashlib.md5, 3, namespace, name)


def uuid5(namespace: UUID, name: str | bytes) -> UUID:
    return _hashed(hashlib.sha1, 5, namespace, name)


NAMESPACE_DNS, NAMESPACE_URL, NAMESPACE_OID, NAMESPACE_X500 = [
    UUID(f"6ba7b81{digit}-9dad-11d1-80b4-00c04fd430c8") for digit in "0124"
]
