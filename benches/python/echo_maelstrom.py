"""Responds to `echo` through Maelstrom's library."""
from maelstrom import Body, Node, Request  # pyright: ignore[reportMissingImports]

node = Node()


@node.handler
async def echo(request: Request) -> Body:
    return {"type": "echo_ok", "echo": request.body["echo"]}


node.run()
