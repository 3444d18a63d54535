"""A payment service whose clients sign each request."""
import base64

from sim import every

MAX_AGE_S = 30
LEEWAY_S = 5
COVERED = '("@method" "@authority" "@path" "content-digest")'

seen: dict[tuple[str, str], float] = {}  # by (keyid, nonce)
started_s = 0.0
transfers = 0


def content_digest(body: str) -> str:
    return f"sha-256=:{base64.b64encode(crypto.sha256(body)).decode()}:"


def signature_params(request: dict) -> str:
    created, keyid = request["created"], request["keyid"]
    nonce = request["nonce"]
    return f'{COVERED};created={created};keyid="{keyid}";nonce="{nonce}"'


def hmac_of(key: str, base: str) -> str:
    return base64.b64encode(crypto.hmac_sha256(key, base)).decode()


def is_well_formed(request: dict) -> bool:
    """The nonces "7" and 7 have one signature, but differ in `seen`."""
    names = ["method", "path", "body", "keyid", "nonce", "signature"]
    has_texts = all(isinstance(request.get(name), str) for name in names)
    return has_texts and isinstance(request.get("created"), int)


@node.start
def start_cache() -> None:
    global started_s
    started_s = clock() / 1000
    every(1000, forget_old)


@node.on("request")
def on_request(msg: dict) -> None:
    global transfers
    accepted = is_well_formed(msg["body"]) and accept(msg["body"])
    if accepted:
        transfers += 1
    respond(msg, {"transfers": transfers} if accepted else error(401))


@node.on("explain")
def on_explain(msg: dict) -> None:
    """Show the signature base, to help a client's developers."""
    respond(msg, {"base": signature_base(msg["body"])})


@node.view
def show() -> dict:
    return {"nonces": len(seen)}
