"""Hands out the tasks that no healthy worker has finished or is running."""

from sim import now, reply
from worker import PARTITIONS

WORKER_TIMEOUT_MS = 1000
# A healthy call takes at most 400 ms.
STRAGGLER_MS = 1000
# After a start, every live worker reports within this time. Until then, we would repeat work that is already done.
WARM_UP_MS = 500


class Job:
    def __init__(self, name: str, splits: list[str]) -> None:
        self.name, self.splits = name, splits
        self.partitions: dict[int, dict] = {}
        self.requests: list[dict] = []

    def is_done(self) -> bool:
        return len(self.partitions) == PARTITIONS

    def respond_if_done(self) -> None:
        while self.is_done() and self.requests:
            result = {key: value for partition in self.partitions.values() for key, value in partition.items()}
            reply(self.requests.pop(), {"type": "run_ok", "result": result})


jobs: dict[str, Job] = {}
reports: dict[str, dict] = {}
heard_at: dict[str, int] = {}


def submit(msg: dict) -> None:
    name = msg["body"]["job"]
    if name not in jobs:
        jobs[name] = Job(name, msg["body"]["splits"])
    jobs[name].requests.append(msg)
    jobs[name].respond_if_done()


def handle_report(worker: str, report: dict) -> dict:
    reports[worker], heard_at[worker] = report, now()
    for name, partition, result in report["reduced"]:
        if name in jobs:
            jobs[name].partitions[partition] = result
            jobs[name].respond_if_done()
    task = next_task() if report["running"] is None and now() >= WARM_UP_MS else None
    if task is not None:
        # If our response is lost, the worker's next report corrects this.
        report["running"] = task["id"]
    held = {output[0] for output in report["mapped"] + report["reduced"]}
    return {"type": "report_ok", "task": task, "forget": [name for name in held if name in jobs and jobs[name].is_done()]}


def next_task() -> dict | None:
    """A task's ID is [job, "map", split] or [job, "reduce", partition]."""
    live = {worker: report for worker, report in reports.items() if now() - heard_at[worker] < WORKER_TIMEOUT_MS}
    # A straggler's task counts as open, so another worker runs a backup of it. Its finished output is still good.
    running = [report["running"] for report in live.values() if report["call_ms"] < STRAGGLER_MS]
    for job in jobs.values():
        if job.is_done():
            continue
        holders = {split: worker for worker, report in live.items() for name, split in report["mapped"] if name == job.name}
        missing = [[job.name, "map", split] for split in job.splits if split not in holders]
        if not missing:
            missing = [[job.name, "reduce", number] for number in range(PARTITIONS) if number not in job.partitions]
        for task_id in missing:
            if task_id not in running:
                return {"id": task_id, "holders": holders if task_id[1] == "reduce" else {}}
    return None
