# Reference models of how a node of the store handles its clients' requests, while terms and logs change around it.
from typing import Any, Callable

from lib.node_model import NODE, STEP_MS, RunOver, one_in
from lib.raft import state
from lib.raft_log_model import LogModel, shared_length, term_at
from lib.raft_model import TIMEOUT_MIN_MS
from lib.requests import text
from lib.store_models import execute, run_steps
from lib.store_transactions import get, txn
from lib.stores import append, cas, error, read
from sim import now, random

PENDING_MS, FORWARD_MS = 1000, 500
# A timeout may be this much off.
MARGIN_MS = 10
RAFT_TYPES = ("append_entries", "request_vote")


class RequestModel(LogModel):
    """`open` holds the requests without a response, as dicts with at least `body`, `at` and `term`."""

    initial_state = {"store": {}}

    def __init__(self, focus: str = "leader") -> None:
        super().__init__(focus)
        self.open: list[dict] = []
        self.stalled_until: float = 0
        self.stall_move: Callable = self.wait

    def moves(self) -> list[Callable]:
        """Sometimes nothing helps the open requests for a long time, so that they time out in any role."""
        if not self.open:
            self.stalled_until = 0
        elif now() > self.stalled_until and one_in(self.stall_odds()):
            self.stalled_until = now() + PENDING_MS
            self.stall_move = self.keep_following if self.role != "leader" and one_in(2) else self.wait
        moves = super().moves()
        return [self.stall_move] if now() < self.stalled_until and len(moves) > 1 else moves

    def stall_odds(self) -> int:
        """A leader's heartbeats make a stall expensive. But it seldom has a request from an earlier term."""
        if self.role != "leader":
            return 15
        return 4 if self.open[0]["term"] < self.term else 100

    async def keep_following(self) -> None:
        peer, term = self.other_leader(max(1, self.term))
        fields = {"prev_log_index": 0, "prev_log_term": 0, "entries": [], "leader_commit": 0}
        await self.tell(peer, {**self.heartbeat(peer, term), **fields}, f"a heartbeat of term {term}")
        self.accept_leader(peer, term)
        await self.look(TIMEOUT_MIN_MS - 4 * STEP_MS)

    def outcomes(self, request: dict, age_ms: float) -> list:
        """The responses that the lesson allows at this age. `None` means that the request may still wait."""
        raise NotImplementedError

    def draw_command(self) -> dict:
        return random.choice([append("tea", "I"), append("tea", "I"), cas("tea", 0, 1), cas("milk", 0, 1)])

    def apply(self, state: dict, command: dict) -> tuple[dict, Any]:
        store = dict(state["store"])
        return {"store": store}, execute(store, command)

    def recover(self) -> None:
        super().recover()
        self.open = []

    async def open_request(self, command: dict) -> dict:
        body = dict(command)
        await self.ask(body)
        self.open.append({"body": body, "at": self.arrived_at, "term": self.term})
        return self.open[-1]

    async def send_commands(self) -> None:
        command = self.draw_command()
        await self.ask(dict(command))
        self.log.append({"term": self.term, "command": command})

    def judge_log(self) -> None:
        """A program may add fields of its own to a command."""
        self.expect("the number of its entries", self.found["snapshot_index"] + len(self.found["log"]), len(self.log))

    def judge_request(self, peer: str, request: dict) -> None:
        """In this track, the given code builds the leader's requests."""

    def judge(self) -> None:
        super().judge()
        responses = {msg["body"].get("in_reply_to"): msg for msg in self.sent if msg["dest"] == self.user.name}
        for request in list(self.open):
            msg = responses.get(request["body"]["msg_id"])
            found = {name: msg["body"][name] for name in ["type", "code", "value", "length", "txn"] if name in msg["body"]} if msg else None
            age_ms = (msg["at"] if msg else now()) - request["at"]
            allowed = self.outcomes(request, age_ms)
            if found not in allowed:
                problem = f"The {text(request['body'])} of {request['at']:,.0f} ms had {text(found)} after {age_ms:,.0f} ms"
                self.fail(f"{problem} (expected: {' or '.join(sorted({text(it) for it in allowed}))}). {request.get('note', '')}")
            if msg:
                self.open.remove(request)


def until_timeout(response: dict | None, age_ms: float, timeout_ms: int, code: int) -> list:
    return ([response] if age_ms <= timeout_ms + MARGIN_MS else []) + ([error(code)] if abs(age_ms - timeout_ms) <= MARGIN_MS else [])


class PendingModel(RequestModel):
    def usual_moves(self) -> list[Callable]:
        if self.role == "leader":
            return super().usual_moves() + [self.send_commands] * 50 + [self.send_request] * 25
        return super().usual_moves() + [self.send_commands, self.wait] * 2

    def draw_command(self) -> dict:
        return read("tea") if one_in(4) else super().draw_command()

    async def send_commands(self) -> None:
        command = self.draw_command()
        self.propose(await self.open_request(command), command)

    def propose(self, request: dict, command: dict) -> None:
        if self.role == "leader":
            self.log.append({"term": self.term, "command": command})
            request.update({"log": list(self.log), "note": f"Its entry had index {len(self.log)} and term {self.term}."})

    def outcomes(self, request: dict, age_ms: float) -> list:
        index = len(request.get("log", []))
        if index == 0:
            return [error(11)]
        if index <= self.commit:
            is_own = term_at(self.log, index) == request["term"]
            return until_timeout(self.results[index] if is_own else error(11), age_ms, PENDING_MS, 13)
        # An entry can't be committed once an earlier one of its log has been replaced for good.
        is_hopeless = shared_length(request["log"], self.log) < self.commit
        return until_timeout(None, age_ms, PENDING_MS, 13) + ([error(11)] if is_hopeless else [])

    def judge(self) -> None:
        super().judge()
        waiting = state(NODE).get("waiting", 0)
        if waiting > len(self.open):
            self.fail(f"Then it had {waiting} requests in `waiting` (expected: only the {len(self.open)} without a response).")


class ServingModel(PendingModel):
    """The program hands each request to the given `replicate`. It may repeat a request in any way that can't run it twice."""

    def draw_command(self) -> dict:
        return RequestModel.draw_command(self)

    async def send_commands(self) -> None:
        if self.role != "leader":
            return await self.send_request()
        await super().send_commands()
        if len(self.found["log"]) == len(self.log) and self.found["log"][-1] != self.log[-1]:
            raise RunOver()  # With fields of its own, the program may recognize a second copy.

    def judge(self) -> None:
        successes = [msg["body"].get("in_reply_to") for msg in self.sent if str(msg["body"].get("type")).endswith("_ok")]
        for request in self.open:
            index = len(request["log"])
            if index <= self.commit and term_at(self.log, index) != request["term"] and request["body"]["msg_id"] not in successes:
                raise RunOver()  # The entry has been replaced, so the program may try again.
        super().judge()


class SubmittingModel(ServingModel):
    def draw_command(self) -> dict:
        return txn(get("depot"), ["add", "depot", random.choice([1, 2, -2])])

    def apply(self, state: dict, command: dict) -> tuple[dict, Any]:
        store = dict(state["store"])
        return {"store": store}, run_steps(store, command["txn"])


class ForwardingModel(PendingModel):
    def __init__(self) -> None:
        super().__init__(random.choice(["follower", "follower", "leader"]))
        self.forwarded: list[dict] = []  # commands with the program's own mark

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.send_commands] * 12 + [self.respond] * 6 + [self.force_election, self.ask_for_vote] * 3

    async def send_commands(self) -> None:
        has_hopped = bool(self.forwarded) and one_in(4)
        command = random.choice(self.forwarded) if has_hopped else self.draw_command()
        request = await self.open_request(command)
        self.propose(request, command)
        self.story += f" Its leader_id was {self.leader}." + (" The command had already made one hop." if has_hopped else "")
        hops = self.take_hops()
        expected = [] if has_hopped or self.leader in (None, NODE) else [self.leader]
        self.expect("the list of the nodes to which it forwarded", [msg["dest"] for msg in hops], expected)
        for msg in hops:
            request.update({"hop": msg, "response": None})
            self.forwarded.append(msg["body"])

    def take_hops(self) -> list[dict]:
        hops = [msg for msg in self.sent if not str(msg["body"].get("type")).startswith(RAFT_TYPES) and msg["dest"] in self.peers]
        if any(msg["body"].get("type") not in ("read", "append", "cas") or "msg_id" not in msg["body"] for msg in hops):
            raise RunOver()  # The program has messages of its own.
        self.sent = [msg for msg in self.sent if msg not in hops]
        return hops

    async def respond(self) -> None:
        waiting = [it for it in self.open if "hop" in it and now() - it["at"] < FORWARD_MS - MARGIN_MS]
        if not waiting:
            return await self.send_commands()
        request = random.choice(waiting)
        response = random.choice([error(11), error(13), self.apply(self.states[-1], request["body"])[1]])
        await self.tell(request["hop"]["dest"], {**response, "in_reply_to": request["hop"]["body"].get("msg_id")})
        request["response"] = response

    def outcomes(self, request: dict, age_ms: float) -> list:
        if "hop" not in request:
            return super().outcomes(request, age_ms)
        # A read has no effect, so error 11 is true for it too.
        codes = [13, 11] if request["body"]["type"] == "read" else [13]
        return [it for code in codes for it in until_timeout(request["response"], age_ms, FORWARD_MS, code)]

    def judge(self) -> None:
        for msg in self.take_hops():
            self.fail(f"It sent {text(msg['body'])} to {msg['dest']} (expected: a request is forwarded only once, when it arrives).")
        super().judge()
