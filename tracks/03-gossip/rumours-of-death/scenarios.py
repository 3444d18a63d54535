"""Servers of a web shop keep a list of which servers are up. They ping each other, and spread what they find out."""
from lib.evidence import happened
from lib.moments import latest_event
from sim import check, client, cluster, disks, fault, heal, now, random, scenario, sleep, trace, uniform, view

PERIOD_MS = 500
# Each server pings one of the 4 others per period, in random order. If one is first in one pass and last in the next, 7
# periods lie between its pings. The ping itself takes a period, the suspicion 15, and the next period starts in 1.
DEAD_MS = (7 + 1 + 15 + 1) * PERIOD_MS
# A restarted server begins to ping within 2 periods, and has pinged all 4 others after 4 more.
BACK_MS = (2 + 4) * PERIOD_MS
# A suspected server gets a ping from every other server within 7 periods, and so hears that it is suspected. Within 7
# more periods, each of them pings it again and gets its response.
CLEARED_MS = (7 + 7) * PERIOD_MS


def start():
    nodes = cluster(nodes=5, latency=uniform(5, 30))
    disks.rules(sync_ms=5)
    return nodes


def state(node, name):
    """The state and the incarnation number of a member, as a node knows it."""
    return tuple((view(node) or {"members": {}})["members"].get(name, ["unknown", 0]))


def words(claim):
    return f"{claim[0]} (incarnation {claim[1]})"


def judge_state(name, nodes, member, expected, why):
    check(name, True)
    for node in nodes:
        found = state(node, member)
        reason = f"{why} At {now():,.0f} ms, {node}'s list said that it is {words(found)}. Expected: {expected}."
        if found[0] != expected and node != member:
            check(name, False, reason, [latest_event(), *news_about(member)])


def news_about(member):
    """The last pings and responses with news about this member."""
    found = []
    for message in trace.messages(type="ping") + trace.messages(type="ping_ok"):
        if member in [update["name"] for update in message["body"]["updates"]]:
            found.append(message)
    return sorted(found, key=lambda message: message["event"])[-20:]


async def crash_and_judge(nodes, victim):
    incarnation = state(victim, victim)[1]
    fault.kill(victim)
    why = f"{victim} crashed at {now():,.0f} ms."
    await sleep(DEAD_MS)
    judge_state("finds-dead", nodes, victim, "dead", why)
    for node in [node for node in nodes if node != victim]:
        reason = f"{why} Its incarnation was {incarnation}, but at {now():,.0f} ms, {node}'s list said "
        reason += f"{words(state(node, victim))}. Only a member itself may change its number."
        check("finds-dead", state(node, victim)[1] == incarnation, reason, latest_event())


@scenario("One of five servers crashes, restarts, and crashes again", checks=["finds-dead", "rejoins"])
async def crash():
    nodes = start()
    victim = random.choice(nodes)
    await sleep(random.randint(1000, 1500))
    await crash_and_judge(nodes, victim)
    why = f"{victim} restarted at {now():,.0f} ms."
    await heal(BACK_MS)
    judge_state("rejoins", nodes, victim, "alive", why)
    await crash_and_judge(nodes, victim)  # Its incarnation number is no longer 0.
    messages = trace.messages(type="ping") + trace.messages(type="ping_ok")
    told = [update["state"] for sent in messages for update in sent["body"]["updates"] if update["name"] == victim]
    for news in ["suspect", "dead"]:
        reason = f"{victim} crashed, but no server ever told another one that it is {news}."
        check("finds-dead", news in told, reason)
    happened(kills=2)


@scenario("A server is paused until another one suspects it", checks=["false-death", "clears-suspect"])
async def pause():
    nodes = start()
    victim = random.choice(nodes)
    await sleep(random.randint(4000, 5000))
    fault.pause(victim)
    for _ in range(8 * 5):
        await sleep(PERIOD_MS / 5)
        if "suspect" in [state(node, victim)[0] for node in nodes]:
            break
    why = f"{victim} was paused, and continued at {now():,.0f} ms."
    await heal(CLEARED_MS)
    judge_state("clears-suspect", nodes, victim, "alive", why)
    await sleep(3 * PERIOD_MS)  # A suspicion that is still there ends within this time.
    for message in trace.messages(type="ping") + trace.messages(type="ping_ok"):
        dead = [update["name"] for update in message["body"]["updates"] if update["state"] == "dead"]
        reason = f"At {message['sent_at']:,.0f} ms, {message['src']} told {message['dest']} that {' and '.join(dead)} "
        check("false-death", not dead, reason + "is dead. But no server had crashed.", message)
    happened(pauses=1)


@scenario("News about one server arrives in the wrong order", checks=["newer-wins", "refutes"], seeds=1)
async def wrong_order():
    nodes, peer = start(), client("n9")
    node, member = random.sample(nodes, 2)
    await sleep(100)

    async def tell(name, claim):
        update = {"name": name, "state": claim[0], "life": claim[1]}
        return await peer.call(node, {"type": "ping", "updates": [update]})

    def told(op, name):
        """The claims about a member in a response."""
        updates = op.body["updates"] if op.ok else []
        return [(update["state"], update["life"]) for update in updates if update["name"] == name]

    newest = ("alive", 0)
    for claim, newer in [
        (("suspect", 0), True), (("alive", 0), False), (("dead", 0), True), (("suspect", 0), False),
        (("alive", 1), True), (("dead", 0), False), (("suspect", 2), True), (("alive", 1), False), (("alive", 3), True),
    ]:
        op, before = await tell(member, claim), newest
        newest = claim if newer else newest
        reason = f"{node}'s list said that {member} is {words(before)}. Then it heard: {words(claim)}. "
        known = state(node, member)
        check("newer-wins", known == newest, f"{reason}Now its list says {words(known)}. Expected: {words(newest)}.", op)
        passed_on = newest in told(op, member)
        check("newer-wins", passed_on, f"{reason}It didn't tell the next node that {member} is {words(newest)}.", op)
    for claim in [("suspect", 0), ("dead", 5)]:
        op = await tell(node, claim)
        news = (told(op, node) or [None])[0]
        reason = f"{node} heard that it is {words(claim)} itself. It announced {words(news) if news else 'nothing'}. "
        reason += f"Expected: alive, with an incarnation above {claim[1]}."
        check("refutes", news is not None and news[0] == "alive" and news[1] > claim[1], reason, op)
    before = state(node, node)
    op = await tell(node, ("suspect", 1))
    reason = f"{node} was {words(before)}, and heard the old news that it is suspect (incarnation 1). "
    reason += f"Now its list says {words(state(node, node))}."
    check("refutes", state(node, node) == ("alive", before[1]), reason, op)
    happened(ok_operations=11)


@scenario("Four servers crash together, and then claims keep arriving at n1", checks=["finds-dead", "false-death", "newer-wins", "refutes"], seeds=1)
async def four_suspects():
    victims, first_seen = start()[1:], {}
    fault.power_cut(victims)
    while now() < DEAD_MS:
        await sleep(100)
        for name in victims:
            first_seen.setdefault((name, state("n1", name)[0]), now())
    for name in victims:
        judge_state("finds-dead", ["n1"], name, "dead", f"{name} crashed at 0 ms.")
        ended = first_seen.get((name, "dead"), now())
        took = ended - first_seen.get((name, "suspect"), ended)
        # `bury` can be one period late, and the states are read every 100 ms.
        reason = f"n1 suspected {name} for {took:,.0f} ms (expected: 7,500 to 8,000 ms for each suspect)."
        check("false-death", (name, "dead") not in first_seen or took >= 15 * PERIOD_MS - 100, reason)
        check("finds-dead", took <= 16 * PERIOD_MS + 100, reason)
    peer = client("n9")

    async def claim(check_name, name, news, life):
        before = state("n1", name)
        op = await peer.call("n1", {"type": "ping", "updates": [{"name": name, "state": news, "life": life}]})
        found, is_own = state("n1", name), name == "n1"
        right = found[0] == "alive" and found[1] > life if is_own else found == (news, life)
        reason = f"n1's list said that {name} is {words(before)}. It heard: {words((news, life))}. Now its list says {words(found)}."
        check(check_name, right, f"{reason} Expected: {'alive, with a greater incarnation' if is_own else 'that claim'}.", op)

    for life, news in zip([9, 10, 255, 256, 2**16, 2**32], ["dead", "alive", "alive", "dead", "suspect", "suspect"]):
        await claim("newer-wins", "n2", news, life)
        for accusation in ["suspect", "dead"]:
            await claim("refutes", "n1", accusation, max(life, state("n1", "n1")[1]))
    for life, wait_ms in [(1, 4000), (2, 7000)]:
        await claim("newer-wins", "n3", "suspect", life)
        await sleep(wait_ms)
    judge_state("false-death", ["n1"], "n3", "suspect", "n3 became a suspect with a new incarnation 7 s ago.")
    await claim("newer-wins", "n3", "suspect", 2)
    await sleep(1100)
    judge_state("finds-dead", ["n1"], "n3", "dead", "n3 became a suspect 8.1 s ago, and the same claim arrived again later.")
    happened(kills=4)
