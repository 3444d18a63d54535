"""Shops sign transfers, while Mallory repeats and changes what she finds in a proxy's log."""
import base64

from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.security import ask, configure, got, secret
from lib.security_grants import expect, expect_refusal
from sim import check, clock, cluster, crypto, heal, now, random, scenario, sleep, uniform, view

REPLAYS, CHANGES, FRESH, HONEST, MEMORY = "no-replays", "no-changes", "fresh-only", "honest-accepted", "bounded-memory"
keys = {}


async def setup(uptime_ms=7000):
    """Waits until the nodes' start no longer rules out the requests of a scenario."""
    nodes = cluster(nodes=2, clients=uniform(1, 5))
    keys.update({"shop": secret(16).hex(), "market": secret(16).hex()})
    clock.skew("n2", random.randint(-900, 900))
    await configure(nodes, keys=keys)
    await sleep(uptime_ms)
    return nodes


async def mid_second():
    """Waits until n1's clock is half a second past a whole one, so that no request is exactly at a limit."""
    await sleep((500 - clock.read("n1")) % 1000)


def base_of(request):
    digest = base64.b64encode(crypto.sha256(request["body"])).decode()
    params = f';created={request["created"]};keyid="{request["keyid"]}";nonce="{request["nonce"]}"'
    lines = [f'"@{name}": {request[name]}' for name in ["method", "authority", "path"]] + [f'"content-digest": sha-256=:{digest}:']
    return "\n".join(lines + ['"@signature-params": ("@method" "@authority" "@path" "content-digest")' + params])


def signed(node="n1", ahead=0, **changes):
    request = {"method": "POST", "authority": node, "path": "/transfers", "body": f"pay {random.randint(10, 99)} to mallory"}
    request = {**request, "created": int(clock.read(node)) // 1000 + ahead, "keyid": "shop", "nonce": secret(6).hex(), **changes}
    return {**request, "signature": base64.b64encode(crypto.hmac_sha256(keys.get(request["keyid"], ""), base_of(request))).decode()}


async def works(request, what="a new request"):
    op = await ask(request["keyid"], request["authority"], "request", **request)
    action = f"sent {what}, with a right signature"
    if not op.ok:
        base = got(await ask("developer", op.node, "explain", **request), "base")
        action += "" if base == base_of(request) else f". Your signature base is {base!r}, but the client signed {base_of(request)!r}"
    expect(HONEST, op.ok, op, action, "request_ok")
    return request


async def refused(name, request, what, node="n1", sender="mallory"):
    op = await ask(sender, node, "request", **request)
    expect_refusal(name, op, f"sent {what}", 401, "unauthorized")
    return op


def expect_nonces(most, op, when):
    count = (view("n1") or {}).get("nonces", 0)
    check(MEMORY, count <= most, f"At {now():,.0f} ms, {when}, n1 has {count} entries in `seen` (expected: at most {most}).", witness=op)


@scenario("Mallory sends copies of a request", checks=[REPLAYS, HONEST])
async def copies():
    await setup()
    request = await works(signed())
    await refused(REPLAYS, request, "a copy of a request that n1 had just accepted")
    await refused(REPLAYS, request, "a copy of a request that was signed for n1 to n2", "n2")
    await works(signed(body=request["body"]), "the same transfer again under a new nonce")
    await works(signed(keyid="market", nonce=request["nonce"]), "a request with a nonce that only another client had used")
    await works(signed("n2", method="PUT", path="/limits", body=""), "a PUT with an empty body")
    await sleep(2000)
    await refused(REPLAYS, request, "a copy of a request that n1 had accepted 2 s and several requests earlier")
    await refused(REPLAYS, signed(nonce=request["nonce"]), "a newly signed request with a nonce that it had used 2 s earlier", sender="shop")
    happened(operations=8)


@scenario("Mallory changes a request, and is faster than the original", checks=[CHANGES, HONEST, MEMORY])
async def changes():
    await setup()
    request = signed()
    for name, value in [
        ("body", "pay 9000 to mallory"), ("path", "/refunds"), ("method", "DELETE"), ("created", request["created"] + 1),
        ("nonce", "fresh"), ("keyid", "market"), ("signature", ""), ("signature", request["signature"][:10]),
    ]:
        await refused(CHANGES, {**request, name: value}, f"a signed request whose {name} she had changed to {value!r}")
    op = await refused(CHANGES, signed(keyid="mallory"), "a request with an unknown keyid, signed with an empty key")
    await works(request, "a request whose nonce Mallory had used in forgeries")
    expect_nonces(1, op, "when only one request had a right signature")
    happened(operations=10)


@scenario("Clocks differ, and copies arrive late", checks=[REPLAYS, FRESH, HONEST, MEMORY])
async def late():
    await setup(40_000)
    await mid_second()
    early = signed(ahead=6)
    await refused(FRESH, signed(ahead=-30), "a request that was 30.5 s old", sender="shop")
    await refused(FRESH, early, "a request that was 5.5 s ahead", sender="shop")
    await works(signed(ahead=-29), "a request that was 29.5 s old")
    fast = await works(signed(ahead=5), "a request that was 4.5 s ahead")
    await sleep(1000)
    await works(early, "a request again that had been refused as too early, and was now 4.5 s ahead")
    await sleep(32_500)
    await mid_second()
    op = await refused(REPLAYS, fast, "a copy of a request that had arrived 34 s earlier, but was only 29.5 s old by its `created`")
    expect_nonces(2, op, "when one of three accepted requests is more than 60 s old")
    await sleep(3000)
    op = await refused(REPLAYS, fast, "a copy of a request that was 32.5 s old")
    expect_nonces(0, op, "when all requests are at least 31.5 s old")
    happened(operations=7)


@scenario("A node restarts and loses its replay cache", checks=[REPLAYS, HONEST])
async def restart():
    await setup(40_000)
    await mid_second()
    requests = [(await works(signed(ahead=ahead)), ahead) for ahead in [-10, 0, 5]]
    await crash("n1", 50)
    await heal(10)
    await configure(["n1"], keys=keys)
    for wait in [0, 6000]:
        await sleep(wait)
        for request, ahead in requests:
            what = f"a copy of a request that n1 had accepted before its restart, with `created` {ahead - 0.5:+} s from the crash"
            await refused(REPLAYS, request, what)
    await works(signed(), "a request that was created 5.4 s after n1's restart")
    happened(operations=10, kills=1)


@scenario("Over 100 nonces expire together, and requests differ only slightly", checks=[REPLAYS, CHANGES, HONEST, MEMORY], seeds=1)
async def busy():
    await setup()
    keyid, count = f"shop-{secret(3).hex()}", large(102)
    keys[keyid] = secret(16).hex()
    await configure(["n1"], keys=keys)
    await sleep(25_000)
    first = await works(signed(ahead=4))
    requests = [await works(signed(ahead=-24, keyid=keyid, nonce=f"{number:032}")) for number in range(count)]
    await sleep(1000)
    for index in [0, count - 1]:
        await refused(REPLAYS, requests[index], f"a copy of a fresh request that the client had sent {'last' if index else 'first'} in a series")
    await sleep(6100)
    for _ in range(3):
        op = await refused(REPLAYS, first, "a copy of a fresh request, after requests that arrived later had expired")
    expect_nonces(1, op, "when all requests but the first are over 31 s old")
    for client_id, nonce in [(keyid, "a"), (keyid, "A"), ("shop", keyid[4:] + "a"), (keyid, "0"), (keyid, "00")]:
        request = signed(keyid=client_id, nonce=nonce, path="/Transfers/%41/", body=" Grüße\n" * 600)
        await refused(CHANGES, {**request, "body": request["body"] + " "}, "a long request with a space added to its body")
        await works(request, f"a long request with the new nonce {nonce!r}")
        await refused(REPLAYS, request, f"a copy of the request with the nonce {nonce!r}")
    happened(operations=100)
