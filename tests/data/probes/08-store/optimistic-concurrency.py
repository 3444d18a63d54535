# The given code must handle this case.


@scenario("A withdrawal reaches a follower that doesn't have the accounts yet", checks=["retries"], seeds=1)
async def probe_lagging_follower():
    _, user = await start_store()
    await user.call("n1", commit({}, {"cash": 50, "savings": 50}))
    op = await user.call("n2", {"type": "withdraw", "account": "cash", "amount": 80}, timeout=3000)
    expect("retries", op, {"type": "withdraw_ok"}, "Just before, the client had sent n1 a commit of 50 for each account.")
