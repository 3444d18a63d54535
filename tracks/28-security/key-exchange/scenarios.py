"""Nodes open channels, while an attacker on their link changes and replays the handshake."""
from lib.evidence import happened
from lib.security import ask, expect, expect_error, from_hex, got, secret
from lib.security_channels import channels_of, payload, signing_keys, start_peers
from sim import actor, actor_reply, actor_send, check, crypto, fault, gather, heal, net, now, random, scenario, sleep, trace, uniform

PARTNER, SAME, PROTOCOL, PAST = "right-partner", "same-keys", "follows-protocol", "past-stays-secret"
SECRET = secret()
SHARE = crypto.x25519_public(SECRET).hex()
seen, plan = {}, {}


def signature(signer, role, transcript):
    return crypto.ed25519_sign(signing_keys[signer], f"{role} {transcript}").hex()


def id_of(transcript):
    return crypto.sha256(transcript)[:8].hex()


def mallory(msg):
    """Forwards messages with the changes in `plan`. A change is a function of the fields that the nodes have sent."""
    kind = msg["body"]["type"]
    seen[kind] = payload(msg)
    if kind == "hello_ok" and "as_client" in plan:
        actor_send("n1", "n2", {"type": "finish", "msg_id": 0, **plan["as_client"]()})
    elif kind == "finish" and "finish" not in plan and "hello_ok" in plan:
        actor_reply(msg, {"type": "finish_ok"})
    elif not (kind in ("finish_ok", "error") and "as_client" in plan):
        body = {**msg["body"], **(plan[kind]() if kind in plan else {})}
        actor_send(msg["src"], msg["dest"], {name: value for name, value in body.items() if value is not None})


def mine():
    return {"share": SHARE}


def as_server():
    return {"share": SHARE, "signature": signature("mallory", "server", f"n1 n2 {seen['hello'].get('share')} {SHARE}")}


def as_client(share=SHARE, signed=None):
    transcript = f"n1 n2 {share} {seen['hello_ok'].get('share')}"
    return {"channel": id_of(transcript), "signature": signature("mallory", "client", transcript) if signed is None else signed}


async def intercept():
    await start_peers(2, uniform(5, 20), ["mallory"])
    actor("mallory", mallory)
    net.through("n1", "n2", "mallory")


async def attack(what, **changes):
    before = {node: list(channels_of(node)) for node in ["n1", "n2"]}
    plan.clear()
    plan.update(changes)
    op = await ask("app", "n1", "connect", peer="n2")
    await sleep(100)
    fooled = [node for node in before if set(channels_of(node)) - set(before[node])]
    reason = f"At {op.sent_at:,.0f} ms, n1 began a handshake with n2, and Mallory {what}. {' and '.join(fooled)} opened a channel"
    if check(PARTNER, not fooled, f"{reason} (expected: no channel, because a signature is wrong or old).", witness=op) and "hello_ok" in plan:
        expect_error(PARTNER, 51, op, f"asked n1 to connect to n2, and Mallory {what}")
    plan.clear()


async def connect(client, server, context=""):
    op = await ask("app", client, "connect", peer=server)
    id = str(got(op, "channel"))
    if expect(SAME, op.ok, op, f"asked {client} to connect to {server}, and nobody interfered", "connect_ok"):
        near, far = channels_of(client).get(id, {}), channels_of(server).get(id)
        mirrored = {"peer": client, "send_key": near.get("receive_key"), "receive_key": near.get("send_key")}
        reason = f"{context}At {now():,.0f} ms, {client} has the channel {id} as {near or None}, and {server} has it as {far}"
        check(SAME, near.get("peer") == server and far == mirrored, f"{reason} (expected: each other's name, and the same keys crosswise).", witness=op)
    return id


async def disconnect(nodes):
    for node in nodes:
        for id in list(channels_of(node)):
            await ask("app", node, "disconnect", channel=id)


@scenario("Mallory replaces key shares", checks=[PARTNER, SAME])
async def in_the_middle():
    await intercept()
    await attack("replaced both shares with her own", hello=mine, hello_ok=as_server, finish=as_client)
    await attack("responded with her own share and signature", hello_ok=as_server)
    await attack("replaced n2's share and kept its signature", hello_ok=mine)
    await attack("replaced n1's share, so n2 saw another transcript", hello=mine, hello_ok=dict)
    await attack("responded with her own share and no signature", hello_ok=lambda: {"share": SHARE, "signature": None})
    await attack("posed as n1, with her own share and signature", hello=mine, as_client=as_client)
    await attack("posed as n1, with her own share and an empty signature", hello=mine, as_client=lambda: as_client(signed=""))
    await attack("posed as n1, and returned n2's own signature", hello=mine, as_client=lambda: as_client(signed=seen["hello_ok"].get("signature", "")))
    await heal(100)
    await connect("n1", "n2")
    happened(operations=9)


@scenario("Mallory replays a recorded handshake", checks=[PARTNER, SAME])
async def replays():
    await intercept()
    await connect("n1", "n2")
    hello, answer, finish = [seen.get(kind, {}) for kind in ["hello", "hello_ok", "finish"]]
    await disconnect(["n1", "n2"])
    await attack("replayed n2's response from an earlier handshake", hello_ok=lambda: answer)
    await attack("replayed n1's finish for a disconnected channel", as_client=lambda: finish)
    await attack("replayed n1's earlier share and signature", hello=lambda: hello, as_client=lambda: as_client(hello.get("share"), finish.get("signature", "")))
    await attack("damaged n1's signature", finish=lambda: {"signature": "00" * 64})
    await heal(100)
    await connect("n2", "n1")
    happened(operations=8)


def check_keys(op, role, transcript, share, signed):
    """Compares n1's signature and keys with those that the lesson describes."""
    where = f"At {op.sent_at:,.0f} ms, n1 was the {role} in a handshake with another implementation"
    if check(PROTOCOL, signed == signature("n1", role, transcript), f"{where}. It sent a wrong signature (expected: sign_as({role!r}, transcript)).", witness=op):
        shared = crypto.x25519_shared(SECRET, from_hex(share))
        actual = channels_of("n1").get(id_of(transcript), {})
        for name, info in [("send_key", role), ("receive_key", "server" if role == "client" else "client")]:
            expected = f"crypto.hkdf(shared, salt=transcript, info={info!r})"
            is_right = actual.get(name) == crypto.hkdf(shared, transcript, info).hex()
            check(PROTOCOL, is_right, f"{where}. Its {name} is {actual.get(name)} (expected: {expected}).", witness=op)


def partner(msg):
    seen[msg["body"]["type"]] = payload(msg)
    signed = signature("partner", "server", f"n1 partner {msg['body'].get('share')} {SHARE}")
    actor_reply(msg, {"type": "hello_ok", "share": SHARE, "signature": signed} if msg["body"]["type"] == "hello" else {"type": "finish_ok"})


@scenario("Your node talks to another implementation", checks=[PROTOCOL], seeds=1)
async def other_implementation():
    await start_peers(1, uniform(5, 20), ["partner", "visitor"])
    actor("partner", partner)
    op = await ask("app", "n1", "connect", peer="partner")
    if expect(PROTOCOL, op.ok and "hello" in seen, op, "asked n1 to connect to a correct server", "connect_ok after a handshake"):
        share = seen["hello"].get("share")
        check_keys(op, "client", f"n1 partner {share} {SHARE}", share, seen.get("finish", {}).get("signature"))
    hello = await ask("visitor", "n1", "hello", share=SHARE)
    transcript = f"visitor n1 {SHARE} {got(hello, 'share')}"
    op = await ask("visitor", "n1", "finish", channel=id_of(transcript), signature=signature("visitor", "client", transcript))
    if expect(PROTOCOL, op.ok, op, "finished a correct handshake", "finish_ok"):
        check_keys(hello, "server", transcript, got(hello, "share"), got(hello, "signature"))
    hello = await ask("visitor", "n1", "hello", share=SHARE)
    transcript = f"visitor n1 {SHARE} {got(hello, 'share')}"
    await ask("visitor", "n1", "finish", channel=id_of(transcript), signature="00" * 64)
    op = await ask("visitor", "n1", "finish", channel=id_of(transcript), signature=signature("visitor", "client", transcript))
    expect_error(PROTOCOL, 51, op, "sent a second finish, after a first one with a wrong signature had ended the handshake")
    happened(operations=4)


def leaves(value):
    if isinstance(value, dict):
        return leaves(list(value.keys())) + leaves(list(value.values()))
    if isinstance(value, (list, tuple, set)):
        return [leaf for item in value for leaf in leaves(item)]
    return [value] if isinstance(value, (str, bytes)) else []


@scenario("A thief steals all nodes after their channels have ended", checks=[SAME, PAST])
async def theft():
    nodes = await start_peers(3, uniform(5, 20), [])
    pairs = [("n1", "n2"), ("n1", "n2"), ("n2", "n1")] + [tuple(random.sample(nodes, 2)) for _ in range(2)]
    context = "Several handshakes overlapped. "
    await gather(*[connect(client, server, context) for client, server in pairs])
    keys = [from_hex(channel["send_key"]) for node in nodes for channel in channels_of(node).values()]
    await disconnect(nodes)
    shares = {}
    for message in trace.messages(type="hello") + trace.messages(type="hello_ok"):
        first = shares.setdefault(str(message["body"].get("share")), message)
        reason = f"{message['src']} sent the same share at {first['sent_at']:,.0f} and {message['sent_at']:,.0f} ms"
        check(PAST, first is message, f"{reason}, so one secret opens both channels (expected: a new secret per handshake).", witness=[first, message])
    for node in nodes:
        loot = fault.steal(node, json=False)
        places = [(f"variable {name}", value) for name, value in loot["variables"].items()]
        for place, value in places + [(f"file {name}", value) for name, value in loot["disk"].items()]:
            for leaf in leaves(value):
                data = leaf if isinstance(leaf, bytes) else from_hex(leaf)
                message = shares.get(crypto.x25519_public(data).hex()) if len(data) == 32 else None
                has_key = any(key == data or (isinstance(leaf, str) and repr(key) in leaf) for key in keys)
                reason = f"At {now():,.0f} ms, a thief found {'a key' if has_key else 'the secret'} of a disconnected channel in {node}'s {place}"
                check(PAST, message is None and not has_key, f"{reason} (expected: nothing that decrypts recorded messages).", witness=message)
    happened(operations=8)


@scenario("Many handshakes wait for a minute, and confirmations are lost", checks=[PARTNER, SAME, PROTOCOL], seeds=1)
async def waiting():
    await start_peers(2, uniform(5, 20), ["visitor"])
    shares = [crypto.x25519_public(crypto.sha256(SHARE + str(number))).hex() for number in range(66)]
    transcripts = [f"visitor n1 {share} {got(await ask('visitor', 'n1', 'hello', share=share), 'share')}" for share in shares]
    await sleep(65_000)
    for kind in ["finish", "finish_ok"]:
        before = len(channels_of("n2"))
        net.drop(kind)
        op = await ask("app", "n2", "connect", peer="n1")
        expect(PARTNER, not op.ok and len(channels_of("n2")) == before, op, f"asked n2 to connect, and {kind} was lost", "an error, and no new channel on n2")
        await heal(0)
        await connect("n2", "n1")
    for transcript in transcripts[1:13]:
        await ask("visitor", "n1", "finish", channel=id_of(transcript), signature="00" * 64)
    for transcript in [transcripts[0], transcripts[-1]]:
        finish = {"channel": id_of(transcript), "signature": signature("visitor", "client", transcript)}
        op = await ask("visitor", "n1", "finish", **finish)
        expect(PROTOCOL, op.ok, op, "finished a handshake after 65 s. Other handshakes must not end it, even if they fail", "finish_ok")
        expect_error(PROTOCOL, 51, await ask("visitor", "n1", "finish", **finish), "repeated the finish of an open channel")
    happened(operations=66)
