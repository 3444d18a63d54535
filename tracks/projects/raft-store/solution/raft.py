"""Raft: the members elect a leader, which puts commands into one log. Every member applies that log in order.

`Raft(machine, members)` replicates any deterministic state machine with these four methods:

    apply(command) -> response    changes the state, but not the command
    query(request) -> response    changes nothing
    snapshot() -> state           returns a value that JSON can hold
    restore(state)                replaces the whole state

A node creates one Raft, at the top level of its program. Then any member can call `submit` and `query`.
Section numbers refer to Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
"""
import json
import random
from typing import Any

from sim import after, mailbox, node, now, reply, rpc, send
from storage import Storage

HEARTBEAT_MS = 100
ELECTION_MS = 300
REQUEST_MS = 1000


def error(code: int) -> dict:
    return {"type": "error", "code": code}


async def response_from(box: Any) -> dict:
    try:
        return await box.take(timeout=REQUEST_MS)
    except TimeoutError:
        return error(0)


class Follower:
    """The leader's knowledge of another member."""

    def __init__(self, name: str, last_index: int) -> None:
        self.name = name
        self.matched = 0  # Its log certainly equals the leader's up to this index.
        self.prev = last_index  # The next message carries the entries after this index.
        # The leader numbers its messages. These are the last one to this follower, and the last one that it confirmed.
        self.sent = 0
        self.confirmed = 0


class Raft:
    def __init__(self, machine: Any, members: list[str]) -> None:
        self.machine = machine
        self.id = node.id
        self.peers = [name for name in members if name != node.id]
        self.majority = len(members) // 2 + 1
        self.log = Storage()
        self.leader: str | None = None
        self.votes: set[str] = set()
        self.election_at = 0
        self.applied = 0  # Entries are applied as soon as they are committed, so this is also the commit index.

        # Only a leader uses these.
        self.followers: dict[str, Follower] = {}
        self.first_index = 0  # The first entry of its term.
        self.saved_index = 0  # The last entry on its own disk.
        self.sent = 0
        self.writes: dict[int, Any] = {}  # A mailbox for each index that a client waits for.
        self.reads: list[tuple] = []
        self.forwards: set[tuple] = set()

        node.start(self.start)
        node.on("request_vote")(self.on_request_vote)
        node.on("vote")(self.on_vote)
        node.on("append_entries")(self.on_append_entries)
        node.on("appended")(self.on_appended)
        node.on("forward")(self.on_forward)

    def is_leader(self) -> bool:
        return self.leader == self.id

    # Requests. Error 11 means that a request had no effect, and error 0 that its outcome is unknown.

    async def submit(self, command: dict) -> dict:
        """Adds a command to the log, and returns the response of `machine.apply`."""
        if not self.is_leader():
            return await self.forward("submit", command)
        box = mailbox()
        self.writes[self.log.last_index + 1] = box
        await self.append(command)
        return await response_from(box)

    async def query(self, request: dict) -> dict:
        """Returns the response of `machine.query` for a state that has every confirmed command (section 8)."""
        if not self.is_leader():
            return await self.forward("query", request)
        box = mailbox()
        self.reads.append((self.sent, request, box))
        self.replicate()
        self.finish_reads()
        return await response_from(box)

    async def forward(self, method: str, request: dict) -> dict:
        if self.leader is None:
            return error(11)
        body = {"type": "forward", "term": self.log.term, "method": method, "request": request}
        try:
            return (await rpc(self.leader, body, timeout=REQUEST_MS))["response"]
        except TimeoutError:
            return error(0)

    async def on_forward(self, msg: dict) -> None:
        body, key = msg["body"], (msg["src"], msg["body"]["msg_id"])
        if not self.is_leader() or body["term"] != self.log.term:
            # The network may have duplicated this message, and the other copy may be in the log.
            reply(msg, {"type": "forwarded", "response": error(0)})
        elif body["method"] == "query":
            reply(msg, {"type": "forwarded", "response": await self.query(body["request"])})
        elif key not in self.forwards:
            self.forwards.add(key)
            reply(msg, {"type": "forwarded", "response": await self.submit(body["request"])})

    # Elections (section 5.2)

    async def start(self) -> None:
        self.log.recover()
        if self.log.snapshot:
            self.load_snapshot()
        if self.peers:
            self.postpone_election()
        await self.tick()

    def postpone_election(self) -> None:
        self.election_at = now() + random.randint(ELECTION_MS, 2 * ELECTION_MS)

    async def tick(self) -> None:
        remaining = self.election_at - now()
        after(remaining if 0 < remaining < HEARTBEAT_MS else HEARTBEAT_MS, self.tick)
        if self.is_leader():
            for follower in self.followers.values():
                self.send_entries(follower)
        elif remaining <= 0:
            await self.campaign()

    async def campaign(self) -> None:
        log, term = self.log, self.log.term + 1
        self.leader, self.votes = None, set()
        self.postpone_election()
        log.set_vote(term, self.id)
        await log.flush()
        last = [log.term_at(log.last_index), log.last_index]
        for peer in self.peers:
            send(peer, {"type": "request_vote", "term": term, "last": last})
        await self.count_vote(self.id, term)

    async def on_request_vote(self, msg: dict) -> None:
        body, candidate, log = msg["body"], msg["src"], self.log
        self.observe(body["term"])
        # A majority has every committed entry, so a candidate that lacks one can't win (section 5.4.1).
        is_up_to_date = tuple(body["last"]) >= (log.term_at(log.last_index), log.last_index)
        if body["term"] == log.term and log.vote in (None, candidate) and is_up_to_date:
            log.set_vote(log.term, candidate)
            self.postpone_election()
            await log.flush()
            send(candidate, {"type": "vote", "term": body["term"]})

    async def on_vote(self, msg: dict) -> None:
        await self.count_vote(msg["src"], msg["body"]["term"])

    async def count_vote(self, voter: str, term: int) -> None:
        # A candidate that has restarted has no votes, not even its own, and waits for the next term.
        is_candidate = self.leader is None and (voter == self.id or self.id in self.votes)
        if term == self.log.term and is_candidate:
            self.votes.add(voter)
            if len(self.votes) >= self.majority:
                await self.lead()

    async def lead(self) -> None:
        self.leader = self.id
        self.followers = {name: Follower(name, self.log.last_index) for name in self.peers}
        self.first_index, self.saved_index = self.log.last_index + 1, 0
        # This empty entry commits all earlier entries with it, even if no client writes.
        await self.append(None)

    def observe(self, term: int) -> None:
        """A higher term ends this node's time as a leader or a candidate."""
        if term <= self.log.term:
            return
        if self.is_leader():
            self.step_down()
        self.leader, self.votes = None, set()
        self.log.set_vote(term, None)

    def step_down(self) -> None:
        # The next leader may commit these entries or replace them.
        for box in self.writes.values():
            box.put(error(0))
        for _, _, box in self.reads:
            box.put(error(11))
        self.writes, self.reads, self.forwards = {}, [], set()
        self.postpone_election()

    # Replication on the leader (section 5.3)

    async def append(self, command: dict | None) -> None:
        log, term, index = self.log, self.log.term, self.log.last_index + 1
        log.set_entries(index - 1, [[term, command]])
        self.replicate()
        await log.flush()
        if log.term == term:
            self.saved_index = max(self.saved_index, index)
            self.commit()

    def replicate(self) -> None:
        """Each follower has one message under way. Everything that arrives meanwhile shares the next one."""
        for follower in self.followers.values():
            is_needed = follower.prev < self.log.last_index or (self.reads and self.reads[-1][0] >= follower.sent)
            if is_needed and follower.confirmed == follower.sent:
                self.send_entries(follower)

    def send_entries(self, follower: Follower) -> None:
        log = self.log
        self.sent += 1
        follower.sent = self.sent
        prev = max(follower.prev, log.snapshot_index)
        body = {"type": "append_entries", "term": log.term, "number": self.sent, "commit": self.applied}
        body.update({"prev": prev, "prev_term": log.term_at(prev), "entries": log.entries_after(prev)})
        if follower.prev < log.snapshot_index:
            body["snapshot"] = log.snapshot
        send(follower.name, body)

    def on_appended(self, msg: dict) -> None:
        body = msg["body"]
        self.observe(body["term"])
        if not self.is_leader() or body["term"] != self.log.term:
            return
        follower = self.followers[msg["src"]]
        follower.confirmed = max(follower.confirmed, body["number"])
        follower.matched = max(follower.matched, body["match"])
        follower.prev = follower.matched
        self.commit()
        self.replicate()

    def reached_by_majority(self, numbers: list[int]) -> int:
        return sorted(numbers)[-self.majority]

    def commit(self) -> None:
        index = self.reached_by_majority([self.saved_index] + [follower.matched for follower in self.followers.values()])
        # A later leader can replace an entry of an earlier term, even if a majority has it (Figure 8).
        if index >= self.first_index:
            self.apply_up_to(index)
        self.finish_reads()

    def finish_reads(self) -> None:
        # A new leader doesn't know which entries are committed until it has committed one of its own.
        if not self.reads or self.applied < self.first_index:
            return
        # If a majority confirms a message that was sent after a read arrived, no newer leader existed at its arrival.
        numbers = [follower.confirmed for follower in self.followers.values()]
        confirmed = self.reached_by_majority([self.sent + 1] + numbers)
        while self.reads and self.reads[0][0] < confirmed:
            _, request, box = self.reads.pop(0)
            box.put(self.machine.query(request))

    # Replication on a follower

    async def on_append_entries(self, msg: dict) -> None:
        body = msg["body"]
        self.observe(body["term"])
        response = {"type": "appended", "term": self.log.term, "number": 0, "match": 0}
        if body["term"] == self.log.term:
            self.leader = msg["src"]
            self.postpone_election()
            response.update({"number": body["number"], "match": self.accept(body)})
        await self.log.flush()
        send(msg["src"], response)

    def accept(self, body: dict) -> int:
        """Stores the leader's entries, and returns an index up to which both logs are certainly equal."""
        log, prev, entries = self.log, body["prev"], body["entries"]
        if not log.has(prev, body["prev_term"]):
            if "snapshot" not in body:
                # Committed entries always match, so the leader can repair this log with its next message.
                return self.applied
            log.set_snapshot(prev, body["prev_term"], body["snapshot"])
            self.load_snapshot()
        # A late message must not remove newer entries, so the log changes only from the first difference on.
        for offset, entry in enumerate(entries):
            if not log.has(prev + offset + 1, entry[0]):
                log.set_entries(prev + offset, entries[offset:])
                break
        match = prev + len(entries)
        self.apply_up_to(min(body["commit"], match))
        return match

    # The state machine (section 7)

    def apply_up_to(self, index: int) -> None:
        log = self.log
        while self.applied < index:
            self.applied += 1
            command = log.command_at(self.applied)
            response = None if command is None else self.machine.apply(command)
            if self.applied in self.writes:
                self.writes.pop(self.applied).put(response)
        if self.applied > log.snapshot_index and log.needs_snapshot():
            log.set_snapshot(self.applied, log.term_at(self.applied), json.dumps(self.machine.snapshot()))

    def load_snapshot(self) -> None:
        self.machine.restore(json.loads(self.log.snapshot))
        self.applied = self.log.snapshot_index
