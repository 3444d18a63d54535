from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    # The ledger's responses to n1 are lost for longer than five attempts take, while n2 goes on selling.
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1300)
    net.heal(cut)
    await sleep(300)

    # The ledger crashes after it has saved a charge, and before it responds. So the shop will retry.
    fault.crash(LEDGER, after="synced")
    await wait_for(synced=True, node=LEDGER)
    await sleep(600)
    fault.restart(LEDGER)
    await sleep(600)

    # It crashes right after a response. If it responded too early, the charge isn't on the disk yet.
    await wait_for(sent="charge_ok", src=LEDGER)
    fault.kill(LEDGER)
    await sleep(200)
    fault.restart(LEDGER)
