"""Finds things in a run, for pictures of tasks in which the scenario plays the stores and the workers."""
from lib.drawing import Run

# A picture function gets the moments of a run in order, so each call has to read only the new messages.
scanned: dict[tuple, tuple[int, list[dict]]] = {}
unanswered: dict[tuple, dict] = {}


def variables(run: Run, name: str = "n1") -> dict:
    """Returns the variables of a node, or its last ones if it is down."""
    return run.nodes.get(name) or run.crashed.get(name) or {}


def running_and_crashed(run: Run) -> dict:
    """Returns the variables of every node, with n2 before n10."""
    # `run.crashed` also has the services that are down, and only their names tell them apart.
    names = list(run.nodes) + [name for name in run.crashed if name[0] == "n" and name[1:].isdigit()]
    return {name: variables(run, name) for name in sorted(names, key=lambda name: (len(name), name))}


def recent_operations(run: Run, types: list[str], count: int = 100) -> list[dict]:
    """Returns the operations of these types among the last `count`."""
    return [operation for operation in run.operations[-count:] if operation["request"].get("type") in types]


def of_type(run: Run, *types: str) -> list[dict]:
    """Returns the messages of these types. Each has the field `reply`: the message with its first response, or None."""
    count, found = scanned.get(types, (0, []))
    for message in run.messages[count:]:
        body = message["body"]
        request = unanswered.pop((types, message["dest"], message["src"], str(body.get("in_reply_to"))), None)
        if request:
            request["reply"] = message
        if body.get("type") in types:
            message["reply"] = None
            found.append(message)
            if "msg_id" in body:
                unanswered[types, message["src"], message["dest"], str(body["msg_id"])] = message
    scanned[types] = (len(run.messages), found)
    return found


def with_replies(requests: list[dict]) -> list[dict]:
    """Returns messages from `of_type`, each followed by its response if it has one."""
    return [message for request in requests for message in (request, request["reply"]) if message]


def delivered(run: Run, *types: str) -> list[dict]:
    """Returns the messages of these types that have arrived, in the order of arrival."""
    found = [message for message in of_type(run, *types) if message["arrived"] is not None]
    return sorted(found, key=lambda message: message["arrived"])


def last_body(run: Run, *types: str) -> dict:
    """Returns the body of the latest message of these types, or an empty dict."""
    found = of_type(run, *types)
    return found[-1]["body"] if found else {}


def last_delivered(run: Run, *types: str) -> dict:
    """Returns the body of the latest message of these types that has arrived, or an empty dict."""
    found = of_type(run, *types)
    for index in range(len(found) - 1, -1, -1):
        if found[index]["arrived"] is not None:
            return found[index]["body"]
    return {}


def response_to(message: dict) -> dict:
    """Returns the body of the response to a message from `of_type`, or an empty dict."""
    return message["reply"]["body"] if message["reply"] else {}


def last_exchange(run: Run, *types: str) -> tuple[dict, dict]:
    """Returns the bodies of the latest message of these types that has a response, and of that response."""
    found = [message for message in of_type(run, *types)[-20:] if message["reply"]]
    return (found[-1]["body"], response_to(found[-1])) if found else ({}, {})


def last_answered(run: Run) -> dict:
    """Returns the latest operation that has a response, because a client often sends the next one at once."""
    answered = [operation for operation in run.operations[-2:] if operation["response"]]
    return answered[-1] if answered else {"request": {}, "response": {}}


def started_at(run: Run, name: str) -> float:
    """Returns when a process last started, which is when its `now()` was 0. Returns 0 while it is down."""
    # Both clocks always read 0 for a service that the scenario plays. It keeps its memory, so it never starts anew.
    has_clock = run.clock(name) > 0 or run.wall_clock(name) > 0
    return round(run.now - run.clock(name), 3) if has_clock and name not in run.crashed else 0


def has_crashed_since(run: Run, name: str, at: float | None) -> bool:
    """Returns whether a process has crashed since this time, which is None for a message that hasn't arrived."""
    # The margin of 1 ms allows for rounding between the clocks.
    return at is not None and (name in run.crashed or at < started_at(run, name) - 1)


def down(run: Run) -> dict:
    """Returns a note for each node that is down."""
    return {name: "down" for name in run.crashed}


def lines_of(run: Run, name: str, file: str) -> list[str]:
    """Returns the complete lines of a node's file."""
    return run.files(name).get(file, b"").decode("utf-8", "replace").split("\n")[:-1]


def counted(number: int, noun: str) -> str:
    """Returns a text such as "1 record" or "2 records"."""
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"
