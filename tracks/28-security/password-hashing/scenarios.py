"""Users register and log in. An attacker steals the disks, and times the responses."""
import json

from lib.evidence import group, happened
from lib.faults import crash
from lib.inputs import large, names
from lib.moments import latest_event
from lib.overlap import at_once
from lib.security import ask, expect, expect_error, from_hex, secret
from sim import check, cluster, crypto, fault, figure, gather, heal, now, random, scenario, sleep

COST_MS, BUDGET_MS = 100, 20_000
WORDS = ["summer", "dragon", "monkey", "sunshine", "football", "welcome", "shadow", "flower", "secret", "coffee"]
COMMON = [f"{word}{number}" for number in range(20) for word in WORDS]


def hash_with(scheme, password, salt):
    """A scheme is the cost of a guess in ms, and the way in which the password and the salt are combined."""
    cost_ms, form = scheme
    salt, password = crypto.hex(salt).encode() if "hex" in form else salt, password.encode()
    if cost_ms > 0:
        return crypto.pbkdf2(password, salt, cost_ms)
    if "hmac" in form:
        return crypto.hmac_sha256(salt, password)
    return crypto.sha256(password if form == "unsalted" else salt + password if "first" in form else password + salt)


def scheme_of(record, op):
    """The attacker knows the program. This finds out what it computes, by trying the likely schemes."""
    slow = [(cost, form) for cost in [COST_MS, int(op.took()), 1, 10, 50] for form in ["", "hex"] if 1 <= cost <= 10_000]
    fast = [(0, form) for form in ["unsalted", "first", "last", "hex first", "hex last", "hmac"]]
    salt, wanted = from_hex(record.get("salt")), from_hex(record.get("hash"))
    return next((it for it in slow + fast if hash_with(it, op.request["password"], salt) == wanted), None)


def dictionary_attack(groups):
    """Tries the list on each group of accounts with the same salt, the largest first, until the time is used up."""
    found, spent_ms = [], 0
    for (scheme, salt), accounts in sorted(groups.items(), key=lambda item: -len(item[1])):
        for guess in COMMON:
            if not accounts or spent_ms + scheme[0] > BUDGET_MS:
                break
            spent_ms += scheme[0]
            digest = hash_with(scheme, guess, salt)
            found += [op for op, stored in accounts if stored == digest]
            accounts = [(op, stored) for op, stored in accounts if stored != digest]
    return found, spent_ms


def stolen_records(nodes):
    lines = [line for node in nodes for line in fault.steal(node)["disk"].get("accounts", "").splitlines()]
    return {record["user"]: record for record in [json.loads(line) for line in lines]}


async def register(node, user, password):
    op = await ask("browser", node, "register", user=user, password=password)
    expect("right-password", op.ok, op, f"registered {user}", "register_ok")
    return op


@scenario("An attacker steals both disks", checks=["few-passwords-found", "record-format", "right-password"])
async def stolen_disks():
    nodes, ops, groups = cluster(nodes=2), [], {}
    # An account costs at least 101 guesses, so 200 guesses are enough for only one salt.
    passwords = random.sample(COMMON[100:], 9)
    for number, password in enumerate(passwords + passwords[:3]):
        ops.append(await register(nodes[number % 2], f"user{number + 1}", password))
        if number == 5:
            await crash("n1", 10)
    records, unfit = stolen_records(nodes), []
    for op in [op for op in ops if op.ok]:
        record = records.get(op.request["user"], {})
        scheme, salt = scheme_of(record, op), from_hex(record.get("salt"))
        if scheme != (COST_MS, "") or len(salt) < 16:
            unfit.append((op, record))
        if scheme is not None:
            groups.setdefault((scheme, salt), []).append((op, from_hex(record["hash"])))
    found, spent_ms = dictionary_attack(groups)
    figure("passwords found", len(found), at_most=1)
    if len(found) > 1:
        example = f"{found[0].request['user']} on {found[0].node} has {found[0].request['password']!r}"
        same_salt = max(groups.values(), key=len)
        if len(same_salt) > 1:
            example += f". {len(same_salt)} accounts have the same salt, so each guess counts for all of them"
        reason = f"Mallory stole the disks at {now():,.0f} ms and found {len(found)} of {len(records)} passwords in {spent_ms:,} ms"
        check("few-passwords-found", False, f"{reason} (expected: at most 1). For example, {example}.", witness=[latest_event(), found[0]])
    check("few-passwords-found", True)
    for op, record in unfit:
        expected = "a salt of at least 16 bytes and crypto.pbkdf2(password, those bytes, COST_MS), both as hex"
        check("record-format", False, f"{op.node} stored {record} (expected: {expected}).", witness=op)
    check("record-format", True)
    await heal(10)
    happened(ok_operations=12)


@scenario("Right and wrong passwords, before and after a restart", checks=["right-password"])
async def logins():
    cluster(nodes=1)
    passwords = {"alice": f"Grüne Tür {random.randint(10, 99)}", "bob": "a long sentence " * 6 + "end", "carol": " spaces count "}
    for user, password in passwords.items():
        await register("n1", user, password)
    records = stolen_records(["n1"])
    for _ in range(2):
        for user, password in passwords.items():
            op = await ask("browser", "n1", "authenticate", user=user, password=password)
            expect("right-password", op.ok, op, f"sent {user}'s right password {password!r}", "authenticate_ok")
        for user, password, what in [
            ("alice", passwords["bob"], "bob's password for alice"),
            ("alice", passwords["alice"].lower(), "alice's password in lower case"),
            ("bob", passwords["bob"][:-1], "bob's password without its last letter"),
            ("alice", passwords["alice"] + " ", "alice's password with a space at its end"),
            ("carol", passwords["carol"].strip(), "carol's password without the spaces around it"),
            ("alice", "", "an empty password for alice"),
            ("alice", str(records.get("alice", {}).get("hash")), "alice's stored hash as her password"),
            ("nobody", "", "an empty password for an unknown user"),
            ("nobody", "dummy", "a password for an unknown user"),
        ]:
            op = await ask("mallory", "n1", "authenticate", user=user, password=password)
            expect_error("right-password", 401, op, f"sent {what}")
        await crash("n1", 10)
        await heal(10)
    happened(operations=20, kills=2)


@scenario("An attacker measures response times", checks=["same-time", "right-password"], seeds=1)
async def timing():
    cluster(nodes=1)
    await register("n1", "alice", "correct horse")
    for count in [1, 4]:
        slowest = []
        for user in ["alice", "nobody"]:
            ops = await gather(*[ask("mallory", "n1", "authenticate", user=user, password=f"guess{i}") for i in range(count)])
            if all([expect_error("right-password", 401, op, f"guessed a password for {user}") for op in ops]):
                slowest.append(max(ops, key=lambda op: op.took()))
            await sleep(10)
        if len(slowest) == 2:
            known, unknown = slowest[0].took(), slowest[1].took()
            what = "one wrong password" if count == 1 else "wrong passwords that were sent together"
            reason = f"n1 took {known:,.0f} ms to refuse {what} for alice, but {unknown:,.0f} ms for an unknown user"
            check("same-time", abs(known - unknown) <= 5, f"{reason} (expected: the same time, within 5 ms).", witness=slowest)
    happened(operations=11)


@scenario("Logins overlap, and the same guesses return many times", checks=["right-password", "same-time"], seeds=1)
async def overlapping():
    cluster(nodes=1)
    passwords = {user: secret(large()).hex() * 20 for user in names(3, "user")}
    await at_once([register("n1", user, password) for user, password in passwords.items()])
    attempts = [(user, password + extra) for user, password in passwords.items() for extra in ["", "x"]]
    for op in await at_once([ask("browser", "n1", "authenticate", user=user, password=password) for user, password in attempts]):
        action = f"sent the long password of {op.request['user']}, who registered and logged in together with others"
        if op.request["password"] in passwords.values():
            expect("right-password", op.ok, op, action, "authenticate_ok")
        else:
            expect_error("right-password", 401, op, f"{action}, with one more letter")
    await register("n1", "alice", "Tür²")
    for guess, count in [("", 1), ("Tür2", 1), ("Tör²", 1), ("x" * 5000, 1), ("Tür2", 22)]:
        slowest = []
        for user in ["alice", "nobody"]:
            ops = await gather(*[ask("mallory", "n1", "authenticate", user=user, password=guess) for _ in range(count)])
            slowest.append(max(ops, key=lambda op: op.took()))
            expect_error("right-password", 401, ops[0], f"sent the wrong password {guess[:10]!r} for {user}")
        known, unknown = [op.took() for op in slowest]
        reason = f"n1 took {known:,.0f} ms to refuse {'a guess' if count == 1 else 'copies of a guess'} of {len(guess)} characters for alice, but {unknown:,.0f} ms for an unknown user"
        check("same-time", abs(known - unknown) <= 5, f"{reason} (expected: the same time, within 5 ms).", witness=slowest)
    op = await ask("browser", "n1", "authenticate", user="alice", password="Tür²")
    expect("right-password", op.ok, op, "sent alice's right password after the guesses", "authenticate_ok")
    happened(operations=9)


@scenario("Three users register at once, with the same password", checks=["record-format", "right-password"], seeds=1)
async def simultaneous_registrations():
    cluster(nodes=1)
    password = random.choice(COMMON)
    ops = await at_once([register("n1", user, password) for user in ["alice", "bob", "carol"]])
    records = stolen_records(["n1"])
    stored = [op for op in ops if op.request["user"] in records]
    by_salt = group(stored, lambda op: str(records[op.request["user"]].get("salt")))
    for sharing in by_salt.values():
        users = " and ".join([op.request["user"] for op in sharing[:2]])
        reason = f"{users} registered at the same time, and n1 stored the same salt for both"
        check("record-format", len(sharing) == 1, f"{reason} (expected: a different salt for each account).", witness=sharing)
    happened(ok_operations=3)
