# fails: stops
# why: Your node retries after every error. Errors 12, 20 and 22 would be the same next time, so the retries only cost time. Retry only after error 11 (temporarily unavailable) or no response.
async def call_until(dest, body, attempt=200, deadline=3000):
    box = mailbox()
    numbers = []
    end = now() + deadline
    last = UNKNOWN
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
                if response["type"] != "error":
                    return response
        return last
    finally:
        for number in numbers:
            open_calls.pop(number)
