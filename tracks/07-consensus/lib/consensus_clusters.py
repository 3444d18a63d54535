# The clusters that the adversary attacks in the tasks on Raft's log and on Paxos.
from lib.cluster_hunts import ALL_FAULTS, HuntedCluster
from lib.node_model import FOLLOWS_LESSON, one_in
from lib.raft import state
from lib.raft_logs import judge_balances
from lib.requests import describe
from sim import check, gather, random


class BankCluster(HuntedCluster):
    rules = "lib/log_invariants.py"

    async def write(self, node: str) -> bool:
        return (await self.call(node, {"type": "execute", "command": self.fresh_number()})).ok

    async def judge(self) -> None:
        await judge_balances(FOLLOWS_LESSON, self.raft)

    async def expect_service(self) -> None:
        await self.must_succeed(lambda node: self.ask(node, {"type": "execute", "command": self.fresh_number()}))


class CompactingCluster(BankCluster):
    sizes = [3]

    async def write(self, node: str) -> bool:
        """A snapshot needs 20 entries."""
        count = 4 if state(node).get("role") == "leader" else 1
        return any(await gather(*[BankCluster.write(self, node) for _ in range(count)]))


class ChangingCluster(BankCluster):
    sizes = [5]
    # The other invariants count majorities among all nodes.
    rule_names = ["election_safety", "log_matching", "state_machine_safety", "leader_completeness"]

    async def write(self, node: str) -> bool:
        if one_in(2):
            return await super().write(node)
        name = random.choice(self.raft.others(node))
        kind = "remove" if name in state(node).get("members", []) else "add"
        return (await self.call(node, {"type": "change_members", kind: name})).ok

    async def judge(self) -> None:
        """A removed node needn't reach the leader's balance."""

    async def expect_service(self) -> None:
        """The lesson promises no recovery if a node has missed its removal, because it can keep disturbing the leader."""
        configurations = [sorted(state(name).get("members", [])) for name in self.nodes]
        of_members = [members for name, members in zip(self.nodes, configurations) if name in members]
        if all(members == of_members[0] for members in of_members):
            await super().expect_service()


class PaxosCluster(HuntedCluster):
    contract = ALL_FAULTS.but(outage_ms=200, recovery_ms=100, waiting_per_node=2)
    rules, rule_names = "lib/paxos_invariants.py", ["a_sent_promise_stays", "higher_ballots_keep_a_chosen_value"]

    async def write(self, node: str) -> bool:
        return (await self.call(node, {"type": "propose", "value": self.fresh_number() - 1})).ok

    async def judge(self) -> None:
        done = [op for op in self.ops if op.ok]
        for op in [op for op in done if op.body["value"] != done[0].body["value"]][:1]:
            reason = f"{describe(op)} returned {op.body['value']}, but {describe(done[0])} returned {done[0].body['value']}."
            check(FOLLOWS_LESSON, False, reason, [done[0], op])

    async def expect_service(self) -> None:
        for node in self.nodes:
            await self.must_serve({"type": "propose", "value": self.fresh_number()}, node)


class MultiPaxosCluster(HuntedCluster):
    # These acceptors use no disk.
    contract = ALL_FAULTS.but(outages=["partition", "link", "one-way", "pause"], crashes=[])
    rules, rule_names = "lib/paxos_invariants.py", ["one_command_per_slot", "runs_the_slots_in_order"]

    async def write(self, node: str) -> bool:
        return (await self.call(node, {"type": "execute", "command": self.fresh_number() - 1})).ok

    async def expect_service(self) -> None:
        await self.must_succeed(lambda node: self.ask(node, {"type": "execute", "command": self.fresh_number()}))


class ZoneCluster(MultiPaxosCluster):
    sizes = [7]
