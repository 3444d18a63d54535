"""Groups of users request a page at almost the same time. The origin needs 200 ms."""
from lib.evidence import happened
from lib.gateways import fetch, headers_of, request_id, respond, start_gateways, status_of
from lib.inputs import large, names
from lib.requests import open_loop, readable
from lib.staged import check_stage
from sim import gather, now, random, scenario, sleep, uniform

# A flight takes 200 ms at the origin, and two messages of at most 8 ms. A waiter may need a moment to notice its end.
FLIGHT_MS, NOTICE_MS = 217, 25
CHECKS = ["own-response", "few-fetches", "no-queue"]
# For each kind of page: its status (None for no response), and its headers.
KINDS = {
    "public": (200, {"cache-control": "max-age=1"}),
    "translated": (200, {"cache-control": "max-age=1", "vary": "accept-language"}),
    "private": (200, {"cache-control": "private, max-age=60"}),
    "no-store": (200, {"cache-control": "no-store"}),
    "expired": (200, {"cache-control": "max-age=0"}),
    "missing": (404, {}),
    "broken": (500, {}),
    "overloaded": (503, {}),
    "silent": (None, {}),
}
kinds = {}  # by path
fetched = []  # the requests at the origin


async def origin(msg):
    fetched.append(msg["body"])
    status, headers = KINDS[kinds[msg["body"]["path"]]]
    await sleep(200)
    if status:
        respond(msg, status, headers)


def judge(name, ok, op, reason):
    check_stage(name, ok, f"Request {request_id(op.request)} for {op.request['path']} at {op.sent_at:,.0f} ms {reason}", op)


def judge_response(op, kind, is_forwarded):
    status, source = KINDS[kind][0] or 504, request_id(op.body)
    name = "shared-errors" if status >= 500 else "own-response"
    judge(name, status_of(op) == status, op, f"got {readable(status_of(op) or 'no response')} (expected: status {status}).")
    if status >= 500:
        judge(name, is_forwarded or not (op.body or {}).get("text"), op, f"got the text of {source}'s error (expected: no text).")
    elif kind in ("public", "translated"):
        made_for = next((request for request in fetched if request_id(request) == source), {})
        wanted, actual = [headers_of(request).get("accept-language") for request in [op.request, made_for]]
        judge(name, made_for.get("path") == op.request["path"], op, f"got the page {made_for.get('path')}.")
        judge(name, kind == "public" or actual == wanted, op, f"got the language {actual} (expected: {wanted}).")
    else:
        judge(name, source == request_id(op.request), op, f"got the response to {source}, which is {kind} and must not be shared.")


async def group(path, kind, fetches, flights, context="", at=0, languages=("en",) * 4, gap=0):
    """Sends a request per language. They must cause `fetches` requests, and take as long as `flights` in a row."""
    await sleep(max(0, at - now()))
    kinds[path] = kind
    ops = await open_loop(len(languages), gap, lambda i: fetch("n1", path, {"accept-language": languages[i]}))
    numbers = [request_id(op.request) for op in ops]
    sent = [request_id(request) for request in fetched if request_id(request) in numbers]
    for op in ops:
        if op.body is not None or kind not in ("private", "no-store", "missing"):
            judge_response(op, kind, request_id(op.request) in sent)
    reason = f"From {ops[0].sent_at:,.0f} ms on, the requests for the {kind} page {path} caused {len(sent)} fetches"
    name = "shared-errors" if (KINDS[kind][0] or 504) >= 500 else "few-fetches"
    check_stage(name, len(sent) <= fetches, f"{reason} (expected: {fetches}). {context}".strip(), ops)
    limit = 501 + NOTICE_MS if kind == "silent" else flights * (FLIGHT_MS + NOTICE_MS)
    for op in ops:
        judge("no-queue", op.took() <= limit, op, f"took {op.took():,.0f} ms (expected: at most {limit}). {context}".strip())


def setup():
    start_gateways(1, ["origin"], origin, uniform(2, 8))


@scenario("Four users open their inbox, and then the news", checks=CHECKS, seeds=1)
async def inbox():
    setup()
    await group("/inbox", "private", 4, 2, "After the first response, all waiters must ask the origin at once.")
    await group("/news", "public", 1, 1, "Only /inbox is uncacheable.", gap=40)
    await group("/inbox", "private", 4, 1, "The path should have had a marker, so no request had to wait.")
    happened(operations=12)


@scenario("Readers want three languages", checks=CHECKS, seeds=1)
async def translations():
    setup()
    context = "Waiters for another language must coalesce again."
    await group("/help", "translated", 3, 3, context, languages=["fr", "de", "fr", "es", "de", "es", "de"])
    happened(operations=7)


@scenario("A page changes between private and public", checks=CHECKS, seeds=1)
async def markers():
    setup()
    await group("/sale", "no-store", 1, 1, languages=["en"])
    await group("/sale", "no-store", 4, 1, "A marker lasts 2,000 ms from the arrival of its response, here at about 210 ms.", at=2100)
    await group("/sale", "no-store", 4, 1, "The responses at about 2,310 ms had to renew the marker.", at=4200)
    await group("/sale", "public", 1, 1, languages=["en"])
    await group("/sale", "public", 1, 1, "The cacheable response at about 4,620 ms had to remove the marker.", at=5800)
    await group("/sale", "missing", 4, 2, "Status 404 isn't cacheable here, so it sets a marker.", at=7100)
    await group("/sale", "public", 1, 1, "The marker from about 7,520 ms had expired.", at=9600)
    happened(operations=22)


@scenario("A marker is renewed while a flight is under way", checks=CHECKS, seeds=1)
async def renewal():
    setup()
    await group("/cart", "private", 1, 1, languages=["en"])
    # The marker expires at about 2,210 ms, so the request at 2,300 ms starts a flight.
    context = "The response at about 2,360 ms had to renew the marker."
    steps = [(2150, "The marker from about 210 ms was still valid."), (2300, "No flight was under way."), (2390, context)]
    await gather(*[group("/cart", "private", 1, 1, reason, at, ["en"]) for at, reason in steps])
    happened(operations=4)


@scenario("The origin fails, and recovers", checks=CHECKS + ["shared-errors"], seeds=1)
async def failures():
    setup()
    await group("/news", "broken", 1, 1, "Waiters must not retry.")
    for kind in ["overloaded", "silent", "public"]:
        await group("/news", kind, 1, 1, "An error must not set a marker.")
    await group("/inbox", "private", 1, 1, languages=["en"])
    await group("/inbox", "broken", 1, 1, languages=["en"])
    await group("/inbox", "private", 4, 1, "An error must not remove a marker.")
    happened(operations=22)


@scenario("Three pages are requested at the same time", checks=CHECKS)
async def mixed():
    setup()
    languages = random.choices(["fr", "de"], k=6)
    await gather(*[
        group(path, kind, fetches, flights, "Other paths must not delay it.", random.randint(0, 100), languages, random.randint(0, 60))
        for path, kind, fetches, flights in [("/news", "public", 1, 1), ("/help", "translated", 2, 2), ("/inbox", "private", 6, 2)]
    ])
    happened(operations=18)


@scenario("Over 100 pages are private, one has eight languages, and one keeps failing", checks=CHECKS + ["shared-errors"], seeds=1)
async def many_pages():
    start_gateways(1, ["origin"], origin, uniform(2, 8), workers=512)
    await group("/help", "translated", 8, 8, "Waiters for another language must coalesce again.", languages=names(8) * 2)
    await group("/inbox", "private", 1, 1, languages=["en"])
    paths = names(large(102), "/mail")
    kinds.update({path: "private" for path in paths})
    for op in await gather(*[fetch("n1", path) for path in paths]):
        judge_response(op, "private", True)
    await group("/inbox", "private", 4, 1, f"The path should have had a marker, like {len(paths)} others.")
    await group("/Inbox", "public", 1, 1, "/inbox and /Inbox are different paths.", languages=["en"] * 34)
    await group("/inbox", "broken", 1, 1, at=now() + 1000, languages=["en"])
    await sleep(700)
    for kind in ["broken"] * 6 + ["public"]:
        await group("/inbox", kind, 1, 1, "An error must neither set nor renew a marker.", languages=["en"] * 2)
    happened(operations=100)
