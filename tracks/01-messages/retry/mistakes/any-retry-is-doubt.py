# fails: refusal
# why: Your node returns error 0 for every refusal after a retry. If each earlier attempt got error 11 (temporarily unavailable), none of them did anything, so the refusal is certain. Count the attempts without a response, not all attempts.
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
                    return UNKNOWN if response["type"] == "error" and len(numbers) > 1 else response
        return UNKNOWN
    finally:
        for number in numbers:
            open_calls.pop(number)
