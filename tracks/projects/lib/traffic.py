# How much processes send and receive, whatever the messages say.
from sim import trace


def bytes_to(names: list[str], since: float) -> int:
    """The bytes that were sent to these processes since that time, in messages and over connections."""
    total = 0
    for name in names:
        total += sum([message["bytes"] for message in trace.messages(dest=name) if message["sent_at"] >= since])
        total += sum([len(segment["data"]) for segment in trace.segments(dest=name) if segment["at"] >= since])
    return total


def busiest(names: list[str]) -> str:
    """The node that has sent the most messages to the others of these nodes. If they have a leader, it's that one."""
    return max(names, key=lambda name: len([1 for message in trace.messages(src=name) if message["dest"] in names]))
