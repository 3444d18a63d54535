# Model-based testing. One node runs the learner's program, and the hunt plays its peers with random messages.
# After each, it compares the node with a reference model of the lesson. docs/task-hunts.md says how to write one.
from typing import Any, Callable

from lib.byzantine import Adversary
from lib.moments import latest_event
from lib.requests import text
from sim import activity, actor, check, client, constant, disks, fault, hunt, net, now, random, sleep, wait_for

# The page describes this check, so no task lists it.
FOLLOWS_LESSON = "follows-lesson"
# Scenarios mostly test n1. This node has both a lower and a higher peer, so it wins some ties and loses others.
NODE = "n2"
# Messages take 1 ms and syncs take no time, so the node has done everything by then.
STEP_MS = 4
# Even if every move leaves a handler waiting for each peer, no message has to queue.
WORKERS = 512


class MoveLeftOut(Exception):
    """Shrinking has removed the message, so the model must not handle it either."""


class RunOver(Exception):
    """The model no longer describes the node."""


def one_in(count: int) -> bool:
    return random.randrange(count) == 0


class NodeModel:
    """A move is an `async` method that sends the node something, and then changes the model as the node must change."""

    sizes = [3, 3, 3, 3, 4, 4, 5, 5, 7]
    moves_per_run = 70

    def __init__(self) -> None:
        self.cluster = Adversary(random.choice(self.sizes), [NODE], constant(1), WORKERS)
        self.peers = [name for name in self.cluster.nodes if name != NODE]
        self.user, self.requests = client(), 0
        self.sent: list[dict] = []  # the node's messages during this move
        self.found: dict = {}  # its variables after this move
        self.story: str = ""  # what has happened in this move, for a failure message
        self.arrived_at: float = 0
        disks.rules(sync_ms=0, crash="lost")
        actor("observer", self.observe)
        for name in [*self.peers, self.user.name]:
            net.tap(NODE, name, "observer", one_way=True)

    def moves(self) -> list[Callable]:
        """The moves that are possible now. A move that is listed twice is twice as likely."""
        raise NotImplementedError

    def variables(self) -> dict:
        """The expected values of those variables that the given code reads."""
        return {}

    def situation(self) -> str:
        """Describes the state before a move, to begin a failure message."""
        return ""

    def judge(self) -> None:
        for name, expected in self.variables().items():
            if self.found.get(name) != expected:
                self.expect(f"`{name}`", self.found.get(name), expected)

    async def run(self) -> None:
        check(FOLLOWS_LESSON, True)
        await self.look(1)
        missing = " or ".join([f"`{name}`" for name in self.variables() if name not in self.found])
        # A right program may have other variables. In a hunt, too little activity is no failure, but leaves no verdict.
        activity(not missing, f"The reference model made no move, because {NODE} has no variable {missing} at its start.")
        if missing:
            return
        seed = random.randrange(2**40)
        for number in range(self.moves_per_run):
            # Each move has its own random choices, so that shrinking an earlier one changes less.
            random.seed(seed + number)
            self.story = self.situation()
            try:
                await random.choice(self.moves())()
                self.judge()
                self.sent = []
            except MoveLeftOut:
                continue
            except RunOver:
                return

    def observe(self, msg: dict) -> None:
        self.sent.append({"dest": msg["dest"], "body": msg["body"], "at": now()})

    async def look(self, after_ms: float) -> None:
        await sleep(after_ms)
        self.found = fault.steal(NODE)["variables"]

    async def tell(self, peer: str, body: dict, summary: str = "") -> None:
        """Sends a message from a peer. A `summary` replaces a long body in failure messages."""
        self.cluster.say(peer, body)
        await self.arrival(peer, summary or text(body))

    async def ask(self, *bodies: dict) -> None:
        """Sends requests from the client. Each body gets its `msg_id`."""
        for body in bodies:
            self.requests += 1
            body["msg_id"] = self.requests
            self.user.send(NODE, body)
        await self.arrival(self.user.name, text(bodies[0]) if len(bodies) == 1 else f"{len(bodies)} commands")

    async def arrival(self, sender: str, summary: str) -> None:
        if not await wait_for(delivered=True, src=sender, dest=NODE, timeout=2):
            raise MoveLeftOut()
        self.arrived_at = now()
        self.story += f" At {now():,.0f} ms, {NODE} got {summary} from {sender}."
        await self.look(STEP_MS)

    def bodies(self, kind: str, dest: str) -> list[dict]:
        return [msg["body"] for msg in self.sent if msg["dest"] == dest and msg["body"].get("type") == kind]

    def is_majority(self, names: set[str]) -> bool:
        return 2 * len(names) > len(self.cluster.nodes)

    def fail(self, problem: str) -> None:
        check(FOLLOWS_LESSON, False, f"{self.story} {problem}".strip(), latest_event())
        raise RunOver()

    def expect(self, subject: str, found: Any, *allowed: Any) -> Any:
        """Returns `found`, so that the model can follow the node where the lesson leaves a choice."""
        if found not in allowed:
            words = sorted({str(it) for it in allowed})
            shown = repr(found) if str(found) in words else found
            self.fail(f"Then {subject} was {shown} (expected: {' or '.join(words)}).")
        return found

    def expect_response(self, peer: str, kind: str, **fields: Any) -> dict:
        responses = self.bodies(kind, peer)
        self.expect(f"the number of its {kind} messages", len(responses), 1)
        for name, expected in fields.items():
            found = responses[0].get(name)
            self.expect(f"`{name}` in its response", bool(found) if isinstance(expected, bool) else found, expected)
        return responses[0]


def model_hunt(model: Callable, *arguments: Any) -> None:
    """Declares the hunt `hunt_model`. Each run awaits `model(*arguments).run()`."""

    async def play() -> None:
        await model(*arguments).run()

    hunt("hunt_model", "Random messages test each rule of the lesson", [FOLLOWS_LESSON], play, weight=4)
