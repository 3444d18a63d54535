# Asks the worker once for each record, one after another.
async def take_over(term: int) -> None:
    for job, worker in (await load()).items():
        if worker is None or job not in await started_on(worker, term):
            waiting.append(job)


async def accept(job: str, term: int) -> bool:
    """Save and queue a new job. Return False if the store refuses."""
    if not await save(job, None, term):
        return False
    waiting.append(job)
    return True


async def assign(job: str, worker: str, term: int) -> None:
    """Start the job so that a successor can find it."""
    if await save(job, worker, term):
        run(job, worker, term)
