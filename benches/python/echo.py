"""Responds to `echo` through `sim`."""
from sim import node, reply


@node.on("echo")
def echo(msg: dict) -> None:
    reply(msg, {"type": "echo_ok", "echo": msg["body"]["echo"]})
