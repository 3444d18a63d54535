"""A leader keeps several requests in flight. In one scenario an actor plays n2, to choose every response."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import BankCluster
from lib.election_script import Script
from lib.evidence import happened
from lib.log_models import PipelineModel
from lib.node_model import model_hunt
from lib.raft import Raft, delay, latest_event, state
from lib.raft_logs import Customer, deposits_under_faults, judge_logs
from lib.staged import check_stage
from sim import activity, actor, actor_reply, check, fault, net, now, scenario, sleep, trace


@scenario("40 deposits arrive at once, and the followers are 20 ms away", checks=["throughput"], seeds=1)
async def far_followers():
    raft, customer = Raft(3), Customer()
    await raft.elect("n1", settle=30)
    for name in ["n2", "n3"]:
        delay("n1", name, 20)
        delay(name, "n1", 20)
    began = now()
    customer.send("n1", 40)
    await sleep(200)
    # A round trip takes 40 ms. The leader syncs twice and the follower five times at most, for 1 ms each.
    late = [op for op in customer.confirmed if op.took() > 50]
    reason = f"Of 40 deposits that were sent at {began:,.0f} ms, {len(customer.confirmed) - len(late)} were confirmed "
    reason += "within 50 ms (expected: all, because 4 requests hold them)."
    check("throughput", len(customer.confirmed) == 40 and not late, reason, late[-1:] or latest_event())


def success(match):
    return {"success": True, "match": match}


def refusal(refused, conflict_index):
    return {"success": False, "request_term": 1, "refused": refused, "conflict_index": conflict_index}


# The check, n2's response, and what n1 must do: the ranges of entries that it sends, the prev_log_index of the
# heartbeat that it sends at once, and its match_index and next_index. Its log has 75 entries.
STEPS = [
    ("window", success(0), [(1, 10), (11, 20), (21, 30), (31, 40)], None, 0, 41),
    ("window", success(10), [(41, 50)], None, 10, 51),
    ("window", success(10), [], None, 10, 51),
    ("window", success(30), [(51, 60), (61, 70)], None, 30, 71),
    ("window", success(20), [], None, 30, 71),
    ("probes", refusal(30, 21), [], None, 30, 71),
    ("probes", refusal(50, 41), [], 40, 30, 41),
    ("probes", refusal(60, 41), [], None, 30, 41),
    ("probes", success(30), [], None, 30, 41),
    ("probes", refusal(40, 1), [], 30, 30, 31),
    ("probes", success(29), [], None, 30, 31),
    ("probes", success(30), [(31, 40), (41, 50), (51, 60), (61, 70)], None, 30, 71),
    ("window", success(39), [], None, 39, 71),
    ("window", success(40), [(71, 75)], None, 40, 76),
    ("probes", refusal(70, 61), [], 60, 40, 61),
    ("probes", refusal(50, 41), [], None, 40, 61),
    ("probes", success(70), [(71, 75)], None, 70, 76),
    ("window", success(75), [], None, 75, 76),
]


def ranges(requests):
    bodies = [message["body"] for message in requests if message["body"]["entries"]]
    return [(body["prev_log_index"] + 1, body["prev_log_index"] + len(body["entries"])) for body in bodies]


@scenario("n2's responses are late, repeated or missing", checks=["window", "probes"], seeds=1)
async def chosen_responses():
    raft, customer, requests = Raft(3, workers=512), Customer(), []
    actor("as-n2", requests.append)
    net.through("n1", "n2", "as-n2")
    fault.pause("n2")
    await raft.elect("n1", settle=0)
    customer.send("n1", 74)
    await sleep(12)
    heartbeat = next((msg for msg in requests if msg["body"]["type"] == "append_entries"), None)
    activity(heartbeat is not None, "n1 sent no heartbeat to n2.")
    sent = trace.messages(src="n1", dest="n2", type="append_entries")
    reason = f"n1 sent the entries {ranges(sent)} to n2 while it was still probing (expected: none)."
    check_stage("probes", not ranges(sent), reason, sent[-1:])
    resumed = False
    for name, response, entries, probe, match, following in STEPS if heartbeat else []:
        before, began = len(sent), now()
        actor_reply(heartbeat, {"type": "append_entries_response", "term": 1, **response})
        await sleep(8)
        sent = trace.messages(src="n1", dest="n2", type="append_entries")
        if resumed:
            entries, resumed = [], False
        elif response == success(29) and ranges(sent[before:]):
            # n2 has already confirmed the probed entry 30, so n1 may stop probing one response earlier.
            entries, following, resumed = [(31, 40), (41, 50), (51, 60), (61, 70)], 71, True
        what = f"confirmed index {response['match']}" if response["success"] else f"refused index {response['refused']}"
        context = f"n2 {what} at {began:,.0f} ms. At {now():,.0f} ms, n1"
        reason = f"{context} had sent the entries {ranges(sent[before:])} (expected: {entries})."
        check_stage(name, ranges(sent[before:]) == entries, reason, latest_event())
        found = tuple([state("n1").get(field, {}).get("n2") for field in ["match_index", "next_index"]])
        reason = f"{context} had {found} as match_index and next_index (expected: {(match, following)})."
        check_stage(name, found == (match, following), reason, latest_event())
        if probe is not None:
            tested = [message["body"]["prev_log_index"] for message in sent[before:]]
            reason = f"{context} had sent no heartbeat with prev_log_index {probe}."
            check_stage(name, probe in tested, reason, latest_event())
    happened(operations=74)


@scenario("Leaders are cut off, and messages are lost, repeated or late", checks=["same-logs"])
async def random_faults():
    raft, _ = await deposits_under_faults(batch=2)
    await judge_logs("same-logs", raft)


@scenario("Both followers miss the same entries again and again", checks=["probes", "window"], seeds=1)
async def repeated_losses():
    script, customer = Script(3), Customer()
    await script.elect()
    for number in range(1, 13):
        for peer in script.peers:
            await script.tell(peer, "append_entries_response", term=1, **success(0))
        story = f"n2 and n3 accepted probe {number}, so n1 had to send them all its entries."
        script.expect("window", story, next_index=dict.fromkeys(script.peers, customer.sent + 2))
        for peer in script.peers:
            await script.tell(peer, "append_entries_response", term=1, **refusal(1, 1))
        if number == 1:
            await customer.deposit("n1")
        story = f"The entries after probe {number} were lost. n2 and n3 refused index 1, so n1 had to probe again."
        script.expect("probes", story, next_index={"n2": 1, "n3": 1})
    await script.tell("n2", "append_entries_response", term=1, **success(0))
    for _ in range(3):
        await customer.deposit("n1")
    await sleep(1100)
    await customer.deposit("n1")
    story = "n2 had four requests in flight for a second, up to index 5, and n1 still probed n3. Then a deposit arrived."
    script.expect("window", story, next_index={"n2": 6, "n3": 1})
    happened(operations=5)


@scenario("A repeated success ends just before the probed entry", checks=["probes"], seeds=1)
async def repeated_success():
    script = Script(3)
    await script.elect()
    await script.tell("n2", "append_entries_response", term=1, **success(0))
    await Customer().deposit("n1")
    for response in [refusal(2, 2), success(0)]:
        await script.tell("n2", "append_entries_response", term=1, **response)
    story = "n2 refused index 2 and confirmed only index 0, so n1 had to keep probing entry 1."
    script.expect("probes", story, next_index={"n2": 2, "n3": 1})
    happened(operations=1)


model_hunt(PipelineModel)
adversary_hunt(BankCluster)
