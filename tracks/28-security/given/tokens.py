"""Access tokens, and a cache of their issuer's public keys."""
import base64

from sim import mailbox

ISSUER = "https://login.example"
AUDIENCE = "documents"
ALGORITHMS = ("Ed25519", "EdDSA")  # one algorithm, and its deprecated name
ACCESS_TYPES = ("at+jwt", "application/at+jwt")
LEEWAY_S = 2
COOLDOWN_MS = 1000
MAX_AGE_MS = 10_000

public_keys: dict[str, bytes] = {}  # by key ID
fetched_at = -MAX_AGE_MS  # now() at the latest successful fetch
waiting: list = []  # one mailbox per caller of refresh_keys


@node.on("userinfo")
async def on_userinfo(msg: dict) -> None:
    try:
        claims = await claims_of(msg["body"])
    except TimeoutError:
        respond(msg, error(503))
        return
    respond(msg, {"user": claims["sub"]} if claims else invalid_token())


def invalid_token() -> dict:
    return error(401, "invalid_token")


async def claims_of(request: dict) -> dict | None:
    """Return the verified claims of a request's token, or None."""
    try:
        claims = await verify(request.get("token", ""))
    except ValueError:
        return None
    return claims if claims and "sub" in claims else None


def unbase64(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def parse(token: str) -> tuple[dict, dict]:
    """Return the unverified header and claims, or raise ValueError."""
    first, second, _ = token.split(".")
    header = json.loads(unbase64(first).decode())
    claims = json.loads(unbase64(second).decode())
    if not isinstance(header, dict) or not isinstance(claims, dict):
        raise ValueError("a part of the token is not a JSON object")
    return header, claims


def is_signed(token: str, key: bytes) -> bool:
    """Return whether the token has an Ed25519 signature for this key."""
    text, signature = token.rsplit(".", 1)
    return crypto.ed25519_verify(key, text, unbase64(signature))


async def refresh_keys() -> None:
    """Replace `public_keys` and set `fetched_at`, or raise TimeoutError.

    Concurrent callers share one request to the issuer.
    """
    done = mailbox()
    waiting.append(done)
    if len(waiting) == 1:
        succeeded = await fetch_keys()
        while waiting:
            waiting.pop().put(succeeded)
    if not await done.take():
        raise TimeoutError("the issuer didn't respond")


async def fetch_keys() -> bool:
    global public_keys, fetched_at
    try:
        response = await rpc("issuer", {"type": "jwks"}, TIMEOUT_MS)
    except TimeoutError:
        return False
    public_keys = {key["kid"]: unbase64(key["x"]) for key in response["keys"]}
    fetched_at = now()
    return True


async def key_for(kid: str) -> bytes | None:
    limit_ms = MAX_AGE_MS if kid in public_keys else COOLDOWN_MS
    if now() - fetched_at >= limit_ms:
        await refresh_keys()
    return public_keys.get(kid)


async def verify(token: str) -> dict | None:
    header, claims = parse(token)
    if header.get("alg") not in ALGORITHMS:
        return None
    if header.get("typ") not in ACCESS_TYPES:
        return None
    key = await key_for(str(header.get("kid")))
    if key is None or not is_signed(token, key):
        return None
    audience = claims.get("aud")
    audiences = audience if isinstance(audience, list) else [audience]
    if claims.get("iss") != ISSUER or AUDIENCE not in audiences:
        return None
    start = claims.get("nbf", 0) - LEEWAY_S
    end = claims.get("exp", 0) + LEEWAY_S
    return claims if start <= clock() / 1000 < end else None
