"""Three devices edit notes while they are offline, crash or get replaced, and meet again later."""
from lib.evidence import happened
from lib.moments import latest_event
from lib.multi_leader import AGREE_MS, Notes
from lib.multi_leader_walk import PLACES, crash_during_put, replace_device, restart, walk
from lib.walks import walk_hunt
from sim import client, disks, fault, gather, net, now, random, scenario, sleep, trace

PROMISES = ["responds", "no-lost-edit", "no-false-conflict", "agree"]


def places():
    return random.sample(PLACES, len(PLACES))


@scenario("n3 is offline, and two people edit the same note", checks=PROMISES)
async def offline():
    notes = Notes(has_wrong_clocks=False)
    ana = client("ana")
    ben = client("ben")
    await notes.edit(ana, "n1", "trip", "Oslo")
    await notes.agree(["trip"])
    net.isolate("n3")
    for caller, name, value in [(ben, "n3", "Lima"), (ana, "n1", "Rome"), (ana, "n1", "Bern")]:
        await sleep(random.randint(100, 200))
        await notes.edit(caller, name, "trip", value)
        await notes.get(name, "trip")
    await sleep(200)
    await notes.connect()
    await notes.agree(["trip"])
    await notes.edit(ben, "n3", "trip", "Riga")
    await notes.agree(["trip"])
    happened(cuts=1, operations=3)


@scenario("n1 and n3 never meet, and n2 carries their edits", checks=PROMISES, seeds=2)
async def courier():
    notes = Notes()
    ana = client("ana")
    ben = client("ben")
    values = places()
    await notes.connect(("n1", "n2"))
    await notes.edit(ana, "n1", "trip", values.pop())
    await notes.edit(ana, "n1", "lunch", values.pop())
    for _ in range(2):
        for caller, name in [(ana, "n1"), (ben, "n3")]:
            await notes.connect((name, "n2"))
            await notes.edit(caller, name, "trip", values.pop())
            await notes.agree(["trip", "lunch"], sorted([name, "n2"]))
            await notes.edit(caller, name, "trip", values.pop())
            net.isolate("n2")
            await restart("n2")
            await notes.get("n2", "trip")
    await notes.connect(("n1", "n2"), ("n2", "n3"))
    await notes.agree(["trip", "lunch"])
    happened(cuts=1, kills=4)


@scenario("A note changes while people are typing", checks=PROMISES, seeds=2)
async def slow_typists():
    notes = Notes()
    ana = client("ana")
    ben = client("ben")
    values = places()
    first = values.pop()
    await notes.edit(ana, "n1", "trip", first)
    await notes.agree(["trip"])
    old = await notes.get("n2", "trip", ben)
    await notes.edit(ana, "n1", "trip", values.pop())
    await notes.agree(["trip"])
    await notes.put(ben, old, values.pop())
    await notes.agree(["trip"])
    typists = [ana, ben, client("cem"), client("dev")]
    reads = [await notes.get("n1", "trip", typist) for typist in typists]
    await notes.put(ana, reads[0], values.pop())
    await gather(*[notes.put(typist, read, values.pop()) for typist, read in zip(typists[1:], reads[1:])])
    await notes.agree(["trip"])
    await notes.edit(ben, "n3", "trip", first)
    await notes.agree(["trip"])
    happened(operations=6)


@scenario("Notes are deleted while n3 is offline for 50 minutes", checks=PROMISES, seeds=1)
async def deletion():
    notes = Notes()
    ana = client("ana")
    ben = client("ben")
    values = places()
    keys = ["diary", "lunch", "trip"]
    disks.rules(sync_ms=1)
    for key in keys:
        await notes.edit(ana, "n1", key, values.pop())
    await notes.agree(keys)
    net.isolate("n3")
    for page in range(110):
        await notes.edit(ana, "n1", "diary", f"page {page + 1}")
    await notes.edit(ana, "n1", "lunch", None)
    await notes.edit(ana, "n2", "trip", None)
    await notes.edit(ben, "n3", "trip", values.pop())
    await sleep(12_000)
    # The nodes are paused, so that the long wait costs no messages.
    for name in notes.nodes:
        fault.pause(name)
    await sleep(3_000_000)
    for name in notes.nodes:
        fault.resume(name)
    await sleep(1000)
    await notes.connect()
    await notes.agree(keys)
    await notes.edit(ben, "n3", "lunch", "")
    await notes.edit(ben, "n3", "trip", None)
    await notes.agree(keys)
    await restart("n3")
    for key in keys:
        await notes.get("n3", key)
    happened(cuts=1, pauses=3)


@scenario("Nodes crash before and after they save an edit", checks=PROMISES, seeds=2)
async def crashes():
    notes = Notes()
    ana = client("ana")
    ben = client("ben")
    values = places()
    for name in random.sample(notes.nodes, 2):
        net.isolate(name)
        await notes.edit(ana, name, "trip", values.pop())
        old = await notes.get(name, "trip", ben)
        await restart(name)
        await notes.edit(ana, name, "trip", values.pop())
        await notes.put(ben, old, values.pop())
        await restart(name)
        await notes.get(name, "trip")
        await notes.connect()
        await notes.agree(["trip"])
        await crash_during_put(notes, ana, name, "trip", values.pop())
        net.isolate(name)
        await notes.edit(ana, name, "trip", values.pop())
        await notes.connect()
        await notes.agree(["trip"])
    happened(kills=6)


@scenario("n3 is replaced by an empty device with the same name", checks=PROMISES, seeds=2)
async def new_device():
    notes = Notes()
    ana = client("ana")
    ben = client("ben")
    values = places()
    keys = ["lunch", "trip"]
    for caller, name, key in [(ana, "n1", "lunch"), (ben, "n3", "trip"), (ben, "n3", "trip"), (ana, "n1", "trip")]:
        await notes.edit(caller, name, key, values.pop())
        await notes.agree([key])
    last_agreed = now()
    await replace_device(notes, "n3", keys)
    await notes.edit(ben, "n3", "trip", values.pop())
    await notes.connect()
    await sleep(random.choice([1, 150, 400]))
    for name in ["n1", "n2"]:
        net.replay(name, ["n3"], until=last_agreed + AGREE_MS)
    await notes.agree(keys)
    await notes.edit(ben, "n3", "trip", values.pop())
    await notes.agree(keys)
    happened(kills=1)


@scenario("n3 catches up over a bad connection, while somebody watches", checks=PROMISES, seeds=2)
async def catching_up():
    notes = Notes()
    ana = client("ana")
    values = places()
    await notes.edit(ana, "n1", "trip", values.pop())
    await notes.agree(["trip"])
    net.isolate("n3")
    for name in ["n2", "n1", "n1", "n2", "n1"]:
        await notes.edit(ana, name, "trip", values.pop())
        await notes.agree(["trip"], ["n1", "n2"])
    await notes.connect()
    net.loss(1, 3)
    net.reorder(3, 4, 500)
    for _ in range(40):
        await sleep(30)
        await notes.get("n3", "trip")
    await notes.connect()
    await notes.agree(["trip"])
    happened(cuts=1, operations=6)


@scenario("A node misses 300 edits of one note", checks=PROMISES, seeds=1)
async def long_history():
    notes = Notes()
    ana = client("ana")
    writer, absent = random.sample(notes.nodes, 2)
    disks.rules(sync_ms=1)
    await notes.edit(ana, writer, "diary", "title page")
    await notes.agree(["diary"])
    net.isolate(absent)
    for page in range(300):
        await notes.edit(ana, writer, "diary", f"page {page + 1}")
    await notes.connect()
    await notes.agree(["diary"])
    happened(cuts=1, operations=300)


@scenario("n3 catches up on a long history in which two nodes took turns", checks=PROMISES, seeds=1)
async def two_authors():
    notes = Notes()
    ana = client("ana")
    values = places()
    keys = ["lunch", "trip"]
    disks.rules(sync_ms=1)
    net.isolate("n3")
    await fill_diaries(notes, ana, range(1, 56))
    # Whichever node's edits reach n3 first, they leave out the middle edit of one note.
    for authors in [["n1", "n2"], ["n2", "n1"], ["n1", "n2"]]:
        for name, key in zip(authors, keys):
            await notes.edit(ana, name, key, values.pop())
        await notes.agree(keys, ["n1", "n2"])
    await fill_diaries(notes, ana, range(56, 111))
    await notes.agree(["diary-n1", "diary-n2"], ["n1", "n2"])
    await notes.connect()
    for _ in range(120):
        await sleep(10)
        await gather(*[notes.get("n3", key) for key in keys])
    await notes.agree(keys)
    happened(cuts=1, operations=220)


async def fill_diaries(notes, caller, pages):
    """Makes so many edits on n1 and n2 that a program may send them in several batches."""
    for page in pages:
        for name in ["n1", "n2"]:
            await notes.edit(caller, name, f"diary-{name}", f"page {page}")


@scenario("Messages are lost, duplicated and late", checks=PROMISES)
async def bad_network():
    notes = Notes()
    ana = client("ana")
    keys = ["lunch", "trip"]
    net.loss(1, 3)
    net.duplicate(1, 3)
    net.reorder(1, 2, 700)
    for number in range(24):
        value = None if number == 12 else f"{random.choice(PLACES)} {number}"
        await notes.edit(ana, random.choice(notes.nodes), random.choice(keys + ["trip"]), value)
        await sleep(random.randint(0, 200))
    await notes.connect()
    await notes.agree(keys)
    happened(operations=20, faults=3)


def bytes_between_nodes():
    types = trace.stats()["types"]
    return sum(counts["bytes"] for kind, counts in types.items() if kind not in ("get", "get_ok", "put", "put_ok"))


@scenario("One of 120 long notes is edited", checks=PROMISES + ["traffic"], seeds=1)
async def many_notes():
    notes = Notes()
    ana = client("ana")
    keys = [f"day-{number + 1}" for number in range(120)]
    disks.rules(sync_ms=1)
    net.isolate("n1")
    for key in keys:
        await notes.edit(ana, "n1", key, f"{random.choice(PLACES)} {random.getrandbits(4000):01000x}"[:1000])
    await notes.connect()
    await notes.agree([keys[0], keys[-1]])
    await notes.agree(keys)
    await sleep(2000)
    begin = now()
    before = bytes_between_nodes()
    await notes.edit(ana, "n2", keys[7], random.choice(PLACES))
    await notes.agree([keys[7]])
    # Even 20 rounds a second fit, with 200 bytes on each of the six links: 5 * 20 * 6 * 200 = 120 kB.
    sent = 0
    while sent <= 150_000 and now() + 100 <= begin + AGREE_MS:
        await sleep(100)
        sent = bytes_between_nodes() - before
    reason = (
        f"The nodes agreed on 120 notes, and ana edited one at {begin:,.0f} ms. From then until {now():,.0f} ms, "
        f"the nodes sent each other {sent:,} bytes. Expected: at most 150,000 in 5 s."
    )
    notes.expect("traffic", sent <= 150_000, reason, latest_event())
    happened(operations=120)


walk_hunt("People edit two notes, while devices meet, crash and get replaced", PROMISES, walk)
