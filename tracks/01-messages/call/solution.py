async def call(dest, body, timeout):
    # Random, because a counter would start again after a restart, when responses to the old requests still arrive.
    msg_id = random.randint(1, 10**15)
    open_calls[msg_id] = mailbox()
    send(dest, {**body, "msg_id": msg_id})
    try:
        return await open_calls[msg_id].take(timeout)
    finally:
        open_calls.pop(msg_id)


@node.on_reply
def settle(msg):
    box = open_calls.get(msg["body"]["in_reply_to"])
    if box is not None:
        box.put(msg["body"])


@node.on("relay")
async def relay(msg):
    request = msg["body"]
    shop, ask = request["to"], request["ask"]
    try:
        answer = await call(shop, ask, request["timeout"])
    except TimeoutError:
        text = f"{shop} did not respond in time"
        reply(msg, {"type": "error", "code": 0, "text": text})
        return
    reply(msg, {"type": "relay_ok", "answer": answer})
