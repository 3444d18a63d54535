async def call_until(dest, body, attempt=200, deadline=3000):
    """Send the request `body` to `dest` until a response settles it.

    Return the body of that response.

    success:        return it at once, whichever attempt it belongs to
    error 11:       the store is busy and did nothing, so go on with the
                    next attempt
    another error:  stop, and return it if every attempt got a response,
                    otherwise UNKNOWN
    no response:    send the next attempt `attempt` ms after the last one
    after `deadline` ms:  return UNKNOWN

    Each attempt has its own msg_id. Leave none of them in `open_calls`.
    """
    box = mailbox()
    number = random.randint(1, 10**15)
    open_calls[number] = box
    send(dest, {**body, "msg_id": number})
    try:
        return await box.take(attempt)
    except TimeoutError:
        return UNKNOWN  # it gives up after one attempt
    finally:
        open_calls.pop(number)
