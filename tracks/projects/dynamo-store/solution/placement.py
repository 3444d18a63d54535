"""Which nodes own a key. With rendezvous hashing, a new node takes over its share and no other key moves."""

from sim import crypto, unpack

COPIES = 3

members: list[str] = []
cached_owners: dict[str, list[str]] = {}


def stable_hash(text: str) -> int:
    """Python's `hash` differs between processes, so nodes couldn't agree on it."""
    return unpack(crypto.sha256(text)[:6])


def add_members(names: list[str]) -> None:
    members.extend(names)
    cached_owners.clear()


def owners(key: str) -> list[str]:
    if key not in cached_owners:
        cached_owners[key] = sorted(members, key=lambda name: stable_hash(f"{name} {key}"))[:COPIES]
    return cached_owners[key]
