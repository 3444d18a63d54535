"""The handshake that opens a channel between two nodes.

client -> server   hello {share}
client <- server   hello_ok {share, signature}
client -> server   finish {channel, signature}

Shares and signatures are hex text. Secrets and keys are bytes.
"""
from dataclasses import dataclass, field


@dataclass
class Channel:
    peer: str
    send_key: bytes
    receive_key: bytes
    sent: int = 0  # the number of records so far
    received: int = 0
    texts: list[str] = field(default_factory=list)  # from the peer
    state: str = "open"


channels: dict[str, Channel] = {}  # by channel ID
# The server's unfinished handshakes by channel ID: (transcript, channel).
pending: dict[str, tuple[str, Channel]] = {}


def share_of(secret: bytes) -> str:
    return crypto.hex(crypto.x25519_public(secret))


def transcript_of(
    client: str, server: str, client_share: str, server_share: str
) -> str:
    return f"{client} {server} {client_share} {server_share}"


def channel_id(transcript: str) -> str:
    return crypto.hex(crypto.sha256(transcript)[:8])


def sign_as(role: str, transcript: str) -> str:
    """Return this node's signature as "client" or "server"."""
    seed = crypto.unhex(config["signing_key"])
    return crypto.hex(crypto.ed25519_sign(seed, f"{role} {transcript}"))


def require_signature(
    name: str, role: str, transcript: str, signature: str
) -> None:
    """Raise ValueError unless `name` has signed this in this role."""
    key = crypto.unhex(config["identities"].get(name, ""))
    text = f"{role} {transcript}"
    if not crypto.ed25519_verify(key, text, crypto.unhex(signature)):
        raise ValueError(f"{name} has not signed this handshake")


async def ask(server: str, request: dict) -> dict:
    """Return the server's response. Raise ValueError if it is an error."""
    response = await rpc(server, request, TIMEOUT_MS)
    if response["type"] == "error":
        raise ValueError(f"{server} has refused the handshake")
    return response


@node.on("connect")
async def on_connect(msg: dict) -> None:
    try:
        respond(msg, {"channel": await connect_to(msg["body"]["peer"])})
    except (KeyError, ValueError):
        respond(msg, error(51))
    except TimeoutError:
        respond(msg, error(503))


@node.on("hello")
def on_hello(msg: dict) -> None:
    try:
        respond(msg, answer_hello(msg["src"], msg["body"]["share"]))
    except (KeyError, ValueError):
        respond(msg, error(51))


@node.on("finish")
def on_finish(msg: dict) -> None:
    try:
        accept_finish(msg["body"]["channel"], msg["body"].get("signature", ""))
        respond(msg, {})
    except (KeyError, ValueError):
        respond(msg, error(51))


@node.on("disconnect")
def on_disconnect(msg: dict) -> None:
    """Forget a channel and its keys."""
    channels.pop(msg["body"]["channel"], None)
    respond(msg, {})


@node.view
def view() -> dict:
    """Show the checks the keys. A real service never reveals them."""
    shown, state = {}, "none"
    for id, channel in channels.items():
        state = channel.state
        shown[id] = {
            "peer": channel.peer,
            "send_key": crypto.hex(channel.send_key),
            "receive_key": crypto.hex(channel.receive_key),
        }
    summary = {"result": result, "open": len(channels), "state": state}
    return {**summary, "channels": shown}


def session_keys(
    secret: bytes, peer_share: str, transcript: str
) -> tuple[bytes, bytes]:
    shared = crypto.x25519_shared(secret, crypto.unhex(peer_share))
    client_key = crypto.hkdf(shared, salt=transcript, info="client")
    server_key = crypto.hkdf(shared, salt=transcript, info="server")
    return client_key, server_key


async def connect_to(server: str) -> str:
    secret = crypto.random_bytes(32)
    share = share_of(secret)
    answer = await ask(server, {"type": "hello", "share": share})
    transcript = transcript_of(node.id, server, share, answer["share"])
    require_signature(server, "server", transcript, answer["signature"])
    client_key, server_key = session_keys(secret, answer["share"], transcript)
    id, signed = channel_id(transcript), sign_as("client", transcript)
    await ask(server, {"type": "finish", "channel": id, "signature": signed})
    channels[id] = Channel(server, client_key, server_key)
    return id


def answer_hello(client: str, client_share: str) -> dict:
    secret = crypto.random_bytes(32)
    share = share_of(secret)
    transcript = transcript_of(client, node.id, client_share, share)
    client_key, server_key = session_keys(secret, client_share, transcript)
    channel = Channel(client, server_key, client_key)
    pending[channel_id(transcript)] = (transcript, channel)
    return {"share": share, "signature": sign_as("server", transcript)}


def accept_finish(id: str, signature: str) -> None:
    transcript, channel = pending.pop(id)
    require_signature(channel.peer, "client", transcript, signature)
    channels[id] = channel
