# fails: finds-bugs
# why: Both crashes happen before the charge is synced, so the ledger loses it and every retry is new. Crash the ledger once after a sync.
from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1300)
    net.heal(cut)
    await sleep(300)
    for _ in range(2):
        fault.crash(LEDGER, after="disk.append")
        await wait_for(disk="append", node=LEDGER)
        await sleep(300)
        fault.restart(LEDGER)
        await sleep(300)
