# An issuer of access tokens, which publishes its public keys.
import base64
import json
from typing import Any

from lib.security import secret
from sim import actor, actor_reply, clock, crypto

seeds: dict[str, bytes] = {}
published: list[str] = []


def encode(value: Any) -> str:
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def seed_of(kid: str) -> bytes:
    if kid not in seeds:
        seeds[kid] = secret()
    return seeds[kid]


def jwk(kid: str) -> dict:
    return {"kid": kid, "kty": "OKP", "crv": "Ed25519", "x": encode(crypto.ed25519_public(seed_of(kid)))}


def publish(*kids: str) -> None:
    published.clear()
    published.extend(kids)


def start_issuer() -> None:
    publish("k1")
    actor("issuer", lambda msg: actor_reply(msg, {"type": "jwks_ok", "keys": [jwk(kid) for kid in published]}))


def token(user: str, key: str = "k1", header: dict | None = None, **claims: Any) -> str:
    """A token that is signed with `key`. `header` and `claims` replace the valid defaults, and None removes one."""
    expiry = int(clock.true_time()) // 1000 + 300
    claims = {"iss": "https://login.example", "aud": "documents", "sub": user, "exp": expiry, **claims}
    header = {"alg": "EdDSA", "typ": "at+jwt", "kid": key, **(header or {})}
    text = ".".join([encode({name: value for name, value in part.items() if value is not None}) for part in [header, claims]])
    return f"{text}.{encode(crypto.ed25519_sign(seed_of(key), text))}"
