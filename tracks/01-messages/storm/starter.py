from sim import fault, net, sleep, wait_for

LEDGER = "n3"  # n1 and n2 are shops


async def fault_schedule():
    """Inject faults for up to 6,000 ms, and end all of them.

    Times are in ms.

    net.loss(1, 4)
        lose one message in four; net.heal() ends it
    cut = net.cut_one_way(LEDGER, "n1")
        lose all messages from the ledger to n1
    cut = net.isolate(LEDGER)
        cut the ledger off from the shops
    net.heal(cut)
        end this cut
    fault.kill(LEDGER)
        crash the ledger now
    fault.crash(LEDGER, after="synced")
        crash it in the middle of a handler, right after its next sync;
        also after="disk.append" or after="send"
    fault.restart(LEDGER)
        start it again with what is on its disk
    fault.pause("n1"), fault.resume("n1")
        stop a node for a while
    await sleep(500)
        wait
    await wait_for(sent="charge_ok", dest="n1")
        wait until the ledger sends this response to n1
    await wait_for(synced=True, node=LEDGER)
        wait until a sync of the ledger ends
    """
    net.loss(1, 10)
    await sleep(2000)
    net.heal()
