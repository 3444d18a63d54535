# fails: correct-ledger
# why: Your schedule erases the ledger's disk, so even a correct ledger forgets its charges. Crash the ledger, and leave the disk alone.
from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1300)
    net.heal(cut)
    await sleep(300)
    fault.kill(LEDGER, disk="erase")
    await sleep(600)
    fault.restart(LEDGER)
