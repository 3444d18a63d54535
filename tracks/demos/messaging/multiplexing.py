"""Multiplexing: many calls share one connection.

Try `min(channel.calls)` for the id in read_loop().
Which result does the slow call get now?
"""
PING_MS = 150


def tick(channel: Channel) -> None:
    """Ping a silent peer three times, and then reset the connection."""
    silence = now() - channel.heard_at
    if silence >= 4 * PING_MS:
        channel.conn.reset()
    elif silence >= (channel.pings + 1) * PING_MS:
        channel.pings += 1
        send_frame(channel, {"ping": 1})


@node.view
def view() -> dict:
    return {
        "connections": len(channels),
        "calls": sum(len(c.calls) for c in channels),
        "pings": sum(c.pings for c in channels),
    }
