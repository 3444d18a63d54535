"""Copies the journal from the leader to its followers, and replaces a leader that has gone silent.

Three rules keep committed entries safe:

1. An entry is committed once all in-sync replicas have synced it, and there are at least two of them.
2. Only an in-sync replica may become leader, and only a replica with all committed entries may become in sync.
3. A follower refuses leaders of older epochs. The new leader was in sync, so its refusal stops the old leader.
"""

import journal
import metadata
import topics
from sim import after, mailbox, node, now, reply, rpc, sleep

TICK_MS = 100
HEARTBEAT_MS = 200
APPEND_TIMEOUT_MS = 100
# A leader drops a silent follower before that follower could try to take over.
FOLLOWER_TIMEOUT_MS = 500
LEADER_TIMEOUT_MS = 800
BATCH_LIMIT = 50

disk_id = ""
# The epoch is None until we have read it from `lin-kv`, because before a restart we may have known a later one.
epoch: int | None = None
leader_name: str | None = None
leader: "Leader | None" = None
leader_heard_at = 0
# The high watermark is the number of entries that we know to be committed.
high_watermark = 0


def min_copies() -> int:
    return min(2, len(node.ids))


def advance_high_watermark(position: int) -> None:
    global high_watermark
    while high_watermark < position:
        response = topics.apply(journal.entries[high_watermark]["request"])
        if leader is not None and high_watermark in leader.waiting:
            reply(leader.waiting.pop(high_watermark), response)
        high_watermark += 1


def follow(new_epoch: int, name: str | None) -> None:
    global epoch, leader_name, leader, leader_heard_at
    epoch, leader_name, leader, leader_heard_at = new_epoch, name, None, now()


class Leader:
    """This broker's work during one epoch. Its loops end when `leader` is no longer this object."""

    def __init__(self, record: dict) -> None:
        self.record = record
        self.epoch_start = len(journal.entries)
        self.is_changing_replicas = False
        self.waiting: dict[int, dict] = {}
        # For each disk: how many entries it has synced, and when we last heard of it.
        self.synced: dict[str, int] = {}
        self.heard_at: dict[str, int] = {}
        self.wakeups = {name: mailbox() for name in node.ids}
        self.idle: list[str] = []

    def start(self) -> None:
        after(0, self.sync_own_disk)
        for peer in node.peers:
            after(0, lambda peer=peer: self.replicate_to(peer))

    def propose(self, msg: dict) -> None:
        position = len(journal.entries)
        self.waiting[position] = msg
        journal.write(position, [{"epoch": self.record["epoch"], "request": msg["body"]}])
        while self.idle:
            self.wakeups[self.idle.pop()].put(None)

    async def wait_for_entries(self, name: str, position: int) -> None:
        """Waits until the journal has an entry at this position, or until a heartbeat is due."""
        if position < len(journal.entries):
            return
        if name not in self.idle:
            self.idle.append(name)
        try:
            await self.wakeups[name].take(timeout=HEARTBEAT_MS)
        except TimeoutError:
            pass

    async def sync_own_disk(self) -> None:
        while leader is self:
            position = len(journal.entries)
            await journal.sync()
            self.on_synced(disk_id, position)
            await self.wait_for_entries(node.id, position)

    async def replicate_to(self, peer: str) -> None:
        position = self.epoch_start
        while leader is self:
            request = {
                "type": "append",
                "epoch": self.record["epoch"],
                "position": position,
                "epoch_before": journal.epoch_before(position),
                "entries": journal.entries[position : position + BATCH_LIMIT],
                "high_watermark": high_watermark,
            }
            try:
                response = await rpc(peer, request, timeout=APPEND_TIMEOUT_MS)
            except TimeoutError:
                continue
            if response["type"] == "fenced" and leader is self:
                follow(response["epoch"], response["leader"])
            elif response["type"] == "mismatch":
                position = response["position"]
            elif response["type"] == "append_ok":
                position = response["position"]
                self.on_synced(response["disk"], position)
                await self.wait_for_entries(peer, position)

    def on_synced(self, replica: str, position: int) -> None:
        self.synced[replica], self.heard_at[replica] = position, now()
        self.commit()

    def commit(self) -> None:
        in_sync = self.record["in_sync"]
        # During a change, we don't know which list `lin-kv` holds, so we don't know who could take over.
        if leader is self and not self.is_changing_replicas and len(in_sync) >= min_copies():
            advance_high_watermark(min([self.synced.get(replica, 0) for replica in in_sync]))

    def is_in_sync(self, replica: str) -> bool:
        # The previous leader may have committed more than our high watermark shows, up to the start of our epoch.
        is_caught_up = self.synced[replica] >= max(high_watermark, self.epoch_start)
        return is_caught_up and now() - self.heard_at[replica] < FOLLOWER_TIMEOUT_MS

    async def update_in_sync_replicas(self) -> None:
        global leader
        in_sync = sorted({disk_id} | {replica for replica in self.synced if self.is_in_sync(replica)})
        if in_sync == self.record["in_sync"] or len(in_sync) < min_copies():
            return
        self.is_changing_replicas = True
        record = await metadata.change(self.record, {"in_sync": in_sync})
        if record is None:
            leader = None
            return
        self.record, self.is_changing_replicas = record, False
        self.commit()


@node.on("append")
async def on_append(msg: dict) -> None:
    body = msg["body"]
    if epoch is None:
        return
    if body["epoch"] < epoch:
        reply(msg, {"type": "fenced", "epoch": epoch, "leader": leader_name})
        return
    follow(body["epoch"], msg["src"])
    position = body["position"]
    if position > len(journal.entries):
        reply(msg, {"type": "mismatch", "position": len(journal.entries)})
    elif journal.epoch_before(position) != body["epoch_before"]:
        reply(msg, {"type": "mismatch", "position": high_watermark})
    else:
        store(position, body["entries"])
        end = position + len(body["entries"])
        advance_high_watermark(min(body["high_watermark"], end))
        await journal.sync()
        if epoch == body["epoch"]:
            reply(msg, {"type": "append_ok", "position": end, "disk": disk_id})


def store(position: int, entries: list[dict]) -> None:
    """Writes from the first entry that differs, because a delayed message must not cut off later entries."""
    for index, entry in enumerate(entries):
        at = position + index
        if at == len(journal.entries) or journal.entries[at]["epoch"] != entry["epoch"]:
            journal.write(at, entries[index:])
            return


async def try_to_take_over() -> None:
    global leader
    record = await metadata.read()
    if record is None:
        return
    if epoch is None or record["epoch"] > epoch:
        follow(record["epoch"], record["leader"])
        return
    # A new cluster has no in-sync replicas and nothing to lose, so any broker may lead it.
    if record["in_sync"] and disk_id not in record["in_sync"]:
        return
    record = await metadata.change(record, {"epoch": record["epoch"] + 1, "leader": node.id})
    if record is not None and record["epoch"] > epoch:
        follow(record["epoch"], node.id)
        leader = Leader(record)
        leader.start()


@node.start
async def run() -> None:
    global disk_id
    await journal.recover()
    disk_id = await journal.load_disk_id()
    while True:
        if leader is not None:
            await leader.update_in_sync_replicas()
        elif epoch is None or now() - leader_heard_at >= LEADER_TIMEOUT_MS:
            await try_to_take_over()
        await sleep(TICK_MS)
