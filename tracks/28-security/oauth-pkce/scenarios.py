"""Users log in to apps, while Mallory reads the redirects and sends login links of her own."""
from lib.evidence import happened
from lib.faults import crash
from lib.security import ask, got, secret
from lib.security_grants import expect, expect_refusal
from lib.security_tokens import encode
from sim import clock, cluster, constant, crypto, gather, heal, net, random, scenario, service, sleep, start, uniform

STOLEN, EXACT, BOUND, ONCE, HONEST = "stolen-code-useless", "exact-redirect", "code-bound", "used-once", "honest-login"
NOTES, PHOTOS, PHONE = "https://notes.example/cb", "https://photos.example/cb", "example.notes:/cb"
# The example of RFC 7636. Its challenge has a character that differs between the two kinds of Base64.
EXAMPLE = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"


def setup():
    nodes = cluster(nodes=2, latency=uniform(2, 8))
    service("lin-kv")
    for node in nodes:
        clock.skew(node, random.randint(-200, 200))
    return nodes


async def authorize(user, node, verifier=EXAMPLE, **changes):
    pkce = {"code_challenge": encode(crypto.sha256(verifier)), "code_challenge_method": "S256"}
    fields = {"client_id": "notes-app", "redirect_uri": NOTES, "state": "s1", **pkce, **changes}
    return await ask(user, node, "authorize", **{name: value for name, value in fields.items() if value is not None})


async def login(user="alice", node="n1", verifier=None, client_id="notes-app", uri=NOTES):
    """Returns the request with which the app exchanges its code."""
    verifier = verifier or encode(secret())
    op = await authorize(user, node, verifier, client_id=client_id, redirect_uri=uri)
    address, _, rest = str(got(op, "location")).partition("?code=")
    expect(HONEST, address == uri, op, f"logged in to {client_id}", f"a redirect to {uri} with a code")
    return {"client_id": client_id, "redirect_uri": uri, "code": rest.split("&")[0], "code_verifier": verifier}


async def exchange(sender, node, request, **changes):
    return await ask(sender, node, "token", **{name: value for name, value in {**request, **changes}.items() if value is not None})


async def works(node, request, when, user="alice"):
    op = await exchange(request["client_id"], node, request)
    expect(HONEST, got(op, "token_for") == user, op, f"sent its code with the right verifier {when}", f"a token for {user}")


@scenario("Mallory reads the code and is the first to send it", checks=[STOLEN, HONEST])
async def stolen_code():
    setup()
    for verifier, what in [
        (None, "without a verifier"),
        (encode(secret()), "with a verifier of her own"),
        (encode(crypto.sha256(EXAMPLE)), "with the challenge as the verifier"),
    ]:
        request = await login(verifier=EXAMPLE)
        expect_refusal(STOLEN, await exchange("mallory", "n2", request, code_verifier=verifier), f"sent Alice's code {what}")
    await works("n2", await login(verifier=EXAMPLE), "from the lesson's example")
    await works("n1", request, "after Mallory's failed attempt with that code")
    for code in ["invented", None]:
        expect_refusal(STOLEN, await exchange("mallory", "n1", request, code=code), "sent an invented code" if code else "sent no code")
    happened(operations=10)


@scenario("Alice follows login links that Mallory has changed", checks=[EXACT, STOLEN])
async def changed_links():
    setup()
    for changes in [
        {"redirect_uri": "https://evil.example/cb"}, {"redirect_uri": NOTES + ".evil"}, {"redirect_uri": NOTES + "/../upload"},
        {"redirect_uri": NOTES + "?next=evil.example"}, {"redirect_uri": NOTES[:-1]}, {"redirect_uri": NOTES[:-2] + "CB"},
        {"redirect_uri": PHOTOS}, {"redirect_uri": None}, {"client_id": "evil-app"},
        {"redirect_uri": "https://evil.example/cb", "code_challenge": None},
    ]:
        action = f"followed a login link of notes-app with the changes {changes}, so its URI isn't registered for its client"
        expect_refusal(EXACT, await authorize("alice", "n1", **changes), action, 400, "invalid_request")
    for changes, what in [
        ({"code_challenge": None}, "no challenge"),
        ({"code_challenge_method": None}, "no method"),
        ({"code_challenge_method": "plain", "code_challenge": EXAMPLE}, "the method plain"),
        ({"code_challenge_method": "S1"}, "an unknown method"),
    ]:
        op, location = await authorize("alice", "n2", **changes), NOTES + "?error=invalid_request&state=s1"
        expect(STOLEN, got(op, "location") == location, op, f"followed a login link with {what}", f"a redirect to {location}")
    happened(operations=14)


@scenario("Codes arrive late, or from the wrong place", checks=[BOUND, HONEST])
async def wrong_place():
    setup()
    await sleep(5000)
    await crash("n2", 50)  # from here on, n2's now() differs from that of n1
    await heal(10)
    request, late = await login(), await login()
    for changes, what in [
        ({"client_id": "photo-app"}, "as the client photo-app"),
        ({"redirect_uri": PHONE}, "with the app's other registered URI"),
        ({"redirect_uri": None}, "without a redirect URI"),
    ]:
        expect_refusal(BOUND, await exchange("mallory", "n2", request, **changes), f"sent a code of notes-app and its verifier {what}")
    # The clocks differ by at most 400 ms, and the requests so far took less than 200 ms.
    await sleep(59_000)
    await works("n2", request, "after 59 s, and after wrong attempts with that code")
    await sleep(1500)
    expect_refusal(BOUND, await exchange("notes-app", "n2", late), "sent a code that was more than 60 s old")
    happened(operations=7, kills=1)


@scenario("A code is sent twice", checks=[ONCE, HONEST])
async def twice():
    setup()
    request = await login()
    await works("n1", request, "for the first time")
    expect_refusal(ONCE, await exchange("mallory", "n2", request), "sent a copy of an exchange that had succeeded")
    # n1 loads the code after 100 ms, and deletes it after 200 ms. n2 acts in between.
    net.link("n1", "lin-kv", constant(100))
    request = await login()
    await works("n2", request, "right after a redirect from n1, whose link to the store is slow")
    request = await login()
    slow = start(exchange("mallory", "n1", request))
    await sleep(120)
    await works("n2", request, "while n1 was handling a copy")
    expect_refusal(ONCE, await slow, "sent a copy of an exchange to n1, whose link to the store is slow, and the app sent the original to n2 120 ms later")
    happened(operations=8)


@scenario("Several users log in, and a node loses the store", checks=[HONEST])
async def many_users():
    nodes = setup()
    logins = [("alice", "notes-app", NOTES), ("bob", "notes-app", PHONE), ("carol", "photo-app", PHOTOS), ("alice", "notes-app", NOTES)]
    requests = await gather(*[login(user, random.choice(nodes), None, app, uri) for user, app, uri in logins])
    net.isolate("n1")
    for op in [await authorize("alice", "n1"), await exchange("notes-app", "n1", requests[0])]:
        expect_refusal(HONEST, op, f"sent {op.request['type']} while n1 was cut off from the store", 503, "unavailable")
    await crash("n2", 50)
    await heal(100)
    await gather(*[works(random.choice(nodes), request, "after the faults", row[0]) for row, request in zip(logins, requests)])
    happened(operations=10, kills=1)


@scenario("Mallory keeps guessing, a swap is lost, and copies reach one node", checks=[STOLEN, EXACT, BOUND, ONCE, HONEST], seeds=1)
async def persistent():
    setup()
    for uri in [NOTES + "/", NOTES + "#", NOTES + " "]:
        expect_refusal(EXACT, await authorize("alice", "n1", redirect_uri=uri), f"followed a login link with the URI {uri!r}", 400, "invalid_request")
    verifier = (EXAMPLE * 3)[:128]
    request, late, *_ = [await login(verifier=verifier) for _ in range(12)]
    await sleep(50_000)
    for target in [request] * 22 + [late]:
        guess = random.choice([verifier[:-1], verifier.lower(), verifier + "a"])
        expect_refusal(STOLEN, await exchange("mallory", "n1", target, code_verifier=guess), "sent Alice's code with an almost right verifier")
    cut = net.drop("cas")
    expect_refusal(ONCE, await exchange("notes-app", "n1", request), "sent its code after Mallory's guesses, while the network lost every swap", 503, "unavailable")
    net.heal(cut)
    ops = await gather(*[exchange("notes-app", "n1", request) for _ in range(3)])
    count = len([op for op in ops if op.ok])
    expect(ONCE if count else HONEST, count == 1, ops[0], f"retried with concurrent requests, and got {count} tokens", "one token in all")
    expect_refusal(ONCE, await exchange("mallory", "n1", request), "sent a copy to the node at which the exchange had succeeded")
    await sleep(10_000)
    expect_refusal(BOUND, await exchange("notes-app", "n1", late), "sent a code that was over 60 s old, and that Mallory had tried meanwhile")
    happened(operations=40)
