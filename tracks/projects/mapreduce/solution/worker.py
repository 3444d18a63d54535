"""Runs one task at a time, and keeps the output in memory until the job is done."""

from sim import after, crypto, mailbox, now, rpc

COORDINATOR = "n1"
# With more partitions than workers, the reduce work spreads evenly and a lost partition is small.
PARTITIONS = 8
REPORT_MS = 200
RPC_TIMEOUT_MS = 100
RUNNER_TIMEOUT_MS = 60_000

# The pairs of each (job, split) by partition, and the result of each (job, partition).
mapped: dict[tuple[str, str], list[list]] = {}
reduced: dict[tuple[str, int], dict] = {}
running: list | None = None
call_started_at: int | None = None
task_ended = mailbox()


async def report_forever() -> None:
    global running
    while True:
        try:
            response = await rpc(COORDINATOR, report(), RPC_TIMEOUT_MS)
        except TimeoutError:
            continue
        forget(mapped, response["forget"])
        forget(reduced, response["forget"])
        if response["task"] is not None:
            running = response["task"]["id"]
            after(0, lambda task=response["task"]: run_task(task))
        try:
            await task_ended.take(timeout=REPORT_MS)
        except TimeoutError:
            pass


def forget(outputs: dict, jobs: list[str]) -> None:
    for output in [output for output in outputs if output[0] in jobs]:
        del outputs[output]


def report() -> dict:
    return {
        "type": "report",
        "running": running,
        "call_ms": 0 if call_started_at is None else now() - call_started_at,
        "mapped": [[job, split] for job, split in mapped],
        "reduced": [[job, partition, result] for (job, partition), result in reduced.items()],
    }


async def run_task(task: dict) -> None:
    global running
    job, kind, piece = task["id"]
    if kind == "map":
        await run_map(job, piece)
    else:
        await run_reduce(job, piece, task["holders"])
    running = None
    task_ended.put(None)


async def call_runner(request: dict) -> dict:
    global call_started_at
    call_started_at = now()
    response = await rpc("runner", request, RUNNER_TIMEOUT_MS)
    call_started_at = None
    return response


def partition_of(key: str) -> int:
    """Python's `hash` differs between processes, so workers couldn't agree on it."""
    return crypto.sha256(key)[0] % PARTITIONS


async def run_map(job: str, split: str) -> None:
    response = await call_runner({"type": "map", "job": job, "split": split})
    partitions: list[list] = [[] for _ in range(PARTITIONS)]
    for key, value in response["pairs"]:
        partitions[partition_of(key)].append([key, value])
    mapped[job, split] = partitions


async def run_reduce(job: str, partition: int, holders: dict[str, str]) -> None:
    values: dict[str, list] = {}
    for holder in sorted(set(holders.values())):
        # Two workers can hold the same split, so we name the splits that we want from each.
        splits = [split for split in holders if holders[split] == holder]
        pairs = await fetch(holder, {"type": "fetch", "job": job, "splits": splits, "partition": partition})
        if pairs is None:
            # The coordinator hands this task out again, after it has had any lost splits mapped again.
            return
        for key, value in pairs:
            values.setdefault(key, []).append(value)
    result = {}
    for key in values:
        response = await call_runner({"type": "reduce", "job": job, "key": key, "values": values[key]})
        result[key] = response["value"]
    reduced[job, partition] = result


async def fetch(holder: str, request: dict) -> list | None:
    for _ in range(3):
        try:
            return (await rpc(holder, request, RPC_TIMEOUT_MS)).get("pairs")
        except TimeoutError:
            pass
    return None


def handle_fetch(request: dict) -> dict:
    outputs = [(request["job"], split) for split in request["splits"]]
    if not all(output in mapped for output in outputs):
        return {"type": "error", "code": 20, "text": "this worker no longer has that map output"}
    return {"type": "fetch_ok", "pairs": [pair for output in outputs for pair in mapped[output][request["partition"]]]}
