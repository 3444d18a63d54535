# fails: budget
# why: Your schedule loses half of all messages. More loss finds no other bugs. Cut one link at the right moment instead.
from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    net.loss(1, 2)
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1300)
    net.heal()
    fault.crash(LEDGER, after="synced")
    await wait_for(synced=True, node=LEDGER)
    await sleep(600)
    fault.restart(LEDGER)
    await sleep(600)
    await wait_for(sent="charge_ok", src=LEDGER)
    fault.kill(LEDGER)
    await sleep(200)
    fault.restart(LEDGER)
