"""Deliveries that can fail, and a dead-letter queue."""
from sim import mailbox, node, now, reply

MAX_DELIVERIES = 5
BACKOFF_MS = 100

redrives: list = []  # a mailbox per request; the first one is running


async def take_message() -> Message | None:
    """Hide, count, save and return the next message to deliver.

    Turn messages without deliveries left into dead letters.
    """
    while message := next_visible():
        if message.deliveries < MAX_DELIVERIES:
            hide(message)
            message.deliveries += 1
            await save(message)
            return message
        message.dead = True
        await save(message)
    return None


def on_nack(message: Message) -> None:
    """Hide the message for BACKOFF_MS, doubled per earlier delivery."""
    wait_ms = BACKOFF_MS * 2 ** (message.deliveries - 1)
    message.visible_at = now() + wait_ms


async def redrive() -> None:
    """Durably return all dead letters, with no deliveries counted."""
    for message in dead_letters():
        message.dead = False
        message.deliveries = 0
        await save(message)


def next_visible() -> Message | None:
    """Return the oldest message that is neither hidden nor dead."""
    for message in messages.values():
        if not message.dead and message.visible_at <= now():
            return message
    return None


def hide(message: Message) -> None:
    """Start the visibility timeout, with a new receipt."""
    message.visible_at = now() + VISIBILITY_MS
    message.receipt = random_id()


async def save(message: Message) -> None:
    """Make `deliveries` and `dead` durable, in one record."""
    state = {"deliveries": message.deliveries, "dead": message.dead}
    append({"op": "update", "id": message.id, **state})
    await sync()


def dead_letters() -> list[Message]:
    return [message for message in messages.values() if message.dead]


@node.on("dequeue")
async def dequeue(msg: dict) -> None:
    body: dict = {"value": None}
    if message := await take_message():
        body = {"value": message.value, "receipt": message.receipt}
    reply(msg, {"type": "dequeue_ok", **body})


@node.on("nack")
def nack(msg: dict) -> None:
    message = find_delivery(msg["body"]["receipt"])
    if message:
        message.receipt = None
        on_nack(message)
    reply(msg, {"type": "nack_ok"} if message else BAD_RECEIPT)


@node.on("dead_letters")
def on_dead_letters(msg: dict) -> None:
    values = [message.value for message in dead_letters()]
    reply(msg, {"type": "dead_letters_ok", "values": values})


@node.on("redrive")
async def on_redrive(msg: dict) -> None:
    """Run one redrive at a time.

    Otherwise a repeated request could find no dead letter left, and
    respond before the first one has made its changes durable.
    """
    turn = mailbox()
    redrives.append(turn)
    if len(redrives) > 1:
        await turn.take()
    try:
        await redrive()
    finally:
        redrives.pop(0)
        if redrives:
            redrives[0].put(True)
    reply(msg, {"type": "redrive_ok"})
