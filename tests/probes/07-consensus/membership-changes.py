# The given Raft needs two members, so the leader must refuse to remove either of the last two.
@scenario("The operator tries to remove all members", checks=["available", "safe-changes"], seeds=1)
async def probe_last_members():
    raft, customer = start_bank(5)
    await raft.elect("n1")
    await change(customer, "n1", {"remove": "n3"})
    for name in ["n2", "n1"]:
        op = await customer.client.call("n1", {"type": "change_members", "remove": name})
        check("safe-changes", op.code == 22, f"{describe(op)} got {text(op.body)} (expected: error 22, precondition failed).", op)
        await sleep(20)
    await judge_available(raft, customer)
