# fails: finds-bugs
# why: Your schedule only loses messages, but two bugs appear only in a crash. Also crash the ledger, at the right moment.
from sim import net, sleep


async def fault_schedule():
    net.loss(1, 4)
    await sleep(5500)
    net.heal()
