"""Workers of different speeds run tasks, or follow a script. Afterwards, the scheduler's decisions are replayed."""
import math

from lib.evidence import happened
from lib.inputs import large
from lib.scheduler_history import play_script, steps
from lib.staged import check_stage
from sim import actor, actor_send, check, cluster, figure, now, random, scenario, sleep, start, trace, uniform, wait_for

RULES = ["useful-backups", "longest-first", "few-backups", "first-result-wins", "loser-killed"]
IDLE = {"type": "idle"}
running, durations, current = {}, [], {}


def check_backup(at, chosen, witness, margin):
    """Judges one result of `pick_backup`. `margin` allows for rounding in the program's estimate."""
    mean, left, facts = sum(durations) / len(durations) if durations else math.inf, {}, {}
    for task, attempts in running.items():
        age, progress = at - attempts[0]["at"], attempts[0]["progress"]
        estimate = age * (1 - progress) / progress if progress else math.inf
        facts[task] = f"{task} (run for {age:,} ms, progress {progress}, so {estimate:,.0f} ms left)"
        if len(attempts) == 1 and age >= 150 and estimate > mean - margin:
            left[task] = estimate
    backups = sum(len(attempts) - 1 for attempts in running.values())
    did = f"At {at:,} ms, n1 started a backup of {facts.get(chosen, chosen)}."
    usual = f"The winning attempts so far took {mean:,.0f} ms on average." if durations else "No task had finished yet."
    count = len(running.get(chosen, []))
    rule = f"It must have run for 150 ms, and have more time left than a new attempt needs. {usual}"
    why = rule if count == 1 else f"It had {count} running attempts."
    check_stage("useful-backups", not chosen or chosen in left, f"{did} That task wasn't eligible. {why}", witness)
    check_stage("few-backups", not chosen or backups < 2, f"{did} But {backups} backups were already running.", witness)
    best = max(left, key=lambda task: left[task], default=None)
    ok = not best or backups >= 2 or left[best] <= mean + margin or left.get(chosen, 0) >= left[best] - margin
    did = did if chosen else f"At {at:,} ms, n1 gave an idle worker nothing, with {backups} backups running."
    check_stage("longest-first", ok, f"{did} Expected: {facts.get(best)}. {usual}", witness)


def check_result(message, sent):
    task, worker = message["body"]["task"], message["src"]
    attempts, got = running.pop(task, []), f"At {message['at']:,} ms, {worker} reported its result for {task}"
    accepted = any(other["body"]["type"] == "done" for other in sent)
    reason = f"{got}, {'the first one. n1 ignored it' if attempts else 'which was already done. n1 counted it again'}."
    check_stage("first-result-wins", accepted == bool(attempts), reason, message)
    killed = [other["dest"] for other in sent if other["body"]["type"] == "kill"]
    losers = [attempt["worker"] for attempt in attempts if attempt["worker"] != worker]
    check_stage("loser-killed", killed == losers, f"{got}. n1 sent `kill` to {killed} (expected: {losers}).", message)
    durations.extend(message["at"] - attempt["at"] for attempt in attempts if attempt["worker"] == worker)


def judge(margin):
    new = 0
    for message, sent in steps():
        body, worker = message["body"], message["src"]
        if body["type"] == "submit":
            new += len(body["tasks"])
        elif body["type"] == "result":
            check_result(message, sent)
        elif body["type"] == "progress":
            for attempt in running.get(body["task"], []):
                attempt["progress"] = body["progress"] if attempt["worker"] == worker else attempt["progress"]
        else:
            chosen = str(sent[-1]["body"]["task"]) if sent else None
            if new == 0:
                check_backup(message["at"], chosen, [message, *sent], margin)
            if chosen:
                new = max(0, new - 1)
                running.setdefault(chosen, []).append({"worker": worker, "at": message["at"], "progress": 0})
    happened(messages=1)


def progress(task, share):
    return {"type": "progress", "task": task, "progress": share}


def result(task):
    return {"type": "result", "task": task}


async def work(name, task_ms):
    """A worker that reports every 30 ms, and asks for a task as often while it has none."""
    done_ms, last = 0, None
    while True:
        task = current.get(name)
        done_ms, last = done_ms + 30 if task == last else 30, task
        if task:
            actor_send(name, "n1", result(task) if done_ms >= task_ms else progress(task, round(done_ms / task_ms, 3)))
        if not task or done_ms >= task_ms:
            current[name] = None
            actor_send(name, "n1", IDLE)
        await sleep(30)


def on_command(msg):
    name, task = msg["dest"], msg["body"]["task"]
    if msg["body"]["type"] == "run":
        current[name] = task
    elif current.get(name) == task:
        current[name] = None


def submit(count):
    return {"type": "submit", "tasks": [f"t{number + 1}" for number in range(count)]}


async def run_job(count, task_ms):
    cluster(nodes=1, latency=uniform(2, 5))
    actor("driver", lambda msg: None)
    actor_send("driver", "n1", submit(count))
    await sleep(6)
    for number, ms in enumerate(task_ms):
        actor(f"w{number + 1}", on_command)
        start(work(f"w{number + 1}", ms))
    await wait_for(sent="done", nth=count, timeout=3200)
    took = now()
    await sleep(1)
    figure("time for the job", round(took), "ms")
    figure("backups", len(trace.messages(type="run")) - count)
    return took


async def stage(count, script, margin=0):
    """Worker w1 starts t1 at 10 ms, w2 starts t2, and so on. Then the script `(ms, worker, body)` runs."""
    starts = [(10, f"w{number + 1}", IDLE) for number in range(count)]
    await play_script([(1, "driver", submit(count)), *starts, *script])
    judge(margin)


@scenario("One worker is ten times slower than the others", checks=[*RULES, "finishes-early"])
async def straggler():
    took = await run_job(8, [300, 300, 300, 3000, 300])
    # The backup runs in the second round. A round takes 300 ms, plus at most 70 ms for requests and messages.
    reason = f"The job was still running at {took:,.0f} ms (allowed: 800). w4 needs 3,000 ms for a task."
    judge(0.01)
    check("finishes-early", took <= 800, reason, witness=trace.messages(dest="w4", type="run"))


@scenario("The oldest, the slowest and the least advanced task are different ones", checks=RULES)
async def most_time_left():
    script = [(310, "w1", result("t1")), (500, "driver", {"type": "submit", "tasks": ["t5", "t6"]}), (510, "w1", IDLE)]
    script += [(850, "w5", IDLE), (1000, "w2", progress("t2", 0.9)), (1000, "w3", progress("t3", 0.6))]
    script += [(1000, "w4", progress("t4", 0.45)), (1000, "w1", progress("t5", 0.25))]
    script += [(1000, "w5", progress("t6", 0.2))]
    # At 1,010 ms, t2 to t6 have 111, 667, 1,222, 1,500 and 640 ms left. Each result makes room for another backup.
    script += [(1010, name, IDLE) for name in ["w6", "w7", "w8"]]
    script += [(1020, "w1", result("t5")), (1020, "w1", IDLE), (1030, "w4", result("t4")), (1030, "w4", IDLE)]
    await stage(4, script, margin=0.01)


@scenario("Tasks are exactly old enough, or exactly as fast as a backup", checks=RULES)
async def limits():
    script = [(200, "w5", IDLE), (260, "w4", progress("t4", 0.5))]
    script += [(at, f"w{number}", result(f"t{number}")) for at, number in [(210, 1), (220, 2), (368, 3)]]
    script.sort(key=lambda line: line[0])
    # The mean is 256 ms. t4 has as much left at 778 ms, and then falls silent. t5 never reports.
    script += [(770, "w4", progress("t4", 0.75)), (778, "w1", IDLE), (790, "w1", IDLE)]
    script += [(800, "driver", {"type": "submit", "tasks": ["t5"]}), (810, "w2", IDLE)]
    await stage(4, [*script, (959, "w3", IDLE), (960, "w3", IDLE)])


@scenario("Both attempts of a task finish, and either one can be first", checks=RULES)
async def races():
    script = [(300, "w2", progress("t2", 0.1)), (300, "w3", progress("t3", 0.2)), (300, "w4", progress("t4", 0.7))]
    script += [(310, "w1", result("t1")), (320, "w1", IDLE), (330, "w5", IDLE)]
    script += [(420, "w1", result("t2")), (421, "w2", result("t2"))]
    script += [(510, "w3", result("t3")), (511, "w5", result("t3"))]
    # The winners took 300, 100 and 500 ms. t4 has 291 ms left at 690 ms, and 309 ms at 730 ms.
    await stage(4, [*script, (520, "w1", result("t1")), (690, "w1", IDLE), (730, "w1", IDLE)])


@scenario("Six workers have random speeds", checks=RULES)
async def random_speeds():
    await run_job(9, [300, 300, 300, *[random.choice([450, 600, 900, 1500]) for _ in range(3)]])
    judge(0.01)


@scenario("One very long task is followed by many short ones, and then by one straggler after another", checks=RULES)
async def many_results():
    count = large(103)
    at, last = 400 * count, f"t{count + 1}"
    script = [(1, "driver", submit(count + 1)), (10, "w1", IDLE)]
    for number in range(count):
        at += 10
        script += [(at, "w1", result(f"t{number + 1}")), (at, "w1", IDLE)]
    # The mean is about 410 ms. The last task has 300 ms left, and later 500 ms.
    script += [(at + 290, "w1", progress(last, 0.5)), (at + 300, "w2", IDLE), (at + 500, "w2", IDLE)]
    for number in range(12):
        at += 600
        script += [(at, worker, result(last)) for worker in random.sample(["w1", "w2"], 2)]
        last = f"t{count + 2 + number}"
        script += [(at, "driver", {"type": "submit", "tasks": [last]}), (at, "w1", IDLE), (at + 150, "w2", IDLE)]
    await play_script(script)
    judge(0)
