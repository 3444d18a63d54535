"""The groups: which nodes and keys they have, this node's replica, and calls to any of them."""
from raft import Raft, error
from shard import Shard
from sim import node, now, reply, rpc, sleep

ATTEMPT_MS = 120
CALL_MS = 300

SIZE = 3 if len(node.ids) >= 6 else 1
GROUPS = [node.ids[first:first + SIZE] for first in range(0, len(node.ids), SIZE)]
MY_GROUP = node.ids.index(node.id) // SIZE

shard = Shard()
raft = Raft(shard, GROUPS[MY_GROUP])
# The position of the node to call in each group. Any node will do, because Raft forwards to its leader.
contact = [0 for _ in GROUPS]


def group_of(key: int) -> int:
    return key % len(GROUPS)


async def call_group(group: int, command: dict) -> dict:
    """Repeats a command until the group has applied it. Returns error 0 if that takes too long."""
    deadline = now() + CALL_MS
    while now() < deadline:
        response = await attempt(group, command)
        if response.get("code") not in (0, 11):
            return response
        await sleep(20)
    return error(0)


async def attempt(group: int, command: dict) -> dict:
    if group == MY_GROUP:
        return await raft.submit(command)
    position = contact[group]
    try:
        return await rpc(GROUPS[group][position], {"type": "command", "command": command}, timeout=ATTEMPT_MS)
    except TimeoutError:
        contact[group] = (position + 1) % SIZE
        return error(0)


@node.on("command")
async def on_command(msg: dict) -> None:
    reply(msg, await raft.submit(msg["body"]["command"]))
