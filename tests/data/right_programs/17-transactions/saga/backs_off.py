# Doubles the pause between two calls, up to a second.
async def perform(command: str, order: int) -> bool:
    pause = 50
    while True:
        result = await call(command, order)
        if result in ("ok", "refused"):
            return result == "ok"
        await sleep(pause)
        pause = min(2 * pause, 1000)


async def run_saga(order: int) -> bool:
    """Perform all steps (True), or undo them after a refusal (False)."""
    done = []
    for step in STEPS:
        if not await perform(step, order):
            for earlier in reversed(done):
                await perform(COMPENSATION[earlier], order)
            return False
        done.append(step)
    return True
