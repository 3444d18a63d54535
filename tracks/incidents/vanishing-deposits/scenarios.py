"""Deposits to one account overlap, because a bank server is slow."""
from lib.evidence import happened
from lib.reproduction import run_faults
from lib.requests import text
from lib.timetable import repeat_until_ok, send_at
from sim import check, client, cluster, constant, fault, gather, heal, net, random, scenario, sleep, start


def request(account, amount):
    return {"type": "deposit", "account": account, "amount": amount}


# Step 1: Reproduce the failure
@scenario("Five deposits under your fault", checks=["reproduced", "allowed-faults"])
async def reproduce():
    cluster(nodes=3, latency=constant(10))
    caller, plan = client(), [("n2", "rent"), ("n3", "travel"), ("n2", "travel"), ("n2", "rent"), ("n2", "travel")]
    # The amounts are powers of two, so the bits of a balance show which deposits it contains.
    load = start(send_at(caller, [(100 + 300 * i, server, request(account, 2**i)) for i, (server, account) in enumerate(plan)], 2900))
    await run_faults(["fault.pause", "net.cut"], 1, 2000)
    await heal(1000)
    deposits, most, lines, reads = await load, 0, [], []
    for account in ("rent", "travel"):
        read = await caller.call("n2", {"type": "balance", "account": account})
        balance = read.body["balance"] if read.ok else 0
        confirmed = [op for op in deposits if op.ok and op.request["account"] == account]
        most = max(most, len([op for op in confirmed if not balance & op.request["amount"]]))
        spans = [f"{op.request['amount']} ({op.sent_at:,.0f} to {op.done_at:,.0f} ms)" for op in confirmed]
        lines.append(f"The account {account} has {balance} after the deposits {', '.join(spans)}.")
        reads.append(read)
    verdict = "No account lacks more than one deposit" if most else "No deposit is missing"
    check("reproduced", most >= 2, f"{' '.join(lines)} {verdict} (expected: two in one account).", reads)
    happened(operations=7)


# Step 2: Mend the program
CHECKS = ["exact", "confirmed"]


class Bank:
    def __init__(self):
        cluster(nodes=3, latency=constant(10))
        self.caller, self.deposits = client(), []
        self.account, self.servers = random.choice(["rent", "travel", "savings"]), random.sample(["n2", "n3"], 2)

    async def deposit(self, server):
        op = await repeat_until_ok(self.caller, server, request(self.account, random.randint(1, 99)), 3000)
        reason = f"{server} didn't confirm a deposit of {op.request['amount']} within 3 s. The last attempt, at {op.sent_at:,.0f} ms, got {text(op.body)}."
        check("confirmed", op.ok, reason, op)
        self.deposits.append(op)

    async def overtake(self, cause_fault, others):
        """Causes a fault during one server's fraud check, and ends it after deposits at the other server."""
        slow, fast = self.servers
        pending = start(self.deposit(slow))
        await sleep(random.randint(60, 120))
        cause_fault(slow)
        await sleep(random.randint(150, 250))
        for _ in range(others):
            await self.deposit(fast)
        await heal(0)
        await pending

    async def audit(self):
        amounts = [op.request["amount"] for op in self.deposits if op.ok]
        for server in self.servers:
            op = await self.caller.call(server, {"type": "balance", "account": self.account})
            found = f"a balance of {op.body.get('balance')!r}" if op.ok else text(op.body)
            reason = f"The confirmed deposits {amounts} add up to {sum(amounts)}, but the client got {found} from {server} at {op.done_at:,.0f} ms."
            check("exact", op.ok and op.body.get("balance") == sum(amounts), reason, self.deposits + [op])
        happened(operations=4)


@scenario("An ordinary day: the store's responses are lost for a moment", checks=CHECKS)
async def everyday():
    bank = Bank()
    await bank.deposit(bank.servers[1])
    await bank.overtake(lambda server: net.cut_one_way("n1", server), 1)
    await bank.audit()


@scenario("The incident: a bank server stalls", checks=CHECKS)
async def incident():
    bank = Bank()
    await bank.overtake(lambda server: fault.pause(server), 2)
    await bank.audit()


@scenario("A bank server is cut off during a deposit", checks=CHECKS)
async def cut_off():
    bank = Bank()
    await bank.overtake(lambda server: net.cut("n1", server), random.randint(1, 3))
    await bank.audit()


@scenario("Four deposits arrive together", checks=CHECKS)
async def rush():
    bank = Bank()
    await gather(*[bank.deposit(server) for server in bank.servers * 2])
    await bank.audit()
