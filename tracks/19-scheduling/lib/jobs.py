# A scheduler on n1, workers that pull jobs from it, and a client that submits them.
from typing import Any

from lib.evidence import group
from sim import client, cluster, now, trace, uniform


class JobClient:
    def __init__(self, workers: int) -> None:
        self.workers = [f"n{number + 2}" for number in range(workers)]
        cluster(nodes=workers + 1, latency=uniform(5, 10), programs={name: "job-worker" for name in self.workers})
        self.client = client()
        self.submitted: dict[str, dict] = {}

    def submit(self, kind: str, work_ms: int, count: int = 1, **fields: Any) -> None:
        """Submits jobs with names such as "long-3"."""
        for _ in range(count):
            name = f"{kind}-{len(self.submitted) + 1}"
            self.submitted[name] = {"name": name, "kind": kind, "at": now(), **fields}
            self.client.send("n1", {"type": "submit", "job": name, "work_ms": work_ms, **fields})

    def of_kind(self, kind: str) -> list[dict]:
        return [job for job in self.submitted.values() if job["kind"] == kind]

    def delays(self, kind: str, until: str) -> list[tuple]:
        """For each job of a kind: the ms until its first message of the type `until` (or until now), and its name."""
        first = {name: messages[0]["sent_at"] for name, messages in by_job(until).items()}
        return [(first.get(job["name"], now()) - job["at"], job["name"]) for job in self.of_kind(kind)]


def by_job(type: str) -> dict[str, list[dict]]:
    """All messages of a type, by the name of their job."""
    return group(trace.messages(type=type), lambda message: message["body"]["job"])
