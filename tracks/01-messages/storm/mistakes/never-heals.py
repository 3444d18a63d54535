# fails: heals
# why: Your schedule leaves the ledger down, so nobody can see whether it recovers. Restart it before the schedule ends.
from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1300)
    net.heal(cut)
    await sleep(300)
    fault.crash(LEDGER, after="synced")
    await wait_for(synced=True, node=LEDGER)
    await sleep(600)
    fault.restart(LEDGER)
    await sleep(2400)
    await wait_for(sent="charge_ok", src=LEDGER)
    fault.kill(LEDGER)
