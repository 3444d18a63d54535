"""The consumer n2 reads a log at the broker n1, and sends an email per message to the actor `mailer`."""
from lib.brokers import crash_at, expect, field, request, start_beside_broker
from lib.evidence import happened
from lib.faults import crash
from sim import actor, check, fault, figure, heal, net, now, random, scenario, sleep, trace


async def produce(caller, offsets):
    for offset in offsets:
        await request(caller, "send", key="p0", msg=f"m{offset}")


async def with_backlog(count):
    caller = start_beside_broker()
    actor("mailer", lambda msg: None)
    await sleep(1)
    fault.pause("n2")
    await produce(caller, range(count))
    fault.resume("n2")
    return caller


def check_processed(count):
    """Returns the emails. Without their repeats, they must match the log."""
    emails = trace.messages(type="email")
    values = list({str(email["body"]["value"]): True for email in emails}) + ["nothing"]
    same = next(offset for offset, value in enumerate(values) if value != f"m{offset}")
    reason = f"The next new message was m{same}, but n2 processed {values[same]}."
    witness = [email for email in emails if email["body"]["value"] == values[same]] or emails[-1:]
    check("at-least-once", same == count, reason, witness=witness)
    return emails


@scenario("The consumer restarts twice after it has caught up", checks=["clean-restart", "at-least-once"])
async def restarts():
    caller = await with_backlog(1)
    for offsets in [[1, 2], [3]]:
        await sleep(250)
        op, last = await request(caller, "list_committed_offsets", keys=["p0"]), offsets[0] - 1
        committed = field(op, "offsets", {}).get("p0")
        reason = f"The log ended at offset {last}, and n2 had 250 ms to catch up. "
        reason += f"Its committed offset was {committed} (expected: {last}, the last finished offset)."
        check("clean-restart", committed == last, reason, witness=op)
        await crash("n2", 50)
        await produce(caller, offsets)
    await sleep(250)
    emails = check_processed(4)
    values = [str(email["body"]["value"]) for email in emails]
    reason = "n2 had committed the end of the log before each restart, "
    reason += f"but it processed {', '.join(values)} (expected: each message once)."
    check("clean-restart", len(values) == len(set(values)), reason, witness=emails)
    happened(kills=2)


@scenario("60 messages are waiting", checks=["at-least-once", "few-repeats", "few-requests"])
async def backlog():
    await with_backlog(60)
    await sleep(2000)
    check_processed(60)
    sent, uncommitted, most, commits = trace.messages(src="n2"), 0, 0, 0
    for message in sent:
        uncommitted += message["body"]["type"] == "email"
        most = max(most, uncommitted)
        if message["body"]["type"] == "commit_offsets":
            uncommitted, commits = 0, commits + 1
    figure("commits", commits, at_most=15, optimum=3)
    figure("repeats after the worst crash", most, "messages", at_most=20, optimum=4)
    check("few-repeats", most <= 20, f"n2 processed {most} messages in a row without a commit (at most 20).")
    check("few-requests", commits <= 15, f"n2 sent {commits} commits (at most 15 for a backlog of up to 60 messages).")
    idle = [message for message in sent if message["sent_at"] > now() - 500]
    reason = f"n2 sent {len(idle)} requests in 500 ms with nothing to do (at most 10)."
    check("few-requests", len(idle) <= 10, reason, witness=idle[:2])
    happened(ok_operations=60)


@scenario("The consumer crashes in the middle of batches", checks=["at-least-once", "few-repeats"])
async def crashes():
    await with_backlog(30)
    await crash_at("n2", before="send", type="email", nth=random.randint(2, 15))
    net.loss(1, 10)
    await crash_at("n2", timeout=1000, after="send", nth=random.randint(5, 30))
    await heal(1200)
    repeats = len(check_processed(30)) - 30
    check("few-repeats", repeats <= 40, f"n2 repeated {repeats} messages (expected: at most 20 per crash). Crashes: {len(trace.crashes('n2'))}.")
    happened(kills=2)


@scenario("The log stays quiet for seven seconds, and then values repeat", checks=["at-least-once", "few-requests", "clean-restart"], seeds=1)
async def quiet_log():
    caller, count = await with_backlog(1), random.randint(3, 9)
    await sleep(7000)
    late = [message for message in trace.messages(type="commit_offsets") if message["sent_at"] > 1000]
    check("few-requests", not late, f"n2 sent {len(late)} commits while it was idle (expected: only polls).", witness=late[:1])
    await produce(caller, range(1, count))
    await sleep(1500)
    check_processed(count)
    values = ["m0", "m0", "", 0] * 5 + [""]
    fault.pause("n2")
    for value in values:
        await request(caller, "send", key="p0", msg=value)
    fault.resume("n2")
    await sleep(1500)
    emails = trace.messages(type="email")[count:]
    got = [email["body"]["value"] for email in emails]
    check("at-least-once", got == values, f"From offset {count} on, n2 processed {got} (expected: {values}).", witness=emails[:1])
    op = await request(caller, "list_committed_offsets", keys=["p0"])
    expect("clean-restart", op, "n2 had 1,500 ms to catch up.", offsets={"p0": count + len(values) - 1})
    happened(ok_operations=3)
