"""Clients present access tokens, while the issuer changes its keys or is unreachable."""
from lib.evidence import happened
from lib.inputs import names
from lib.security import ask, expect, expect_error, got
from lib.security_tokens import encode, jwk, publish, seed_of, start_issuer, token
from sim import check, clock, cluster, crypto, gather, heal, net, now, random, scenario, sleep, trace, uniform

MEANT, FORGED, VALID, EXPIRES, FETCHES = "meant-for-us", "forgeries-refused", "valid-accepted", "expires", "few-fetches"


def setup(count):
    nodes = cluster(nodes=count, latency=uniform(5, 20))
    start_issuer()
    return nodes


async def accepted(node, bearer, what="a valid token"):
    op = await ask("alice", node, "userinfo", token=bearer)
    expect(VALID, got(op, "user") == "alice", op, f"sent {what}", "userinfo_ok with user 'alice'")


async def refused(name, node, bearer, flaw):
    expect_error(name, 401, await ask("mallory", node, "userinfo", token=bearer), f"sent a token that {flaw}")


def limit_fetches(node, since, most, traffic):
    fetches = [message for message in trace.messages(src=node, dest="issuer") if message["sent_at"] >= since]
    reason = f"{node} fetched the keys {len(fetches)} times between {since:,.0f} and {now():,.0f} ms, while it got {traffic}"
    check(FETCHES, len(fetches) <= most, f"{reason} (expected: at most {most}).", witness=fetches[:most + 1])


@scenario("Mallory presents genuine tokens that aren't meant for this service", checks=[MEANT, VALID], seeds=1)
async def wrong_place():
    setup(1)
    await accepted("n1", token("alice"))
    for changes, flaw in [
        ({"aud": "calendar"}, "Alice got for the audience calendar"),
        ({"aud": "documents-test"}, "has the audience documents-test"),
        ({"aud": ["calendar", "mail"]}, "has the audiences calendar and mail"),
        ({"aud": ["calendar", "documents-test"]}, "has the audiences calendar and documents-test"),
        ({"aud": []}, "has an empty list of audiences"),
        ({"aud": None}, "has no aud"),
        ({"iss": "https://login.example/test"}, "has the issuer https://login.example/test"),
        ({"iss": "https://login"}, "has the issuer https://login"),
        ({"iss": None}, "has no iss"),
        ({"header": {"typ": "JWT"}}, "has the type JWT, so it's no access token"),
        ({"header": {"typ": None}}, "has no typ"),
    ]:
        await refused(MEANT, "n1", token("alice", **changes), flaw)
    await accepted("n1", token("alice", aud=["calendar", "documents"]), "a token for the audiences calendar and documents")
    await accepted("n1", token("alice", header={"typ": "application/at+jwt"}), "a token of the type application/at+jwt")
    happened(operations=12)


@scenario("Mallory forges tokens", checks=[FORGED, VALID], seeds=1)
async def forgeries():
    setup(1)
    await accepted("n1", token("alice"))
    header, claims, signature = token("alice").split(".")
    unsigned, hashed = [token("alice", header={"alg": alg}).rsplit(".", 1)[0] for alg in ["none", "HS256"]]
    confused = encode(crypto.hmac_sha256(crypto.ed25519_public(seed_of("k1")), hashed))
    for bearer, flaw in [
        (f"{header}.{token('admin').split('.')[1]}.{signature}", "was edited after it was signed"),
        (f"{unsigned}.", "has the algorithm none"),
        (f"{hashed}.{confused}", "has the algorithm HS256, with the public key as its secret"),
        (token("alice", header={"alg": "RS256"}), "names the algorithm RS256"),
        (token("alice", header={"alg": None}), "has no alg"),
        (token("alice", "own", {"kid": "k1"}), "names k1, but was signed with her own key"),
        (token("alice", "own", {"jwk": jwk("own")}), "brings her own key in its header"),
        (token("alice", header={"kid": "k9"}), "names an unknown key"),
        (token("alice", header={"kid": None}), "has no kid"),
        (f"{header}.{claims}.", "has an empty signature"),
        (f"{header}.{claims}", "has two parts"),
    ]:
        await refused(FORGED, "n1", bearer, flaw)
    happened(operations=12)


@scenario("Tokens begin and expire on two nodes with wrong clocks", checks=[EXPIRES, VALID])
async def lifetime():
    nodes = setup(2)
    for node in nodes:
        clock.skew(node, random.randint(-1000, 1000))
    for node in nodes:
        await refused(EXPIRES, node, token("alice", exp=None), "has no exp")
        begin = int(clock.read(node)) // 1000 + 4
        brief = token("alice", nbf=begin, exp=begin + 1)
        for offset_ms, when, is_valid in [
            (-2200, "2.2 s before its nbf", False), (-1800, "1.8 s before its nbf", True),
            (2800, "1.8 s after its exp", True), (3200, "2.2 s after its exp", False),
        ]:
            await sleep(max(0, begin * 1000 + offset_ms - clock.read(node)))
            if is_valid:
                await accepted(node, brief, f"a token {when} by {node}'s clock")
            else:
                await refused(EXPIRES, node, brief, f"arrived {when} by {node}'s clock")
    happened(operations=10)


@scenario("The issuer adds a key, and withdraws a stolen one", checks=[VALID, EXPIRES, FORGED, FETCHES])
async def rotation():
    nodes, old, new = setup(2), token("alice"), token("alice", "k2")
    await gather(*[accepted(node, old) for node in nodes])
    since = now()
    for number in range(25):
        await refused(FORGED, "n1", token("alice", "own", {"kid": f"x{number}"}), "names an invented key")
        await sleep(100)
    limit_fetches("n1", since, int(now() - since) // 1000 + 1, "tokens with invented key IDs")
    publish("k1", "k2")
    await sleep(1050)
    await gather(*[accepted(node, new, "a token with the key k2, which the issuer had published 1 s earlier") for node in nodes * 2])
    since = now()
    for _ in range(4):
        await accepted("n2", old, "a token with k1, which the issuer still published")
        await sleep(2300)
    await accepted("n2", new)
    limit_fetches("n2", since, 0, "only tokens with keys that it had just fetched")
    for node in nodes:
        await refused(FORGED, node, token("alice", "own"), "names an invented key")  # makes the cache as fresh as it can be
    publish("k2")
    await sleep(10_050)
    for node in nodes:
        await refused(EXPIRES, node, old, "has the stolen key k1, which the issuer had withdrawn 10 s earlier")
        await accepted(node, new)
    happened(operations=40)


@scenario("The issuer is unreachable", checks=[VALID, EXPIRES])
async def outage():
    setup(1)
    bearer = token("alice")
    await accepted("n1", bearer)
    net.cut("n1", "issuer")
    await sleep(random.randint(1500, 7000))
    await ask("mallory", "n1", "userinfo", token=token("alice", "own"))
    await accepted("n1", bearer, "a token with a cached key while the issuer was unreachable")
    publish("k2")
    await sleep(10_000)
    op = await ask("mallory", "n1", "userinfo", token=bearer)
    expect_error(EXPIRES, 503, op, "sent a token with a withdrawn key, while n1's cache was too old and the issuer unreachable")
    await heal(10)
    # A program may keep its cooldown after a failed fetch too.
    if got(await ask("alice", "n1", "userinfo", token=token("alice", "k2")), "user") != "alice":
        await sleep(1050)
        await accepted("n1", token("alice", "k2"), "a valid token 1 s after the outage")
    happened(operations=5, faults=1)


@scenario("Tokens wait for the same fetch, and a key comes and goes", checks=[VALID, MEANT, EXPIRES], seeds=1)
async def overlapping():
    setup(1)
    users, kids = names(3, "user"), names(3, "key")
    publish(*kids)

    async def visit(user, kid):
        op = await ask(user, "n1", "userinfo", token=token(user, kid, {"alg": "Ed25519"}))
        action = "sent a valid token with the alg Ed25519, at the same time as other users"
        expect(VALID, got(op, "user") == user, op, action, f"userinfo_ok with user {user!r}")

    foreign = refused(MEANT, "n1", token("alice", kids[0], aud="calendar"), "has the audience calendar, among valid tokens")
    await gather(foreign, *[visit(user, kid) for user, kid in zip(users, kids)])
    await refused(MEANT, "n1", token("alice", kids[0], aud=["Documents"]), "has the audience Documents")
    await refused(EXPIRES, "n1", token("alice", kids[0], exp=0), "has the exp 0")
    bearer = token("alice", "k2", nbf=0, exp=2**33, aud=[*names(400, "service"), "documents"])
    for _ in range(2):
        for _ in range(6):
            await refused(EXPIRES, "n1", token("alice", "k2"), "has the key k2, which the issuer hadn't published for 10 s")
            await sleep(1050)
        publish(*kids, "k2")
        for _ in range(2):
            await ask("mallory", "n1", "userinfo", token=token("alice", "own"))
            await sleep(525)
        await accepted("n1", bearer, "a large, long-lived token with the key k2, which the issuer had published 1 s earlier")
        publish(*kids)
        clock.jump("n1", -20_000)
        for _ in range(2):
            await sleep(4900)
            await ask("mallory", "n1", "userinfo", token=token("alice", "k2"))
        await sleep(250)
        await refused(EXPIRES, "n1", bearer, "has a key that was withdrawn 10 s earlier. The key stayed in use, and n1's wall clock was set back")
    happened(operations=4)
