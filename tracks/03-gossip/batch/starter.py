FLUSH_MS = 20  # how often `flush` runs


def flush():
    """Send each neighbour the values that it needs, as
    {"type": "gossip", "messages": [12, 13]}.

    A value in `outbox[neighbour]` needs to be sent if it was never sent
    (its time is None), or if it was sent 300 ms ago or earlier. Put at
    most 100 values into one message. If no value needs to be sent, send
    nothing.

    This version sends one message per value, and never sends a value again.
    """
    for neighbour, waiting in outbox.items():
        for value, sent_at in waiting.items():
            if sent_at is None:
                send(neighbour, {"type": "gossip", "messages": [value]})
                waiting[value] = now()


@node.on("gossip_ok")
def confirmed(msg):
    """Handle an acknowledgement: msg["src"] has received the values
    msg["body"]["messages"].

    Remove these values from the outbox of that neighbour.
    """
