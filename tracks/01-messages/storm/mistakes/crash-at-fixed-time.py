# fails: finds-bugs
# why: Your schedule crashes the ledger at a fixed time, so it hits the window of 1 ms once in a hundred runs. Wait for the event with `wait_for`.
from sim import fault, net, sleep

LEDGER = "n3"


async def fault_schedule():
    cut = net.cut_one_way(LEDGER, "n1")
    await sleep(1300)
    net.heal(cut)
    for _ in range(4):
        await sleep(400)
        fault.kill(LEDGER)
        await sleep(500)
        fault.restart(LEDGER)
