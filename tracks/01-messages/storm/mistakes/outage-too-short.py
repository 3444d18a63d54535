# fails: finds-bugs
# why: Your schedule ends the cut after half a second, so no shop needs five attempts. Let it last a little longer than 1,000 ms.
from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(500)
    net.heal(cut)
    await sleep(300)
    fault.crash(LEDGER, after="synced")
    await wait_for(synced=True, node=LEDGER)
    await sleep(600)
    fault.restart(LEDGER)
    await sleep(600)
    await wait_for(sent="charge_ok", src=LEDGER)
    fault.kill(LEDGER)
    await sleep(200)
    fault.restart(LEDGER)
