"""Each request runs a function that has only dicts, lists and numbers."""
from sim import node, reply


def count_votes(log: list[dict]) -> int:
    votes, highest = {}, 0
    for entry in log:
        if isinstance(entry, dict) and entry["term"] >= highest and len(votes) < 9:
            votes[entry["node"]] = votes.get(entry["node"], 0) + 1
        highest = max(highest, entry["term"])
    return sorted(votes.values())[-1]


@node.on("echo")
def echo(msg: dict) -> None:
    log = [{"term": index // 3, "node": f"n{index % 3}"} for index in range(12)]
    for _ in range(100):
        count_votes(log)
    reply(msg, {"type": "echo_ok", "echo": msg["body"]["echo"]})
