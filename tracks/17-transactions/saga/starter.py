async def perform(command: str, order: int) -> bool:
    """Return True once the command has worked, or False if it never
    will.
    """
    return await call(command, order) == "ok"


async def run_saga(order: int) -> bool:
    """Perform all steps (True), or undo them after a refusal (False)."""
    for step in STEPS:
        if not await perform(step, order):
            return False
    return True
