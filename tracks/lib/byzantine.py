# A cluster in which the scenario decides what the Byzantine nodes send.
from sim import client, cluster, constant


class Adversary:
    """Starts the nodes. Those in `honest` run the learner's program, and all others are Byzantine."""

    def __init__(self, nodes: int, honest: list[str], latency: object = None, workers: int = 64) -> None:
        names = [f"n{number}" for number in range(1, nodes + 1)]
        programs = {name: "lib/byzantine_node.py" for name in names if name not in honest}
        self.nodes = cluster(nodes=nodes, latency=latency or constant(5), programs=programs, workers=workers)
        self.honest, self.client = honest, client("adversary")

    def say(self, name: str, body: dict, to: list[str] | None = None) -> None:
        """Makes a Byzantine node send a message, by default to all honest nodes."""
        self.client.send(name, {"type": "say", "to": to or self.honest, "body": body})

    async def signed(self, name: str, body: dict) -> dict:
        """The message with the fields `node` and `signature` of a Byzantine node."""
        body = {**body, "node": name}
        response = await self.client.rpc(name, {"type": "sign", "body": body})
        return {**body, "signature": response["signature"]}
