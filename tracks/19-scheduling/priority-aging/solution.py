def effective_priority(job: Job) -> float:
    """Return the job's priority, plus 1 per 200 ms of waiting."""
    # Dividing last keeps a tie exact. In floats, 228 / 200 < 1 + 28 / 200.
    return (200 * job.priority + now() - job.submitted_at) / 200


def pick(waiting: list[Job]) -> Job:
    """Return the job to start next. Of equal jobs, return the oldest."""
    return max(waiting, key=effective_priority)
