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


@scenario("n4 is down, and only n1 has the entry that removes n1", checks=["available", "safe-changes"], seeds=1)
async def probe_unfinished_removal():
    raft, customer = start_bank(5)
    await raft.elect("n1")
    await change(customer, "n1", {"add": "n4"})
    raft.connect("n1")
    await change(customer, "n1", {"remove": "n1"})
    kill("n1", "n4")
    await sleep(10)
    restart("n1")
    raft.split()
    # n2 and n3 need n1's vote, but their logs are older. So n1 must lead until it has committed its removal.
    if await raft.expect_leader("available"):
        await sleep(100)
        await judge_available(raft, customer)
