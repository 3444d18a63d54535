"""The plan: one record in lin-kv that says which group should own each shard."""
from sim import node, now, rpc

SHARDS = 12
TIMEOUT_MS = 100

GROUP_SIZE = 1 if len(node.ids) <= 4 else 3
GROUPS = {
    f"g{start // GROUP_SIZE + 1}": node.ids[start:start + GROUP_SIZE]
    for start in range(0, len(node.ids), GROUP_SIZE)
}
OWN_GROUP = next(group for group in GROUPS if node.id in GROUPS[group])


def balance(owners: list[str], members: list[str]) -> list[str]:
    """Give all members the same number of shards, and move as few as possible."""
    room = dict.fromkeys(members, SHARDS // len(members))
    moving = []
    for shard, owner in enumerate(owners):
        if room.get(owner, 0) > 0:
            room[owner] -= 1
        else:
            moving.append(shard)
    vacancies = [group for group in members for _ in range(room[group])]
    moves = dict(zip(moving, vacancies, strict=True))
    return [moves.get(shard, owner) for shard, owner in enumerate(owners)]


FIRST_PLAN = {
    "version": 0,
    "owners": balance([""] * SHARDS, list(GROUPS)),
    "changes": dict.fromkeys(GROUPS, 0),  # how often each group has joined or left
}


class Plans:
    def __init__(self) -> None:
        self.newest: dict | None = None  # the newest plan that this node has seen

    def remember(self, plan: dict) -> None:
        if self.newest is None or plan["version"] > self.newest["version"]:
            self.newest = plan

    async def fetch(self, deadline: int) -> dict:
        """Read the current plan. Raise TimeoutError at the deadline."""
        while now() < deadline:
            try:
                response = await rpc("lin-kv", {"type": "read", "key": "plan"}, TIMEOUT_MS)
            except TimeoutError:
                continue
            plan = response.get("value", FIRST_PLAN)
            self.remember(plan)
            # After a pause of this node, the response can be many seconds old.
            if now() < deadline:
                return plan
        raise TimeoutError

    async def change(self, group: str, joins: bool, deadline: int) -> bool:
        """Add the group to the plan, or remove it. Return False if it is the last member."""
        first = plan = await self.fetch(deadline)
        if (group in plan["owners"]) == joins:
            return True
        # The counter shows that the change has happened, even if another one has undone it since.
        while plan["changes"][group] == first["changes"][group]:
            members = [other for other in GROUPS if (joins if other == group else other in plan["owners"])]
            if not members:
                return False
            await self.try_replace(plan, {
                "version": plan["version"] + 1,
                "owners": balance(plan["owners"], members),
                "changes": {**plan["changes"], group: plan["changes"][group] + 1},
            })
            plan = await self.fetch(deadline)
        return True

    async def try_replace(self, old: dict, new: dict) -> None:
        body = {"type": "cas", "key": "plan", "from": old, "to": new, "create_if_not_exists": True}
        try:
            await rpc("lin-kv", body, TIMEOUT_MS)
        except TimeoutError:
            pass
