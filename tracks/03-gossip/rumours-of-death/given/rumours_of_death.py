"""A list of all members. Nodes ping each other, and every ping and response carries news about members."""
import random
from asyncio import gather

from sim import disk, every, node, now, reply, rpc, sleep

PERIOD = 500  # every node pings one other node per period
SUSPICION = 15 * PERIOD  # a suspect is declared dead after so many ms
ORDER = {"alive": 0, "suspect": 1, "dead": 2}
# `since` is when the member got its state: the value of now().
members = {name: {"state": "alive", "incarnation": 0, "since": 0} for name in node.ids}
rumours = {}  # name of a member that there is news about -> how often this node has sent the news
turns = []  # the members that this node still has to ping before it starts over


def believe(name, state, incarnation):
    """Store what is true about a member from now on, and start to tell the other nodes."""
    members[name] = {"state": state, "incarnation": incarnation, "since": now()}
    rumours[name] = 0


def tell():
    """Return the news for the next message: up to 6 members. Each piece of news is sent 18 times."""
    names = sorted(rumours, key=lambda name: rumours[name])[:6]
    for name in names:
        rumours[name] += 1
        if rumours[name] == 18:
            rumours.pop(name)
    return [{"name": name, "state": members[name]["state"], "life": members[name]["incarnation"]} for name in names]


def decode(update):
    """Return the news of a message, whose field `life` holds the incarnation number."""
    return {"name": update["name"], "state": update["state"], "incarnation": update["life"]}


async def probe():
    """Ping the next member. If it doesn't respond, ask 3 others to ping it. Without any response, suspect it."""
    bury()
    own = members[node.id]
    if own["incarnation"] > 0 and now() - own["since"] <= PERIOD:
        # After a pause, responses that nobody waits for any more can use up all copies of a refutation.
        rumours.setdefault(node.id, 0)
    target = next_target()
    if target is None or await answers(target, 200):
        return
    others = [name for name in node.peers if name != target and members[name]["state"] == "alive"]
    helpers = random.sample(others, min(3, len(others)))
    if not any(await gather(*[helper_reaches(helper, target) for helper in helpers])):
        accuse(target)


def next_target():
    """Return each member once, in random order, before any member comes again. Dead members are left out."""
    for _ in range(2):
        while turns:
            name = turns.pop()
            if members[name]["state"] != "dead":
                return name
        turns.extend(random.sample(node.peers, len(node.peers)))
    return None


async def answers(target, timeout):
    try:
        response = await rpc(target, {"type": "ping", "updates": tell()}, timeout=timeout)
    except TimeoutError:
        return False
    for update in response["updates"]:
        learn(decode(update))
    return True


async def helper_reaches(helper, target):
    try:
        await rpc(helper, {"type": "ping_req", "target": target}, timeout=300)
        return True
    except TimeoutError:
        return False


@node.on("ping")
def ping(msg):
    for update in msg["body"]["updates"]:
        learn(decode(update))
    reply(msg, {"type": "ping_ok", "updates": tell()})


@node.on("ping_req")
async def ping_for(msg):
    """Another node gets no response from `target`, and asks this node to ping it."""
    target = msg["body"]["target"]
    if await answers(target, 300):
        reply(msg, {"type": "ping_req_ok", "target": target})


@node.start
async def start():
    """After a restart, begin with an incarnation number that is higher than all earlier ones."""
    restarts = len(disk.read_lines("starts"))
    disk.append("starts", "started\n")
    await disk.sync("starts")
    if restarts > 0:
        believe(node.id, "alive", restarts * 1_000_000)
    await sleep(random.randrange(PERIOD))
    every(PERIOD, probe)


@node.view
def view():
    return {"members": {name: [member["state"], member["incarnation"]] for name, member in members.items()}}
