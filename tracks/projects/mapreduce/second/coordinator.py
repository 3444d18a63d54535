"""Leases tasks to the workers that ask for them: one map per split, and one reduce per key."""
from sim import node, now, reply

NAME = "n1"
LEASE_MS = 1000
# After a restart, the workers need this long to report what is already done.
RECOVERY_MS = 500


class Job:
    def __init__(self, name: str) -> None:
        self.name = name
        self.splits: list[str] = []
        self.requests: list[dict] = []
        self.mapped: set[str] = set()
        self.keys: set[str] = set()
        self.holders: dict[str, str] = {}  # the worker that has the pairs, by split
        self.result: dict[str, int | float | str] = {}
        self.leased_until: dict[tuple[str, str], int] = {}

    def record(self, worker: str, report: dict) -> None:
        if "split" in report:
            self.mapped.add(report["split"])
            self.keys.update(report["keys"])
            self.holders[report["split"]] = worker
            self.leased_until.pop(("map", report["split"]), None)
        else:
            self.result[report["key"]] = report["value"]
        self.respond_if_done()

    def respond_if_done(self) -> None:
        if self.mapped.issuperset(self.splits) and self.keys.issubset(self.result):
            for msg in self.requests:
                reply(msg, {"type": "run_ok", "result": self.result})
            self.requests = []

    def lease(self, kind: str, names: list[str]) -> str | None:
        for name in names:
            if self.leased_until.get((kind, name), 0) <= now():
                self.leased_until[kind, name] = now() + LEASE_MS
                return name
        return None

    def next_task(self) -> dict | None:
        missing = [split for split in self.splits if split not in self.holders]
        if missing:
            split = self.lease("map", missing)
            return None if split is None else {"job": self.name, "split": split}
        key = self.lease("reduce", [key for key in self.keys if key not in self.result])
        if key is None:
            return None
        sources: dict[str, list[str]] = {}
        for split in self.splits:
            sources.setdefault(self.holders[split], []).append(split)
        return {"job": self.name, "key": key, "sources": sources}


jobs: dict[str, Job] = {}
known: dict[str, int] = {}  # how many reports of each worker are recorded


def start() -> None:
    node.on("run")(on_run)
    node.on("pull")(on_pull)


def job_named(name: str) -> Job:
    if name not in jobs:
        jobs[name] = Job(name)
    return jobs[name]


def on_run(msg: dict) -> None:
    job = job_named(msg["body"]["job"])
    job.splits = msg["body"]["splits"]
    job.requests.append(msg)
    job.respond_if_done()


def on_pull(msg: dict) -> None:
    body = msg["body"]
    worker = body["worker"]
    if body["unreachable"]:
        forget(body["unreachable"])
    task = None
    count = known.get(worker, 0)
    if body["first"] <= count:
        for report in body["reports"][count - body["first"] :]:
            job_named(report["job"]).record(worker, report)
            count += 1
        known[worker] = count
        task = next_task()
    reply(msg, {"type": "pull_ok", "known": count, "task": task})


def forget(worker: str) -> None:
    """Give up on a worker's pairs. If the worker is alive, it will report them again."""
    known.pop(worker, None)
    for job in jobs.values():
        job.holders = {split: holder for split, holder in job.holders.items() if holder != worker}


def next_task() -> dict | None:
    if now() < RECOVERY_MS:
        return None
    for job in jobs.values():
        task = job.next_task() if job.requests else None
        if task:
            return task
    return None
