"""Byzantine primaries and backups lie before and during a view change."""
from lib.byzantine import Adversary
from lib.byzantine_models import ViewChangeModel
from lib.evidence import happened
from lib.inputs import large
from lib.node_model import model_hunt
from lib.raft import latest_event, state
from lib.requests import ask_all, describe, text
from lib.staged import check_stage
from sim import activity, check, client, random, scenario, sleep, trace, uniform

HONEST, ANA, BEN = ["n2", "n3", "n4"], "pay Ana", "pay Ben"


def vote(kind, request, view=0, number=1):
    return {"type": kind, "view": view, "number": number, "request": request}


async def judge_request(request):
    # Each view waits 100 ms longer than the last, so 2 s are enough for five views.
    for op in await ask_all(client(), HONEST, {"type": "execute", "request": request}, timeout=2000):
        check("responds", op.ok, f"{describe(op)} got {text(op.body)} within 2 seconds.", op)
    logs = {name: state(name).get("executed", []) for name in HONEST}
    longest = max(logs.values(), key=len)
    same = all(log == longest[:len(log)] for log in logs.values())
    check("same-order", same, f"The honest nodes have run {logs} (expected: one request per number).", latest_event())
    happened(operations=3)


@scenario("The primary n1 lets only n3 run a request, and falls silent", checks=["same-order", "responds"], seeds=1)
async def half_finished():
    adversary = Adversary(4, HONEST)
    adversary.say("n1", await adversary.signed("n1", vote("pre_prepare", ANA)), ["n3", "n4"])
    adversary.say("n1", await adversary.signed("n1", vote("commit", ANA)), ["n3"])
    await sleep(20)
    await judge_request(BEN)


async def certificate(adversary, request, view=0, number=1):
    """A valid certificate for seven nodes, if the primary of the view is n1 or n3."""
    first = await adversary.signed(f"n{view % 7 + 1}", vote("pre_prepare", request, view, number))
    body = vote("prepare", request, view, number)
    return {"pre_prepare": first, "prepares": [await adversary.signed(name, body) for name in ["n4", "n5", "n6", "n7"]]}


async def view_changes(adversary, view, lists):
    """One view change for each list of certificates, from n7 downwards."""
    bodies = [{"type": "view_change", "view": view, "certificates": found} for found in lists]
    return [await adversary.signed(f"n{7 - i}", body) for i, body in enumerate(bodies)]


async def forgeries(adversary):
    """Certificates for "pay Ben" with number 2 in view 2, each with one flaw."""
    good = await certificate(adversary, BEN, 2, 2)
    first, last, three = good["pre_prepare"], good["prepares"][0], good["prepares"][1:]
    prepares = {
        "one prepare twice": three[0],
        "a prepare with a false signature": {**last, "signature": three[0]["signature"]},
        "a prepare from that view's primary": await adversary.signed("n3", vote("prepare", BEN, 2, 2)),
        "a commit in place of a prepare": await adversary.signed("n4", vote("commit", BEN, 2, 2)),
        "a prepare for another request": await adversary.signed("n4", vote("prepare", ANA, 2, 2)),
        "a prepare for another view": await adversary.signed("n4", vote("prepare", BEN, 0, 2)),
        "a prepare for another number": await adversary.signed("n4", vote("prepare", BEN, 2, 1)),
    }
    firsts = {
        "a pre-prepare with a false signature": {**first, "signature": last["signature"]},
        "a pre-prepare from a backup": await adversary.signed("n1", vote("pre_prepare", BEN, 2, 2)),
    }
    found = [(flaw, {**good, "prepares": [*three, prepare]}) for flaw, prepare in prepares.items()]
    return found + [(flaw, {**good, "pre_prepare": message}) for flaw, message in firsts.items()]


@scenario("n2 becomes primary of seven nodes, and gets true and false certificates", checks=["carries-over"], seeds=1)
async def lying_backups():
    adversary = Adversary(7, ["n2"])
    old, new = await certificate(adversary, "pay Zoe"), await certificate(adversary, BEN, 2)
    fourth, null = await certificate(adversary, ANA, 0, 4), await certificate(adversary, None, 7)
    fifth = await adversary.signed("n3", vote("prepare", "pay Zoe"))
    padded = {**old, "prepares": [{**fifth, "node": "n2"}, fifth, *old["prepares"]]}
    cases = [
        ("no certificates", [[], [], [], []], []),
        ("'pay Zoe' in view 0 and 'pay Ben' in view 2 for number 1, and 'pay Ana' for number 4",
         [[fourth, old], [new], [old], []], [BEN, None, None, ANA]),
        ("a null request in view 7 and 'pay Ben' in view 2 for number 1", [[null], [new], [], []], [None]),
        ("'pay Zoe' for number 1, with five valid prepares and a false one", [[padded], [], [], []], ["pay Zoe"]),
    ]
    for flaw, forged in await forgeries(adversary):
        cases.append((f"'pay Zoe' for number 1, and a certificate with {flaw}", [[forged, old], [], [], []], ["pay Zoe"]))
    for number, (what, lists, expected) in enumerate(cases, 1):
        for change in await view_changes(adversary, 7 * number + 1, lists):
            adversary.say(change["node"], change)
        await sleep(20)
        sent = trace.messages(src="n2", dest="n1", type="new_view")[number - 1:]
        found = f"carried over {sent[0]['body']['requests']}" if sent else "sent no new_view"
        reason = f"The view changes for view {7 * number + 1} showed {what}. n2 {found} (expected: {expected})."
        if not check("carries-over", found == f"carried over {expected}", reason, sent or latest_event()):
            break
    activity(trace.stats()["sent"] > 10, "The other nodes sent too few messages.")


@scenario("n2 is a backup of seven nodes, and gets true and false new views", checks=["checks-primary"], seeds=1)
async def lying_primary():
    adversary = Adversary(7, ["n2"])
    changes = await view_changes(adversary, 7, [[await certificate(adversary, ANA)], [], [], [], []])
    earlier, later = [await view_changes(adversary, view, [[]] * 5) for view in [6, 14]]
    extra = {**changes[4], "node": "n2"}
    cases = [
        ("has only four view changes", changes[:4], [ANA]),
        ("has one view change twice", changes[:4] + changes[3:4], [ANA]),
        ("has a view change for view 6", changes[:4] + earlier[4:], [ANA]),
        ("has a view change for view 14", changes[:4] + later[4:], [ANA]),
        ("has a view change whose certificate was removed after signing", [{**changes[0], "certificates": []}, *changes[1:]], []),
        ("has a sixth view change with a false signature", [*changes, extra], [ANA]),
        ("leaves out a prepared request", changes, []),
        ("replaces a prepared request", changes, [BEN]),
        ("adds a request without a certificate", changes, [ANA, BEN]),
        (None, changes, [ANA]),
    ]
    for flaw, proof, requests in cases:
        body = {"type": "new_view", "view": 7, "view_changes": proof, "requests": requests}
        adversary.say("n1", await adversary.signed("n1", body))
        await sleep(10)
        reason = f"n2 entered view 7, although the new_view {flaw}." if flaw else "n2 ignored a valid new_view for view 7."
        check_stage("checks-primary", (state("n2").get("view") == 7) == (flaw is None), reason, latest_event())
    sixth = await adversary.signed("n1", {"type": "view_change", "view": 14, "certificates": []})
    body = {"type": "new_view", "view": 14, "view_changes": [*later, sixth], "requests": []}
    adversary.say("n1", await adversary.signed("n1", body))
    await sleep(10)
    reason = "n2 ignored a valid new_view for view 14, with six view changes (expected: five or more are enough)."
    check("checks-primary", state("n2").get("view") == 14, reason, latest_event())
    activity(trace.stats()["sent"] > 10, "The other nodes sent too few messages.")


@scenario("The primary n1 sends random requests to random nodes", checks=["same-order", "responds"])
async def random_lies():
    adversary = Adversary(4, HONEST, uniform(1, 20))
    for number in [1, 2]:
        for kind in ["pre_prepare", "commit"]:
            for request in [f"{ANA} {number}", f"{BEN} {number}"]:
                message = await adversary.signed("n1", vote(kind, request, 0, number))
                adversary.say("n1", message, random.sample(HONEST, random.randint(1, 2)))
    await sleep(60)
    await judge_request("pay Eve")


@scenario("True certificates follow false ones, and numbers grow large", checks=["checks-primary"], seeds=1)
async def repeated_certificates():
    adversary, last = Adversary(7, ["n2"]), large(1100)
    old, new = await certificate(adversary, ANA, 9), await certificate(adversary, BEN, 14)
    forged = {**new, "prepares": [{**prepare, "signature": old["pre_prepare"]["signature"]} for prepare in new["prepares"]]}
    padded = {**new, "prepares": forged["prepares"] * 3 + new["prepares"]}
    far = await certificate(adversary, ANA, 0, last)
    for view, what, found, requests in [
        (21, "a false certificate of view 14 before a true one of view 9", [forged, old], [ANA]),
        (28, "a false and a true certificate of view 14, and a true one of view 9", [forged, new, old], [BEN]),
        (35, "only a false copy of a certificate that n2 had seen before", [forged], []),
        (42, "a certificate with 12 false prepares before its true ones", [padded], [BEN]),
        (7000, f"'pay Ana' for the numbers 1 and {last}", [old] * 11 + [far], [ANA] + [None] * (last - 2) + [ANA]),
    ]:
        changes = await view_changes(adversary, view, [[]] * 5)
        changes.append(await adversary.signed("n1", {"type": "view_change", "view": view, "certificates": found}))
        body = {"type": "new_view", "view": view, "view_changes": changes, "requests": requests}
        adversary.say("n1", await adversary.signed("n1", body))
        await sleep(10)
        reason = f"n2 ignored a valid new_view for view {view} (expected: it enters that view). The sixth view change had {what}."
        check_stage("checks-primary", state("n2").get("view") == view, reason, latest_event())
    activity(trace.stats()["sent"] > 10, "The other nodes sent too few messages.")


model_hunt(ViewChangeModel)
