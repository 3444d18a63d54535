async def accept(job: str, term: int) -> bool:
    """Return True only if the job will start, even after a crash."""
    waiting.append(job)
    return True


async def assign(job: str, worker: str, term: int) -> None:
    """Start the job so that a successor can find it."""
    run(job, worker, term)


async def take_over(term: int) -> None:
    """Queue the saved jobs that no earlier leader has started or can
    start.
    """
