def call(dest, body, done):
    """Send a request to `dest`, add it to `open_calls`, and return
    without waiting.

    Send a copy of `body` with a `msg_id` from `fresh_id()`. Call `done`
    exactly once: with the response's body as soon as it arrives, or
    with None when the request expires.
    """
    send(dest, {**body, "msg_id": fresh_id()})


@node.on_reply
def settle(msg):
    """Finish the request that this response belongs to.

    Ignore the response if the request has expired.

    This handler gets every message with an `in_reply_to`, which is the
    `msg_id` of the request.
    """


@node.start
def begin():
    """Start a timer that calls `sweep` every 500 ms.

    This function runs when the node starts.
    """


def sweep():
    """Expire every request that has been open for at least 2,000 ms,
    the oldest first.
    """
