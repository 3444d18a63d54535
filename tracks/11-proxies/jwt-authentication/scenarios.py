"""A client presents genuine, forged and expired tokens."""
import base64
import json

from lib.evidence import happened
from lib.gateways import configure, expect, fetch, headers_of, respond, start_gateways, status_of
from sim import clock, crypto, random, scenario, sleep, uniform

FORGED, MALFORMED = "refuses-forgeries", "refuses-malformed"
HEADER = {"alg": "HS256", "kid": "k1"}
secrets, received = {}, []


def backend(msg):
    received.append(headers_of(msg["body"]))
    respond(msg)


async def setup(count):
    nodes = start_gateways(count, ["b1", "b2"], backend, uniform(2, 8))
    secrets.update({kid: f"secret-{random.randint(0, 10**12)}" for kid in ["k1", "k2", "k3"]})
    await use_keys(nodes, ["k1"])
    return nodes, {"sub": "bob", "role": "customer", "exp": int(clock.true_time()) // 1000 + 60}


async def use_keys(nodes, kids):
    await configure(nodes, backends=["b1", "b2"], keys={kid: secrets[kid] for kid in kids})


def encode(value):
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def signed(claims, header=HEADER, secret=None):
    text = f"{encode(header)}.{encode(claims)}"
    return f"{text}.{encode(crypto.hmac_sha256(secrets[header['kid']] if secret is None else secret, text))}"


async def refused(name, node, token, flaw):
    received.clear()
    op = await fetch(node, "/orders", {"authorization": f"Bearer {token}"} if token else {})
    reason = f"Its token {flaw}, so the gateway should respond with status 401 (not authenticated)."
    expect(name, status_of(op) == 401 and not received, op, reason)


async def accepted(name, node, claims, kid="k1", headers=None):
    received.clear()
    token = signed(claims, {**HEADER, "kid": kid})
    left = claims["exp"] * 1000 - clock.true_time()
    op = await fetch(node, "/orders", {"authorization": f"Bearer {token}", **(headers or {})})
    if not claims["role"] and status_of(op) == 401 and not received:
        return  # The lesson leaves open whether an empty role is valid.
    reason = f"Its token has the known key {kid} and was valid for another {left:,.0f} ms (expected: status 200)."
    if expect(name, status_of(op) == 200 and len(received) > 0, op, reason):
        wanted = {**op.request["headers"], "x-user": claims["sub"], "x-role": claims["role"]}
        wanted.pop("authorization")  # the backend doesn't need the token
        for header, value in wanted.items():
            actual = received[0].get(header)
            expect("trusted-headers", actual == value, op, f"The backend saw {header}: {actual} (expected: {value}).")


@scenario("Bob tries to become an administrator", checks=[FORGED, "expiry", "trusted-headers"], seeds=1)
async def edited_token():
    _, claims = await setup(1)
    await accepted("expiry", "n1", claims)
    header, _, signature = signed(claims).split(".")
    edited = f"{header}.{encode({**claims, 'role': 'admin'})}.{signature}"
    await refused(FORGED, "n1", edited, "was edited after it was signed")
    await accepted("expiry", "n1", claims, headers={"x-user": "alice", "x-role": "admin", "accept-language": "fr"})
    happened(operations=3)


@scenario("A client sends forged and malformed tokens", checks=[FORGED, MALFORMED], seeds=1)
async def bad_tokens():
    _, claims = await setup(1)
    header, payload, signature = signed(claims).split(".")
    for name, token, flaw in [
        (FORGED, f"{encode({**HEADER, 'alg': 'none'})}.{payload}.", "has the algorithm none and no signature"),
        (FORGED, signed(claims, {**HEADER, "alg": "RS256"}), "names the algorithm RS256"),
        (FORGED, signed(claims, secret="guess"), "was signed with a wrong secret"),
        (FORGED, signed(claims, {**HEADER, "kid": "k9"}, ""), "names an unknown key"),
        (FORGED, f"{header}.{payload}.", "has an empty signature"),
        (MALFORMED, "", "is missing"),
        (MALFORMED, f"{header}.{payload}", "has two parts"),
        (MALFORMED, f"{header}.{payload}.{signature}.more", "has four parts"),
        (MALFORMED, f"hello.{payload}.{signature}", "has a header that can't be decoded"),
        (MALFORMED, signed([1, 2]), "has a payload that can't be decoded"),
        (MALFORMED, signed(claims, {"alg": "HS256"}, secrets["k1"]), "has no kid"),
        (MALFORMED, signed(claims, {"kid": "k1"}), "has no alg"),
        (MALFORMED, signed({"sub": "bob", "role": "customer"}), "has no exp"),
    ]:
        await refused(name, "n1", token, flaw)
    happened(operations=13)


@scenario("Tokens expire and keys rotate at two gateways", checks=["expiry", "key-rotation", "trusted-headers"])
async def rotation():
    nodes, claims = await setup(2)
    for node in nodes:
        clock.jump(node, random.randint(-200, 200))
        brief = {"sub": f"user{random.randint(1, 99)}", "role": "editor", "exp": int(clock.true_time()) // 1000 + 2}
        await sleep(brief["exp"] * 1000 - 300 - clock.true_time())
        await accepted("expiry", node, brief)
        await sleep(600)
        await refused("expiry", node, signed(brief), "expired at least 300 ms earlier")
    for kids in [["k1", "k2"], ["k2", "k3"]]:
        await use_keys(nodes, kids)
        for kid in kids:
            await accepted("key-rotation", random.choice(nodes), claims, kid)
    for node in nodes:
        await refused("key-rotation", node, signed(claims), "has the key k1, which was removed")
    happened(operations=10)


@scenario("The same tokens return while a secret is replaced and restored", checks=[FORGED, "expiry", "key-rotation", "trusted-headers"], seeds=1)
async def same_tokens():
    nodes, claims = await setup(1)
    claims = {**claims, "exp": 2**32 + 5, "groups": "staff " * 1500}
    token, secret = signed(claims), secrets["k1"]
    for role in ("admin", "", "customer"):
        await accepted("key-rotation", "n1", claims)
        await refused(FORGED, "n1", token[:-4], "has a shortened signature")
        await refused(FORGED, "n1", token[:-20] + token[-20:].swapcase(), "has a signature with a wrong end")
        await refused("expiry", "n1", signed({**claims, "exp": 0}), "has the expiry time 0")
        for user in ("bob", "Zoë"):
            headers = {"x-role": "editor", "x-user-agent": "app", "x-note": "", "cookie": role}
            await accepted("expiry", "n1", {"sub": user, "role": role, "exp": claims["exp"]}, headers=headers)
        for keys in ({"k1": secrets["k2"]}, {"k10": secret}):
            await configure(nodes, backends=["b1", "b2"], keys=keys)
            await refused("key-rotation", "n1", token, "was signed with a secret that the gateway no longer has under k1")
        await use_keys(nodes, ["k1"])
    happened(operations=24)
