"""Pictures of queues, and of which worker runs which job when."""
from lib.drawing import Run, sequence, unless_down
from lib.replica_pictures import run_time
from lib.run_queries import delivered, down, has_crashed_since, of_type, response_to, started_at, variables

AGING_MS, LEASE_MS, MACHINES = 200, 400, 8
POOL = {"cpu": 9, "memory": 18}


def kind_of(job: str) -> str:
    """Returns "report" for "report-3"."""
    return job.split("-")[0]


@unless_down("n1")
def aging(run: Run) -> dict:
    """Draws the waiting jobs with the highest effective priorities."""
    now = run.clock("n1")
    ranked = [(job["priority"] + (now - job["submitted_at"]) / AGING_MS, job) for job in variables(run).get("queue", [])]
    ranked = sorted(ranked, key=lambda pair: -pair[0])[:6]
    bars = {job["name"]: {"value": round(value, 1), "color": job["priority"]} for value, job in ranked}
    started = ", ".join(message["body"]["job"] for message in delivered(run, "run")[-3:]) or "nothing"
    picture = {"kind": "chart", "title": "Effective priority of the waiting jobs", "bars": bars, "lines": {"urgent": 5}}
    return {**picture, "note": f"Priorities at {run.now:,.0f} ms. Started last: {started}", "changes": False}


@unless_down("n1")
def feedback_queues(run: Run) -> dict:
    """Draws the running jobs and the three queues."""
    state = variables(run)
    rows = {"running": [{"label": name, "color": kind_of(name), "tone": "solid"} for name in state.get("running", {})]}
    for level, jobs in enumerate(state.get("queues", [])):
        rows[f"level {level}"] = [{"label": job["name"], "color": kind_of(job["name"])} for job in jobs]
    return {"kind": "cells", "title": "Queues as n1 sees them, with the next job on the left", "rows": rows}


def leases(run: Run) -> dict:
    """Draws the latest leases until their expiry, and the results that workers have reported."""
    # A restart of n1 reuses tokens, so a token counts only together with its job.
    current = [(name, job["token"]) for name, job in run.nodes.get("n1", {}).get("leased", {}).items()]
    grants, news = of_type(run, "run"), delivered(run, "extend", "ran")
    accepted = [(message["body"].get("job"), message["body"].get("token")) for message in of_type(run, "done")]
    # A long job stays in the picture while many short ones pass.
    grants = [grant for at, grant in enumerate(grants) if at >= len(grants) - 4 or grant["body"]["work_ms"] > LEASE_MS][-8:]
    rows: dict = {name: [] for name in sorted({grant["dest"] for grant in grants})}
    for grant in grants:
        job, token, end = grant["body"]["job"], grant["body"].get("token"), grant["sent"] + LEASE_MS
        row = rows[grant["dest"]]
        for message in [each for each in news if each["src"] == grant["dest"] and (each["body"]["job"], each["body"].get("token")) == (job, token)]:
            if message["arrived"] <= end:
                end = message["arrived"] + (LEASE_MS if message["body"]["type"] == "extend" else 0)
            elif message["body"]["type"] == "ran" and (job, token) not in accepted:
                row.append({"id": f"result {token}", "label": "late result", "from": message["arrived"]})
        tone = "solid" if (job, token) in current and run.now <= end else None if (job, token) in accepted else "faded"
        label = f"{job}, token {token}" if end - grant["sent"] > LEASE_MS / 2 else token
        row.append({"id": f"{job} {grant['sent']}", "label": label, "from": grant["sent"], "to": end, "color": kind_of(job), "tone": tone})
    title = "Leases that n1 has sent, with their tokens"
    return {"kind": "intervals", "title": title, "rows": rows, "notes": down(run), "lines": {"last event": run.now}}


@unless_down("n1")
def shares(run: Run) -> dict:
    """Draws each tenant's share of both resources, with its dominant share solid."""
    rows: dict = {"CPU": [], "memory": []}
    for name, tenant in variables(run).get("tenants", {}).items():
        percents = [100 * tenant["used"][resource] / total for resource, total in POOL.items()]
        for (resource, row), percent in zip(rows.items(), percents):
            start = row[-1]["to"] if row else 0
            tone = "bad" if start + percent > 100.01 else "solid" if percent == max(percents) else None
            if percent:
                row.append({"id": f"{name} {resource}", "label": f"{name} {percent:.0f}%", "from": start, "to": start + percent, "color": name, "tone": tone})
    end = max([100] + [row[-1]["to"] for row in rows.values() if row])
    picture = {"kind": "intervals", "title": "Shares of the pool, as n1 sees them", "rows": rows, "unit": "%", "span": [0, end]}
    return {**picture, "note": "Solid: the tenant's dominant share.", "changes": False}


def failover(run: Run) -> dict:
    """Draws where each job is recorded, waiting and started, with a second start in red."""
    rows: dict = {message["body"]["job"]: {} for message in delivered(run, "submit")}
    for message in delivered(run, "save"):
        if response_to(message).get("type") == "save_ok":
            rows.setdefault(message["body"]["key"], {})["store's record"] = str(message["body"]["value"])
    for name, state in sorted(run.nodes.items()):
        for job in state.get("waiting", []) if state.get("role") != "follower" else []:
            rows.setdefault(job, {})["waiting on"] = {"label": name, "tone": "dashed"}
    terms: dict = {}
    for message in delivered(run, "run", "status"):
        body, worker = message["body"], message["dest"]
        terms[worker] = max(terms.get(worker, 0), body["term"])
        if body["type"] == "run":
            row, label = rows.setdefault(body["job"], {}), f"{worker}, term {body['term']}"
            if body["term"] < terms[worker]:
                row["fenced on"] = {"label": label, "tone": "faded"}
            else:
                row["started on"] = {"label": "twice", "tone": "bad"} if "started on" in row else {"label": label, "tone": "solid"}
    roles = [f"{name}: {own['role']} in term {own['elected_term']}" for name, own in sorted(run.nodes.items()) if own.get("role", "follower") != "follower"]
    columns = ["store's record", "waiting on", "started on", "fenced on"]
    return {"kind": "table", "title": "Jobs", "rows": dict(list(rows.items())[-5:]), "columns": columns, "note": "; ".join(roles) or "No node leads."}


def fencing(run: Run) -> dict:
    """Draws the latest messages to the worker that the new leader has asked."""
    asked = [message["dest"] for message in of_type(run, "status")]
    chosen = [message for message in of_type(run, "run", "status") if message["dest"] in asked[:1]][-3:]
    picture = sequence(run, chosen, lambda message: f"{message['body']['type']}, term {message['body']['term']}", "A worker hears from two leaders")
    return {**picture, "rows": {name: [] for name in ["n1", *asked[:1], "n2"]}}


def cron_slots(run: Run) -> dict:
    """Draws how often each slot of each job has run, and whether it is saved."""
    keys: dict = {}
    for message in delivered(run, "run"):
        keys.setdefault((message["body"]["job"], message["body"]["slot"]), set()).add(str(message["body"]["key"]))
    saves = [message["body"] for message in delivered(run, "save") if response_to(message).get("type") == "save_ok"]
    saved = [(body["key"], body["value"]) for body in saves]
    # The scenarios begin on a full minute, so the distance from it is the time of the run.
    columns = {slot: f"{(slot + 30_000) % 60_000 - 30_000:,} ms" for slot in sorted({slot for _, slot in [*keys, *saved]})[-6:]}
    rows: dict = {"billing": {}, "backup": {}}
    for job, slot in [pair for pair in [*keys, *saved] if pair[1] in columns]:
        count = len(keys.get((job, slot), []))
        tone = "bad" if count != 1 else "solid" if (job, slot) in saved else "dashed"
        rows.setdefault(job, {})[columns[slot]] = {"label": "1 run" if count == 1 else f"{count} runs", "tone": tone}
    return {"kind": "table", "title": "Runs per slot", "rows": rows, "columns": list(columns.values()), "note": "Solid: saved. Dashed: started, but not saved."}


@unless_down("n1")
def claims(run: Run) -> dict:
    """Draws each job's claim piece by piece, in red if all jobs wait for each other."""
    state = variables(run)
    held, waiting = state.get("held", {}), [message["src"] for message in state.get("waiting", [])]
    is_deadlock = bool(held) and all(job in waiting for job in held)
    words = {"gpus": "GPU", "licenses": "lic."}
    used = [resource for resource in words if any(claim[resource] for claim in state.get("claims", {}).values())] or ["gpus"]
    rows: dict = {}
    for job, claim in state.get("claims", {}).items():
        rows[job] = []
        for resource, number in [(resource, number) for resource in used for number in range(claim[resource])]:
            tone = "solid" if number < held[job][resource] else "bad" if is_deadlock else "dashed"
            rows[job].append({"id": f"{job} {resource} {number}", "label": words[resource], "color": resource, "tone": tone})
    free = [(resource, number) for resource in used for number in range(state.get("free", {}).get(resource, 0))]
    rows["free"] = [{"id": f"free {resource} {number}", "label": words[resource], "color": resource} for resource, number in free]
    note = "Deadlock: every job waits." if is_deadlock else "Solid: held. Dashed: the rest of the claim."
    return {"kind": "cells", "title": "Claims, as n1 sees them", "rows": rows, "notes": {job: "waits" for job in waiting}, "note": note}


def build_schedule(run: Run) -> dict | str:
    """Draws when each worker ran each job of the latest workflow, with jobs that belong to a chain solid."""
    jobs, since = variables(run).get("jobs", {}), max([0] + [message["sent"] for message in delivered(run, "submit")])
    chained = {each for name, job in jobs.items() for child in job["children"] for each in (name, child)}
    ends = {message["body"]["job"]: message["sent"] for message in of_type(run, "ran") if message["sent"] > since}
    rows: dict = {"w1": [], "w2": [], "w3": []}
    for message in [message for message in of_type(run, "run") if message["sent"] >= since]:
        name = message["body"]["job"]
        if name not in jobs:
            return "n1 no longer knows the workflow whose jobs it has started."
        if message["arrived"] is None:
            label, tone = (f"{name}, lost", "faded") if message["lost"] else (name, "dashed")
            rows[message["dest"]].append({"id": name, "label": label, "from": message["sent"], "tone": tone})
            continue
        if name not in ends and has_crashed_since(run, message["dest"], message["arrived"]):
            rows[message["dest"]].append({"id": name, "label": f"{name}, no result", "from": message["sent"], "tone": "faded"})
            continue
        end = ends.get(name, message["sent"] + jobs[name]["estimate_ms"])
        rows[message["dest"]].append({"label": name, "from": message["sent"], "to": end, "tone": "solid" if name in chained else None})
    return {"kind": "intervals", "title": "Jobs on three workers", "rows": rows, "note": "Solid: part of a chain of dependent jobs."}


@unless_down("n1")
def ranks(run: Run) -> dict:
    """Draws compile and the jobs that wait for it, with their estimates and ranks."""
    state = variables(run)
    jobs = state.get("jobs", {})
    names = ["compile"] if "compile" in jobs else []
    for _ in jobs:
        names += sorted({child for name in names for child in jobs[name]["children"] if child not in names})
    nodes = [{"id": name, "label": f"{name} {jobs[name]['estimate_ms']} ms", "note": f"rank {state['ranks'].get(name)}"} for name in names]
    edges = [[name, child] for name in names for child in jobs[name]["children"]]
    return {"kind": "graph", "title": "Estimates and ranks", "nodes": nodes, "edges": edges, "changes": False}


def machine_plan(run: Run) -> dict:
    """Draws the jobs on each machine until their limits, and the head of the queue at its reservation."""
    sizes = {job["name"]: job for message in delivered(run, "submit") for job in message["body"]["jobs"]}
    starts, reports = [message for message in of_type(run, "run") if message["arrived"] is not None], list(of_type(run, "ran"))
    rows: dict = {f"m{number + 1}": [] for number in range(MACHINES)}

    def free_from(row: list[dict]) -> float:
        return row[-1]["to"] if row else 0

    def add(name: str, start: float, end: float, tone: str | None) -> None:
        for machine in [machine for machine in rows if free_from(rows[machine]) <= start][:sizes[name]["machines"]]:
            rows[machine].append({"id": f"{name} {machine}", "label": name, "from": start, "to": end, "color": kind_of(name), "tone": tone})

    for message in starts:
        name, start = message["body"]["job"], message["sent"]
        # The job has ended even if its report is lost. A job that is submitted again gets a report of its own.
        report = next((report for report in reports if report["body"]["job"] == name), None)
        if report:
            reports.remove(report)
        end = (report["arrived"] or report["sent"]) if report else start + sizes[name]["limit_ms"]
        is_interrupted = has_crashed_since(run, message["dest"], message["arrived"])
        add(name, start, end, None if report else "faded" if is_interrupted else "solid")
    for head in [job for job in run.nodes.get("n1", {}).get("queue", [])[:1] if job["machines"] <= MACHINES]:
        start = max(run.now, sorted(free_from(row) for row in rows.values())[head["machines"] - 1])
        add(head["name"], start, start + head["limit_ms"], "dashed")
    rows = {machine: [bar for bar in row if bar["to"] > run.now - 600] for machine, row in rows.items()}
    picture = {"kind": "intervals", "title": "Eight machines, with the reservation dashed", "rows": rows}
    lost = [message["body"]["job"] for message in of_type(run, "run", "ran") if message["lost"]]
    stuck = [job["name"] for job in run.nodes.get("n1", {}).get("running", []) if job["name"] in lost]
    if stuck:
        picture["note"] = {"label": f"A message was lost, so n1 still counts {', '.join(stuck)} as running.", "tone": "marked"}
    # A picture is drawn only after events. Without a running job none may follow, and the line would stay behind the clock.
    is_busy = len([message for message in of_type(run, "run") if not message["lost"]]) > len(of_type(run, "ran"))
    return {**picture, "lines": {"last event": run.now}} if is_busy else picture


def deques(run: Run) -> dict:
    """Draws each node's deque, with the jobs that it has stolen last solid."""
    stolen = {message["dest"]: message["body"]["jobs"] for message in delivered(run, "steal_ok")[-20:] if message["body"]["jobs"]}
    rows = {}
    for name, state in sorted(run.nodes.items()):
        rows[name] = [{"label": job, "tone": "solid" if job in stolen.get(name, []) else None} for job in state.get("jobs", [])]
    notes = {name: f"{state.get('scanned', 0)} done" + (" since restart" if started_at(run, name) else "") for name, state in sorted(run.nodes.items())}
    picture = {"kind": "cells", "title": "Folders in each deque", "rows": rows, "notes": notes, "slots": 7}
    return {**picture, "heads": ["oldest"], "note": "Solid: stolen from another node."}


def task_attempts(run: Run) -> dict:
    """Draws each worker's attempts, with the winning ones solid and the killed ones faded."""
    bars: dict = {}
    for message in of_type(run, "run", "result", "kill"):
        kind, task = message["body"]["type"], message["body"]["task"]
        key = (message["src"] if kind == "result" else message["dest"], task)
        if message["lost"]:
            if kind == "result" and bars.get(key, {}).get("tone") == "dashed":
                bars[key].update({"label": f"{task}, result lost", "to": message["sent"], "tone": "faded"})
        elif kind == "run":
            label = f"{task} backup" if any(other == task for _, other in bars) else task
            bars[key] = {"id": str(key), "label": label, "from": message["sent"], "to": run.now, "tone": "dashed"}
        elif bars.get(key, {}).get("tone") == "dashed":
            bars[key].update({"to": message["sent"], "tone": "solid" if kind == "result" else "faded"})
            bars[key]["label"] += ", killed" if kind == "kill" else ""
    reported = {(message["src"], message["body"]["task"]): message["sent"] for message in of_type(run, "progress")}
    for key, bar in bars.items():
        last_active = max(bar["from"], reported.get(key, 0))
        if bar["tone"] == "dashed" and has_crashed_since(run, key[0], last_active):
            bar.update({"label": f"{key[1]}, crashed", "to": last_active, "tone": "faded"})
    for task, tries in run.nodes.get("n1", {}).get("running", {}).items():
        for attempt in [attempt for attempt in tries if (attempt["worker"], task) in bars and attempt["progress"]]:
            bars[attempt["worker"], task]["label"] += f", {attempt['progress']:.0%}"
    for bar in [bar for bar in bars.values() if bar["tone"] == "dashed" and run.now - bar["from"] < run.now / 4]:
        bar["label"] = ""  # A label beside a short bar would move the bar into a lane of its own.
    rows = {worker: [bar for key, bar in bars.items() if key[0] == worker] for worker in sorted({worker for worker, _ in bars})}
    return {"kind": "intervals", "title": "Attempts on each worker", "rows": rows, "changes": False}


def locality(run: Run) -> dict:
    """Draws how long each job has been skipped, and how close to its data each of its tasks has started."""
    rows: dict = {}
    workers = {message["body"]["task"]: message["dest"] for message in delivered(run, "run")}
    lost = [message["body"]["task"] for message in of_type(run, "run") if message["lost"]]
    for message in delivered(run, "submit"):
        row = rows[message["body"]["job"]] = []
        is_forgotten = "n1" in run.crashed or message["arrived"] < started_at(run, "n1")
        for task, hosts in message["body"]["tasks"]:
            worker, block = workers.get(task), f"data: {' '.join(hosts)}"
            if worker:
                level = min(0 if host == worker else 1 if host[0] == worker[0] else 2 for host in hosts)
                row.append({"id": task, "label": f"on {worker}", "note": block, "tone": ["solid", None, "marked"][level]})
            else:
                label = "lost" if task in lost else "not started" if is_forgotten else "waits"
                row.append({"id": task, "label": label, "note": block, "tone": "dashed" if label == "waits" else "faded"})
    skipped = [job for job in run.nodes.get("n1", {}).get("jobs", []) if job["skipped_at"] is not None]
    notes = {job["name"]: f"skipped at {run_time(run, 'n1', job['skipped_at'])}" for job in skipped}
    note = "Solid: local. Light: same rack. Amber: other rack."
    return {"kind": "cells", "title": "Where each task runs", "rows": rows, "notes": notes, "note": note}
