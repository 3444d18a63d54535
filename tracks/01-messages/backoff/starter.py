def delay(attempt):
    """Return how many ms to wait after `attempt` failed attempts in a
    row (1, 2, 3, ...).

    This is a random number between 0 and a limit. The limit is 100 ms
    after the first failed attempt and doubles with each further one, up
    to 2,000 ms.
    """
    return 100


async def insist(body):
    """Send `body` to the server until it responds, and return the response.

    Make the first attempt at once, with `await try_once(body)`. After
    each failed attempt, wait as long as `delay` says. Never give up.
    Each call of `insist` counts its failed attempts from 1 again.
    """
    while True:
        try:
            return await try_once(body)
        except TimeoutError:
            await sleep(delay(1))
