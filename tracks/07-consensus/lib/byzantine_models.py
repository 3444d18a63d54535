# Reference models of an honest node in Bracha's broadcast and in PBFT's view change.
from typing import Callable

from lib.node_model import NODE, NodeModel, one_in
from sim import random


class BrachaModel(NodeModel):
    sizes = [4, 4, 5, 6, 7, 8, 9, 10]

    def __init__(self) -> None:
        super().__init__()
        self.tolerated = len(self.peers) // 3
        self.liars = random.sample(self.peers, self.tolerated)
        self.keys = [("n1", 1), ("n3", 1), ("n1", 2), ("n3", 11), ("n1", 11)]
        self.senders: dict[tuple, set] = {}  # by type, key and text
        self.taken: set[tuple] = set()  # the node's steps, with their keys
        self.delivered: list[list] = []
        self.text, self.lie = random.sample(["", "pay Ana", "pay Ben"], 2)
        self.kinds = ["initial"] + ["echo"] * random.choice([3, 9]) + ["ready"] * 3

    def variables(self) -> dict:
        return {"delivered": self.delivered}

    def moves(self) -> list[Callable]:
        return [self.send_message]

    async def send_message(self) -> None:
        key = random.choice(self.keys) if one_in(4) else self.keys[len(self.delivered) % len(self.keys)]
        kind = random.choice(self.kinds)
        silent = [peer for peer in self.peers if peer not in self.senders.get((kind, key, self.text), [])]
        sender = key[0] if kind == "initial" else random.choice(self.peers + silent * 3)
        # A liar stays with its lie, because a program may count only each sender's first text.
        has_lied = kind != "initial" and sender in self.senders.get((kind, key, self.lie), [])
        text = self.lie if has_lied or ((sender in self.liars or kind == "initial") and one_in(2)) else self.text
        await self.tell(sender, {"type": kind, "origin": key[0], "number": key[1], "text": text})
        expected = [[step, *key, text] for step in self.receive(sender, kind, key, text)]
        echoes, readies = [sorted(self.senders.get((it, key, text), [])) for it in ["echo", "ready"]]
        self.story += f" With N = {len(self.cluster.nodes)}, this text must now have echo from {echoes}, and ready from {readies}."
        bodies = [msg["body"] for msg in self.sent if msg["dest"] == sender]
        self.expect("the list of its messages", [[it["type"], it["origin"], it["number"], it["text"]] for it in bodies], expected)

    def receive(self, sender: str, kind: str, key: tuple, text: str) -> list[str]:
        """Returns the types of the messages that the node must send. It receives them itself too."""
        senders = self.senders.setdefault((kind, key, text), set())
        senders.add(sender)
        if kind == "ready" and len(senders) > 2 * self.tolerated and ("deliver", key) not in self.taken:
            self.taken.add(("deliver", key))
            self.delivered.append([*key, text])
        too_few = {"initial": 0, "echo": (len(self.cluster.nodes) + self.tolerated) // 2, "ready": self.tolerated}[kind]
        step = "echo" if kind == "initial" else "ready"
        if len(senders) <= too_few or (step, key) in self.taken:
            return []
        self.taken.add((step, key))
        return [step, *self.receive(NODE, step, key, text)]


class ViewChangeModel(NodeModel):
    """The node is a backup, so each `new_view` tests all three functions."""

    sizes = [4, 4, 7]
    moves_per_run = 15

    def __init__(self) -> None:
        super().__init__()
        self.tolerated, self.view = len(self.peers) // 3, 0
        self.signatures: dict[str, dict] = {}
        self.agreed: dict[tuple, str | None] = {}  # Valid certificates with the same view and number have the same request.

    def variables(self) -> dict:
        return {"current_view": self.view}

    def moves(self) -> list[Callable]:
        return [self.send_new_view]

    def primary(self, view: int) -> str:
        return self.cluster.nodes[view % len(self.cluster.nodes)]

    async def signed(self, name: str, body: dict) -> dict:
        key = f"{name} {body}"
        if key not in self.signatures:
            self.signatures[key] = await self.cluster.signed(name, body)
        return self.signatures[key]

    async def spoiled(self, name: str, body: dict, **other: object) -> tuple[dict, str]:
        """A message with a false signature, or with one of the `other` values."""
        field = random.choice([*other, "signature"])
        if field == "signature":
            return {**await self.signed(name, {"type": "commit"}), **body}, f"{name} with a false signature"
        return await self.signed(name, {**body, field: other[field]}), f"{name} with the {field} {other[field]}"

    async def certificate(self) -> tuple[dict, bool]:
        """Returns a certificate, and whether it is valid."""
        # The node is the primary of none of these views, so the hunt can sign all messages.
        view, number = random.choice([0, 2, 3, 10]), random.choice([1, 1, 1, 2, 2, 4, 10])
        flaw = random.choice([None] * 5 + ["prepares", "prepares", "signer", "pre-prepare", "pre-prepare"])
        request = random.choice([None, "", "pay Ana", "pay Ben"])
        if flaw is None:
            request = self.agreed.setdefault((view, number), request)
        body, primary = {"type": "prepare", "view": view, "number": number, "request": request}, self.primary(view)
        count = 2 * self.tolerated if flaw or one_in(2) else len(self.peers) - 1
        backups = random.sample([peer for peer in self.peers if peer != primary], count)
        signer = backups[0] if flaw == "signer" else primary
        first = await self.signed(signer, {**body, "type": "pre_prepare"})
        if flaw == "pre-prepare":
            first, signer = await self.spoiled(signer, {**body, "type": "pre_prepare"}, type="commit", number=number + 2, request="y")
        names = backups[flaw == "prepares":] + random.sample([primary, backups[1]], random.randint(0, 2))
        prepares = [(await self.signed(name, body), name) for name in names]
        for _ in range(random.randint(0, 2)):
            other = {"type": "commit", "view": view + random.choice([-1, 1]), "number": number + 1, "request": None if request else "x"}
            prepares.append(await self.spoiled(backups[0], body, **other))
        random.shuffle(prepares)
        self.story += f" A certificate for {request!r} with number {number} in view {view} has a pre-prepare from {signer}, "
        self.story += f"and prepares from {', '.join([words for _, words in prepares])}."
        return {"pre_prepare": first, "prepares": [message for message, _ in prepares]}, flaw is None

    async def view_changes(self, view: int, certificates: list[dict], flaw: str | None) -> list[dict]:
        needed = 2 * self.tolerated + 1
        names = random.sample(self.peers, needed - 1 if flaw == "too few" else random.randint(needed, len(self.peers)))
        body, lists = {"type": "view_change", "view": view, "certificates": []}, {name: [] for name in names}
        for certificate in certificates:
            lists[random.choice(names)].append(certificate)
        changes = [(await self.signed(name, {**body, "certificates": lists[name]}), name) for name in names]
        if flaw == "too few" and one_in(2):
            changes.append((await self.signed(names[0], body), names[0]))
        elif flaw == "spoiled":
            changes.append(await self.spoiled(random.choice(self.peers), body, type="commit", view=view + random.choice([-1, 1])))
        random.shuffle(changes)
        self.story += f" The view changes are from {', '.join([words for _, words in changes])}."
        return [message for message, _ in changes]

    async def send_new_view(self) -> None:
        self.story = f"There are {len(self.cluster.nodes)} nodes."
        view = next(it for it in range(max(11, self.view + 1), self.view + 14) if self.primary(it) != NODE)
        drawn = [await self.certificate() for _ in range(random.randint(0, 3))]
        firsts = sorted([it["pre_prepare"] for it, is_valid in drawn if is_valid], key=lambda it: it["view"])
        newest = {it["number"]: it["request"] for it in firsts}
        right = [newest.get(number + 1) for number in range(max(newest, default=0))]
        flaw = random.choice([None, None, None, None, "too few", "spoiled", "requests"])
        wrong = [right + [None], right + ["x"], right[:-1], right[::-1], [it or "x" for it in right], [it for it in right if it]]
        requests = random.choice(wrong) if flaw == "requests" else right
        changes = await self.view_changes(view, [it for it, _ in drawn], flaw)
        body = await self.signed(self.primary(view), {"type": "new_view", "view": view, "view_changes": changes, "requests": requests})
        await self.tell(self.primary(view), body, f"all this in a new_view for view {view} with the requests {requests}")
        self.story += f" The valid certificates give {right}."
        if flaw in (None, "requests") and requests == right:
            self.view = view
