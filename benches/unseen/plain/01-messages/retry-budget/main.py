bucket = {"tenths": 100}


def earn():
    if bucket["tenths"] < 100:
        bucket["tenths"] += 1


def spend():
    if bucket["tenths"] >= 10:
        bucket["tenths"] -= 10
        return True
    return False


async def ask(dest, body, timeout):
    tries = 0
    while True:
        try:
            result = await rpc(dest, body, timeout=timeout)
        except TimeoutError:
            result = {"type": "error", "code": 0}
        tries += 1
        if tries == 1:
            earn()
        if result["type"] != "error" or tries == 3:
            return result
        if not spend():
            return result
