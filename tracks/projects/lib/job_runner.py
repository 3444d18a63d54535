# The jobs of the MapReduce project, and the service `runner` that computes their map and reduce functions.
# Every call goes through the runner, so a scenario sees who does which work and when, whatever the design.
from typing import Any

from lib.outside import require_forms, shorten, well_formed
from lib.requests import text
from sim import activity, actor, actor_reply, check, client, constant, crypto, net, now, random, sleep, trace

REDUCE_MS = 100
STRAGGLER_MS = 20_000


class Job:
    """`splits` has the ms and the pairs of each map call. The default reduce function is one that programs can't guess."""

    def __init__(self, name: str, splits: dict[str, tuple], reduce: Any = None) -> None:
        self.name, self.splits, self.salt = name, splits, random.random()
        self.reduce = reduce or self.checksum
        self.values: dict[str, list] = {}
        for _, pairs in splits.values():
            for key, value in pairs:
                self.values.setdefault(key, []).append(value)

    def checksum(self, values: list) -> str:
        return crypto.hex(crypto.sha256(f"{self.salt} {' '.join(sorted([str(value) for value in values]))}")[:4])


def random_job(name: str, split_count: int, key_count: int, pairs_per_split: int, characters: int = 0) -> Job:
    """A job whose map calls take 250 ms on average, for an even number of splits. Values are numbers or padded text."""
    keys = [f"w{number}" for number in random.sample(range(1000), key_count)]
    numbers = [random.randint(1, 99) for _ in range(split_count * pairs_per_split)]
    pairs = [[keys[index % key_count], number] for index, number in enumerate(numbers)]
    if characters:
        noise = crypto.hex(crypto.hkdf(name, length=8000))
        pairs = [[key, noise[index * 15 : index * 15 + characters]] for index, (key, _) in enumerate(pairs)]
    random.shuffle(pairs)
    offsets = [random.randint(0, 150) for _ in range(split_count // 2)]
    times = random.sample([250 + sign * offset for offset in offsets for sign in (1, -1)], split_count)
    return Job(name, {f"part-{index}": (ms, pairs[index::split_count]) for index, ms in enumerate(times)})


def falsy_job(name: str) -> Job:
    """A careless test takes a value or a result of 0 or empty text for a missing one."""
    first = [["balance", 5], ["stock", 0], ["note", ""], ["sales", 2]]
    second = [["balance", -5], ["note", ""], ["sales", 0]]
    return Job(name, {"part-0": (100, first), "part-1": (100, second)}, add_up)


def add_up(values: list) -> Any:
    """Joins texts, or adds numbers. A wrong program can mix them."""
    texts = [value for value in values if isinstance(value, str)]
    return "".join(sorted(texts)) if texts else sum(values)


def disjoint_job(name: str, split_count: int) -> Job:
    """Each split has a key of its own, so the output of some splits says nothing about the other keys."""
    splits = {}
    for index, number in enumerate(random.sample(range(1000), split_count)):
        splits[f"part-{index}"] = (random.randint(100, 400), [[f"w{number}", random.randint(1, 99)]])
    return Job(name, splits)


class Runner:
    def __init__(self, nodes: list[str]) -> None:
        self.jobs: dict[str, Job] = {}
        self.caller = client()
        require_forms("responses", {"run": {"result": dict}})
        # The calls that have begun, and the waiting calls of each incarnation of a node.
        self.calls: list[dict] = []
        self.queues: dict[tuple, list] = {}
        self.stragglers: list[str] = []
        actor("runner", lambda msg: self.on_message(msg))
        for node in nodes:
            net.link(node, "runner", constant(0))
            net.link("runner", node, constant(0))

    def problem_with(self, body: dict) -> str:
        job = self.jobs.get(str(body.get("job")))
        if body.get("type") not in ("map", "reduce"):
            return "The runner handles only map and reduce."
        if job is None:
            return "`job` must be the name of a job."
        if body["type"] == "map":
            return "" if str(body.get("split")) in job.splits else "`split` must be one of the job's splits."
        if str(body.get("key")) not in job.values or not isinstance(body.get("values"), list):
            return "`key` must be a key that map has returned, and `values` must be a list."
        if not all([isinstance(value, (int, float, str)) for value in body["values"]]):
            return "`values` must hold only the values, without their keys."
        return ""

    async def on_message(self, msg: dict) -> None:
        node, problem = msg["src"], self.problem_with(msg["body"])
        if problem:
            check("responses", False, f"{node} sent {shorten(msg['body'])} to the runner at {now():,.0f} ms. {problem}", msg)
            actor_reply(msg, {"type": "error", "code": 12, "text": problem})
            return
        crashes = len(trace.crashes(node))
        queue = self.queues.setdefault((node, crashes), [])
        queue.append(msg)
        if len(queue) > 1:
            return
        while queue:
            self.calls.append(queue[0])
            ms, response = self.compute(queue[0]["body"])
            await sleep(STRAGGLER_MS if node in self.stragglers else ms)
            if len(trace.crashes(node)) > crashes:
                return
            actor_reply(queue.pop(0), response)

    def compute(self, body: dict) -> tuple:
        job = self.jobs[body["job"]]
        if body["type"] == "map":
            ms, pairs = job.splits[body["split"]]
            return ms, {"type": "map_ok", "pairs": pairs}
        return REDUCE_MS, {"type": "reduce_ok", "value": job.reduce(body["values"])}

    def calls_of(self, job: Job, kind: str) -> list[dict]:
        return [call for call in self.calls if call["body"]["job"] == job.name and call["body"]["type"] == kind]

    async def request(self, job: Job, timeout: float) -> Any:
        self.jobs[job.name] = job
        return await self.caller.call("n1", {"type": "run", "job": job.name, "splits": list(job.splits)}, timeout=timeout)

    async def run(self, job: Job, within: float, since: float | None = None) -> Any:
        """Sends the request, and checks that the right result comes at most `within` ms after `since` (by default now)."""
        since = float(now() if since is None else since)
        op = await self.request(job, max(1, since + within - now()))
        activity(bool(op.events), "The client sent no request.")
        if op.events:
            check("finishes", op.ok, "" if op.ok else self.explain_delay(job, op, within), op)
        if well_formed("responses", op):
            self.check_result(job, op)
        return op

    def explain_delay(self, job: Job, op: Any, within: float) -> str:
        reason = f"The job {job.name} got {text(op.body)} at {op.done_at:,.0f} ms (expected: run_ok within {within / 1000:g} s)."
        for kind, field, wanted in [("map", "split", job.splits), ("reduce", "key", job.values)]:
            calls = self.calls_of(job, kind)
            count, nodes = len({call["body"][field] for call in calls}), sorted({call["src"] for call in calls})
            reason += f" {kind.capitalize()} was called for {count} of {len(wanted)} {field}s"
            reason += f", by {', '.join(nodes)}." if nodes else "."
        for node in sorted({node for node, _ in self.queues}):
            if trace.crashes(node):
                reason += f" {node} crashed at {trace.crashes(node)[-1]:,.0f} ms."
        return reason + "".join([f" {node} is a straggler." for node in self.stragglers])

    def check_result(self, job: Job, op: Any) -> None:
        result, opening = op.body["result"], f"The result of the job {job.name} at {op.done_at:,.0f} ms"
        extra = [key for key in result if key not in job.values]
        check("result", not extra, f"{opening} has the keys {extra[:3]}, which map never returned for this job.", op)
        for key, values in job.values.items():
            expected = job.reduce(values)
            if result.get(key) == expected:
                continue
            found = f"has {str(result[key])[:40]} for the key {key}" if key in result else f"lacks the key {key}"
            calls = [call for call in self.calls_of(job, "reduce") if call["body"]["key"] == key]
            wrong = [call for call in calls if job.reduce(call["body"]["values"]) != expected]
            cause = "" if calls else " No node called reduce for this key."
            if wrong:
                count = len(wrong[-1]["body"]["values"])
                cause = f" Map returned {len(values)} values for it, but {wrong[-1]['src']} called reduce with "
                cause += "other ones." if count == len(values) else f"{count}."
            check("result", False, f"{opening} {found} (expected: {expected}).{cause}", [op] + wrong[-1:], key=key)
            return

    def check_waste(self, job: Job) -> int:
        """Healthy nodes may make a quarter more calls than the job needs. Returns the number of all calls."""
        for kind, field, needed in [("map", "split", len(job.splits)), ("reduce", "key", len(job.values))]:
            calls = [call for call in self.calls_of(job, kind) if not trace.crashes(call["src"]) and call["src"] not in self.stragglers]
            budget, by_input = needed + needed // 4, {}
            for call in calls:
                by_input.setdefault(call["body"][field], []).append(call)
            if len(calls) <= budget:
                check("thrifty", True)
                continue
            repeats = max(by_input.values(), key=len)
            reason = f"Healthy nodes made {len(calls)} {kind} calls for {needed} {field}s (expected: at most {budget}). For example, "
            reason += f"the {field} {repeats[0]['body'][field]} had {len(repeats)} calls, by {', '.join([call['src'] for call in repeats[:5]])}."
            check("thrifty", False, reason, repeats[:3])
        return len(self.calls_of(job, "map") + self.calls_of(job, "reduce"))
