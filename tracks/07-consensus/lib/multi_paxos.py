# A Multi-Paxos cluster for scenarios, with a client and checks of what was chosen and applied.
from lib.evidence import happened
from lib.raft import latest_event, state
from lib.requests import describe
from sim import activity, check, client, cluster, constant, exponential, heal, net, now, random, sleep, start, trace


class MultiPaxos:
    """Starts the nodes. Commands are the numbers from 0 on, and `confirmed` holds the successful operations."""

    def __init__(self, nodes: int) -> None:
        self.nodes = cluster(nodes=nodes, latency=constant(5))
        self.client, self.operator, self.cut = client(), client("operator"), None
        self.sent, self.confirmed = 0, []

    def connect(self, *names: str) -> None:
        """Replaces the last partition: these nodes reach each other, and every other node is alone."""
        if self.cut is not None:
            net.heal(self.cut)
        alone = [[name] for name in self.nodes if name not in names]
        self.cut = net.partition(list(names), *alone) if alone else None

    async def campaign(self, name: str, wait: int = 15) -> bool:
        """Returns whether the node wins. It gets two attempts, because the first may only teach it a ballot."""
        for _ in range(2):
            self.operator.send(name, {"type": "timeout_now"})
            await sleep(wait)
            if state(name).get("role") == "leader":
                return True
        return False

    async def elect(self, name: str, wait: int = 15) -> None:
        activity(await self.campaign(name, wait), f"The scenario needs {name} as its leader at {now():,.0f} ms.")

    async def execute(self, name: str, timeout: int = 1000) -> object:
        self.sent += 1
        op = await self.client.call(name, {"type": "execute", "command": self.sent - 1}, timeout=timeout)
        if op.ok:
            self.confirmed.append(op)
        return op

    def leader(self) -> str:
        """The leader with the highest ballot, or n1 if there is none."""
        leaders = [name for name in self.nodes if state(name).get("role") == "leader"]
        return max(leaders, key=lambda name: state(name)["ballot"]) if leaders else "n1"

    async def random_faults(self) -> None:
        """Sends 12 commands over a bad network, and cuts the leader off twice. Then all faults end."""
        await self.elect("n1")
        net.latency(exponential(5))
        net.loss(1, 5)
        net.duplicate(1, 10)
        for _ in range(2):
            leader = self.leader()
            for _ in range(6):
                start(self.execute(leader))
                await sleep(random.randint(0, 5))
            self.connect(*[name for name in self.nodes if name != leader])
            await sleep(400)
        await heal(0)
        happened(cuts=2)

    async def settle(self, within: int) -> None:
        """Waits until every node has applied all slots that any node knows to be chosen."""
        end = now() + within
        while now() < end:
            await sleep(50)
            views = [state(name) for name in self.nodes]
            last = max([slot for found in views for slot in found.get("chosen", [])], default=0)
            if all(found.get("last_applied") == last for found in views):
                return

    def chosen(self, name: str) -> dict:
        """The first `chosen` message's command for each slot. The check `name` fails if a slot has two commands."""
        first = {}
        for message in trace.messages(type="chosen"):
            for slot, command in message["body"]["slots"]:
                earlier, witness = first.setdefault(slot, (command, message))
                if command != earlier:
                    reason = f"{witness['src']} announced command {earlier} for slot {slot} at {witness['sent_at']:,.0f} ms, "
                    reason += f"but {message['src']} announced command {command} for it at {message['sent_at']:,.0f} ms."
                    check(name, False, reason, [witness, message])
        check(name, True)
        return {slot: command for slot, (command, _) in first.items()}

    def judge_applied(self, safe: str, ordered: str, complete: str) -> None:
        """Checks that each slot has one command, and that all nodes have run these commands in order."""
        chosen = self.chosen(safe)
        expected = [chosen[slot] for slot in sorted(chosen) if chosen[slot] is not None]
        for name in self.nodes:
            found = state(name)
            ran, last = found.get("applied", []), max(found.get("chosen") or [0])
            reason = f"By {now():,.0f} ms, {name} has run the commands {ran}, but the slots hold {expected}."
            check(ordered, ran == expected[:len(ran)], reason, latest_event())
            reason = f"At {now():,.0f} ms, {name} knows that the slots {found.get('chosen')} are chosen, "
            reason += f"but its last_applied is {found.get('last_applied')} (expected: {last})."
            check(complete, found.get("last_applied") == last, reason, latest_event())
            for op in self.confirmed:
                reason = f"{describe(op)} succeeded, but {name} hasn't run that command at {now():,.0f} ms."
                check(complete, op.request["command"] in ran, reason, [op, latest_event()])
