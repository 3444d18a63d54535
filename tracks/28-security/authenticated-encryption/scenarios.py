"""Nodes keep records in a storage service that tries to read them, and returns wrong ones."""
from lib.evidence import happened
from lib.faults import crash
from lib.security import ask, configure, expect, expect_error, flip_bit, from_hex, got, secret
from sim import actor, actor_reply, check, clock, cluster, heal, random, scenario, uniform

CHANGES, SWAPS, OLD = "changes-refused", "swaps-refused", "old-versions-refused"
KEY = secret().hex()
stored, saves = {}, []


def storage(msg):
    body = msg["body"]
    if body["type"] == "write":
        stored[body["key"]] = body["value"]
        actor_reply(msg, {"type": "write_ok"})
    else:
        actor_reply(msg, {"type": "read_ok", "value": stored.get(body["key"], "")})


async def setup(count):
    nodes = cluster(nodes=count, latency=uniform(5, 20))
    actor("storage", storage)
    await configure(nodes, record_key=KEY)
    return nodes


async def save(node, name, version, text):
    op = await ask("alice", node, "save", name=name, version=version, text=text)
    if expect("readable", op.ok, op, f"saved version {version} of {name}", "save_ok"):
        saves.append((op, from_hex(stored[name])))
    return stored.get(name, "")


async def load(node, name, version, text):
    op = await ask("alice", node, "load", name=name, version=version)
    expect("readable", got(op, "text") == text, op, f"loaded the untouched version {version} of {name}", f"text {text!r}")


def xor(a, b):
    return bytes([x ^ y for x, y in zip(a, b)])


def spy():
    """Fails if a text is visible, or if two records were encrypted with the same stream of bytes."""
    streams = {}
    for op, data in saves:
        text = op.request["text"].encode()
        where = f"{op.node} saved {op.request['name']} at {op.sent_at:,.0f} ms"
        check("secret", text not in data, f"{where}, and the record contains its text (expected: only ciphertext).", witness=op)
        # The ciphertext follows the nonce. A record without a nonce begins with it.
        for offset in [12, 0]:
            stream = xor(data[offset:], text)
            if len(stream) < 16:
                continue
            first, known = streams.setdefault((offset, stream[:16]), (op, stream))
            if first is not op:
                read = xor(data[offset:], known)[:len(text)].decode("utf-8", "replace")
                reason = f"{where} with the nonce that {first.node} had used for {first.request['name']} at {first.sent_at:,.0f} ms"
                check("secret", False, f"{reason}. Mallory knew the earlier text, so she read {read!r} (expected: a new nonce each time).", witness=[first, op])
                return


@scenario("The storage service knows one of two texts", checks=["secret", "readable"], seeds=1)
async def known_text():
    await setup(1)
    texts = {"notice": "The office is closed on the first Monday in May.", "offer": f"We will bid {random.randint(11, 99)} million for the harbour."}
    for name, text in texts.items():
        await save("n1", name, 1, text)
    spy()
    for name, text in texts.items():
        await load("n1", name, 1, text)
    happened(operations=5)


@scenario("The storage service returns wrong records", checks=[CHANGES, SWAPS, OLD, "readable"])
async def wrong_records():
    nodes = await setup(2)
    old = await save("n1", "doc1", 11, "Bob may sign contracts.")
    genuine = await save("n2", "doc1", 12, "Nobody may sign contracts.")
    other, similar = await save("n1", "doc2", 12, "Everybody may sign."), await save("n2", "doc11", 2, "Mallory may sign.")
    for name, data, what in [
        (SWAPS, other, "version 12 of doc2"),
        (SWAPS, similar, "version 2 of doc11"),
        (OLD, old, "the older version 11"),
        (CHANGES, flip_bit(genuine, random.randint(0, 23)), "it with a changed bit in the nonce"),
        (CHANGES, flip_bit(genuine, random.randint(24, 60)), "it with a changed bit in the ciphertext"),
        (CHANGES, flip_bit(genuine, -1), "it with a changed bit in the tag"),
        (CHANGES, genuine[:-2], "it without its last byte"),
        (CHANGES, genuine[:24], "only its first 12 bytes"),
        (CHANGES, "", "no bytes"),
    ]:
        stored["doc1"] = data
        op = await ask("alice", random.choice(nodes), "load", name="doc1", version=12)
        expect_error(name, 500, op, f"loaded version 12 of doc1, and the storage service returned {what}")
    stored["doc1"] = genuine
    await load("n1", "doc1", 12, "Nobody may sign contracts.")
    for version, text in enumerate(["", "Grüße: 5 €", " a:1\n"]):
        await save("n1", "team:notes", version, text)
        await load("n2", "team:notes", version, text)
    happened(operations=20)


@scenario("Three nodes save, retry and restart", checks=["secret", "readable"])
async def restarts():
    nodes, latest = await setup(3), {}
    for version in [1, 2, 3]:
        for number in range(18):
            # Each version is saved three times, as by a client that retries with an edited text.
            name, text = f"doc{number % 6}", f"The door code is now {random.randint(10**7, 10**8)}."
            await save(nodes[number // 6], name, version, text)
            latest[name] = text
        for node in ["n1", random.choice(nodes[1:])]:
            await crash(node, 20)
            await configure([node], record_key=KEY)
        await heal(10)
        for name, text in latest.items():
            await load(random.choice(nodes), name, version, text)
    wall_ms = clock.read("n1")
    for name in ["copy1", "copy2"]:
        # Neither the time nor the text can serve as a nonce, because both repeat here.
        clock.jump("n1", wall_ms - clock.read("n1"))
        await save("n1", name, 1, "The same text at the same time.")
    spy()
    happened(operations=70, kills=6)


@scenario("Records are large, and change after they were read", checks=["secret", "readable", CHANGES, SWAPS, OLD], seeds=1)
async def large_records():
    await setup(1)
    name, version, text = secret(70).hex(), random.randint(1, 99), secret(50).hex() * 170
    for _ in range(6):
        await save("n1", name + "a", version, "Draft")
    stored[name + "b"] = await save("n1", name + "a", version, text)
    op = await ask("alice", "n1", "load", name=name + "a", version=version)
    expect("readable", got(op, "text") == text, op, "loaded an untouched text of 17,000 characters", "that text")
    for kind, end, newer, what in [(SWAPS, "b", 0, "long name differs at its end"), (OLD, "a", 2**32, "version is lower by 2^32")]:
        op = await ask("alice", "n1", "load", name=name + end, version=version + newer)
        expect_error(kind, 500, op, f"loaded a record, and the storage service returned one whose {what}")
    # A random byte is the same in seven nonces with a probability of 256^-6.
    varying = len([column for column in zip(*[data[:12] for _, data in saves]) if len(set(column)) > 1])
    reason = f"The nonces of {len(saves)} records differ in only {varying} bytes, so they will repeat too soon (expected: 12 random bytes)."
    check("secret", varying == 12, reason, witness=[saved for saved, _ in saves])
    for content in ["yes", "no\0", "yes"]:
        data = await save("n1", "café", 0, content)
        await load("n1", "café", 0, content)
        for other in ["Café", "cafè", "café ", "café:0"]:
            stored[other] = data
            op = await ask("alice", "n1", "load", name=other, version=0)
            expect_error(SWAPS, 500, op, f"loaded {other!r}, and the storage service returned the record of 'café'")
        stored["café"] = data + "00"
        expect_error(CHANGES, 500, await ask("alice", "n1", "load", name="café", version=0), "loaded a record again, which now had one more byte")
    happened(operations=10)
