"""Four validators with the voting powers 4, 2, 2 and 1. A quorum needs 7."""
from lib.byzantine import Adversary
from lib.raft import delay, latest_event, state
from lib.staged import check_stage
from sim import activity, check, constant, hunt, net, now, random, scenario, sleep, start, trace, uniform, wait_for

HONEST = ["n1", "n3", "n4"]


def vote(kind, number, block):
    return {"type": kind, "round": number, "block": block}


def proposal(number, block, valid_round=-1):
    return {**vote("proposal", number, block), "valid_round": valid_round}


async def judge_decisions(within):
    end = now() + within
    while now() < end and not all(state(name).get("decided") for name in HONEST):
        await sleep(50)
    found = {name: state(name).get("decided") for name in HONEST}
    blocks = {block for block in found.values() if block}
    reason = f"By {now():,.0f} ms, the honest validators have decided {found} "
    check("one-block", len(blocks) <= 1 and "invalid" not in blocks, reason + "(expected: one valid block).", latest_event())
    check("decides", all(found.values()), reason + "(expected: a block on each).", latest_event())
    activity(trace.stats()["sent"] > 5, "n2 sent too few messages.")


@scenario("Only n4 decides in round 0, and n2 proposes another block", checks=["one-block", "decides"], seeds=1)
async def slow_decider():
    adversary = Adversary(4, HONEST)
    delay("n4", "n1", 200)
    delay("n4", "n3", 200)
    adversary.say("n2", vote("prevote", 0, "block of n1"))
    adversary.say("n2", vote("precommit", 0, None))
    adversary.say("n2", proposal(1, "block of n2"))
    for kind in ["prevote", "precommit"]:
        adversary.say("n2", vote(kind, 1, "block of n2"))
    await judge_decisions(400)


# The round, its proposal, whether n4 missed a polka in valid_round, whether n4 must prevote for the block and why,
# who else prevotes for it, and whether that is a polka. n4 skips the rounds 3, 7, 11, 15 and 19.
ROUNDS = [
    (0, "invalid", -1, False, False, "the block is invalid", [], False),
    (1, "A", -1, False, True, "n4 has no lock", ["n2", "n3"], False),
    (2, "A", 1, False, False, "A had no polka in round 1", ["n1", "n2"], False),
    (4, "B", -1, False, True, "n4 has no lock", ["n1", "n2"], True),
    (5, "A", -1, False, False, "n4 locked B in round 4", [], False),
    (6, "A", 3, True, False, "n4 locked B in round 4, after that polka", [], False),
    (8, "A", 4, False, False, "the polka in round 4 was for B", [], False),
    (9, "B", -1, False, True, "n4 is locked on B", ["n1", "n3"], True),
    (10, "C", 7, True, False, "n4 locked B again in round 9, after that polka", [], False),
    (12, "C", 11, True, True, "that polka is later than the lock of round 9", [], False),
    (13, "A", -1, False, False, "n4 is still locked on B", ["n1", "n2", "n3"], True),
    (14, "B", 9, False, False, "n4 locked A in round 13, after that polka", [], False),
    (16, "invalid", 15, True, False, "the block is invalid", [], False),
    (17, "A", 16, False, False, "A had no polka in round 16", [], False),
    (18, "A", 3, False, True, "n4 is locked on A, and that polka exists", [], False),
    (20, "A", 0, False, False, "A had no polka in round 0", [], False),
]


async def next_vote(kind, number):
    """Returns the block of n4's next vote, and the message. A timeout takes 50 ms, and 10 more per round."""
    if not await wait_for(sent=kind, src="n4", timeout=max(300, 100 + 10 * number)):
        return "nothing", latest_event()
    await sleep(1)
    message = trace.messages(src="n4", dest="n1", type=kind)[-1]
    return message["body"]["block"] or "nil", message


async def play(rounds):
    adversary, others = Adversary(4, ["n4"]), ["n1", "n2", "n3"]
    for number, block, valid_round, missed, allowed, why, supporters, polka in rounds:
        # n1 holds more than a third of the power, so any vote of n1 moves n4 to its round.
        adversary.say("n1", vote("precommit", number, None))
        await sleep(1)
        adversary.say(others[number % 4], proposal(number, block, valid_round))
        for name in others if missed else []:
            adversary.say(name, vote("prevote", valid_round, block))
        found, witness = await next_vote("prevote", number)
        expected = block if allowed else "nil"
        reason = f"In round {number}, the proposal was {block} with valid_round {valid_round}. "
        check_stage("prevotes", found == expected, reason + f"n4 prevoted {found} (expected: {expected}, because {why}).", witness)
        for name in others:
            adversary.say(name, vote("prevote", number, block if name in supporters else None))
        found, witness = await next_vote("precommit", number)
        expected, names = block if polka else "nil", supporters + (["n4"] if allowed else [])
        reason = f"In round {number}, {names} prevoted {block}. n4 precommitted {found} (expected: {expected}). "
        check_stage("voting-power", found == expected, reason + "A quorum needs 7 of the 9 units of power.", witness)
    activity(trace.stats()["sent"] > len(rounds), "The other nodes sent too few messages.")


@scenario("n4 gets one proposal after another", checks=["prevotes", "voting-power"], seeds=1)
async def many_rounds():
    await play(ROUNDS)


@scenario("Messages are slow at first, and n2 votes for several blocks", checks=["one-block", "decides"])
async def random_lies():
    adversary = Adversary(4, HONEST, uniform(5, 90))

    async def say_later(body, name):
        await sleep(random.randint(0, 400))
        adversary.say("n2", body, [name])

    for name in HONEST:
        adversary.say("n2", proposal(1, random.choice(["invalid", "block of n2"])), [name])
    for number, block in [(0, "block of n1"), (0, None), (1, "block of n2"), (1, "block of n1"), (1, "invalid")]:
        for kind in ["prevote", "precommit"]:
            for name in HONEST:
                start(say_later(vote(kind, number, block), name))
    await sleep(400)
    net.latency(constant(5))
    # One turn of all four proposers is enough, and a round with three timeouts takes less than 400 ms.
    await judge_decisions(2500)


@scenario("n4 keeps a lock for hundreds of rounds", checks=["prevotes", "voting-power"], seeds=1)
async def old_lock():
    await play([
        (0, "A", -1, False, True, "n4 has no lock", ["n1", "n2"], True),
        *[(number, "B", -1, False, False, "n4 locked A in round 0", [], False) for number in range(1, 48, 4)],
        (1100, "a", -1, False, False, "n4 locked A in round 0", [], False),
        (1101, "B", 3, True, True, "that polka is later than the lock of round 0", ["n1", "n3"], True),
        (1102, "A", 0, False, False, "n4 locked B in round 1101, after that polka", [], False),
        (1104, "A", 999, True, False, "n4 locked B in round 1101, after that polka", [], False),
        (1105, "A", 1103, True, True, "that polka is later than the lock of round 1101", ["n1", "n2"], True),
        (1106, "B", 3, False, False, "n4 locked A in round 1105, after that polka", [], False),
    ])


async def random_rounds():
    """A round has at most one polka. Those that n4 has missed lie in the rounds that it skips."""
    rounds, polkas, locked, locked_round = [], {}, None, -1
    for number in [number for number in range(random.choice([6, 20])) if number % 4 != 3]:
        block = random.choice(["A", "A", "B", "B", "C", "invalid"])
        valid_round = random.choice([-1, number - number % 4 - 1, random.randrange(-1, number), *list(polkas)[-2:]])
        missed = valid_round > 0 and valid_round % 4 == 3 and valid_round not in polkas and random.randrange(4) > 0
        if missed:
            polkas[valid_round] = block
        is_proven = valid_round == -1 or polkas.get(valid_round) == block
        allowed = block != "invalid" and is_proven and (block == locked or valid_round >= locked_round)
        why = f"its lock must be {locked} of round {locked_round}, and it has seen polkas in these rounds: {polkas}"
        supporters = [] if block == "invalid" else sorted(random.sample(["n1", "n2", "n3"], random.randint(1, 3)))
        polka = sum([4 if name == "n1" else 2 for name in supporters]) + int(allowed) >= 7
        rounds.append((number, block, valid_round, missed, allowed, why, supporters, polka))
        if polka:
            polkas[number] = block
            locked, locked_round = block, number
    await play(rounds)


hunt("hunt_model", "n4 gets random proposals and prevotes", ["prevotes", "voting-power"], random_rounds, weight=2)
