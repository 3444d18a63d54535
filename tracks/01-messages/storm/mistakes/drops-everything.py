# fails: work-done
# why: Your schedule begins a new outage as soon as the last one ends, so even the correct ledger can't work. Wait between the faults.
from sim import fault, net, sleep, wait_for

LEDGER = "n3"


async def fault_schedule():
    await wait_for(sent="charge_ok", dest="n1")
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1900)
    net.heal(cut)
    fault.crash(LEDGER, after="synced")
    await wait_for(synced=True, node=LEDGER)
    await sleep(1900)
    fault.restart(LEDGER)
    await wait_for(sent="charge_ok", src=LEDGER)
    fault.kill(LEDGER)
    await sleep(1900)
    fault.restart(LEDGER)
