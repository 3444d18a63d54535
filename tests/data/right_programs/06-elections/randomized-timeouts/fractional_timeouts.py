# Draws timeouts with fractions of a millisecond.
def reset_timer() -> None:
    global deadline
    deadline = now() + random.uniform(TIMEOUT_MIN_MS, TIMEOUT_MAX_MS)


async def check_timer() -> None:
    if role == "leader":
        reset_timer()
    elif now() >= deadline:
        await start_election()
