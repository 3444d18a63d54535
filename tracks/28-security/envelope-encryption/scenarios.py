"""Clients save documents while an operator rotates the master key. The scenario plays the KMS and the blob store."""
import json
import re

from lib.evidence import happened
from lib.faults import crash
from lib.security import ask, from_hex, got, secret
from lib.security_grants import expect, expect_refusal
from sim import actor, actor_reply, check, cluster, constant, crypto, gather, heal, net, now, random, scenario, service, sleep, start, trace, uniform, wait_for

SECRET, READABLE, SWAPS, UNUSED, CHEAP = "nothing-readable", "always-readable", "swaps-refused", "old-keys-unused", "cheap-rotation"
versions, data_keys, blobs, texts = {"latest": 1, "least": 1}, {}, {}, {}


def version_of(wrapped):
    return int(wrapped.split(":")[1][1:]) if isinstance(wrapped, str) and wrapped in data_keys else 0


def kms(msg):
    """A wrapped key is a random name for its data key here. A node can't tell that from encryption."""
    kind, old = msg["body"]["type"], msg["body"].get("ciphertext")
    if kind != "datakey" and version_of(old) < versions["least"]:
        return actor_reply(msg, {"type": "error", "code": 400, "error": "unknown key or disabled version"})
    key, response = secret().hex() if kind == "datakey" else data_keys[old], {"type": f"{kind}_ok"}
    if kind != "decrypt":
        response["ciphertext"] = f"vault:v{versions['latest']}:{secret(8).hex()}"
        data_keys[response["ciphertext"]] = key
    actor_reply(msg, response if kind == "rewrap" else {**response, "plaintext": key})


def blob_store(msg):
    body = msg["body"]
    if body["type"] == "put":
        blobs[f"blob-{len(blobs) + 1}"] = body["data"]
        actor_reply(msg, {"type": "put_ok", "id": f"blob-{len(blobs)}"})
    else:
        actor_reply(msg, {"type": "get_ok", "data": blobs.get(str(body.get("id")), "")})


def setup():
    nodes = cluster(nodes=2, latency=uniform(2, 8))
    service("lin-kv")
    actor("kms", kms)
    actor("blobs", blob_store)
    return nodes


async def save(node, name, text=None):
    texts[name] = f"{name}: secret {random.randint(1000, 9999)} €" if text is None else text
    op = await ask("alice", node, "save", name=name, text=texts[name])
    expect(READABLE, op.ok, op, f"saved {name}", "save_ok")
    return op


async def read(node, name, when):
    op = await ask("alice", node, "load", name=name)
    expect(READABLE, got(op, "text") == texts[name], op, f"loaded {name} {when}", f"the text {texts[name]!r}")


async def record_of(name):
    record = got(await ask("mallory", "lin-kv", "read", key=name), "value")
    return record if isinstance(record, dict) else {}


async def rewrap_all(names, when):
    op = await ask("operator", "n1", "rewrap_all", names=names, latest=versions["latest"])
    expect(UNUSED, op.ok, op, f"had {', '.join(names)} rewrapped {when}", "rewrap_all_ok")
    for name in [name for name in names if name in texts]:
        version = version_of((await record_of(name)).get("wrapped"))
        reason = f"n1 finished a rewrap at {now():,.0f} ms, {when}. The record of {name} has "
        reason += f"a key of version {version}" if version else "no wrapped key from the KMS"
        check(UNUSED, version == versions["latest"], f"{reason} (expected: version {versions['latest']}).", witness=op)
    return op


def opens_a_blob(key, name):
    for blob in blobs.values():
        try:
            crypto.open(from_hex(key), bytes(12), from_hex(blob), name)
            return True
        except ValueError:
            continue
    return False


@scenario("Mallory copies both stores", checks=[SECRET, READABLE, SWAPS])
async def stolen_stores():
    setup()
    used = []
    for name, text in [("salaries", None), ("menu", ""), ("salaries", None)]:
        op, record = await save("n1", name, text), await record_of(name)
        stored = json.dumps([message["body"] for message in trace.messages(src="n1", dest="lin-kv")])
        keys = [key for key in re.findall("[0-9a-f]{64}", stored) if key in data_keys.values() or opens_a_blob(key, name)]
        keys += [key for key in data_keys.values() if any(key in blob for blob in blobs.values())]
        copied = f"Mallory copied the stores after Alice's save of {name} at {op.sent_at:,.0f} ms. She found "
        check(SECRET, not keys, copied + "a plain data key, which opens the document (expected: only a wrapped key).", witness=op)
        plain = "secret" in stored or any(b"secret" in from_hex(blob) for blob in blobs.values())
        check(SECRET, not plain, copied + "its text (expected: only a sealed blob).", witness=op)
        key = data_keys.get(str(record.get("wrapped")))
        problem = "the data key of an earlier save" if key else "no key from the KMS under 'wrapped'"
        check(SECRET, key is not None and key not in used, f"{copied}{problem} (expected: a new one for each save).", witness=op)
        used.append(key)
        await read("n2", name, "at the other node")
    expect_refusal(READABLE, await ask("alice", "n2", "load", name="plans"), "loaded a document that doesn't exist", 404, "not_found")
    await ask("mallory", "lin-kv", "write", key="menu", value=await record_of("salaries"))
    op = await ask("mallory", "n2", "load", name="menu")
    expect_refusal(SWAPS, op, "copied the record of salaries to the name menu, and loaded menu", 500, "damaged_record")
    happened(ok_operations=9)


@scenario("The operator rotates the master key, and disables old versions", checks=[READABLE, UNUSED, CHEAP])
async def rotation():
    nodes = setup()
    versions["latest"] = 7
    for name in ["salaries", "menu", "plans"]:
        versions["latest"] += 1
        await save(random.choice(nodes), name)
    await read("n2", "salaries", "after two rotations, before any rewrap")
    for old, when in [(2, "when two of three keys were old"), (0, "for a second time"), (3, "after one more rotation")]:
        versions["latest"] += 1 if old == 3 else 0
        op = await rewrap_all(["salaries", "missing", "menu", "plans"], when)
        calls = [m for m in trace.messages(src="n1") if m["sent_at"] >= op.sent_at and m["dest"] in ["kms", "blobs"]]
        kinds = [f"{m['body']['type']} to {m['dest']}" for m in calls]
        reason = f"The operator started the job at {op.sent_at:,.0f} ms, {when}. n1 sent {', '.join(kinds)} "
        cheap = len(kinds) <= old and set(kinds) <= {"rewrap to kms"}
        check(CHEAP, cheap, reason + f"(expected: {old} rewrap requests to kms, and nothing else).", witness=calls)
        versions["least"] = versions["latest"]
        await gather(*[read("n2", name, "after the old versions were disabled") for name in texts])
    op = await ask("operator", "n1", "rewrap_all", names=["menu"], latest=versions["latest"] - 1)
    calls = [m for m in trace.messages(src="n1", dest="kms") if m["sent_at"] >= op.sent_at]
    expect(CHEAP, op.ok and not calls, op, "repeated an earlier job, for a key that was already newer", "rewrap_all_ok, without a request to kms")
    happened(ok_operations=15)


@scenario("Alice saves a document while its key is rewrapped", checks=[READABLE, UNUSED])
async def racing_save():
    setup()
    # n1 loads the record within 20 ms, and writes it after 200 ms. n2 saves its record after about 100 ms.
    net.link("n1", "kms", constant(200))
    net.link("n2", "blobs", constant(80))
    for early, when in [(0, "while n2 saved the document"), (20, "while n2 saved the document with a data key from before the rotation")]:
        await save("n2", "salaries")
        saving = start(save("n2", "salaries"))
        if early:
            await sleep(early)
        versions["latest"] += 1
        await rewrap_all(["salaries"], when)
        await saving
        await read("n2", "salaries", f"after n1 had rewrapped its key {when}")
    happened(ok_operations=8)


@scenario("Services are unreachable, and a node crashes during the job", checks=[READABLE, UNUSED])
async def failures():
    setup()
    names = ["salaries", "menu", "plans"]
    await gather(*[save("n2", name) for name in names])
    for other in ["blobs", "kms", "lin-kv"]:
        cut = net.cut("n1", other)
        op = await ask("alice", "n1", "load", name="plans")
        # Blobs and data keys never change, so a node may cache them.
        if other == "lin-kv" or got(op, "text") != texts["plans"]:
            expect_refusal(READABLE, op, f"loaded plans while n1 was cut off from {other}", 503, "unavailable")
        net.heal(cut)
    for other in ["blobs", "kms", "lin-kv"]:
        cut = net.cut("n2", other)
        op = await ask("alice", "n2", "save", name="menu", text="never stored")
        expect_refusal(READABLE, op, f"saved menu while n2 was cut off from {other}", 503, "unavailable")
        net.heal(cut)
        await read("n1", "menu", f"after a save had failed to reach {other}")
    versions["latest"] += 1
    for other in ["kms", "lin-kv"]:
        cut = net.cut("n1", other)
        op = await ask("operator", "n1", "rewrap_all", names=["menu"], latest=2)
        action = f"started the job while n1 was cut off from {other}, so the key of menu stayed old"
        expect_refusal(UNUSED, op, action, 503, "unavailable")
        net.heal(cut)
    start(ask("operator", "n1", "rewrap_all", names=names, latest=2))
    await sleep(random.randint(5, 70))
    await crash("n1", 50)
    await heal(50)
    await gather(*[read("n2", name, "after n1 had crashed during the job") for name in names])
    await rewrap_all(names, "after its crash in the first attempt")
    happened(ok_operations=9, kills=1)


@scenario("Jobs overlap, a record changes during 55 rewraps, and texts return", checks=[READABLE, UNUSED], seeds=1)
async def contention():
    setup()
    records = []
    for name in ["salaries", "salaries", "menu", "plans"]:
        await save("n2", name)
        records.append((await record_of(name), texts[name]))
    versions["latest"] += 1
    net.link("n1", "kms", constant(200))
    jobs = [start(rewrap_all([name], "beside other jobs")) for name in ["menu", "plans"]]
    await save("n2", "menu")
    await gather(*jobs, rewrap_all(["menu"], "beside other jobs"))
    net.link("n1", "kms", constant(1))
    await gather(*[read("n2", name, "after three jobs and a save had overlapped") for name in ["menu", "plans"]])
    net.latency(constant(1))
    job = start(rewrap_all(["salaries"], "while up to 55 late saves with old keys arrived"))
    for number in range(55):
        if not await wait_for(sent="rewrap", src="n1", timeout=25):
            break
        record, texts["salaries"] = records[number % 2]
        await ask("alice", "lin-kv", "write", key="salaries", value=record)
    await job
    await read("n2", "salaries", "after saves during its rewrap")
    await ask("alice", "n1", "load", name="Menu")
    for node, content in [("n2", "tea"), ("n1", " rice\n"), ("n2", "tea")]:
        await gather(save(node, "Menu", content), save(node, "menu"))
        await gather(*[read("n1", name, "after the nodes had taken turns to save Menu and menu") for name in ["Menu", "menu"]])
    await save("n1", "book", "long " * 2100)
    op = await ask("alice", "n2", "load", name="book")
    expect(READABLE, got(op, "text") == texts["book"], op, "loaded a text of 10,500 characters", "that text")
    await ask("alice", "lin-kv", "write", key="salaries", value=records[0][0])
    cut = net.drop("cas")
    op = await ask("operator", "n1", "rewrap_all", names=["salaries"], latest=versions["latest"])
    expect_refusal(UNUSED, op, "repeated the job after a late save with an old key, while the network lost every swap", 503, "unavailable")
    net.heal(cut)
    await rewrap_all(["salaries"], "after a lost swap")
    happened(ok_operations=10)
