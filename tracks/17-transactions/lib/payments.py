# Payments with two-phase commit: n1 coordinates, and n2 to n4 hold the accounts.
from typing import Any

from lib.requests import describe, text
from sim import check, client, cluster, constant, disks, gather, now, random, trace, view

PARTICIPANTS = ["n2", "n3", "n4"]
ACCOUNTS = [f"a{number}" for number in range(6)]
DECISIONS = {"committed": "commit", "aborted": "abort"}

payments: list = []  # the operations that have ended
started: list[int] = []


def start_bank(learners: list[str], latency: Any = None) -> Any:
    """Starts the learner's program on these nodes, and the module on the others. Returns a client."""
    programs = {name: "two-phase-commit" for name in ["n1"] + PARTICIPANTS if name not in learners}
    cluster(nodes=4, latency=latency or constant(10), programs=programs)
    disks.rules(sync_ms=5, crash="lost")
    return client()


async def pay(caller: Any, amount: int, account: str = "a0", payer: str = "n2", timeout: int = 1500) -> Any:
    """The payer gives half of an even amount to each other participant."""
    started.append(len(started) + 1)
    changes = {name: [account, -amount if name == payer else amount // 2] for name in PARTICIPANTS}
    op = await caller.call("n1", {"type": "pay", "txn": started[-1], "changes": changes}, timeout=timeout)
    payments.append(op)
    return op


async def pay_at_random(rounds: int) -> None:
    """Three clients make this many payments each. Some overdraw an account, and some find it locked."""

    async def spend(caller: Any) -> None:
        for _ in range(rounds):
            await pay(caller, random.choice([2, 10, 70, 400]), random.choice(ACCOUNTS), random.choice(PARTICIPANTS))

    await gather(*[spend(client()) for _ in range(3)])


def outcome(op: Any) -> str | None:
    return (op.body or {}).get("outcome")


def expect_outcome(name: str, op: Any, expected: str, context: str) -> None:
    reason = f"{context} Payment {op.request['txn']}, sent at {op.sent_at:,.0f} ms, got {text(op.body)}"
    check(name, outcome(op) == expected, f"{reason} (expected: {expected}).", witness=op)


async def expect_vote(name: str, caller: Any, txn: int, change: tuple, expected: str, context: str) -> None:
    """Sends a `prepare` to n3 in the coordinator's place."""
    op = await caller.call("n3", {"type": "prepare", "txn": txn, "account": change[0], "delta": change[1]})
    reason = f"{context} {describe(op)} got {text(op.body)} (expected: {expected})."
    check(name, (op.body or {}).get("vote") == expected, reason, witness=op)


def check_atomic(name: str) -> None:
    """Judges the votes that reached n1, and every decision that a node told another node or a client."""
    facts = []
    for message in trace.messages():
        body = message["body"]
        fact = {"who": message["src"], "at": message["sent_at"], "event": message["event"], "txn": body.get("txn")}
        if body["type"] == "vote" and message["dest"] == "n1" and message["delivered"]:
            facts.append({**fact, "vote": body["vote"]})
        elif body["type"] in ("decide", "ack"):
            facts.append({**fact, "decision": body.get("decision")})
        elif body["type"] == "pay_ok":
            facts.append({**fact, "decision": DECISIONS.get(body.get("outcome"))})
    check.atomic_commit(name, facts, transaction="txn", participants=PARTICIPANTS)


async def check_balances(name: str, caller: Any, context: str = "") -> bool:
    """Each account shows exactly the payments that clients saw commit."""
    for participant in PARTICIPANTS:
        expected = {account: 100 for account in ACCOUNTS}
        for payment in payments:
            account, delta = payment.request["changes"][participant]
            expected[account] += delta if outcome(payment) == "committed" else 0
        op = await caller.call(participant, {"type": "balances"})
        for account, balance in expected.items():
            found = (op.body or {}).get("balances", {}).get(account)
            if found != balance:
                reason = f"{context} At {now():,.0f} ms, account {account} on {participant} had a balance of {found}"
                return check(name, False, f"{reason} (expected from the committed payments: {balance}).".strip(), op)
    return check(name, True)


def check_unlocked(name: str, context: str, participants: list[str] = PARTICIPANTS) -> bool:
    locked = [participant for participant in participants if (view(participant) or {}).get("locks") != 0]
    reason = f"{context} At {now():,.0f} ms, an account was still locked on {', '.join(locked)} (expected: no locks)."
    return check(name, not locked, reason.strip(), witness=trace.stats()["events"] - 1)
