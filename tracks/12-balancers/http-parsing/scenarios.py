"""Clients write HTTP over connections. The servers `api` and `web` record the requests that reach them."""
from lib.connections import WHOLE_SEGMENTS, try_connect, write_all
from lib.inputs import large, names
from lib.moments import latest_event
from sim import (
    activity, actor, actor_reply, check, client, cluster, constant, fault, heal, net, now, random, scenario, trace,
)

HIDDEN = "DELETE /api/users/7 HTTP/1.1\r\nHost: shop\r\n\r\n"
arrived = []


def setup(count):
    def server(msg):
        arrived.append(msg["body"])
        actor_reply(msg, {"type": "http_ok"})

    actor("api", server)
    actor("web", server)
    return cluster(nodes=count, latency=constant(1), clients=constant(2)), client()


def http(method, path, body="", length_line="Content-Length: {}"):
    """A request as a pair: its text, and what its server should get."""
    lines = [f"{method} {path} HTTP/1.1", "Host: shop"]
    if length_line:
        lines.append(length_line.format(len(body.encode())))
    return "\r\n".join(lines) + "\r\n\r\n" + body, (method, path, body)


async def exchange(caller, node, text, chunk=WHOLE_SEGMENTS):
    """Writes on a new connection and keeps it open. Returns the response bytes and a witness."""
    arrived.clear()
    began, response = now(), b""
    net.link(caller.name, node, chunk=chunk)
    net.link(node, caller.name, chunk=WHOLE_SEGMENTS)
    conn = await try_connect(caller, node)
    activity(len(trace.connections()) > 0, f"The client did not try to connect to {node}.")
    try:
        if conn and await write_all(conn, text.encode()):
            while data := await conn.read(timeout=50):
                response += data
    except (ConnectionError, TimeoutError):
        pass
    forwarded = [message for message in trace.messages(type="http") if message["sent_at"] >= began]
    return response, [latest_event(), *trace.connections()[-1:], *forwarded]


def is_refused(response):
    return not arrived and response.startswith(b"HTTP/1.1 400")


def show(requests, index):
    if index >= len(requests):
        return "nothing"
    method, path, body = requests[index]
    return f"{method} {path} with the body {body!r}"


async def expect_requests(name, caller, node, requests, chunk=WHOLE_SEGMENTS, unfinished=""):
    context = f"At {now():,.0f} ms, {caller.name} sent {len(requests)} complete request{'s' * (len(requests) > 1)}"
    context += f" and a part of another to {node}. " if unfinished else f" to {node}. "
    response, witness = await exchange(caller, node, "".join(text for text, _ in requests) + unfinished, chunk)
    got = [(body.get("method"), body.get("path"), body.get("body")) for body in arrived]
    expected, same = [request for _, request in requests], 0
    while same < min(len(got), len(expected)) and got[same] == expected[same]:
        same += 1
    reason = f"At {now():,.0f} ms, the servers had got {show(got, same)} as request {same + 1} "
    reason += f"(expected: {show(expected, same)})."
    if len(got) > max(len(expected), same + 1):
        reason += f" They also got {show(got, len(got) - 1)}."
    refused = b" 400 " in response
    reason += f" {node} responded with status 400 (bad request), although nothing was malformed." if refused else ""
    check(name, got == expected and not refused, context + reason, witness)
    return witness


@scenario("The body of a POST looks like a request", checks=["exact-length"], seeds=1)
async def smuggling():
    _, caller = setup(1)
    await expect_requests("exact-length", caller, "n1", [http("POST", "/comments", HIDDEN)])


def mixed_requests():
    return random.sample([
        http("GET", "/", length_line=""),
        http("GET", "/api/search", HIDDEN, "content-length:{}"),
        http("POST", "/api/notes", "café 日本語", "CONTENT-LENGTH: \t00{} "),
        http("POST", "/api/logout"),
        http("PUT", "/api/file", "\r\n\r\n" + "x" * random.randint(1, 20) + "\r\n"),
        http("POST", "/ping", length_line="X-Content-Length: 9"),
    ], 6)


@scenario("Several requests arrive in one piece", checks=["exact-length", "right-headers"], seeds=1)
async def pipelining():
    _, caller = setup(1)
    await expect_requests("exact-length", caller, "n1", mixed_requests())
    lines = "\r\nHost: shop:8080\r\nAccept: text/HTML\r\nX-Empty:\r\nACCEPT:\ta  b \t\r\naccept: */*"
    for text, expected in [(lines, {"host": "shop:8080", "accept": "text/HTML, a  b, */*", "x-empty": ""}), ("", {})]:
        context = f"At {now():,.0f} ms, n1 got a request with the header lines {text[2:]!r}. "
        response, witness = await exchange(caller, "n1", f"GET / HTTP/1.1{text}\r\n\r\n")
        got = arrived[0].get("headers") if arrived else "no request"
        # RFC 9112, section 3.2, refuses a request without a host. The lesson allows both.
        is_right = got == expected or ("host" not in expected and is_refused(response))
        reason = context + f"At {now():,.0f} ms, the server had got {got} (expected: {expected})."
        check("right-headers", is_right, reason, witness)


@scenario("Requests arrive in small pieces, and a balancer crashes inside one", checks=["any-pieces"])
async def pieces():
    nodes, caller = setup(2)
    first, second = random.sample(nodes, 2)
    note = http("POST", "/api/notes", "é!")
    await expect_requests("any-pieces", caller, first, [note], (1, 1), unfinished=note[0][:-1])
    fault.kill(first)
    await expect_requests("any-pieces", caller, second, mixed_requests(), (5, 40))
    await heal(10)
    await expect_requests("any-pieces", caller, first, [note, note], (1, 20))


async def expect_refusals(has_host):
    _, caller = setup(1)
    post = "POST /comments HTTP/1.1\r\n"
    values = ["+5", "-1", "1_0", "5x", "5\x0b", "", "\u0665", "5\r\ncontent-length: 0", "5\r\nContent-Length: 5"]
    lengths = [f"Content-Length: {value}" for value in values]
    lengths += ["Content-Length: 5\r\nTransfer-Encoding: chunked", "transfer-encoding: gzip"]
    lines = ["Content-Length : 5", " Content-Length: 5", "Host: shop\nContent-Length: 5", "Host: a\rb: c", "no colon"]
    heads = [post + line for line in lines] + ["GET /a b HTTP/1.1", "GET /", "GET / HTTP/1.1\nContent-Length: 5"]
    heads.append("POST /a b HTTP/1.1\r\nContent-Length: 5")  # The announced body never comes.
    for name, cases in [("refuses-unclear-length", [post + line for line in lengths]), ("refuses-bad-lines", heads)]:
        for case in cases:
            head = case.replace("Host:", "Via:") + "\r\nHost: shop" if has_host else case
            context = f"At {now():,.0f} ms, n1 got the complete head {head!r}. "
            response, witness = await exchange(caller, "n1", head + "\r\n\r\n")
            result = "had forwarded the request" if arrived else "still hadn't responded"
            reason = context + f"At {now():,.0f} ms, it {result} (expected: status 400, bad request, within 50 ms)."
            check(name, is_refused(response), reason, witness)


@scenario("A client sends ambiguous requests", checks=["refuses-unclear-length", "refuses-bad-lines"], seeds=1)
async def ambiguous():
    await expect_refusals(has_host=False)


@scenario("The ambiguous requests name their host", checks=["refuses-unclear-length", "refuses-bad-lines"], seeds=1)
async def ambiguous_with_host():
    """A parser that demands a host refuses the requests above for that reason alone."""
    await expect_refusals(has_host=True)


@scenario("A request has many headers and a large body", checks=["exact-length", "right-headers"], seeds=1)
async def large_request():
    _, caller = setup(1)
    headers, body = {name: name * 8 for name in names(large(), "x-")}, "x" * large(66_000)
    headers["cookie"] = "c" * large(66_000)
    lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items()) + "Content-Length: {}"
    _, witness = await exchange(caller, "n1", http("PUT", "/file", body, lines)[0] + http("GET", "/")[0])
    sizes = [len(request.get("body", "")) for request in arrived]
    reason = f"n1 got a PUT with {len(headers) + 2} headers, and a GET. It forwarded bodies of {sizes} bytes "
    if check("exact-length", sizes == [len(body), 0], reason + f"(expected: {[len(body), 0]}).", witness):
        wrong = [name for name, value in headers.items() if arrived[0].get("headers", {}).get(name) != value]
        reason = f"n1 lost or changed {len(wrong)} of the PUT's {len(headers) + 2} headers (expected: none)."
        check("right-headers", not wrong, reason, witness)


@scenario(
    "Values are empty, repeated or huge, and other connections wait for a body",
    checks=["exact-length", "right-headers", "refuses-unclear-length"],
    seeds=1,
)
async def unusual_values():
    _, caller = setup(1)
    post = "POST / HTTP/1.1\r\nHost: shop\r\n"
    for method in ["HEAD", "DELETE", "PROPFIND"]:
        requests = [http(method, "/A%20b?c=d", body) for body in [" a\0", "b\r\n"]]
        unfinished = f"{post}Content-Length: {2**40 + 2}\r\n\r\nhi"
        await expect_requests("exact-length", caller, "n1", requests, unfinished=unfinished)
    lines = "A:\r\na: 1\r\nA: 1\r\nB: \x0bb\x0c\r\nContent_Length: 1"
    _, witness = await exchange(caller, "n1", f"{post}{lines}\r\n\r\n")
    got = arrived[0].get("headers") if arrived else "no request"
    expected = {"host": "shop", "a": ", 1, 1", "b": "\x0bb\x0c", "content_length": "1"}
    reason = f"n1 got a host and the header lines {lines!r}. The server got {got} (expected: {expected})."
    check("right-headers", got == expected, reason, witness)
    for lines in ["Transfer-Encoding:", "Transfer-Encoding: identity", "Content-Length:\r\nContent-Length: 0"] * 2:
        response, witness = await exchange(caller, "n1", f"{post}{lines}\r\n\r\n")
        reason = f"n1 didn't refuse a request with the header lines {lines!r} (expected: status 400, bad request)."
        check("refuses-unclear-length", is_refused(response), reason, witness)
