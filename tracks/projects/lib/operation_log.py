"""Follows the operations of a project's clients for its picture, and finds the response that the picture is about.

A project's variables are the learner's own, so its picture knows only what the nodes have said. The log is built from
`run` alone, so a new interpreter arrives at the same one. It decides no verdict: that is left to the scenarios.
"""
from typing import Any, Callable

from lib.drawing import Run
from lib.operation_queries import error_code, has_succeeded
from lib.run_queries import started_at

# A wrong response stays in view for this many operations, and a doubtful one for that many.
WRONG_KEPT = 40
DOUBTFUL_KEPT = 4
# A run fails at 5,000 messages in this time, and no program that meets its budgets gets near half of that.
STORM_MS = 250
STORM_MESSAGES = 2500
UNKNOWN = (None, 0, 13)


class Finding:
    """A response that contradicts the operations `causes`. Unless it `is_sure`, the rules may still allow it."""

    def __init__(self, text: str, causes: list[dict], is_sure: bool = True, subject: Any = None) -> None:
        self.text = text
        self.causes = causes
        self.tone = "bad" if is_sure else "marked"
        self.subject = subject


class Field:
    """A field of a successful response. `fits` gets its value and the request."""

    def __init__(self, name: str, expected: str, fits: Callable[[Any, dict], bool]) -> None:
        self.name = name
        self.expected = expected
        self.fits = fits


def is_whole(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


def whole_field(name: str) -> Field:
    return Field(name, "a whole number", lambda value, _: is_whole(value))


def list_field(name: str, expected: str, fits_item: Callable[[Any], bool]) -> Field:
    return Field(name, expected, lambda value, _: isinstance(value, list) and all([fits_item(item) for item in value]))


def kind_of(op: dict) -> str:
    return op["request"]["type"]


def is_ok(op: dict) -> bool:
    """Returns whether an operation has succeeded with a response of the right form, whose fields are safe to read."""
    return has_succeeded(op) and not op["is_malformed"]


def may_take_effect(op: dict) -> bool:
    return has_succeeded(op) or error_code(op) in UNKNOWN


def precedes(first: dict, second: dict) -> bool:
    """Returns whether one operation ended before another began. Within an instant, the order of messages decides."""
    if first["end"] is None or first["end"] > second["start"]:
        return False
    return first["end"] < second["start"] or first["response_number"] < second["request_number"]


class OperationLog:
    """The operations whose types `forms` lists. `judge(run, op)` gets each one that ends, and may return a finding."""

    def __init__(self, forms: dict[str, list[Field]], judge: Callable[[Run, dict], Finding | None]) -> None:
        self.forms = forms
        self.judge = judge
        self.started: list[dict] = []
        self.ended: list[dict] = []
        self.open: dict[tuple, dict] = {}
        self.operation_count = 0
        self.message_count = 0
        self.in_flight: list[dict] = []
        self.last_loss: float | None = None
        # The number of the message with which a storm became evident.
        self.storm_number: int | None = None

    def update(self, run: Run) -> None:
        for op in run.operations[self.operation_count:]:
            if op["request"].get("type") in self.forms:
                self.begin(op)
        self.operation_count = len(run.operations)
        self.read_messages(run)
        ended = [op for op in self.open.values() if op["end"] is not None]
        self.open = {key: op for key, op in self.open.items() if op["end"] is None}
        ended.sort(key=lambda op: (op["end"], op["response_number"]))
        for op in ended:
            self.read_response(op)
        for op in ended:
            op["finding"] = None if op["is_malformed"] else self.judge(run, op)
            self.ended.append(op)

    def begin(self, op: dict) -> None:
        self.started.append(op)
        self.open[op["client"], str(op["request"].get("msg_id", len(self.started)))] = op
        op.update({"number": len(self.started), "finding": None, "is_malformed": False, "reply": None})
        op.update({"request_number": -1, "response_number": float("inf")})

    def read_messages(self, run: Run) -> None:
        news = run.messages[self.message_count:]
        for number, message in enumerate(news, self.message_count):
            if self.storm_number is None and number >= STORM_MESSAGES:
                is_storm = message["sent"] - run.messages[number - STORM_MESSAGES]["sent"] < STORM_MS
                self.storm_number = number if is_storm else None
            asked = self.open.get((message["src"], str(message["body"].get("msg_id"))))
            if asked:
                asked["request_number"] = number
            answered = self.open.get((message["dest"], str(message["body"].get("in_reply_to"))))
            if answered and not answered["reply"]:
                answered.update({"reply": message, "response_number": number})
        self.message_count = len(run.messages)
        travelling = self.in_flight + news
        for message in travelling:
            if message["lost"]:
                self.last_loss = max(self.last_loss or 0, message["lost_at"])
        self.in_flight = [message for message in travelling if message["arrived"] is None and not message["lost"]]

    def read_response(self, op: dict) -> None:
        """A workload hides a malformed response from its operation, so this takes the response from the message."""
        reply = op["reply"]
        if reply and reply["arrived"] == op["end"] and not has_succeeded(op):
            op["response"] = reply["body"]
        op["is_malformed"] = bool(self.wrong_fields(op))

    def wrong_fields(self, op: dict) -> list[str]:
        response = op["response"]
        if response is None:
            return []
        if not has_succeeded(op):
            return [] if is_whole(response.get("code")) else ["code"]
        wrong = [] if response.get("type") == f"{kind_of(op)}_ok" else ["type"]
        for field in self.forms[kind_of(op)]:
            if field.name not in response or not field.fits(response[field.name], op["request"]):
                wrong.append(field.name)
        return wrong

    def focus(self) -> dict | None:
        """Returns the operation to draw: a recent one with a finding, or else the one that has ended last."""
        if not self.ended or self.ended[-1]["response"] is None or self.ended[-1]["is_malformed"]:
            return self.ended[-1] if self.ended else None
        wrong = [op for op in self.ended[-WRONG_KEPT:] if op["finding"] and op["finding"].tone == "bad"]
        doubtful = [op for op in self.ended[-DOUBTFUL_KEPT:] if op["finding"]]
        return (wrong or doubtful or self.ended)[-1]

    def last_fault(self, run: Run) -> float | None:
        """Returns the time of the latest loss or restart, or the present while a node is down."""
        if run.crashed:
            return run.now
        restarts = [started_at(run, name) for name in run.nodes]
        return max([at for at in [self.last_loss, *restarts] if at], default=None)

    def is_settled(self, run: Run, op: dict, since: float, ms: float) -> bool:
        """Returns whether an operation began at least `ms` after the time `since`, and after the last fault."""
        # The margin of 1 ms allows for rounding.
        return op["start"] + 1 >= max(since, self.last_fault(run) or 0) + ms
