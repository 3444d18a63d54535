"""A Byzantine leader hides certificates, n1 gets staged proposals, and honest leaders take over after a partition."""
from lib.byzantine import Adversary
from lib.evidence import happened
from lib.staged import check_stage
from sim import check, client, cluster, crypto, heal, net, now, random, scenario, sleep, trace, uniform, view

HISTORY, VOTING, COMMITS, PROGRESS = "one-history", "voting-rule", "commit-rule", "progress"


def leader(number):
    return f"n{(number + 3) // 4 % 4 + 1}"


def id_of(block):
    return crypto.hex(crypto.sha256(" ".join([str(field) for field in block])))


def committed(name):
    return (view(name) or {}).get("committed", [])


def votes_for(block):
    return {m["src"]: m["body"]["signature"] for m in trace.messages(type="vote") if m["body"]["block"] == block}


async def signatures(adversary, names, block):
    return {name: (await adversary.signed(name, {"block": id_of(block)}))["signature"] for name in names}


def expect_one_history(nodes, situation):
    longest = max(nodes, key=lambda name: len(committed(name)))
    for name in nodes:
        own, other = committed(name), committed(longest)
        reason = f"{situation}. At {now():,.0f} ms, {longest} has committed {other}, but {name} has committed {own} (expected: one history)."
        check(HISTORY, own == other[:len(own)], reason, witness=trace.messages(dest=name)[-1:])


async def run_views(pacemaker, nodes, numbers):
    for number in numbers:
        for name in nodes:
            pacemaker.send(name, {"type": "begin_view", "view": number})
        # A view has three steps of at most 10 ms each: new_view, proposal and vote.
        await sleep(40)


async def expect_progress(pacemaker, nodes, first):
    await run_views(pacemaker, nodes, range(first, first + 4))
    for name in nodes:
        reason = f"The honest {leader(first)} led the views {first} to {first + 3} without faults. At {now():,.0f} ms, {name} has committed "
        reason += f"{committed(name)} (expected: a list with 'order {first}')."
        check(PROGRESS, f"order {first}" in committed(name), reason, witness=trace.messages(dest=name)[-1:])


@scenario("The leader n2 shows each certificate to only one node", checks=[HISTORY, PROGRESS], seeds=1)
async def hidden_certificate():
    honest = ["n1", "n3", "n4"]
    adversary = Adversary(4, honest)
    for number, command, voters, witness in [(1, "pay Ana", ["n1", "n4"], "n1"), (3, "pay Ben", ["n3", "n4"], "n3")]:
        block = [number, "genesis", command]
        adversary.say("n2", {"type": "proposal", "block": block, "chain": []}, voters)
        await sleep(20)
        chain = [[block, {**votes_for(block), **await signatures(adversary, ["n2"], block)}]]
        adversary.say("n2", {"type": "proposal", "block": [number + 1, id_of(block), "nothing"], "chain": chain}, [witness])
        await sleep(20)
    expect_one_history(honest, "n2 showed the QC for 'pay Ana' only to n1, and the QC for 'pay Ben' only to n3")
    await expect_progress(adversary.client, honest, 5)
    expect_one_history(honest, "The honest n3 took over from n2")
    happened(messages=1)


async def stage(steps, command_of=str):
    """Proposes each block to n1, with QCs for its ancestors. Blocks are named after their views.

    If a step expects `None` as its vote, a node that doesn't lead the view sends it. So n1 only learns the QCs.
    """
    adversary, chains, ids, known, done = Adversary(4, ["n1"]), {"": []}, {"": "genesis"}, 0, []
    for name, parent, votes, commits, why in steps:
        block = [int(name[1:]), ids[parent], command_of(name)]
        sender = leader(block[0])
        if votes is None:
            sender, why = "n3" if sender == "n2" else "n2", f"{why}. The sender doesn't lead that view"
        adversary.say(sender, {"type": "proposal", "block": block, "chain": chains[parent]})
        await sleep(15)
        context = f"n1 got the proposal {name} for view {block[0]}, with the certified ancestors {[link[0][2] for link in chains[parent]]}. "
        context, witness = f"{context}By {now():,.0f} ms it", trace.messages(type="proposal")[-1]
        voted = "n1" in votes_for(block)
        reason = f"{context} has {'voted' if voted else 'not voted'} (expected: {'a vote' if votes else 'no vote'}). {why}."
        check_stage(VOTING, voted == bool(votes), reason, witness)
        done = done + [command_of(other) for other in commits.split()]
        check_stage(COMMITS, committed("n1") == done, f"{context} has committed {committed('n1')} (expected: {done}). {why}.", witness)
        known, highest = max(known, int(parent[1:] or 0)), (view("n1") or {}).get("highest")
        check_stage(PROGRESS, highest == known, f"{context} has a `highest` block of view {highest} (expected: view {known}).", witness)
        ids[name], chains[name] = id_of(block), chains[parent] + [[block, await signatures(adversary, ["n2", "n3", "n4"], block)]]
    happened(messages=1)


@scenario("n1 gets proposals on competing branches", checks=[VOTING, COMMITS, PROGRESS], seeds=1)
async def branches():
    await stage([
        ("A1", "", True, "", "It is the first proposal"),
        ("Z1", "", False, "", "n1 has already voted in view 1"),
        ("A2", "A1", True, "", "One QC commits nothing"),
        ("A3", "A2", True, "", "The QC for A2 locks A1, and commits nothing"),
        ("B4", "", False, "", "The parent is older than the lock, A1"),
        ("B5", "B4", True, "", "The parent is on another branch, but newer than the lock, A1"),
        ("B6", "B5", True, "", "The QC for B5 locks B4, and commits nothing"),
        ("B7", "B6", True, "B4", "B4, B5 and B6 form a three-chain"),
        ("B8", "B7", True, "B5", "B5, B6 and B7 form a three-chain"),
        ("B9", "B8", True, "B6", "B6, B7 and B8 form a three-chain"),
        ("C10", "B7", True, "", "The parent is the locked block, B7"),
        ("C11", "C10", True, "", "There is a gap between B7 and C10"),
        ("B12", "B9", True, "B7", "The late QC for B9 isn't the highest, but it completes a three-chain"),
        # n1 itself leads the views 13 to 16.
        ("Z17", "B7", False, "", "The late QC for B9 has locked B8, although it isn't the highest"),
    ])


@scenario("n1 gets chains with gaps, and an old certificate", checks=[VOTING, COMMITS, PROGRESS], seeds=1)
async def gaps():
    await stage([
        ("A1", "", True, "", "It is the first proposal"),
        ("A2", "A1", True, "", "One QC commits nothing"),
        ("A3", "A2", True, "", "The QC for A2 locks A1, and commits nothing"),
        ("B4", "A1", True, "", "The parent is the locked block, A1"),
        ("B6", "B4", True, "", "The parent is newer than the lock"),
        ("Z5", "B4", False, "", "n1 has already voted in view 6"),
        ("B7", "B6", True, "", "A1, B4 and B6 aren't from consecutive views"),
        ("Z8", "A2", False, "", "The QC for B6 has locked B4, despite the gap between their views"),
        ("B8", "B7", True, "", "There is a gap between B4 and B6"),
        ("B10", "B8", True, "A1 B4 B6", "B6, B7 and B8 form a three-chain, and the ancestors of B6 commit before it"),
        ("B11", "B10", True, "", "There is a gap between B8 and B10"),
        ("Z12", "A3", False, "", "The old QC for A3 neither lowers the lock, B8, nor executes A1 again"),
    ])


@scenario("The network is split in changing ways, and then heals", checks=[HISTORY, PROGRESS])
async def partitions():
    nodes, pacemaker = cluster(nodes=4, latency=uniform(1, 10)), client("pacemaker")
    for first in [1, 3, 5, 7]:
        cut = net.partition(random.choice(["one", "one", "halves"]))
        await run_views(pacemaker, nodes, [first, first + 1])
        net.heal(cut)
    await heal(20)
    await expect_progress(pacemaker, nodes, 9)
    expect_one_history(nodes, "The network was split in the views 1 to 8")
    happened(faults=1)


@scenario("A long chain with repeated commands commits at once, in a very high view", checks=[VOTING, COMMITS, PROGRESS], seeds=1)
async def long_chain():
    # n1 leads none of these views.
    chain = [f"A{16 * number + random.randint(1, 12)}" for number in range(10)] + [f"A{2**32 + number}" for number in range(1, 5)]
    commands = {name: random.choice(["pay Ana", "pay Ben", ""]) for name in chain}
    steps = [(name, parent, True, "", "The block extends the lock, and there is no three-chain") for name, parent in zip(chain[:-1], ["", *chain])]
    last = (chain[-1], chain[-2], True, " ".join(chain[:-3]), "The last three ancestors form a three-chain")
    await stage([*steps, last], lambda name: commands[name])


def random_steps(count):
    """Steps for `stage`. Certified blocks have different views, and every new three-chain extends what is committed."""
    views = [number for number in range(1, 200) if leader(number) != "n1"]
    chains, steps, voted, lock, executed = {0: [0, 0, 0]}, [], 0, 0, 0
    for _ in range(count):
        parent = random.choice(list(chains)[-random.choice([1, 1, 3, 8]):])
        grandparent, first = chains[parent][-2], chains[parent][-3]
        is_three_chain = parent == first + 2 and first > executed
        if is_three_chain and executed not in chains[parent]:
            continue
        number = random.choice([it for it in views if it > parent and it not in chains][:random.choice([1, 1, 6])])
        commits = [f"A{it}" for it in chains[parent] if is_three_chain and executed < it <= first]
        lock, executed = max(lock, grandparent), first if is_three_chain else executed
        votes = None if random.randrange(4) == 0 else number > voted and parent >= lock
        why = f"n1's last vote was in view {voted}, and its lock must be of view {lock}"
        steps.append((f"A{number}", f"A{parent}" if parent else "", votes, " ".join(commits), why))
        chains[number], voted = chains[parent] + [number], number if votes else voted
    return steps


@scenario("n1 gets proposals on random branches", checks=[VOTING, COMMITS, PROGRESS])
async def random_branches():
    await stage(random_steps(14))


@scenario("n1 gets proposals for views below its highest certificate", checks=[VOTING, COMMITS, PROGRESS], seeds=1)
async def late_proposals():
    await stage([
        ("A1", "", True, "", "It is the first proposal"),
        ("A2", "A1", True, "", "One QC commits nothing"),
        ("A3", "A2", True, "", "The QC for A2 locks A1, and commits nothing"),
        ("B9", "", False, "", "The parent is older than the lock, A1"),
        ("B10", "B9", None, "", "Only the QC for B9 counts"),
        ("A5", "A2", True, "", "n1's last vote was in view 3, and the QC for B9 has locked nothing"),
        ("A9", "A5", True, "", "n1 hasn't voted in view 9"),
    ])
