"""Pulls one task at a time, and keeps the pairs of its maps for the reducers."""
from coordinator import NAME as COORDINATOR
from sim import crypto, node, reply, rpc, sleep

IDLE_MS = 150
TIMEOUT_MS = 60
FETCH_ATTEMPTS = 5
RUNNER_TIMEOUT_MS = 60_000

# A restarted node has lost its pairs, so it counts as another worker.
ME = f"{node.id}/{crypto.hex(crypto.random_bytes(4))}"

outputs: dict[tuple[str, str], dict[str, list]] = {}  # the values by key, for each job and split
reports: list[dict] = []


def start() -> None:
    node.on("fetch")(on_fetch)
    node.start(pull_tasks)


async def pull_tasks() -> None:
    known = 0
    unreachable = None
    while True:
        body = {"type": "pull", "worker": ME, "first": known, "reports": reports[known:], "unreachable": unreachable}
        try:
            response = await rpc(COORDINATOR, body, timeout=TIMEOUT_MS)
        except TimeoutError:
            continue
        known, task, unreachable = response["known"], response["task"], None
        if task is None:
            if known == len(reports):
                await sleep(IDLE_MS)
        elif "split" in task:
            await run_map(task["job"], task["split"])
        else:
            unreachable = await run_reduce(task["job"], task["key"], task["sources"])


async def run_map(job: str, split: str) -> None:
    response = await rpc("runner", {"type": "map", "job": job, "split": split}, timeout=RUNNER_TIMEOUT_MS)
    groups: dict[str, list] = {}
    for key, value in response["pairs"]:
        groups.setdefault(key, []).append(value)
    outputs[job, split] = groups
    reports.append({"job": job, "split": split, "keys": list(groups)})


async def run_reduce(job: str, key: str, sources: dict[str, list[str]]) -> str | None:
    """Reduce a key, or return the worker whose values couldn't be fetched."""
    values = []
    for holder, splits in sources.items():
        part = await fetch(holder, job, key, splits)
        if part is None:
            return holder
        values += part
    body = {"type": "reduce", "job": job, "key": key, "values": values}
    response = await rpc("runner", body, timeout=RUNNER_TIMEOUT_MS)
    reports.append({"job": job, "key": key, "value": response["value"]})
    return None


async def fetch(holder: str, job: str, key: str, splits: list[str]) -> list | None:
    if holder == ME:
        return stored_values(job, key, splits)
    body = {"type": "fetch", "holder": holder, "job": job, "key": key, "splits": splits}
    for _ in range(FETCH_ATTEMPTS):
        try:
            return (await rpc(holder.split("/")[0], body, timeout=TIMEOUT_MS))["values"]
        except TimeoutError:
            continue
    return None


def on_fetch(msg: dict) -> None:
    body = msg["body"]
    values = stored_values(body["job"], body["key"], body["splits"]) if body["holder"] == ME else None
    reply(msg, {"type": "fetch_ok", "values": values})


def stored_values(job: str, key: str, splits: list[str]) -> list:
    return [value for split in splits for value in outputs[job, split].get(key, [])]
