# Echo and unique IDs with Maelstrom's library.
from maelstrom import Body, Node, Request

node = Node()


@node.handler
async def echo(request: Request) -> Body:
    return Body(type="echo_ok", echo=request.body["echo"])


class Issuer:
    def __init__(self):
        self.count = 0
        node.handler(self.generate)

    async def generate(self, request: Request) -> Body:
        self.count += 1
        return {"type": "generate_ok", "id": f"{node.node_id}/{self.count}"}


Issuer()
node.run()
