"""Generates programs whose tasks share locks, queues and events, and cancel each other.

A program prints what each task does, with the time in milliseconds. In CPython it runs on an event loop with virtual time, so
both interpreters must print the same lines in the same order. It ends within 1 s of that time.
"""
import random
import sys

HEADER = '''\
import asyncio

lock, event, condition = asyncio.Lock(), asyncio.Event(), asyncio.Condition()
semaphore = asyncio.{semaphore}({permits})
queue = asyncio.{queue}({capacity})
tasks = []
futures = []

def say(*values):
    print(round(asyncio.get_running_loop().time() * 1000, 3), *values)

def describe(error):
    inner = [describe(part) for part in getattr(error, "exceptions", [])]
    return f"{{type(error).__name__}}({{error}}){{inner}}"

def outcome(future):
    if not future.done() or future.cancelled():
        return "cancelled" if future.cancelled() else "pending"
    return future.result() if future.exception() is None else describe(future.exception())

def spawn(coroutine):
    task = asyncio.create_task(coroutine)
    tasks.append(task)
    task.add_done_callback(lambda task: say("done", tasks.index(task), outcome(task)))
    return task

def settle(future, value):
    if not future.done():
        future.set_result(value)

class Resource:
    def __init__(self, name, delay, swallows):
        self.name, self.delay, self.swallows = name, delay, swallows

    async def __aenter__(self):
        await asyncio.sleep(self.delay)
        return self.name

    async def __aexit__(self, kind, error, traceback):
        say("exit", self.name, error and describe(error))
        await asyncio.sleep(self.delay)
        return self.swallows and isinstance(error, ValueError)

class Ticks:
    def __init__(self, count, delay):
        self.count, self.delay = count, delay

    def __aiter__(self):
        return self

    async def __anext__(self):
        await asyncio.sleep(self.delay)
        if self.count == 0:
            raise StopAsyncIteration
        self.count -= 1
        return self.count
'''

FOOTER = '''
async def main():
    futures.extend([asyncio.get_running_loop().create_future() for _ in range(2)])
    for job in [{jobs}]:
        spawn(job())
    await asyncio.sleep(0.1)
    while unfinished := [task for task in tasks if not task.done()]:
        for task in unfinished:
            task.cancel()
        await asyncio.sleep(0.005)
    say(lock.locked(), semaphore.locked(), queue.qsize(), [outcome(future) for future in futures])
    return len(tasks)

print("tasks:", asyncio.run(main()))
'''

# Before CPython 3.13, these take other turns of the loop, or treat a cancellation differently.
CHANGED_WORDS = ["asyncio.wait_for", "TaskGroup", "condition.wait", "semaphore", "asyncio.timeout"] if sys.version_info < (3, 13) else []

DELAYS = [0, 0, 0, 0.0005, 0.001, 0.001, 0.002, 0.003, 0.005]

JOB_COUNT = 6

# A job may start only later jobs, so each program is finite. BODY stands for a nested block.
SIMPLE_STATEMENTS = [
    "say({n}, await asyncio.sleep({delay}, {small}))",
    "await asyncio.sleep({delay})",
    "event.set()",
    "event.clear()",
    "await event.wait()",
    "await queue.put({small})",
    "queue.put_nowait({small})",
    "say({n}, await queue.get())\nqueue.task_done()",
    "say({n}, queue.get_nowait())\nqueue.task_done()",
    "await queue.join()",
    "async with condition:\n    condition.notify({small})",
    "async with condition:\n    await condition.wait()",
    "async with condition:\n    await condition.wait_for(event.is_set)",
    "semaphore.release()",
    "say({n}, tasks[{n} % len(tasks)].cancel())",
    "say({n}, tasks[-1].cancel('stop {n}'))",
    "say({n}, asyncio.current_task().cancelling())",
    "say({n}, await futures[{n} % 2])",
    "asyncio.get_running_loop().call_later({delay}, settle, futures[{n} % 2], {n})",
    "asyncio.get_running_loop().call_soon(say, 'soon', {n})",
    "asyncio.get_running_loop().call_later({delay}, asyncio.current_task().cancel)",
    "say({n}, [tick async for tick in Ticks({small}, {delay}) if tick != 1])",
    "raise ValueError('{n}')",
]

JOB_STATEMENTS = [
    "spawn({job})",
    "say({n}, await {job})",
    "say({n}, await spawn({job}))",
    "say({n}, await asyncio.shield(spawn({job})))",
    "say({n}, await asyncio.wait_for({job}, {delay}))",
    "say({n}, await asyncio.wait_for(spawn({job}), {delay}))",
    "say({n}, await asyncio.gather({job}, spawn({other}), asyncio.sleep({delay}, {n})))",
    "say({n}, [repr(part) for part in await asyncio.gather({job}, {other}, return_exceptions=True)])",
    "pair = [spawn({job}), spawn({other})]\ndone, _ = await asyncio.wait(pair, timeout={limit}, return_when=asyncio.{until})\n"
    "say({n}, [task in done for task in pair])",
    "for result in asyncio.as_completed([spawn({job}), spawn({other})], timeout={limit}):\n    say({n}, await result)",
    # CPython cancels the tasks of a group in the order of a set, so a group has at most one unfinished task to cancel.
    "async with asyncio.TaskGroup() as group:\n    group.create_task({job})\n    BODY",
]

BLOCK_STATEMENTS = [
    "async with lock:\n    BODY",
    "async with semaphore:\n    BODY",
    "async with asyncio.timeout({limit}):\n    BODY",
    "async with Resource({n}, {delay}, {small} > 1) as name, lock:\n    BODY",
    "async for tick in Ticks({small}, {delay}):\n    BODY\n    if tick == 1:\n        {jump}\nelse:\n    say({n}, 'else')",
    "try:\n    BODY\nexcept Exception as error:\n    say({n}, describe(error))",
    "try:\n    BODY\nexcept (TimeoutError, asyncio.QueueEmpty, asyncio.QueueFull) as error:\n    say({n}, describe(error))",
    "try:\n    BODY\nexcept asyncio.CancelledError as error:\n    say({n}, describe(error))\n    await asyncio.sleep({delay})\n    {reraise}",
    "try:\n    BODY\nfinally:\n    say({n}, 'finally')",
]


def indent(text: str) -> str:
    return text.replace("\n", "\n    ")


def statement(rng: random.Random, job: int, depth: int) -> str:
    kinds = [SIMPLE_STATEMENTS] * 3 + [JOB_STATEMENTS] * (job < JOB_COUNT - 1 and depth < 3) + [BLOCK_STATEMENTS] * 2 * (depth < 2)
    later = [f"job{rng.randint(job + 1, max(job + 1, JOB_COUNT - 1))}()" for _ in range(2)]
    templates = [text for text in rng.choice(kinds) if not any(word in text for word in CHANGED_WORDS)]
    text = rng.choice(templates).format(
        n=rng.randrange(1000),
        small=rng.randint(0, 3),
        delay=rng.choice(DELAYS),
        limit=rng.choice([None, *DELAYS]),
        job=later[0],
        other=later[1],
        until=rng.choice(["FIRST_COMPLETED", "FIRST_EXCEPTION", "ALL_COMPLETED"]),
        jump=rng.choice(["break", "continue"]),
        reraise=rng.choice(["raise", "raise", "pass"]),
    )
    return text.replace("BODY", indent(block(rng, job, depth + 1))) if "BODY" in text else text


def block(rng: random.Random, job: int, depth: int) -> str:
    return "\n".join(f"{statement(rng, job, depth)}\nsay('job{job}', {rng.randrange(1000)})" for _ in range(rng.randint(1, 3)))


def program(rng: random.Random) -> str:
    header = HEADER.format(
        semaphore=rng.choice(["Semaphore", "BoundedSemaphore"]),
        permits=rng.randint(1, 2),
        queue=rng.choice(["Queue", "LifoQueue", "PriorityQueue"]),
        capacity=rng.randint(0, 2),
    )
    jobs = [f"\nasync def job{job}():\n    {indent(block(rng, job, 0))}\n    return {job}\n" for job in range(JOB_COUNT)]
    started = ", ".join(f"job{rng.randrange(JOB_COUNT)}" for _ in range(rng.randint(3, 7)))
    return header + "".join(jobs) + FOOTER.format(jobs=started)
