"""Users log in and out, while an attacker guesses, plants and copies session IDs."""
import re

from lib.evidence import happened
from lib.faults import crash
from lib.security import ask, expect, expect_error, got, secret
from sim import check, clock, cluster, constant, gather, heal, net, now, random, scenario, service, sleep, start, trace, uniform, wait_for

STAYS, LOGOUT, FRESH, ENDS = "stays-logged-in", "logout-everywhere", "new-id-at-login", "ends-in-time"
PRECONDITION_FAILED = 22


async def setup(count=3):
    nodes = cluster(nodes=count, latency=uniform(2, 8))
    service("lin-kv")
    for node in nodes:
        clock.skew(node, random.randint(-500, 500))
    await gather(*[ask(user, node, "register", user=user, password="pw") for node in nodes for user in ["alice", "mallory"]])
    return nodes


async def login(user, node, **cookie):
    op = await ask(user, node, "login", user=user, password="pw", **cookie)
    expect(STAYS, isinstance(got(op, "session"), str), op, "logged in", "login_ok with a session ID as text")
    return str(got(op, "session"))


async def works(user, node, session, when):
    op = await ask(user, node, "profile", session=session)
    expect(STAYS, got(op, "user") == user, op, f"used her session {when}", f"profile_ok with user '{user}'")


async def refused(name, node, session, what):
    expect_error(name, 401, await ask("mallory", node, "profile", session=session), f"used {what}")


async def logout(node, session):
    op = await ask("alice", node, "logout", session=session)
    return expect(LOGOUT, op.ok, op, "logged out", "logout_ok")


def swap_failed(node, since):
    responses = [message["body"] for message in trace.messages(src="lin-kv", dest=node) if message["sent_at"] >= since]
    return any(body.get("code") == PRECONDITION_FAILED for body in responses)


@scenario("Mallory guesses session IDs", checks=["unguessable", STAYS])
async def guessing():
    await setup(1)
    victim, own = await login("alice", "n1"), await login("mallory", "n1")
    digits = re.search("[0-9a-f]+$", own)
    for base, form in [(10, "d"), (16, "x")]:
        if digits and (base == 16 or digits[0].isdigit()):
            guess = own[:digits.start()] + format(int(digits[0], base) - 1, f"0{len(digits[0])}{form}")
            await refused("unguessable", "n1", guess, f"the ID {guess}, which she guessed from her own ID {own}")
    ids = [victim, own] + [await login("mallory", "n1") for _ in range(10)]
    # A random hex digit is the same in 12 IDs with a probability of 16^-11.
    varying = len([column for column in zip(*ids) if len(set(column)) > 1])
    op = await ask("mallory", "n1", "profile", session=ids[-1])
    reason = f"n1 issued 12 IDs, such as {ids[-2]} and {ids[-1]}. {len(set(ids))} are distinct, and they differ in {varying} positions"
    check("unguessable", varying >= 32 and len(set(ids)) == 12, f"{reason} (expected: 12 IDs with 32 random hex digits).", witness=op)
    await works("alice", "n1", victim, "after other logins")
    # An ID that is computed from names, counters, times and the seeded `random` repeats when all of these repeat.
    wall_ms, repeated = clock.read("n1"), []
    for _ in range(2):
        await crash("n1", 10)
        await heal(10)
        clock.jump("n1", wall_ms - clock.read("n1"))
        repeated.append(await ask("alice", "n1", "login", user="alice", password="pw"))
    first, second = [got(op, "session") for op in repeated]
    reason = f"n1 restarted twice with its clock set to the same time, and issued the ID {first} both times, so Mallory can compute it"
    expected = "IDs that nobody can predict"
    check("unguessable", first is None or first != second, f"{reason} (expected: {expected}).", witness=repeated)
    happened(ok_operations=16)


@scenario("Mallory plants an ID in Alice's browser", checks=[FRESH, STAYS])
async def fixation():
    await setup()
    phone = await login("alice", "n1")
    for planted, what in [
        (secret(16).hex(), "an invented ID"),
        (await login("mallory", "n1"), "the ID of her own session"),
        (await login("alice", "n1"), "a copy of an earlier ID of Alice"),
    ]:
        session = await login("alice", "n2", session=planted)
        await refused(FRESH, "n3", planted, f"{what}, which Alice's browser had sent with her login")
        await works("alice", "n1", session, "after her login")
    await works("alice", "n2", phone, "from another browser")
    happened(ok_operations=15)


@scenario("Alice logs out while Mallory uses a copy of her ID", checks=[LOGOUT, STAYS])
async def racing_logout():
    nodes = await setup()
    await logout("n1", "unknown")
    # n1's first request reaches the store after 100 ms, and a second one after 200 ms. n2 acts between them.
    net.link("n1", "lin-kv", constant(100))
    for user_node, logout_node, race in [
        ("n1", "n2", "while n1, whose link to the store is slow, got a use of that ID"),
        ("n2", "n1", "while n2 got a use of that ID, which must not stop the deletion"),
    ]:
        session = await login("alice", "n3")
        await works("alice", "n3", session, "after her login")
        use, end = ask("mallory", user_node, "profile", session=session), logout(logout_node, session)
        slow = start(use if user_node == "n1" else end)
        await sleep(120)
        await (end if user_node == "n1" else use)
        op = await slow
        if user_node == "n1" and swap_failed("n1", op.sent_at):
            expect_error(LOGOUT, 401, op, "used an ID. Alice logged out meanwhile, so n1's swap failed, and n1 had to load the record again")
        for node in nodes:
            await refused(LOGOUT, node, session, f"an ID that Alice had logged out at {logout_node} {race}")
    happened(operations=20)


@scenario("A node loses the store, and another one restarts", checks=[LOGOUT, STAYS])
async def store_unreachable():
    nodes = await setup()
    lonely, first, second = random.sample(nodes, 3)
    copied, kept = await login("alice", lonely), await login("alice", first)
    await works("alice", lonely, copied, "after her login")
    net.isolate(lonely)
    await logout(first, copied)
    op = await ask("mallory", lonely, "profile", session=copied)
    expect_error(LOGOUT, 503, op, f"used an ID that Alice had logged out, while {lonely} was cut off from the store")
    op = await ask("alice", lonely, "logout", session=kept)
    expect_error(LOGOUT, 503, op, f"tried to log out while {lonely} was cut off from the store")
    op = await ask("alice", lonely, "login", user="alice", password="pw")
    expect_error(STAYS, 503, op, f"tried to log in while {lonely} was cut off from the store, so it couldn't save a session")
    await crash(first, 50)
    await heal(100)
    await refused(LOGOUT, lonely, copied, "an ID that Alice had logged out")
    await gather(*[works("alice", node, kept, "in concurrent requests") for node in nodes + nodes])
    happened(ok_operations=15, kills=1)


@scenario("Sessions time out", checks=[ENDS, STAYS])
async def timeouts():
    nodes = await setup()
    await sleep(5000)
    await crash("n2", 50)  # from here on, n2's now() differs from that of the others
    await heal(10)
    idle, busy, used_once = await login("alice", "n1"), await login("alice", "n1"), await login("alice", "n3")
    began = now()
    # Two clocks differ by at most 1 s, so every request is 2 s away from a limit.
    for second, session, node, flaw in [
        (3, used_once, "n1", None), (28, busy, "n2", None), (31, used_once, "n3", None),
        (32, idle, "n2", "nobody had used for 32 s"), (33, idle, "n1", "had timed out, for a second time"),
        (56, busy, "n3", None), (63, used_once, "n2", "nobody had used for 32 s"), (84, busy, "n1", None),
        (112, busy, random.choice(nodes), None), (118, busy, "n2", None),
        (122, busy, random.choice(nodes), "was in use all the time, but 122 s old"),
    ]:
        await sleep(max(0, began + second * 1000 - now()))
        if flaw:
            await refused(ENDS, node, session, f"a copied ID whose session {flaw}")
        else:
            await works("alice", node, session, f"{second} s after her login, and at most 28 s after its last use")
    happened(operations=20)


@scenario("One use meets 55 others, a user has many sessions, and a logout is lost", checks=[STAYS, LOGOUT, FRESH], seeds=1)
async def contention():
    await setup(2)
    users = ["alice", "mallory"]
    # A save takes longer than a password's hash, so the two logins overlap.
    net.link("n1", "lin-kv", constant(150))
    sessions = await gather(*[login(user, "n1") for user in users])
    await gather(*[works(user, "n1", session, "together with another user") for user, session in zip(users, sessions)])
    for a, b, ms in [("n1", "lin-kv", 6), ("lin-kv", "n1", 1), ("n2", "lin-kv", 1), ("lin-kv", "n2", 1)]:
        net.link(a, b, constant(ms))
    slow = start(works("alice", "n1", sessions[0], "while n2 kept getting other uses of it"))
    for _ in range(55):
        if not await wait_for(sent="cas", src="n1", timeout=30):
            break
        await works("alice", "n2", sessions[0], "while n1 was handling another use")
    await slow
    ended, replaced, *_ = [await login("alice", "n2") for _ in range(12)]
    for session in [ended, replaced]:
        await works("alice", "n1", session, "after more logins in other browsers")
    cuts = [net.drop("write"), net.drop("cas")]
    expect_error(LOGOUT, 503, await ask("alice", "n2", "logout", session=ended), "logged out while n2's writes to the store were lost")
    await sleep(3000)
    expect_error(STAYS, 503, await ask("alice", "n2", "profile", session=replaced), "used her session while n2 couldn't record that use")
    for cut in cuts:
        net.heal(cut)
    await logout("n2", ended)
    await refused(LOGOUT, "n1", ended, "an ID that Alice had logged out at her second attempt")
    for _ in range(2):
        await works("alice", "n1", await login("alice", "n2", session=replaced), "after a login with an old ID")
        await refused(FRESH, "n1", replaced, "an ID that Alice's browser had sent with a login")
    await works("alice", "n1", sessions[0], "after a logout in another browser")
    happened(ok_operations=8)
