# fails: rerun-in-time
# why: Your sweep stops at the first live lease, but an `extend` changes the order in which leases expire. Look at all of them.
def sweep() -> None:
    for job in list(leased.values()):
        if job.expires_at <= now():
            del leased[job.name]
            if job.attempts < MAX_ATTEMPTS:
                waiting.insert(0, job)
            else:
                give_up(job)
        else:
            break
