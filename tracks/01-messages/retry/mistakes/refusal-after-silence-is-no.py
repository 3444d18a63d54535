# fails: true-result
# why: Your node returns the store's refusal although an earlier attempt got no response. That attempt may have changed the order, and may be the reason for the refusal. Return error 0 (outcome unknown) instead.
async def call_until(dest, body, attempt=200, deadline=3000):
    box = mailbox()
    numbers = []
    end = now() + deadline
    try:
        while now() < end:
            number = random.randint(1, 10**15)
            open_calls[number] = box
            numbers.append(number)
            send(dest, {**body, "msg_id": number})
            until = min(now() + attempt, end)
            while now() < until:
                try:
                    response = await box.take(until - now())
                except TimeoutError:
                    break
                if response.get("code") != 11:
                    return response
        return UNKNOWN
    finally:
        for number in numbers:
            open_calls.pop(number)
