# Syncs a record before and after each command.
import asyncio


async def next_step(saga: dict) -> None:
    if saga["undoing"]:
        while not await perform(COMPENSATION[STEPS[saga["done"] - 1]], saga["order"]):
            await sleep(50)
        saga["done"] -= 1
    elif await perform(STEPS[saga["done"]], saga["order"]):
        saga["done"] += 1
    else:
        saga["undoing"] = True


async def run_saga(saga: dict) -> None:
    append({"state": saga})
    await sync()
    while not is_finished(saga):
        append({"intent": saga["order"]})
        await sync()
        await next_step(saga)
        append({"state": saga})
        await sync()


@node.start
async def recover() -> None:
    latest = {r["state"]["order"]: r["state"] for r in read_log() if "state" in r}
    for saga in list(latest.values())[::-1]:
        if not is_finished(saga):
            asyncio.create_task(run_saga(saga))
