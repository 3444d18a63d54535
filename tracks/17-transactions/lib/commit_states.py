# Checks of the participants' states for a payment. Their view has `states`: "commit", "abort", or an undecided state.
from typing import Any

from lib.payments import DECISIONS, PARTICIPANTS, outcome, payments
from sim import check, now, trace, view

WORDS = {"commit": "had committed", "abort": "had aborted", None: "hadn't voted"}


def last_event() -> int:
    return trace.stats()["events"] - 1


def states_of(txn: int) -> dict:
    """The state of each participant that is running."""
    views = {name: view(name) for name in PARTICIPANTS}
    return {name: seen["states"].get(str(txn)) for name, seen in views.items() if seen is not None}


def in_words(states: dict) -> str:
    return ", ".join([f"{name} {WORDS.get(state, f'was {state}')}" for name, state in states.items()]) or "no participant was running"


def expect_state(name: str, op: Any, expected: str, context: str) -> bool:
    """Every running participant is in this state. One that never voted counts as aborted."""
    states = states_of(op.request["txn"])
    wanted = f"all {expected}" if expected in ("commit", "abort") else f"all are {expected}"
    reason = f"{context} At {now():,.0f} ms, {in_words(states)} (expected for payment {op.request['txn']}: {wanted})."
    return check(name, all((state or "abort") == expected for state in states.values()), reason, last_event())


def expect_decided(name: str, op: Any, context: str) -> bool:
    states = states_of(op.request["txn"])
    reason = f"{context} At {now():,.0f} ms, {in_words(states)} (expected: a decision for payment {op.request['txn']})."
    return check(name, bool(states) and all(state in WORDS for state in states.values()), reason, last_event())


def expect_agreement(name: str, op: Any, context: str) -> bool:
    """The running participants, the client's response and all `decide` messages agree about this payment."""
    txn = op.request["txn"]
    found = {state: f"{who} {WORDS[state]}" for who, state in states_of(txn).items() if state in ("commit", "abort")}
    if outcome(op) in DECISIONS:
        found.setdefault(DECISIONS[outcome(op) or ""], f"the client was told {outcome(op)}")
    witness = last_event()
    for message in trace.messages(type="decide"):
        decision = message["body"].get("decision")
        if message["body"].get("txn") == txn and decision not in found:
            found[decision] = f"{message['src']} had announced {decision} at {message['sent_at']:,.0f} ms"
            witness = message
    reason = f"{context} At {now():,.0f} ms, {' but '.join(found.values())} (expected: one decision for payment {txn})."
    return check(name, len(found) <= 1, reason, witness)


def expect_all_ended(agreement: str, decided: str, context: str) -> None:
    for op in payments:
        if not (expect_agreement(agreement, op, context) and expect_decided(decided, op, context)):
            return
