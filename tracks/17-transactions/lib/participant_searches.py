# Searches over all orders at the participant n1 of two-phase commit. Clients send the coordinator's requests.
from lib.searches import requests, successes, wrong_sum
from sim import search

OPENING_BALANCE = 600  # six accounts of 100


def send_prepare(client: str, txn: int, account: str, delta: int, first: bool = False) -> None:
    search.request(client, "n1", {"type": "prepare", "txn": txn, "account": account, "delta": delta}, first=first)


def send_decision(client: str, txn: int, decision: str) -> None:
    search.request(client, "n1", {"type": "decide", "txn": txn, "decision": decision})


def payments_in(ops: list[dict]) -> set[int]:
    return {op["request"]["txn"] for op in ops}


def payments_with_vote(state: dict, vote: str) -> set[int]:
    return payments_in([op for op in successes(state, "prepare") if op["response"].get("vote") == vote])


def open_payments(state: dict) -> list[int]:
    """The payments that have a yes vote and no decision yet."""
    return sorted(payments_with_vote(state, "yes") - payments_in(requests(state, "decide")))


def wrong_balance(state: dict) -> str | None:
    """An acknowledged commit counts once. A commit without a response may count or not."""
    deltas = {op["request"]["txn"]: op["request"]["delta"] for op in requests(state, "prepare")}
    commits = [op for op in requests(state, "decide") if op["request"]["decision"] == "commit"]
    acknowledged = payments_in([op for op in commits if op["ok"]])
    certain = [deltas[txn] for txn in sorted(acknowledged)]
    possible = [deltas[txn] for txn in sorted(payments_in(commits) - acknowledged)]
    return wrong_sum("The sum of n1's balances is", state["nodes"]["n1"]["balance"], OPENING_BALANCE, certain, possible)


def missing_lock(state: dict) -> str | None:
    locks, waiting = state["nodes"]["n1"]["locks"], open_payments(state)
    if locks >= len(waiting):
        return None
    names = " and ".join([f"payment {txn}" for txn in waiting])
    reason = f"n1 voted yes for {names}, and has no decision yet."
    return f"{reason} But its number of locks is {locks} (expected: {len(waiting)})."


def needless_lock(state: dict) -> str | None:
    ended = payments_in(successes(state, "decide")) | payments_with_vote(state, "no")
    locks, most = state["nodes"]["n1"]["locks"], len(payments_in(requests(state, "prepare")) - ended)
    if locks <= most:
        return None
    names = " and ".join([f"payment {txn}" for txn in sorted(ended)]) or "no payment"
    return f"n1 has finished {names}, but its number of locks is {locks} (expected: at most {most})."
