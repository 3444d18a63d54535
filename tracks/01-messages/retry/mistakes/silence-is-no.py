# fails: true-result
# why: Your node returns error 11 (busy) at the deadline, so the client believes that nothing was done. The store may have done it, and only its response was lost. Return error 0 (outcome unknown).
async def call_until(dest, body, attempt=200, deadline=3000):
    box = mailbox()
    unanswered = set()
    end = now() + deadline
    try:
        while now() < end:
            number = random.randint(1, 10**15)
            open_calls[number] = box
            unanswered.add(number)
            send(dest, {**body, "msg_id": number})
            response = await next_result(box, unanswered, min(now() + attempt, end))
            if response is not None:
                return UNKNOWN if response["type"] == "error" and unanswered else response
        return {"type": "error", "code": 11, "text": f"{dest} is not available"}
    finally:
        for number in unanswered:
            open_calls.pop(number)
