"""An online shop keeps all product reviews on each of its servers. Customers post reviews at any server."""
import hashlib

from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.outages import each_outage
from lib.requests import ask_all, list_in
from sim import check, client, cluster, constant, fault, heal, net, now, random, scenario, sleep, trace, uniform, wait_for

# An exchange has at most 5 messages, one after the other: digest, ids, trade, trade, values. 2 ms are to spare.
EXCHANGE_MS = 5 * 10 + 2
# A digest has 64 numbers of at most 10 digits, each with a comma and a space, and about 60 other bytes: 830 bytes.
MESSAGE_BYTES = 1000
# Every 500 ms, each of 3 servers chooses one of the 2 others. Two given servers miss each other with 1/2 x 1/2 = 25%.
# They do so 10 times in a row in 1 of 1,000,000 cases.
SPREAD_MS = 10 * 500


def write_reviews(count, topic):
    return [f"{topic} {number}: {random.randrange(10**9)} ".ljust(100, "*") for number in range(1, count + 1)]


def title(review):
    return review.split(":")[0]


def bucket_of(review):
    return int(hashlib.sha256(review.encode()).hexdigest()[:12], 16) // 2**32 % 64


def why_lacking(review):
    """A sentence about the review's bucket, if no `ids` message has ever named it."""
    bucket = bucket_of(review)
    if any([bucket in message["body"].get("buckets", []) for message in trace.messages(type="ids")]):
        return ""
    return f" The review is in bucket {bucket}, but no `ids` message said that this bucket differs."


def why_large(body):
    """A sentence that says which function made a message large, while at most two reviews are missing."""
    if body["type"] == "ids" and len(body.get("buckets", [])) > 2:
        return f" It says that {len(body['buckets'])} buckets differ, but at most 2 do."
    if body["type"] == "ids":
        return f" It lists {len(body.get('ids', []))} IDs."
    if body["type"] == "trade":
        counts = f"wants {len(body.get('want', []))} IDs and offers {len(body.get('offer', []))}"
        return f" It {counts}, but at most 2 are missing."
    return ""


async def upload(caller, nodes, reviews):
    """Stores all reviews on all these nodes, on each in a different order."""
    for node in nodes:
        await caller.call(node, {"type": "load", "messages": random.sample(reviews, len(reviews))})


def size_between_servers(message):
    return message["bytes"] if message["dest"] in ["n1", "n2"] else 0


def judge_sent(missing, why):
    sent = trace.messages(type="values")
    count = sum([len(message["body"]["values"]) for message in sent])
    reason = f"{why}. The servers sent {count:,} reviews to each other (expected: at most {2 * missing:,})."
    check("reviews-sent", count <= 2 * missing, reason, sent[:20])


async def judge_reviews(name, caller, nodes, reviews, why):
    for read in await ask_all(caller, nodes, {"type": "read"}):
        found = {review: True for review in list_in(read, "messages", str, name)}
        missing, reason = [review for review in reviews if review not in found], ""
        if missing:
            which = title(missing[0]) + (f" and {len(missing) - 1} other reviews" if len(missing) > 1 else "")
            reason = f"At {read.sent_at:,.0f} ms, {read.node} lacked {which}. {why}{why_lacking(missing[0])}"
        check(name, not missing, reason, read)


async def post(customer, node, review):
    return await customer.call(node, {"type": "broadcast", "message": review})


@scenario("Two servers have 500 reviews, and customers post new ones", checks=["one-exchange", "message-size"])
async def new_reviews():
    nodes, customer, reviews = cluster(nodes=2, latency=constant(10)), client(), write_reviews(500, "review")
    await upload(customer, nodes, reviews)
    news = write_reviews(6, "new review")
    for places in [["n1"], ["n2"], ["n1"], ["n2"], ["n1", "n2"]]:
        await sleep(random.randint(100, 600))
        for node in places:
            reviews.append(news.pop(0))
            op = await post(customer, node, reviews[-1])
        await wait_for(sent="digest", timeout=1000)
        why = f"A customer posted {title(reviews[-1])} at {node} at {op.sent_at:,.0f} ms. "
        why += f"The next exchange began at {now():,.0f} ms."
        await sleep(EXCHANGE_MS)
        await judge_reviews("one-exchange", customer, nodes, reviews, why)
    largest = max(trace.messages(src="n1") + trace.messages(src="n2"), key=size_between_servers)
    reason = f"At {largest['sent_at']:,.0f} ms, {largest['src']} sent a message of type `{largest['body']['type']}` and "
    reason += f"{largest['bytes']:,} bytes (expected: at most {MESSAGE_BYTES:,} bytes)."
    check("message-size", size_between_servers(largest) <= MESSAGE_BYTES, reason + why_large(largest["body"]), largest)
    happened(ok_operations=18)


@scenario(
    "Three servers: the network is partitioned while customers post, and later one server loses its memory",
    checks=["everywhere", "reviews-sent"],
)
async def partition_and_restart():
    nodes, customer, reviews = cluster(nodes=3, latency=uniform(5, 20)), client(), write_reviews(200, "review")
    await upload(customer, nodes, reviews)
    net.partition("halves")
    news = write_reviews(40, "new review")
    for place, review in enumerate(news):
        await post(customer, nodes[place % 3], review)
    await sleep(1000)
    await heal(SPREAD_MS)
    reviews += news
    await judge_reviews("everywhere", customer, nodes, reviews, f"The partition had ended {SPREAD_MS:,} ms before.")
    judge_sent(2 * len(news), "Each new review was missing on the other servers")
    restarted = random.choice(nodes)
    fault.kill(restarted)
    await heal(SPREAD_MS)
    why = f"{restarted} restarted without any reviews, {SPREAD_MS:,} ms before."
    await judge_reviews("everywhere", customer, nodes, reviews, why)
    judge_sent(2 * len(news) + len(reviews), "Only new reviews, and those lost in a restart, were missing")
    happened(ok_operations=49, cuts=1, kills=1)


@scenario("Two servers differ in over 200 reviews, and later their repairs are lost again and again", checks=["one-exchange", "everywhere"], seeds=1)
async def many_differences():
    nodes, customer, reviews = cluster(nodes=2, latency=constant(10)), client(), write_reviews(2 * large(), "review")
    await upload(customer, ["n1"], reviews[::2])
    await upload(customer, ["n2"], reviews[1::2])
    await wait_for(sent="digest", timeout=1100)
    why = f"An exchange began at {now():,.0f} ms, and must repair all differences."
    await sleep(EXCHANGE_MS)
    await judge_reviews("one-exchange", customer, nodes, reviews, why)
    await sleep(EXCHANGE_MS)  # The other server may have begun an exchange meanwhile.
    needless = await wait_for(sent="ids", timeout=600)
    reason = f"Both servers had the same reviews, but one sent `ids` at {now():,.0f} ms (expected: no reply to an equal digest)."
    check("one-exchange", not needless, reason, trace.messages(type="ids")[-1:])
    fault.power_cut()
    await heal(0)
    await upload(customer, ["n1"], reviews[:3])

    async def repaired(context):
        await sleep(1500)
        why = f"n2 had restarted without any reviews. {context} Since then, the network had worked for 1.5 s."
        await judge_reviews("everywhere", customer, nodes, reviews[:3], why)

    await each_outage(["ids", "trade", "values"], lambda: crash("n2", 50), repaired, 6000)
    happened(operations=4)
