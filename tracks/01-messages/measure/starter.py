times = []  # How long each request of the load test took, in ms.


async def drive(dest, rate, seconds, timeout):
    """Send `rate` requests per second to `dest`, for so many seconds.

    Don't wait for responses.

    `await call(dest, number, timeout)` sends one request. It raises
    TimeoutError after `timeout` ms.
    `after(0, function)` starts a function without waiting for its end.
    This version is a closed loop: it waits for each response.
    """
    end = now() + 1000 * seconds
    while now() < end:
        start = now()
        await call(dest, len(times), timeout)
        times.append(now() - start)
        await sleep(max(0, start + 1000 / rate - now()))


def report():
    """Return the results of the latest load test.

    per_second  requests with a response, divided by the seconds of the test
    p50, p99    the 50th and 99th percentile of all response times, in
                ms. A timeout counts as `timeout` ms.
    """
    return {
        "per_second": 0,
        "p50": percentile(times, 50),
        "p99": percentile(times, 99),
    }
