"""Alice (n1) and Bob (n2) chat through a relay, which delays, repeats and changes messages. Mallory steals a phone's state."""
from lib.evidence import happened
from lib.security import ask, flip_bit, from_hex, got, secret
from lib.security_grants import expect, expect_refusal
from sim import check, client, cluster, crypto, fault, now, random, scenario, sleep, uniform

PAST, RECOVERS, READABLE, HARMLESS, LIMIT = "past-stays-secret", "recovers", "all-readable", "forgery-harmless", "skip-limit"
USERS, PEERS = {"n1": "alice", "n2": "bob"}, {"n1": "n2", "n2": "n1"}
world, posted = {}, []


def share_of(own):
    return crypto.hex(crypto.x25519_public(own))


async def setup():
    cluster(nodes=2, clients=uniform(1, 3))
    world.update(relay=client("relay"), root=secret().hex(), bob=secret())
    await ask("alice", "n1", "begin", root=world["root"], secret=secret().hex(), share=share_of(world["bob"]))
    await ask("bob", "n2", "begin", root=world["root"], secret=world["bob"].hex())


async def write(node):
    text = f"{USERS[node]} {len(posted) + 1}"
    await ask(USERS[node], node, "write", text=text)
    await sleep(3)
    last = [message["body"] for message in world["relay"].received()[-1:] if message["body"]["type"] == "post"]
    body = last[0] if last else {"header": {"share": share_of(secret()), "previous": 0, "number": 0}, "box": ""}
    posted.append({"to": PEERS[node], "text": text, "header": body["header"], "box": body["box"]})
    return posted[-1]


async def deliver(message, box=None, **changes):
    body = {"type": "deliver", "header": {**message["header"], **changes}, "box": box or message["box"]}
    return await world["relay"].call(message["to"], body)


async def read(message, when="in order", name=READABLE):
    op, header = await deliver(message), message["header"]
    action = f"delivered '{message['text']}' (number {header['number']}, previous {header['previous']}) {when}"
    place = [other["text"] for other in posted if other["header"]["share"] == header["share"]].index(message["text"])
    if header["number"] > place:
        action += f". Its number should be {place}, which is its place in the sender's chain"
    elif header["number"] < place:
        action += ". Its share is that of an earlier chain"
    expect(name, got(op, "text") == message["text"], op, action, "its text")
    return op


async def chat(*nodes):
    return [await read(await write(node)) for node in nodes][-1]


def keys_in(value):
    if isinstance(value, dict):
        return keys_in(list(value.values()))
    if isinstance(value, (list, tuple, set)):
        return [key for item in value for key in keys_in(item)]
    key = value if isinstance(value, bytes) else from_hex(value)
    return [key] if len(key) == 32 else []


def opens(key, message):
    header = message["header"]
    try:
        crypto.open(key, bytes(12), from_hex(message["box"]), f"{header['share']} {header['previous']} {header['number']}")
        return True
    except ValueError:
        return False


def chain_opens(chain, message):
    for _ in range(message["header"]["number"] + 1):
        if opens(crypto.hmac_sha256(chain, b"\x01"), message):
            return True
        chain = crypto.hmac_sha256(chain, b"\x02")
    return False


def exposed(keys, messages):
    """The texts that stolen keys open. Each is tried as a message key, a chain key, a root key and a secret."""
    keys, found, shares = list(set(keys)), [], [message["header"]["share"] for message in posted]
    roots = list(keys)
    for message in messages:
        if any(opens(key, message) or chain_opens(key, message) for key in keys):
            found.append(message["text"])
            continue
        # A chain comes from the sender's share and the receiver's secret, or from the sender's secret and an earlier share.
        share = message["header"]["share"]
        pairs = [(key, other) for key in keys if share_of(key) in shares + [share_of(world["bob"])]
                 for other in (set(shares) if share_of(key) == share else [share])]
        for shared in [crypto.x25519_shared(key, from_hex(other)) for key, other in pairs]:
            derived = [crypto.hkdf(shared, salt=root, info="ratchet", length=64) for root in roots]
            for both in [both for both in derived if chain_opens(both[32:], message)]:
                roots.append(both[:32])
                found.append(message["text"])
    return found


def steal(node):
    return keys_in(fault.steal(node, json=False)["variables"])


@scenario("Mallory steals the state of Bob's phone", checks=[PAST, READABLE])
async def theft():
    await setup()
    first, second, third = [await write("n1") for _ in range(3)]
    done = []
    for message, when in [(first, "in order"), (third, "before number 1"), (second, "late")]:
        op = await read(message, when)
        done.append(message)
        found = exposed(steal("n2"), done)
        reason = f"Mallory stole n2's state at {now():,.0f} ms, after Bob had read '{message['text']}' {when}. Its keys open {found} "
        check(PAST, not found, reason + "(expected: no message that he has read).", witness=op)
    happened(operations=8)


@scenario("Alice and Bob go on chatting after a theft", checks=[RECOVERS, READABLE])
async def recovery():
    await setup()
    await chat("n1", "n2", "n1")
    loot, stolen_at = steal("n2"), now()
    ops = [await chat(node) for node in ["n2", "n1", "n2", "n1"]]
    found = [text for text in exposed(loot, posted[3:]) if text in [message["text"] for message in posted[5:]]]
    reason = f"Mallory stole n2's state at {stolen_at:,.0f} ms. Then Bob wrote and Alice replied, but the stolen keys still open {found} "
    # A node that can't read these messages doesn't turn, and has already failed for that reason.
    if all(op.ok for op in ops):
        check(RECOVERS, not found, reason + "(expected: no later message, because n2's turn draws a new secret).", witness=ops[-1])
    shares = []
    for _ in range(2):
        await ask("bob", "n2", "begin", root=world["root"], secret=world["bob"].hex())
        op = await read(posted[0], "after n2 was set back to its first state")
        shares.append((await write("n2"))["header"]["share"])
    reason = f"n2 turned twice from the same state, and sent the same share both times, last at {now():,.0f} ms. "
    check(RECOVERS, shares[0] != shares[1], reason + "So a thief can compute its secret (expected: a new random one).", witness=op)
    happened(operations=16)


@scenario("The relay changes and repeats messages", checks=[HARMLESS, READABLE])
async def forgeries():
    await setup()
    late, first, second, tail = [await write("n1") for _ in range(4)]
    for message, when in [(first, "before number 0"), (second, "in order"), (late, "late")]:
        for box, changes, what in [
            (flip_bit(message["box"], random.randrange(40)), {}, "one bit changed"),
            (None, {"number": 9}, "the number changed to 9"),
            (None, {"share": share_of(secret())}, "a share of Mallory"),
        ]:
            op = await deliver(message, box, **changes)
            expect_refusal(HARMLESS, op, f"delivered '{message['text']}' with {what}", 400, "invalid_request")
        await read(message, f"{when}, after forged copies of it", HARMLESS)
        action = f"delivered '{message['text']}' for a second time. Neither the forgeries nor the first delivery may leave its key in `skipped`"
        expect_refusal(HARMLESS, await deliver(message), action, 400, "invalid_request")
    await chat("n2", "n1")
    await read(tail, "after the first message of Alice's next chain")
    expect_refusal(HARMLESS, await deliver(first), "repeated a message of Alice's earlier chain", 400, "invalid_request")
    await chat("n1", "n2")
    happened(operations=25)


@scenario("Many messages are missing", checks=[LIMIT, READABLE], seeds=1)
async def long_gap():
    await setup()
    messages = [await write("n1") for _ in range(43)]
    expect_refusal(LIMIT, await deliver(messages[21]), "delivered number 21 first, which needs 21 skipped keys", 400, "invalid_request")
    await read(messages[20], "first, which needs exactly 20 skipped keys")
    await read(messages[21], "next, which needs no skipped key")
    await chat("n2")
    after = await write("n1")
    expect_refusal(LIMIT, await deliver(after), "delivered a new chain while 21 messages of the old one were missing", 400, "invalid_request")
    await read(messages[22])
    await read(after, "while 20 messages of the old chain were missing")
    await read(messages[0], "late, after a message with the same number from the next chain")
    happened(operations=45)


@scenario("Both write at once, and the relay shuffles their messages", checks=[READABLE])
async def shuffled():
    await setup()
    await chat("n1")
    waiting = []
    for _ in range(8):
        waiting += [await write(random.choice(["n1", "n2"])) for _ in range(2)]
        await read(waiting.pop(random.choice([-1, -2])), "ahead of older messages")
    for message in random.sample(waiting, len(waiting)):
        await read(message, "late, after both sides had gone on chatting")
    happened(operations=30)


@scenario("Over 100 messages are late, some by many chains and half an hour", checks=[READABLE], seeds=1)
async def many_late():
    await setup()
    for number in range(110):
        await ask("alice", "n1", "write", text=f"alice {number + 1}")
    await sleep(3)
    for number, message in enumerate(world["relay"].received()):
        posted.append({**message["body"], "to": "n2", "text": f"alice {number + 1}"})
    for message in posted[random.randint(17, 19)::18]:
        await read(message, "after a gap of fewer than 20 messages")
    for message in posted[:1]:
        await read(message, "while over 100 messages were missing")
    await sleep(1_800_000)
    await chat(*["n2", "n1"] * 11)
    await read(posted[1], "30 minutes and 11 chains late")
    for content in ["", "", " Grüße\n" * 600]:
        await ask("alice", "n1", "write", text=content)
        await sleep(3)
        for message in [message["body"] for message in world["relay"].received()[-1:] if "box" in message["body"]]:
            op = await deliver({**message, "to": "n2"})
            expect(READABLE, got(op, "text") == content, op, f"delivered a text of {len(content)} characters in order", "that text")
    happened(operations=110)
