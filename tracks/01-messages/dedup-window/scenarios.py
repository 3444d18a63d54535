"""Players send points to a game server. The network delivers some of their requests twice, and up to 3 s late."""
from lib.evidence import exchanges, group, happened
from lib.faults import crash_often
from lib.inputs import large, names
from lib.requests import text
from sim import check, client, cluster, exponential, gather, heal, net, random, scenario, sleep, watch

# A player sends 8 requests at once, and the next 8 when it has all responses.
OPEN = 8
LATE_MS = 3000
# 7 of 27 messages have no copy that arrives soon. So an attempt fails in 1 - (20/27)^2 = 45% of all cases, and 25
# attempts in a row fail once in 10^8.
ATTEMPT_MS, ATTEMPTS = 100, 25
CHECKS = ["applied-once", "applied", "same-response", "memory"]


async def add(player, incarnation, seq, done_below, attempts=ATTEMPTS):
    """Sends a request again and again until there is a response. Returns whether there was one."""
    body = {"type": "add", "client": player.name, "life": incarnation, "seq": seq, "done_below": done_below}
    body["delta"] = random.randint(1, 9)
    for _ in range(attempts):
        op = await player.call("n1", body, timeout=ATTEMPT_MS)
        if op.ok:
            return True
        await sleep(0 if op.body is None else ATTEMPT_MS)
    return False


async def play(player):
    """Two incarnations with 16 requests each. After a restart, the player counts from 1 again."""
    for incarnation in [1, 2]:
        for first in range(1, 2 * OPEN, OPEN):
            if not all(await gather(*[add(player, incarnation, first + i, first) for i in range(OPEN)])):
                return


async def judge(note=""):
    """Compares the requests that the server received with those that changed its total."""
    op = await client().call("n1", {"type": "read"})
    runs = group(op.body["runs"] if op.ok else [], text_of)
    fields = ["client", "life", "seq"]
    requests = group(exchanges("n1", "add"), lambda copy: text_of([copy.request[name] for name in fields]))
    for name, copies in requests.items():
        times = len(runs.get(name, []))
        reason = f"n1 added the points of {name} {times} times (expected: once).{note}"
        check("applied-once", times <= 1, reason, copies)
        reason = f"{name} was sent {len(copies)} times, but n1 never added its points."
        if copies[0].request["life"] > 1:
            reason += " It came from a new incarnation of its client."
        check("applied", times >= 1, reason, copies)
        answers = [copy for copy in copies if copy.response]
        reason = f"{name} was sent {len(copies)} times, but n1 never responded with a total."
        check("same-response", any([copy.response["type"] == "add_ok" for copy in answers]), reason, copies)
        for copy in answers:
            reason = f"n1 responded to {name} with {text(answers[0].response)}, and to a copy of it with {text(copy.response)}."
            same = copy.response.get("total") == answers[0].response.get("total")
            check("same-response", same, reason, [answers[0], copy])


def text_of(run):
    player, incarnation, seq = run
    return f"{player}'s request {seq} (incarnation {incarnation})"


@scenario("A copy of request 1 arrives late, when Ada has sent request 2", CHECKS[:3], seeds=1)
async def late_copy():
    cluster(nodes=1)
    ada = client("ada")
    for seq, done_below in [(1, 1), (2, 2), (1, 1)]:
        await add(ada, 1, seq, done_below, attempts=1)
    await judge()
    happened(operations=4)


@scenario("The window moves on by one request at a time, and Ada repeats all open requests", CHECKS, seeds=1)
async def sliding():
    cluster(nodes=1)
    watch()
    ada = client("ada")
    # The window passes from one digit to two, where numbers and texts have different orders.
    for newest in range(1, 20):
        done_below = max(1, newest - OPEN + 1)
        for seq in range(newest, done_below - 1, -1):
            await add(ada, 1, seq, done_below, attempts=1)
    await judge(" No copy was below `done_below`.")
    check.always("memory", field="answers_for_one_client", at_most=OPEN)
    happened(operations=120)


@scenario("Copies arrive up to 3 seconds late, while players and the server restart", CHECKS)
async def late_copies():
    cluster(nodes=1, clients=exponential(10))
    watch()
    net.duplicate(1, 3, everywhere=True)
    net.reorder(1, 3, LATE_MS, everywhere=True)
    await gather(crash_often("n1", 3), *[play(client()) for _ in range(3)])
    await heal(LATE_MS + 1000)
    await add(client(), 1, 1, 1)
    await judge()
    check.always("memory", field="answers_for_one_client", at_most=OPEN)
    happened(operations=96, kills=3)


@scenario("Copies of Ada's requests arrive half an hour late, after more than 100 other players", CHECKS[:3], seeds=1)
async def many_players():
    cluster(nodes=1)
    ada, others, incarnation = client("ada"), client(), random.randint(3, 12)
    for number in [1, incarnation]:
        await add(ada, number, 1, 1, attempts=1)
    for name in names(large(110), "player"):
        await others.call("n1", {"type": "add", "client": name, "life": 1, "seq": 1, "done_below": 1, "delta": 1})
    await sleep(1_800_000)
    for number, seq in [(1, 1), (incarnation, 1), (incarnation, 2)]:
        await add(ada, number, seq, 1, attempts=1)
    await judge(" Some copies came half an hour later, after many other players.")
    happened(operations=110)


@scenario("Ada restarts often, and her requests and their copies arrive in any order", ["same-response"], seeds=1)
async def any_order():
    cluster(nodes=1)
    ada, sent, totals = client("ada"), [], {}
    for life in [9, 10, 2**16]:
        for first in [1, 1 + OPEN]:
            bodies = [{"type": "add", "client": "ada", "life": life, "seq": first + i, "done_below": first, "delta": 1} for i in range(OPEN)]
            random.shuffle(bodies)
            for body in bodies:
                sent.append(body)
                for copy in [body, random.choice(sent[-3 * OPEN:])]:
                    key, waits = ("ada", copy["life"], copy["seq"]), copy in bodies
                    total = totals.setdefault(key, len(totals) + 1)
                    op = await ada.call("n1", copy, timeout=ATTEMPT_MS)
                    reason = f"Ada had reached incarnation {life} and `done_below` {first}. Then {text_of(key)} got {text(op.body)}"
                    right = op.ok and op.body.get("total") == total if waits else not op.ok
                    expected = f"total {total}" if waits else "no response"
                    check("same-response", right, f"{reason} (expected: {expected}).", op)
    happened(operations=96)
