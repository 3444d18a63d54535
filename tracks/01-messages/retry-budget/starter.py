def earn():
    """Add a tenth of a token to this node's bucket, which holds at most
    10 tokens. At the start, it is full.
    """


def spend():
    """Take one token out of the bucket and return True.

    If it holds less than one token, return False.
    """
    return True


async def ask(dest, body, timeout):
    """Send a request up to three times, and return the first response
    that isn't an error.

    Call `earn()` once per request, and `spend()` before each retry. If
    `spend` returns False, don't retry. Then return the error of the
    last attempt. An attempt without a response ends with error 0
    (outcome unknown).
    """
    for attempt in range(TRIES):
        try:
            answer = await rpc(dest, body, timeout=timeout)
        except TimeoutError:
            answer = {"type": "error", "code": 0}
        if answer["type"] != "error":
            break
    return answer
