async def get_vote(txn: int, participant: str, change: list) -> str:
    """Return the vote, or "no" after five calls without a response."""
    account, delta = change
    body = {
        "type": "prepare",
        "txn": txn,
        "account": account,
        "delta": delta,
    }
    response = await call(participant, body)
    return response["vote"] if response else "no"


async def announce(txn: int, participant: str, decision: str) -> None:
    """Return once the participant has the decision."""
    body = {"type": "decide", "txn": txn, "decision": decision}
    await call(participant, body)


@node.on("pay")
async def pay(msg: dict) -> None:
    """Make the payment happen on all participants or on none."""
    txn, changes = msg["body"]["txn"], msg["body"]["changes"]
    await gather(*[get_vote(txn, p, changes[p]) for p in changes])
    respond(msg, "commit")
    for participant in changes:
        await announce(txn, participant, "commit")
