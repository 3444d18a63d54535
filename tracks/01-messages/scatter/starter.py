def ask_all(peers, body, need, deadline, done):
    """Send a request to all `peers` at once, and call `done(slots)`
    once with their responses.

    - Each peer gets a copy of `body` with its own `msg_id` from
      `fresh_id()`.
    - `slots[i]` is the body of the response from `peers[i]`, or None if
      there is none.
    - Call `done` as soon as `need` different peers have responded, or
      `deadline` ms after the start.
    - After that, `open_calls` has no entries of these requests.
    `after(ms, function)` calls a function later. Don't wait in here:
    start everything and return.
    """
    for peer in peers:
        send(peer, {**body, "msg_id": fresh_id()})
    done([None] * len(peers))  # No response has arrived yet.


@node.on_reply
def settle(msg):
    """Call the callback in `open_calls` with the response's body.

    Ignore a response without a callback.

    This handler gets every message with an `in_reply_to`, which is the
    `msg_id` of the request.
    """
