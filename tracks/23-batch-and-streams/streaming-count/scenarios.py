"""A source offers words faster than one of the counters can count them."""
from lib.evidence import happened
from lib.faults import pause
from lib.inputs import names
from lib.requests import text
from sim import actor, actor_reply, check, client, cluster, crypto, fault, heal, net, now, random, scenario, sleep
from sim import trace, uniform, wait_for

COUNTERS = ["n2", "n3", "n4"]
WORDS = "tea rice jam salt oil egg fig nut ham corn milk plum".split()
CHECKS = ["bounded-queue", "source-slows-down", "right-counts"]


def counter_of(word):
    return COUNTERS[crypto.sha256(word)[0] % 3]


def words_for(counter, count):
    return random.choices([word for word in WORDS if counter_of(word) == counter], k=count)


def start_stream(words):
    """Starts the cluster and a source that returns up to five of these words per poll."""
    rest = list(words)

    def on_poll(msg):
        actor_reply(msg, {"type": "poll_ok", "words": rest[:5]})
        del rest[:5]

    actor("source", on_poll)
    cluster(nodes=4, latency=uniform(1, 10))
    for counter in COUNTERS:
        net.link("n1", counter, ordered=True)


def check_queue(counter):
    words, acks = trace.messages(dest=counter, type="word"), trace.messages(src=counter, type="ack")
    returned = sorted([copy["event"] for ack in acks for copy in ack["delivered"]])
    for number in range(10, len(words)):
        if number - 10 >= len(returned) or returned[number - 10] > words[number]["event"]:
            reason = f"At {words[number]['sent_at']:,.0f} ms, n1 sent a word to {counter}, "
            reason += "which hadn't acknowledged 10 earlier words."
            check("bounded-queue", False, reason + " Expected: n1 waits for a credit.", witness=words[number])
            return
    for word, ack in zip(words, acks):
        if word["delivered"] and ack["sent_at"] < word["delivered"][0]["at"] + 4:
            reason = f"{counter} sent an ack at {ack['sent_at']:,.0f} ms, "
            reason += "before it could have done the 5 ms of work for the word."
            check("bounded-queue", False, reason + " Expected: a credit returns after the work.", witness=[word, ack])
    check("bounded-queue", True)


def check_polls():
    sent, read = [word["event"] for word in trace.messages(src="n1", type="word")], 0
    for poll, response in zip(trace.messages(type="poll"), trace.messages(type="poll_ok")):
        if read > len(sent) or (read > 0 and sent[read - 1] > poll["event"]):
            held = read - len([event for event in sent if event < poll["event"]])
            reason = f"At {poll['sent_at']:,.0f} ms, n1 polled for more words, "
            reason += f"although it hadn't sent {held} of the earlier ones."
            reason += " Expected: `forward` returns after it has sent its word."
            check("source-slows-down", False, reason, witness=poll)
            return
        read += len(response["body"]["words"])
    check("source-slows-down", True)


async def judge(words):
    caller = client()
    for counter in COUNTERS:
        check_queue(counter)
        op = await caller.call(counter, {"type": "read"}, timeout=100)
        expected = {word: words.count(word) for word in WORDS + words if word in words and counter_of(word) == counter}
        found = op.body.get("counts") if op.ok else text(op.body)
        reason = f"At {now():,.0f} ms, {counter} had the counts {found} (expected: {expected})."
        acks = len(trace.messages(src=counter, type="ack"))
        if isinstance(found, dict) and found and acks == sum(expected.values()):
            reason += f" It had acknowledged all {acks} words."
        check("right-counts", found == expected, reason, witness=op)
    check_polls()


@scenario("One counter runs at a quarter of its speed", checks=CHECKS)
async def slow_counter():
    words = words_for("n3", 25) + words_for("n2", 8) + words_for("n4", 7)
    random.shuffle(words)
    start_stream(words)
    fault.slow("n3", 25)
    await sleep(400)
    await heal(600)  # 40 words take 200 ms of work, and 4 round trips for credits take 80 ms.
    await judge(words)
    happened(operations=3)


@scenario("A counter pauses while the others return credits", checks=CHECKS + ["uses-all-credits"])
async def paused_counter():
    words = words_for("n3", 9) + words_for("n2", 12) + words_for("n3", 1) + words_for("n4", 3) + words_for("n3", 13)
    start_stream(words)
    fault.pause("n3")
    await sleep(400)
    for counter, count in [("n3", 10), ("n2", 12), ("n4", 3)]:
        sent = trace.messages(dest=counter, type="word")
        reason = f"While n3 was paused for 400 ms, n1 sent {len(sent)} words to {counter} (expected: {count}, "
        reason += "for which it had credits)."
        check("uses-all-credits", len(sent) >= count, reason, witness=sent[-1:])
    fault.resume("n3")
    if await wait_for(sent="ack", src="n3", timeout=100):
        fault.pause("n3")
        await sleep(100)
        sent = trace.messages(dest="n3", type="word")
        reason = f"n3 returned one credit and paused again. 100 ms later, n1 had sent it {len(sent)} words "
        check("uses-all-credits", len(sent) > 10, reason + "(expected: 11, because one credit is enough).", sent[-1:])
    await heal(500)
    await judge(words)
    happened(operations=3)


@scenario("Counters pause at random", checks=CHECKS)
async def random_pauses():
    words = random.choices(WORDS, k=70)
    start_stream(words)
    for counter in random.sample(COUNTERS, 2):
        await pause(counter, random.randint(50, 150))
    await heal(700)  # 70 words on one counter take 350 ms, and 7 round trips for credits take 140 ms.
    await judge(words)
    happened(operations=3)


@scenario("A counter with many different words pauses for 11 s, and then again", checks=CHECKS, seeds=1)
async def long_pause():
    counter = random.choice(COUNTERS)
    words = [word for word in names(500, "w") if counter_of(word) == counter][:110]
    words += ["", "tea", "Tea", "TEA", "tea ", "café", "o" * 300] * 2
    start_stream(words)
    await pause(counter, 11_000)
    await sleep(100)
    await pause(counter, 1100)
    await heal(1000)  # 124 words take 620 ms, and 13 round trips for credits take 260 ms.
    await judge(words)
    happened(operations=3)
