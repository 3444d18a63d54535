"""The sentences after a pass in the first tasks on messages. docs/drawing.md describes them."""
from lib.call_pictures import is_ok, operations, result
from lib.drawing import Run
from lib.run_queries import counted, of_type


def echoes(run: Run) -> str | None:
    """Waits until three responses have arrived, each with the number of its request."""
    requests = of_type(run, "echo")
    if len(requests) < 3 or not all([item["reply"] and item["reply"]["arrived"] is not None for item in requests]):
        return None
    return (
        f"Your node {requests[0]['dest']} has responded to {len(requests)} requests. "
        "Each response repeats its request's `msg_id` as `in_reply_to`."
    )


def knows_members(run: Run) -> str | None:
    """Waits until a node that has refused a request before its init reports its peers."""
    asked, inits = operations(run, "who", 2), operations(run, "init", 1)
    if len(asked) < 2 or not inits or result(asked[0], "type") != "error" or not is_ok(asked[1]):
        return None
    if asked[0]["end"] > inits[0]["start"]:
        return None
    peers, majority = len(result(asked[1], "peers")), result(asked[1], "majority")
    return (
        f"Your node {asked[1]['node']} refused a request before `init`. "
        f"Now it knows its {counted(peers, 'peer')}, and that {majority} of {peers + 1} nodes are a majority."
    )


def sells_once(run: Run) -> str | None:
    """Waits until one of two overlapping customers has the only piece, and the other has an error."""
    sales, fills = operations(run, "take", 2), operations(run, "fill", 1)
    served = [op for op in sales if is_ok(op)]
    refused = [op for op in sales if result(op, "type") == "error"]
    if not served or not refused or sales[1]["start"] >= sales[0]["end"]:
        return None
    item = served[0]["request"]["item"]
    if fills[0]["request"]["stock"][item] != 1 or refused[0]["request"]["item"] != item:
        return None
    return (
        f"Your shop had two customers at once for its last {item}, and sold it only once: "
        f"{served[0]['client']} got it, and {refused[0]['client']} was refused."
    )


def matches_responses(run: Run) -> str | None:
    """Waits until two calls have ended in reverse order, each with the price of its own article."""
    calls = operations(run, "relay", 2)
    if len(calls) < 2 or not all([is_ok(op) for op in calls]) or calls[1]["end"] >= calls[0]["end"]:
        return None
    # Every price ends with the number of its article.
    if any([result(op, "answer")["price"] % 100 != op["request"]["ask"]["article"] % 100 for op in calls]):
        return None
    first, second = [op["request"]["ask"]["article"] for op in calls]
    return (
        f"Your node {calls[0]['node']} gave each call its own price, "
        f"although the response for article {second} overtook the one for article {first}."
    )
