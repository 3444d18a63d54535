"""The state machine of one group.

A shard moves in three steps: the old owner freezes it, the new owner installs it, and the old owner drops it. Each
step carries the number of its configuration, and each shard remembers the highest one. So a step can be repeated,
and a step of an earlier move has no effect.
"""
from raft import error

SHARDS = 12
WRONG_GROUP = 1000


def copy_of(data: dict) -> dict:
    return {"values": dict(data["values"]), "sessions": dict(data["sessions"])}


class Shards:
    def __init__(self, owned: list[int]) -> None:
        self.shards: list[dict] = [{"number": 0, "is_serving": False, "data": None} for _ in range(SHARDS)]
        for index in owned:
            self.shards[index].update(is_serving=True, data={"values": {}, "sessions": {}})
        self.has_dropped = False

    def apply(self, command: dict) -> dict:
        if command["type"] == "freeze":
            return self.freeze(command["number"], command["shards"])
        if command["type"] == "install":
            return self.install(command["number"], command["contents"])
        if command["type"] == "drop":
            return self.drop(command["number"], command["shards"])
        shard = self.shards[command["key"] % SHARDS]
        return apply_once(shard["data"], command) if shard["is_serving"] else error(WRONG_GROUP)

    def query(self, request: dict) -> dict:
        shard = self.shards[request["key"] % SHARDS]
        if not shard["is_serving"]:
            return error(WRONG_GROUP)
        return run(shard["data"]["values"], request)

    def freeze(self, number: int, indexes: list[int]) -> dict:
        """Stops serving these shards, and returns their contents. A shard that is missing has been installed already."""
        contents = []
        for index in indexes:
            shard = self.shards[index]
            if shard["number"] < number:
                shard.update(number=number, is_serving=False)
            if shard["number"] == number and shard["data"] is not None:
                contents.append([index, shard["data"]])
        return {"type": "freeze_ok", "contents": contents}

    def install(self, number: int, contents: list[list]) -> dict:
        for index, data in contents:
            if self.shards[index]["number"] < number:
                # The command stays in Raft's log, so later writes must not change it.
                self.shards[index] = {"number": number, "is_serving": True, "data": copy_of(data)}
        return {"type": "install_ok"}

    def drop(self, number: int, indexes: list[int]) -> dict:
        for index in indexes:
            if self.shards[index]["number"] == number:
                self.shards[index].update(is_serving=False, data=None)
                self.has_dropped = True
        return {"type": "drop_ok"}

    def snapshot(self) -> list:
        return self.shards

    def restore(self, state: list) -> None:
        self.shards = state


def apply_once(data: dict, request: dict) -> dict:
    """The sessions belong to the shard, so they move with it, and the new owner recognizes a retry."""
    seq, result = data["sessions"].get(request["client"], [0, error(0)])
    if request["seq"] > seq:
        seq, result = request["seq"], run(data["values"], request)
        data["sessions"][request["client"]] = [seq, result]
    return result if request["seq"] == seq else error(0)


def run(values: dict, request: dict) -> dict:
    # Keys are text, because shards are stored and sent as JSON.
    kind, key = request["type"], str(request["key"])
    if kind == "write":
        values[key] = request["value"]
    elif key not in values:
        return error(20)
    elif kind == "read":
        return {"type": "read_ok", "value": values[key]}
    elif values[key] != request["from"]:
        return error(22)
    else:
        values[key] = request["to"]
    return {"type": f"{kind}_ok"}
