"""Broadcast along rows and columns, with repair by version vectors.

The nodes form a square. A value travels along the row of its first node, and
from there along every column, so it needs two hops. Nothing is acknowledged.
Instead, each node regularly pulls the values that it lacks.

This is an ordinary Maelstrom program: it reads and prints lines of JSON.
"""
import json
import math
import select
import sys
import time

BATCH_SECONDS = 0.15
PULL_SECONDS = 0.5

# An entry is a value's first node (its origin), its number there, and the value.
Entry = tuple[str, int, int]


class Node:
    def __init__(self, name: str, names: list[str]) -> None:
        self.name = name
        self.logs: dict[str, dict[int, int]] = {origin: {} for origin in names}
        # The version vector counts each origin's entries up to the first gap.
        self.versions = {origin: 0 for origin in names}
        self.batch: list[Entry] = []
        self.flush_at = math.inf
        self.pull_at = time.monotonic() + PULL_SECONDS

        me, size = names.index(name), len(names)
        width = math.ceil(math.sqrt(size))
        left = me - me % width
        row = names[left : left + width]
        # If the last row is short, the first row covers the remaining columns.
        row += names[len(row) : width]
        self.row = [peer for peer in row if peer != name]
        self.column = [peer for peer in names[me % width :: width] if peer != name]
        # Over partners 1, 2, 4, ... places away, every value has a short path here.
        distances = [2**power for power in range((size - 1).bit_length())]
        self.partners = [names[(me + step) % size] for step in distances]

    def send(self, dest: str, body: dict) -> None:
        print(json.dumps({"src": self.name, "dest": dest, "body": body}), flush=True)

    def reply(self, msg: dict, **fields: object) -> None:
        body = msg["body"]
        header = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        self.send(msg["src"], header | fields)

    def store(self, entries: list[Entry]) -> None:
        for origin, number, value in entries:
            log = self.logs[origin]
            log[number] = value
            while self.versions[origin] in log:
                self.versions[origin] += 1

    def spread(self, entry: Entry) -> None:
        """Keep an entry of this row, and pass it on with the column's next batch."""
        self.store([entry])
        if not self.batch:
            self.flush_at = time.monotonic() + BATCH_SECONDS
        self.batch.append(entry)

    def newer_than(self, versions: dict[str, int]) -> list[Entry]:
        return [
            (origin, number, self.logs[origin][number])
            for origin, version in versions.items()
            for number in range(version, self.versions[origin])
        ]

    def handle(self, msg: dict) -> None:
        body = msg["body"]
        match body["type"]:
            case "entries":
                self.store(body["entries"])
            case "spread":
                self.spread(body["entry"])
            case "pull":
                if entries := self.newer_than(body["versions"]):
                    self.send(msg["src"], {"type": "entries", "entries": entries})
            case "broadcast":
                entry = (self.name, self.versions[self.name], body["message"])
                self.spread(entry)
                for peer in self.row:
                    self.send(peer, {"type": "spread", "entry": entry})
                self.reply(msg)
            case "read":
                values = [value for log in self.logs.values() for value in log.values()]
                self.reply(msg, messages=values)
            case "topology":
                self.reply(msg)

    def flush(self) -> None:
        for peer in self.column:
            self.send(peer, {"type": "entries", "entries": self.batch})
        self.batch = []
        self.flush_at = math.inf

    def pull(self) -> None:
        self.pull_at = time.monotonic() + PULL_SECONDS
        if self.partners:
            partner = self.partners.pop(0)
            self.partners.append(partner)
            self.send(partner, {"type": "pull", "versions": self.versions})

    def run(self) -> None:
        while True:
            wait = min(self.flush_at, self.pull_at) - time.monotonic()
            if wait > 0 and select.select([sys.stdin], [], [], wait)[0]:
                self.handle(json.loads(sys.stdin.readline()))
            elif self.flush_at <= self.pull_at:
                self.flush()
            else:
                self.pull()


def main() -> None:
    init = json.loads(sys.stdin.readline())
    node = Node(init["body"]["node_id"], init["body"]["node_ids"])
    node.reply(init)
    node.run()


main()
