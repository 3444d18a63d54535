# A reference model of a Raft node with a log. Its peers keep Raft's rules: each new leader has all committed entries,
# and each response belongs to a request that the node has sent.
from typing import Any, Callable

from lib.node_model import one_in
from lib.raft_model import ElectionModel
from sim import random

MAX_ENTRIES, SNAPSHOT_ENTRIES = 10, 20
RESPONSE = "append_entries_response"


def term_at(log: list[dict], index: int) -> int:
    return log[index - 1]["term"] if index else 0


def shared_length(log: list[dict], other: list[dict]) -> int:
    length = min(len(log), len(other))
    while length and log[length - 1]["term"] != other[length - 1]["term"]:
        length -= 1
    return length


def spans(entries: list[dict], first: int = 1) -> str:
    """Entries in words: "the entries 1 to 4 of term 1, 5 of term 3"."""
    terms, parts = [entry["term"] for entry in entries], []
    for term in sorted(set(terms)):
        begin, count = first + terms.index(term), terms.count(term)
        parts.append(f"{begin} to {begin + count - 1} of term {term}" if count > 1 else f"{begin} of term {term}")
    return f"the entries {', '.join(parts)}" if parts else "no entries"


class LogModel(ElectionModel):
    """`focus` is the role in which the node spends most moves. By default, each run draws one."""

    initial_state: dict = {"balance": 0}

    def __init__(self, focus: str | None = None) -> None:
        super().__init__()
        self.focus = focus or random.choice(["leader", "follower"])
        self.log: list[dict] = []  # also the entries in the snapshot
        self.commit, self.snapshot_index = 0, 0
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}
        self.logs: dict[int, list] = {}  # of the other leaders, by term
        self.committed: list[dict] = []  # by any leader
        self.states, self.results = [self.initial_state], [None]  # after each committed entry
        self.waiting: dict[tuple, int] = {}  # the client's requests, by the index and term of their entry
        self.before: dict = {}
        self.backlog = random.choice([0, 0, 3, 8])  # So many responses pile up, and overtake each other.
        self.commit_odds = random.choice([2, 3, 3, 30])  # If other leaders seldom commit, logs differ from their first entries on.

    def variables(self) -> dict:
        applied = {"commit_index": self.commit, "last_applied": self.commit, **self.states[self.commit]}
        return {**super().variables(), "snapshot_index": self.snapshot_index, **applied}

    def situation(self) -> str:
        self.before = {"next": dict(self.next_index), "log": list(self.log), "snapshot": self.snapshot_index}
        story = f"{super().situation()} It had {spans(self.log)}, and the commit index {self.commit}."
        if self.snapshot_index:
            story += f" Its snapshot ended at index {self.snapshot_index}."
        if self.role == "leader":
            story += f" Its match_index was {self.match_index}, and its next_index {self.next_index}."
        return story

    def usual_moves(self) -> list[Callable]:
        moves = [self.ask_for_vote, self.send_request, self.send_request, self.wait, self.force_election, self.restart]
        # Most rules concern the start of a term, so a leader that has committed in it is soon replaced.
        zeal = 4 if self.focus == "leader" or term_at(self.log, self.commit) < self.term else 1
        if self.role == "leader":
            return moves + ([self.send_response] * 14 + [self.send_commands] * 4 + [self.wait, self.send_old_refusal]) * zeal
        if self.role == "candidate" and self.deserves_votes():
            return moves + [self.send_vote] * 10 * zeal
        elections = [self.force_election] * (8 if self.focus == "leader" and self.deserves_votes() else 0)
        return moves + [self.send_request] * 16 + [self.ask_for_vote] * (12 if self.focus == "voter" else 0) + elections

    def recover(self) -> None:
        super().recover()
        self.commit, self.waiting = self.snapshot_index, {}

    # The state machine

    def draw_command(self) -> Any:
        return random.choice([0, 5, 5, 10, -5, -5, -10, -15])

    def apply(self, state: dict, command: Any) -> tuple[dict, Any]:
        """Returns the next state and the result."""
        balance = state["balance"] + command
        return (state, None) if balance < 0 else ({"balance": balance}, balance)

    def decide(self, log: list[dict], index: int) -> None:
        """Some leader has committed this log up to the index."""
        for entry in log[len(self.committed):index]:
            state, result = (self.states[-1], None) if entry["command"] is None else self.apply(self.states[-1], entry["command"])
            self.committed.append(entry)
            self.states.append(state)
            self.results.append(result)

    def commit_up_to(self, index: int) -> None:
        self.decide(self.log, index)
        positions = [(it, term_at(self.log, it)) for it in range(self.commit + 1, index + 1)]
        expected = {self.waiting[it]: self.results[it[0]] for it in positions if it in self.waiting}
        self.commit = max(self.commit, index)
        if not self.has_restarted:
            self.expect("`commit_index`", self.found["commit_index"], self.commit)
            found = {body["in_reply_to"]: body["result"] for body in self.bodies("execute_ok", self.user.name)}
            self.expect("the client's result for each msg_id", found, expected)

    # Elections

    def vote_request(self) -> dict:
        term = self.some_term() if one_in(3) else self.term + 1
        last_term = min(term - 1, term_at(self.log, len(self.log)) + random.choice([-1, 0, 0, 1, 9]))
        last_index = random.choice([1, self.commit, len(self.log), len(self.log)]) + random.randint(-1, 1)
        if last_term <= 0 or last_index <= 0:
            last_term = last_index = 0
        return {"type": "request_vote", "term": term, "last_log_index": last_index, "last_log_term": last_term}

    def is_up_to_date(self, request: dict) -> bool:
        return (request["last_log_term"], request["last_log_index"]) >= (term_at(self.log, len(self.log)), len(self.log))

    def deserves_votes(self) -> bool:
        return shared_length(self.log, self.committed) == len(self.committed)

    def start_election(self) -> None:
        super().start_election()
        for request in self.bodies("request_vote", self.peers[0]):
            found = [request.get("last_log_index"), request.get("last_log_term")]
            self.expect("[last_log_index, last_log_term] in its request", found, [len(self.log), term_at(self.log, len(self.log))])

    def become_leader(self) -> None:
        super().become_leader()
        inherited = len(self.log)
        self.next_index, self.match_index = dict.fromkeys(self.peers, inherited + 1), dict.fromkeys(self.peers, 0)
        self.stored = {peer: max(0, inherited - random.choice([0, 1, MAX_ENTRIES, random.randint(0, inherited)])) for peer in self.peers}
        self.responses: list[tuple] = []  # on their way to the node
        self.delivered: list[tuple] = []
        self.log.append({"term": self.term, "command": None})

    # The node as a follower

    def choose_leader(self) -> tuple[str, int, list[dict]]:
        """Returns a leader with its term and its log. Unless it has been replaced, it appends and commits some entries."""
        if self.logs and one_in(10):
            term = random.choice(list(self.logs)[-3:])
            return self.leaders[term], term, self.logs[term]
        peer, term = self.other_leader(max(1, self.term + one_in(5)))
        if term not in self.logs:
            candidates = [self.log, *list(self.logs.values())[-3:]]
            complete = [log for log in candidates if shared_length(log, self.committed) == len(self.committed)]
            base = random.choice(complete or [self.committed])
            kept = random.choice([len(base), random.randint(len(self.committed), len(base))])
            self.logs[term] = base[:kept] + [{"term": term, "command": None}]
        log = self.logs[term]
        log.extend([{"term": term, "command": self.draw_command()} for _ in range(random.choice([0, 0, 1, 2, 7]))])
        if one_in(self.commit_odds):
            reach = len(log) if one_in(4) else shared_length(log, self.log)
            self.decide(log, max(0, reach - random.choice([0, 0, 1, 4])))
        return peer, term, log

    async def send_request(self) -> None:
        peer, term, log = self.choose_leader()
        shared, commit = shared_length(log, self.log), shared_length(log, self.committed)
        places = [shared] * 4 + [shared - random.randint(1, 6)] * 2 + [shared + 1, len(self.log), len(log), random.randint(0, len(log))]
        previous = max(0, min(len(log), random.choice(places)))
        entries = log[previous:previous + random.choice([0, 1, 3, MAX_ENTRIES, MAX_ENTRIES])]
        fields = {"prev_log_index": previous, "prev_log_term": term_at(log, previous)}
        fields["leader_commit"] = random.randint(0, commit) if one_in(5) else commit
        summary = f"append_entries of term {term} with {fields} and {spans(entries, previous + 1)}"
        await self.call(peer, {**self.heartbeat(peer, term), **fields, "entries": entries}, RESPONSE, summary)
        is_current, match = self.accept_leader(peer, term), previous + len(entries)
        response = self.expect_response(peer, RESPONSE, success=is_current and previous <= shared)
        if response["success"]:
            self.log = log[:match] if match > shared else self.log
            # A follower may know from earlier requests that more of its log is equal to the leader's.
            known = min(max(match, self.found["commit_index"]), max(match, shared))
            self.commit_up_to(min(fields["leader_commit"], known))
        elif is_current:
            self.expect("`conflict_index` in its response", response.get("conflict_index"), *self.conflict_indexes(previous))

    def conflict_indexes(self, previous: int) -> list[int]:
        """A search for the start of a term may stop one entry before it reaches the snapshot."""
        if previous > len(self.log):
            return [len(self.log) + 1]
        first = [entry["term"] for entry in self.log].index(term_at(self.log, previous)) + 1
        return [first] if first > self.snapshot_index else [self.snapshot_index, min(previous, self.snapshot_index + 1)]

    # The node as the leader

    async def send_commands(self) -> None:
        bodies = [{"type": "execute", "command": self.draw_command()} for _ in range(random.choice([1, 1, 1, 2, 3, 12]))]
        await self.ask(*bodies)
        for body in bodies:
            self.log.append({"term": self.term, "command": body["command"]})
            self.waiting[len(self.log), self.term] = body["msg_id"]

    def follow(self, peer: str, request: dict) -> None:
        """Lets a peer handle the node's request. `stored` says how far their logs are equal."""
        previous = request.get("prev_log_index", 0)
        if previous > self.stored[peer]:
            conflict = random.choice([self.stored[peer] + 1, max(1, self.stored[peer]), random.randint(1, previous)])
            response = {"success": False, "conflict_index": conflict, "refused": previous, "request_term": self.term}
        else:
            match = request["snapshot"]["last_included_index"] if "snapshot" in request else previous + len(request["entries"])
            self.stored[peer], response = max(self.stored[peer], match), {"success": True, "match": match}
        if (peer, response) not in self.responses:
            self.responses.append((peer, response))

    async def send_response(self) -> None:
        if self.delivered and one_in(4):
            peer, response = random.choice(self.delivered[-8:])
        elif len(self.responses) > (0 if one_in(4) else self.backlog):
            peer, response = self.responses.pop(random.randrange(len(self.responses)))
            self.delivered.append((peer, response))
        else:
            return await random.choice([self.wait, self.send_commands, self.send_commands])()
        await self.tell(peer, {"type": RESPONSE, "term": self.term, **response})
        self.update_progress(peer, response)
        self.judge_progress()
        self.advance_commit()

    async def send_old_refusal(self) -> None:
        """A peer refuses a request of an earlier term. Its response has the current term, and can name any index."""
        peer = random.choice(self.peers)
        conflict = max(1, random.choice([self.match_index[peer], self.next_index[peer]]) + random.randint(-1, 1))
        response = {"success": False, "conflict_index": conflict, "refused": conflict, "request_term": self.term - 1}
        await self.tell(peer, {"type": RESPONSE, "term": self.term, **response})
        self.update_progress(peer, response)
        self.advance_commit()

    def update_progress(self, peer: str, response: dict) -> None:
        if response["success"]:
            self.match_index[peer] = max(self.match_index[peer], response["match"])
            self.next_index[peer] = self.match_index[peer] + 1
        elif self.match_index[peer] < response["conflict_index"] < self.next_index[peer]:
            self.next_index[peer] = response["conflict_index"]

    def advance_commit(self) -> None:
        stored, commit = {**self.match_index, self.leaders[self.term]: len(self.log)}, self.commit
        for index in stored.values():
            if index > commit and term_at(self.log, index) == self.term:
                commit = index if self.is_majority({name for name in stored if stored[name] >= index}) else commit
        # An entry of an earlier term is safe too if every node has it.
        self.commit_up_to(self.expect("`commit_index`", self.found["commit_index"], commit, max(commit, min(stored.values()))))

    # Rules for every move

    def judge_progress(self) -> None:
        for name, expected in [("match_index", self.match_index), ("next_index", self.next_index)]:
            self.expect(f"`{name}`", {peer: self.found[name].get(peer) for peer in self.peers}, expected)

    def judge_log(self) -> None:
        found, expected = self.found["log"], self.log[self.snapshot_index:]
        if found != expected:
            for position in range(max(len(found), len(expected))):
                entries = [log[position] if position < len(log) else "no entry" for log in [found, expected]]
                self.expect(f"its log at index {self.snapshot_index + position + 1}", *entries)

    def judge_messages(self) -> None:
        self.judge_log()
        if self.role == "leader":
            self.judge_progress()
            for msg in self.sent:
                if msg["body"].get("type") in ("append_entries", "install_snapshot"):
                    self.judge_request(msg["dest"], msg["body"])
                    if "msg_id" not in msg["body"] and not one_in(5):
                        self.follow(msg["dest"], msg["body"])

    def firsts(self, peer: str) -> list[int]:
        """Where a request can start. A heartbeat may have left just before the move's message arrived."""
        return [self.next_index[peer], self.before["next"].get(peer, self.next_index[peer])]

    def judge_request(self, peer: str, request: dict) -> None:
        subject, entries = f"in its request to {peer}", request.get("entries") or []
        previous = self.expect(f"`prev_log_index` {subject}", request.get("prev_log_index"), *[it - 1 for it in self.firsts(peer)])
        self.expect(f"`prev_log_term` {subject}", request.get("prev_log_term"), term_at(self.log, previous))
        self.expect(f"`term` {subject}", request.get("term"), self.term)
        fewest = 1 if previous < len(self.before["log"]) else 0
        if entries != self.log[previous:previous + max(fewest, min(len(entries), MAX_ENTRIES))]:
            self.fail(f"It sent {peer} the entries {entries} (expected: up to {MAX_ENTRIES} entries from index {previous + 1} on).")


class SnapshotModel(LogModel):
    def variables(self) -> dict:
        data = {"snapshot_data": self.states[self.snapshot_index]} if self.snapshot_index else {}
        return {**super().variables(), "snapshot_term": term_at(self.log, self.snapshot_index), **data}

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.send_snapshot] * (5 if self.role == "follower" else 1)

    def snapshot(self, index: int) -> dict:
        return {"last_included_index": index, "last_included_term": term_at(self.committed, index), "data": self.states[index]}

    def snapshot_indexes(self) -> list[int]:
        """Where the snapshot may end after the node has applied entries."""
        return [self.commit if self.commit - self.snapshot_index >= SNAPSHOT_ENTRIES else self.snapshot_index]

    def commit_up_to(self, index: int) -> None:
        super().commit_up_to(index)
        if not self.has_restarted:
            self.snapshot_index = self.expect("`snapshot_index`", self.found["snapshot_index"], *self.snapshot_indexes())

    async def send_snapshot(self) -> None:
        peer, term, log = self.choose_leader()
        if term >= self.term:
            log.extend([{"term": term, "command": self.draw_command()} for _ in range(len(log), SNAPSHOT_ENTRIES)])
            self.decide(log, random.randint(max(SNAPSHOT_ENTRIES, len(self.committed)), len(log)))
        last = shared_length(log, self.committed)
        if last < SNAPSHOT_ENTRIES:
            return await self.send_request()
        border = random.choice([self.commit, shared_length(self.log, log)]) + random.randint(-1, 2)
        index = random.choice([last, border, border, random.randint(SNAPSHOT_ENTRIES, last)])
        index = max(SNAPSHOT_ENTRIES, min(last, index))
        summary = f"install_snapshot of term {term} that ends at index {index} in term {term_at(log, index)}"
        await self.call(peer, {"type": "install_snapshot", "term": term, "leader": peer, "snapshot": self.snapshot(index)}, RESPONSE, summary)
        if not self.accept_leader(peer, term):
            self.expect_response(peer, RESPONSE, success=False)
            return
        self.expect_response(peer, RESPONSE, success=True, match=index)
        # A snapshot at the commit index holds the state that the node already has, so it may load that one.
        if index > self.commit or index == self.commit == self.found["snapshot_index"]:
            self.log = self.log if shared_length(self.log, log) >= index else log[:index]
            self.commit = self.snapshot_index = index

    def judge_request(self, peer: str, request: dict) -> None:
        ends = [self.before["snapshot"], self.snapshot_index]
        kinds = ["append_entries" if first > end else "install_snapshot" for first in self.firsts(peer) for end in ends]
        if self.expect(f"its request to {peer}", request["type"], *kinds) == "append_entries":
            return super().judge_request(peer, request)
        self.expect(f"`term` in its request to {peer}", request.get("term"), self.term)
        self.expect(f"its snapshot for {peer}", request.get("snapshot"), *[self.snapshot(end) for end in ends])
