# A MapReduce job: its shared file system, its output, and clients that play workers.
from typing import Any

from lib.requests import text
from sim import actor, actor_reply, check, client, cluster, constant, disks, net, now, random, sleep, trace, uniform

WORKERS = ["n2", "n3", "n4", "n5"]
MAPS = [f"map-{number}" for number in range(8)]
REDUCES = [f"reduce-{number}" for number in range(4)]
# Every partition has more than four of these words, so each output file has several parts.
WORDS = (
    "the a of and to in on at by from ship sea wind sail rope mast deck crew storm wave port tide moon star "
    "north south east west rain fog gull net fish salt oar bay cape reef isle dawn"
).split()


class SharedFiles:
    """The actor `files`. `changes` lists each change of a file whose name doesn't begin with `_`."""

    def __init__(self) -> None:
        words = WORDS + random.choices(WORDS, k=40)
        random.shuffle(words)
        self.counts = {word: words.count(word) for word in WORDS}
        self.texts = {f"in-{number}": " ".join(words[number::8]) for number in range(8)}
        self.changes: list[dict] = []
        actor("files", lambda msg: self.handle(msg))

    def handle(self, msg: dict) -> None:
        body = msg["body"]
        kind, name = body.get("type"), str(body.get("name"))
        if kind == "append":
            self.write(name, self.texts.get(name, "") + str(body.get("text")), msg)
        elif name not in self.texts:
            actor_reply(msg, {"type": "error", "code": 20, "text": f"There is no file {name}."})
            return
        elif kind == "rename":
            self.write(str(body.get("to")), self.texts.pop(name), msg)
        actor_reply(msg, {"type": f"{kind}_ok", "text": self.texts[name]} if kind == "read" else {"type": f"{kind}_ok"})

    def write(self, name: str, content: str, msg: dict) -> None:
        self.texts[name] = content
        if not name.startswith("_"):
            self.changes.append({"name": name, "text": content, "at": now(), "msg": msg})

    def check_output(self, name: str) -> None:
        """Requires one line with the right count for each word, in four sorted output files."""
        outputs = {change["name"]: change for change in self.changes if change["name"] in self.texts}
        names, expected = sorted(outputs), [f"part-r-{number:05}" for number in range(4)]
        check(name, names == expected, f"The job left the output files {names} (expected: {expected}).")
        lines = [(line, change) for change in outputs.values() for line in change["text"].splitlines()]
        for word, count in self.counts.items():
            found = [(line, change) for line, change in lines if line.startswith(word + " ")]
            seen = [line for line, _ in found]
            reason = f"The output has the lines {seen} for `{word}` (expected: one line `{word} {count}`)."
            check(name, seen == [f"{word} {count}"], reason, witness=[change["msg"] for _, change in found])
        for file, change in outputs.items():
            words = [line.split(" ")[0] for line in change["text"].splitlines()]
            reason = f"{file} has the words {', '.join(words)} (expected: sorted, as in the reducer's parts)."
            check(name, words == sorted(words), reason, witness=change["msg"])


def start_job() -> SharedFiles:
    """Starts the coordinator n1 and four workers. Every message takes 1 to 10 ms."""
    files = SharedFiles()
    cluster(nodes=5, latency=uniform(1, 10))
    disks.rules(sync_ms=5, crash="lost")
    for worker in WORKERS:
        net.link(worker, "files", uniform(1, 10))
        net.link("files", worker, uniform(1, 10))
    return files


def first_finished() -> Any:
    """The first message with which n1 told a worker that the job is finished, or None."""
    responses = trace.messages(src="n1", type="next_task_ok")
    return next((message for message in responses if message["body"].get("task") == "finished"), None)


async def await_job(name: str, limit_ms: int, context: str) -> bool:
    """Requires that n1 reports the end of the job until `limit_ms` after its start."""
    while now() < limit_ms and not first_finished():
        await sleep(min(400, limit_ms - now() + 1))
    reports = trace.messages(dest="n1", type="task_done")
    done = [message["body"].get("task") for message in reports]
    missing = [task for task in MAPS + REDUCES if task not in done]
    reason = f"{context} After {limit_ms:,} ms, n1 hadn't told any worker `finished`. "
    reason += f"No worker had completed {missing}."
    return check(name, bool(first_finished()), reason, witness=reports[-1:])


class Stage:
    """Starts only the coordinator, so that clients can play its workers. Checks stop after the first failure."""

    def __init__(self, count: int) -> None:
        cluster(nodes=1, clients=constant(1))
        self.workers = [client() for _ in range(count)]
        self.failed = False

    async def ask(self, name: str, worker: Any, allowed: list[str], context: str) -> str:
        """Asks for a task, and requires one of the allowed responses."""
        op = await worker.call("n1", {"type": "next_task"}, timeout=50)
        task = op.body.get("task") if op.ok else text(op.body)
        expected = allowed[0] if len(allowed) == 1 else "one of " + ", ".join(allowed)
        reason = f"{context} {worker.name} asked for a task at {op.sent_at:,.0f} ms and got {task} "
        reason += f"(expected: {expected})."
        self.failed = self.failed or not check(name, task in allowed, reason, witness=op)
        return str(task)

    async def done(self, worker: Any, task: str) -> None:
        if task in MAPS + REDUCES:
            await worker.call("n1", {"type": "task_done", "task": task}, timeout=50)

    async def complete(self, name: str, worker: Any, idle: list[str], count: int) -> list[str]:
        """Lets one worker complete `count` of the idle tasks, and returns the others."""
        for _ in range(count):
            task = await self.ask(name, worker, idle, "Some tasks were idle.")
            await self.done(worker, task)
            idle = [other for other in idle if other != task]
        return idle
