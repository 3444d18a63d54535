# Faults that end by themselves.
from sim import fault, net, random, sleep, start, trace, wait_for

# Where crashes reveal mistakes: between a write and its sync, and between the sync and the response.
WEAK_MOMENTS = [{"after": "disk"}, {"before": "disk.sync"}, {"after": "synced"}, {"after": "send"}]


async def crash(name, down_ms):
    """Kills a node or service, and restarts it after so many ms."""
    fault.kill(name)
    await sleep(down_ms)
    fault.restart(name)


async def crash_when(name, sends, down_ms, timeout=1000):
    """Crashes a node as soon as it sends a message of this type, or after `timeout` ms."""
    await wait_for(sent=sends, src=name, timeout=timeout)
    await crash(name, down_ms)


async def crash_often(name, times, down_ms=100):
    """Crashes a node again and again, each time at a random disk operation or message, and restarts it."""
    planned = 0
    for _ in range(times):
        crashes = len(trace.crashes(name))
        fault.crash(name, nth=random.randint(1, 3), **random.choice(WEAK_MOMENTS))
        planned += 1
        for _ in range(50):
            await sleep(10)
            if len(trace.crashes(name)) > crashes:
                planned -= 1
                break
        await crash(name, down_ms)
        await sleep(random.randint(50, 200))
    if planned > 0:
        start(restart_later(name))


async def restart_later(name):
    """Restarts a node after a planned crash that comes late. `heal` cancels planned crashes."""
    while True:
        await sleep(100)
        if len(trace.crashes(name)) >= len(trace.starts(name)):
            fault.restart(name)


async def pause(name, ms):
    """Pauses a node or service for so many ms."""
    fault.pause(name)
    await sleep(ms)
    fault.resume(name)


async def cut_for(ms, cut):
    """Ends a cut after so many ms: `await cut_for(1000, net.isolate("n2"))`."""
    await sleep(ms)
    net.heal(cut)
