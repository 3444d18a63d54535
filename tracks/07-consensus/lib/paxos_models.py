# Reference models of a node of Paxos, and of a node of Multi-Paxos that often takes over.
from typing import Any, Callable

from lib.node_model import NODE, NodeModel, RunOver, one_in
from sim import random, wait_for

PHASE_MS, PAUSE_MS_MAX = 100, 200


def grant(ballot: list, accepted: dict | None) -> dict:
    return {"ballot": ballot, "promised": ballot, "accepted": accepted}


class BallotModel(NodeModel):
    sizes = [3, 4, 5, 5, 7]

    def __init__(self) -> None:
        super().__init__()
        self.promised: list = [0, ""]
        self.lowest_round = random.choice([1, 8, 98])

    def some_ballot(self) -> list:
        return [max(self.lowest_round, self.promised[0] + random.randint(-1, 1)), random.choice(self.peers)]

    def earlier_ballot(self) -> list:
        return [self.promised[0] - random.randint(1, min(3, self.promised[0] - 1)), random.choice(self.peers)]

    def quorum(self) -> list[str]:
        """Peers that form a majority with the node."""
        return random.sample(self.peers, len(self.cluster.nodes) // 2)


class PaxosModel(BallotModel):
    moves_per_run = 20

    def __init__(self) -> None:
        super().__init__()
        self.accepted: dict | None = None
        self.values: dict[str, Any] = {}  # A ballot has only one value.
        self.is_proposing = False

    def variables(self) -> dict:
        return {"promised": self.promised, "accepted": self.accepted}

    def situation(self) -> str:
        return f"{NODE} had promised {self.promised}, and accepted {self.accepted}."

    def moves(self) -> list[Callable]:
        if self.is_proposing:
            return [self.next_ballot]
        return [self.send_request] * 4 + ([self.next_ballot] if self.promised[0] else [])

    def proposal(self, ballot: list) -> dict:
        return {"ballot": ballot, "value": self.values.setdefault(str(ballot), random.choice([0, "", "Ana", "Ben", "Max"]))}

    async def send_request(self) -> None:
        ballot, is_accept = self.some_ballot(), one_in(2)
        await self.tell(ballot[1], {"type": "accept", **self.proposal(ballot)} if is_accept else {"type": "prepare", "ballot": ballot})
        if ballot < self.promised:
            self.expect_response(ballot[1], "nack")
        else:
            self.expect_response(ballot[1], "accepted" if is_accept else "promise")
            self.promised, self.accepted = ballot, self.proposal(ballot) if is_accept else self.accepted

    async def next_ballot(self) -> None:
        if self.is_proposing:
            await wait_for(sent="prepare", src=NODE, timeout=PHASE_MS + PAUSE_MS_MAX)
            self.story += " Too few acceptors had granted its last request."
            await self.look(4)
        else:
            await self.ask({"type": "propose", "value": "Max"})
        self.is_proposing, self.promised = True, [self.promised[0] + 1, NODE]
        kinds = [msg["body"]["type"] for msg in self.sent if msg["dest"] in (self.peers[0], self.user.name)]
        self.expect("the list of its messages", kinds, ["prepare"])
        if one_in(5):
            return
        ballot = self.promised
        value = await self.send_promises(ballot)
        if one_in(3):
            await self.send_acceptances(ballot, value)

    async def perhaps_outbid(self) -> None:
        """A rival prepares a higher ballot while the node waits for responses."""
        if one_in(4):
            rival = [self.promised[0] + 1, random.choice(self.peers)]
            await self.tell(rival[1], {"type": "prepare", "ballot": rival})
            self.promised = rival

    async def send_promises(self, ballot: list) -> Any:
        reports = {peer: None if one_in(3) else self.proposal(self.earlier_ballot()) for peer in self.quorum()}
        await self.perhaps_outbid()
        for peer, report in reports.items():
            await self.tell(peer, {"type": "promise", "phase": "prepare", **grant(ballot, report)}, f"a promise with {report}")
        proposals = [it for it in [self.accepted, *reports.values()] if it]
        value = max(proposals, key=lambda it: it["ballot"], default={"value": "Max"})["value"]
        found = [[body["ballot"], body["value"]] for body in self.bodies("accept", self.peers[0])]
        is_chosen = self.accepted and all(it == self.accepted for it in reports.values())
        if is_chosen or (self.promised > ballot and not found):
            raise RunOver()  # A proposer may skip the second phase if the value is chosen, or if it has been outbid.
        self.expect("the list of the ballots and values that it proposed", found, [[ballot, value]])
        if self.promised == ballot:
            self.accepted = {"ballot": ballot, "value": value}
        self.values[str(ballot)] = value
        return value

    async def send_acceptances(self, ballot: list, value: Any) -> None:
        acceptors = self.quorum() if self.promised == ballot else self.peers
        await self.perhaps_outbid()
        for peer in acceptors:
            await self.tell(peer, {"type": "accepted", "phase": "accept", **grant(ballot, self.proposal(ballot))}, "accepted")
        self.expect_response(self.user.name, "propose_ok", value=value)
        raise RunOver()


class MultiPaxosModel(BallotModel):
    """In turn, another leader makes some progress, and the node takes over. So its election timeout never ends."""

    sizes = [3, 4, 5]
    moves_per_run = 12

    def __init__(self) -> None:
        super().__init__()
        self.accepted: dict[int, dict] = {}  # by slot
        self.chosen: dict[int, dict] = {}  # the proposals that the node knows to be chosen, by slot
        self.commands: dict[tuple, Any] = {}  # A ballot has only one command for each slot.
        self.applied = 0

    def variables(self) -> dict:
        commands = [self.chosen[slot]["command"] for slot in range(1, self.applied + 1)]
        return {"last_applied": self.applied, "applied": [command for command in commands if command is not None]}

    def situation(self) -> str:
        ahead = sorted([slot for slot in self.chosen if slot > self.applied])
        return f"{NODE} had applied {self.applied} slots, and knew that the slots {ahead} are chosen too."

    def moves(self) -> list[Callable]:
        return [self.follow] if self.promised[1] in ("", NODE) else [self.follow, self.take_over, self.take_over]

    def some_slots(self) -> list[int]:
        return random.sample(range(self.applied + 1, self.applied + 7), random.randint(0, 3))

    def proposal(self, slot: int, ballot: list) -> dict:
        command = self.commands.setdefault((slot, str(ballot)), random.choice([None, 0, 1, 2, 3, 4]))
        is_bound = slot in self.chosen and ballot >= self.chosen[slot]["ballot"]
        return {"slot": slot, "ballot": ballot, "command": self.chosen[slot]["command"] if is_bound else command}

    async def follow(self) -> None:
        ballot = [max(self.lowest_round, self.promised[0] + 1), random.choice(self.peers)]
        await self.tell(ballot[1], {"type": "heartbeat", "ballot": ballot})
        self.promised = ballot
        for slot in self.some_slots()[:1]:
            await self.tell(ballot[1], {"type": "accept", **self.proposal(slot, ballot)})
            self.accepted[slot] = self.proposal(slot, ballot)
        slots = self.some_slots() + [max(1, self.applied + random.randint(0, 1))]
        await self.tell(ballot[1], {"type": "chosen", "slots": [[slot, self.proposal(slot, ballot)["command"]] for slot in slots]})
        for slot in slots:
            self.learn(self.proposal(slot, ballot))

    def learn(self, proposal: dict) -> None:
        self.chosen.setdefault(proposal["slot"], proposal)
        while self.applied + 1 in self.chosen:
            self.applied += 1

    async def take_over(self) -> None:
        await self.ask({"type": "timeout_now"})
        self.promised, first = [self.promised[0] + 1, NODE], self.applied + 1
        found = [it for slot, it in self.accepted.items() if slot >= first]
        self.story += f" Its own promise reported {found}."
        if one_in(4):
            late = self.proposal(first, [self.promised[0] - 1, self.peers[-1]])
            await self.tell(self.peers[-1], {"type": "chosen", "slots": [[first, late["command"]]]})
            self.learn(late)
        for number, peer in enumerate(self.quorum()):
            report = {slot: self.proposal(slot, self.earlier_ballot()) for slot in self.some_slots()}
            # Every majority has an acceptor of each chosen proposal.
            report.update({slot: it for slot, it in self.chosen.items() if slot >= first and number == 0})
            await self.tell(peer, {"type": "promise", "ballot": self.promised, "first": first, "accepted": list(report.values())})
            found.extend(report.values())
        self.judge_proposals(first, {it["slot"]: it["command"] for it in sorted(found, key=lambda it: it["ballot"])})

    def judge_proposals(self, first: int, commands: dict) -> None:
        end = self.expect("`next_slot`", self.found["next_slot"], max(commands, default=first - 1) + 1)
        requests = [body for body in self.bodies("accept", self.peers[0]) if body["ballot"] == self.promised]
        for slot in sorted({*range(first, end), *[body["slot"] for body in requests]}):
            proposed = list({body["command"] for body in requests if body["slot"] == slot})
            # A leader needn't propose a slot that it knows to be chosen.
            if proposed or slot not in self.chosen:
                self.expect(f"the list of its proposals for slot {slot}", proposed, [commands.get(slot)] if first <= slot < end else [])
                self.accepted[slot] = {"slot": slot, "ballot": self.promised, "command": commands.get(slot)}
