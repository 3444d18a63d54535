# A new timeout doesn't replace a longer one.
def reset_timer() -> None:
    global deadline
    deadline = max(deadline, now() + random.randint(TIMEOUT_MIN_MS, TIMEOUT_MAX_MS))


async def check_timer() -> None:
    if role != "leader" and now() >= deadline:
        await start_election()
