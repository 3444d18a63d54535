"""A replicated log for any state machine: Multi-Paxos with one open slot.

Each slot holds a batch of commands. The leader proposes a slot only after the
previous one is chosen, and a replica votes only in the slot after the last one
that it has applied. So a replica keeps just its state machine and one vote, and
a replica that is behind gets a snapshot.
"""
import json
import random
from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from journal import Journal, read_records
from sim import mailbox, node, now, send, sleep

HEARTBEAT_MS = 100
RESEND_MS = 60
ROUND_TIMEOUT_MS = 400
ELECTION_TIMEOUT_MS = 300
MAX_BATCH_BYTES = 3000

UNAVAILABLE = {"type": "error", "code": 11}
OUTCOME_UNKNOWN = {"type": "error", "code": 0}


class StateMachine(Protocol):
    def apply(self, command: dict) -> dict:
        """Execute a command in the same way on every replica, and return its result."""
        ...

    def snapshot(self) -> dict: ...

    def restore(self, state: dict) -> None: ...


@dataclass
class Request:
    command: dict
    respond: Callable[[dict], None]


class Replica:
    """This node's proposer, acceptor and learner. A node can have only one."""

    def __init__(self, machine: StateMachine, members: list[str]) -> None:
        self.machine = machine
        self.members = members
        self.peers = [member for member in members if member != node.id]
        self.majority = len(members) // 2 + 1
        self.journal = Journal(self.checkpoint)

        self.promised = 0
        self.applied = 0
        self.vote: dict | None = None  # always for slot `applied + 1`

        self.leader: str | None = None
        self.heard_at = -ELECTION_TIMEOUT_MS
        self.highest_ballot = 0

        self.writes: list[Request] = []
        self.reads: list[Request] = []
        self.wakeups = mailbox()
        self.rounds = 0
        self.broadcast: dict = {}  # the message of the latest round
        self.responses = mailbox()

        node.on("probe")(self.on_probe)
        node.on("prepare")(self.on_prepare)
        node.on("accept")(self.on_accept)
        node.on("granted")(self.on_granted)
        node.on("rejected")(self.on_rejected)
        node.on("behind")(self.on_behind)
        node.start(self.run)

    # The interface for services

    def is_leader(self) -> bool:
        return self.leader == node.id

    def status(self) -> dict:
        return {"type": "leader_ok", "leader": self.leader, "term": self.promised}

    def submit(self, command: dict, respond: Callable[[dict], None], read_only: bool = False) -> None:
        """Call `respond` once, with the result, UNAVAILABLE or OUTCOME_UNKNOWN."""
        if not self.is_leader():
            respond(UNAVAILABLE)
            return
        if not self.writes and not self.reads:
            self.wakeups.put(True)
        queue = self.reads if read_only else self.writes
        queue.append(Request(command, respond))

    async def compact(self) -> None:
        """Remove everything from the disk that the state machine has forgotten."""
        self.journal.needs_checkpoint = True
        await self.journal.sync()

    # Durable state

    def snapshot(self) -> dict:
        return {"applied": self.applied, "state": self.machine.snapshot()}

    def checkpoint(self) -> dict:
        return {"promised": self.promised, "snapshot": self.snapshot(), "vote": self.vote}

    def recover(self) -> None:
        for record in read_records():
            self.promised = record.get("promised", self.promised)
            self.install(record.get("snapshot"))
            vote = record.get("vote")
            if vote:
                # A vote in the next slot shows that the previous vote was chosen.
                if vote["slot"] > self.applied + 1:
                    self.apply_vote()
                self.vote = vote

    def install(self, snapshot: dict | None) -> None:
        if snapshot and snapshot["applied"] > self.applied:
            self.machine.restore(snapshot["state"])
            self.applied = snapshot["applied"]
            self.vote = None
            self.journal.needs_checkpoint = True

    def promise(self, ballot: int) -> None:
        if ballot > self.promised:
            self.promised = ballot
            self.leader = None
            self.journal.append({"promised": ballot})

    def cast_vote(self, ballot: int, batch: list[dict]) -> None:
        self.vote = {"slot": self.applied + 1, "ballot": ballot, "batch": batch}
        self.journal.append({"vote": self.vote})

    def apply_vote(self) -> list[dict]:
        assert self.vote
        batch, self.vote = self.vote["batch"], None
        self.applied += 1
        return [self.machine.apply(command) for command in batch]

    # Acceptor and learner

    def grant(self, msg: dict, fields: dict) -> None:
        send(msg["src"], {"type": "granted", "round": msg["body"]["round"], **fields})

    def admit(self, msg: dict) -> bool:
        """Promise the message's ballot, or reject the message if its ballot is too low."""
        if msg["body"]["ballot"] < self.promised:
            send(msg["src"], {"type": "rejected", "promised": self.promised})
            return False
        self.promise(msg["body"]["ballot"])
        self.heard_at = now()
        return True

    def on_probe(self, msg: dict) -> None:
        if not self.is_leader() and now() - self.heard_at >= ELECTION_TIMEOUT_MS:
            self.grant(msg, {"promised": self.promised})

    async def on_prepare(self, msg: dict) -> None:
        if not self.admit(msg):
            return
        await self.journal.sync()
        if self.promised == msg["body"]["ballot"]:
            ahead = self.applied > msg["body"]["applied"]
            self.grant(msg, {"vote": self.vote, "snapshot": self.snapshot() if ahead else None})

    async def on_accept(self, msg: dict) -> None:
        """Learn what is chosen, and vote for the batch. A heartbeat has an empty batch."""
        if not self.admit(msg):
            return
        body = msg["body"]
        ballot, chosen = body["ballot"], body["applied"]
        self.leader = msg["src"]
        self.install(body.get("snapshot"))
        # A vote from an earlier ballot may be for a batch that lost.
        if self.applied < chosen and self.voted_in(ballot):
            self.apply_vote()
        if self.applied < chosen:
            send(msg["src"], {"type": "behind"})
            return
        if body["batch"] and self.applied == chosen and not self.voted_in(ballot):
            self.cast_vote(ballot, body["batch"])
        await self.journal.sync()
        self.grant(msg, {})

    def voted_in(self, ballot: int) -> bool:
        return self.vote is not None and self.vote["ballot"] == ballot

    # Proposer

    def on_granted(self, msg: dict) -> None:
        if msg["body"]["round"] == self.broadcast.get("round"):
            self.responses.put(msg)

    def on_rejected(self, msg: dict) -> None:
        self.highest_ballot = max(self.highest_ballot, msg["body"]["promised"])
        if self.is_leader() and self.highest_ballot > self.promised:
            self.leader = None

    def on_behind(self, msg: dict) -> None:
        if self.is_leader():
            send(msg["src"], {**self.broadcast, "snapshot": self.snapshot()})

    async def ask_majority(self, kind: str, ballot: int, fields: dict) -> list[dict] | None:
        """Run one round. Return the grants of the peers, or None if the round failed."""
        self.rounds += 1
        # The counter starts again after a crash, but a ballot is never used again.
        name = f"{kind} {ballot}.{self.rounds}"
        self.broadcast = {"type": kind, "round": name, "ballot": ballot, "applied": self.applied, **fields}
        self.responses = mailbox()
        deadline = now() + ROUND_TIMEOUT_MS
        grants: dict[str, dict] = {}
        self.send_broadcast(grants)
        # This node counts towards the majority, so its own vote must be durable too.
        await self.journal.sync()
        while self.promised == ballot and now() < deadline:
            if len(grants) + 1 >= self.majority:
                return list(grants.values())
            try:
                msg = await self.responses.take(RESEND_MS)
                grants[msg["src"]] = msg["body"]
            except TimeoutError:
                self.send_broadcast(grants)
        return None

    def send_broadcast(self, grants: dict[str, dict]) -> None:
        for peer in self.peers:
            if peer not in grants:
                send(peer, self.broadcast)

    async def run(self) -> None:
        self.recover()
        while True:
            if self.peers:
                await sleep(random.randint(ELECTION_TIMEOUT_MS // 3, ELECTION_TIMEOUT_MS))
            if not self.peers or now() - self.heard_at >= ELECTION_TIMEOUT_MS:
                self.leader = None
                await self.campaign()

    async def campaign(self) -> None:
        """Run phase 1 of Paxos for all future slots, and lead if it succeeds."""
        # The probe keeps a node that was cut off from deposing a healthy leader.
        grants = await self.ask_majority("probe", self.promised, {})
        if grants is None or self.leader is not None:
            return
        highest = max([self.promised, self.highest_ballot] + [grant["promised"] for grant in grants])
        size = len(self.members)
        ballot = (highest // size + 1) * size + self.members.index(node.id)
        self.promise(ballot)
        await self.journal.sync()
        grants = await self.ask_majority("prepare", ballot, {})
        if grants is None:
            return
        for grant in grants:
            self.install(grant["snapshot"])
        votes = [self.vote] + [grant["vote"] for grant in grants]
        open_votes = [vote for vote in votes if vote and vote["slot"] == self.applied + 1]
        inherited = max(open_votes, key=lambda vote: vote["ballot"])["batch"] if open_votes else []
        await self.lead(ballot, inherited)

    async def lead(self, ballot: int, inherited: list[dict]) -> None:
        """Finish the open slot of earlier leaders. Then serve requests until a round fails."""
        self.leader = node.id
        leading = await self.propose(ballot, inherited) is not None
        while leading:
            if not self.writes and not self.reads:
                await self.wait_for_requests()
            leading = self.is_leader() and await self.serve_batch(ballot)
        if self.is_leader():
            self.leader = None
        refused, self.writes, self.reads = self.writes + self.reads, [], []
        for request in refused:
            request.respond(UNAVAILABLE)

    async def wait_for_requests(self) -> None:
        self.wakeups = mailbox()
        try:
            await self.wakeups.take(HEARTBEAT_MS)
        except TimeoutError:
            pass

    async def serve_batch(self, ballot: int) -> bool:
        # Only a round that starts after a read has arrived proves that the read is fresh.
        reads, self.reads = self.reads, []
        writes = self.take_writes()
        results = await self.propose(ballot, [request.command for request in writes])
        if results is None:
            for request in writes + reads:
                request.respond(OUTCOME_UNKNOWN)
            return False
        for request, result in zip(writes, results, strict=True):
            request.respond(result)
        for request in reads:
            request.respond(self.machine.apply(request.command))
        return True

    def take_writes(self) -> list[Request]:
        """Take the next batch. Its size is limited, because a vote must fit on the disk."""
        count = size = 0
        while count < len(self.writes) and size < MAX_BATCH_BYTES:
            size += len(json.dumps(self.writes[count].command))
            count += 1
        batch, self.writes = self.writes[:count], self.writes[count:]
        return batch

    async def propose(self, ballot: int, batch: list[dict]) -> list[dict] | None:
        """Run phase 2 of Paxos. Return the results of the batch, or None if the round failed."""
        if batch:
            self.cast_vote(ballot, batch)
        if await self.ask_majority("accept", ballot, {"batch": batch}) is None:
            return None
        return self.apply_vote() if batch else []
