# This program also passes in CPython. It ends within 1 s.
import asyncio

seen = []


async def walk(name, steps):
    for step in range(steps):
        seen.append(f"{name}{step}")
        await asyncio.sleep(0)
    return name


async def fail_after(seconds):
    await asyncio.sleep(seconds)
    raise KeyError("late")


async def stubborn():
    try:
        await asyncio.Event().wait()
    except asyncio.CancelledError as error:
        seen.append(error.args)
        raise


async def tasks_take_turns():
    first = asyncio.create_task(walk("a", 3), name="first")
    asyncio.get_running_loop().call_soon(seen.append, "soon")
    both = asyncio.gather(first, walk("b", 2), fail_after(0), return_exceptions=True)
    await walk("m", 2)
    assert repr(await both) == "['a', 'b', KeyError('late')]" and first.get_name() == "first"
    assert seen == ["m0", "a0", "soon", "b0", "m1", "a1", "b1", "a2"]


async def cancellation_reaches_the_innermost_wait():
    task = asyncio.create_task(asyncio.wait_for(stubborn(), 5))
    protected = asyncio.create_task(asyncio.sleep(0.02, "kept"))
    await asyncio.sleep(0)
    assert task.cancel("stop") and not task.done()
    await asyncio.wait([task])
    assert task.cancelled() and not task.cancel() and seen == [("stop",)]
    try:
        async with asyncio.timeout(0.001) as limit:
            await asyncio.shield(protected)
    except asyncio.TimeoutError:
        assert limit.expired() and await protected == "kept"
    assert protected.done()


async def results_come_as_they_complete():
    tasks = [asyncio.create_task(asyncio.sleep(ms / 1000, ms)) for ms in [60, 20, 40]]
    done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    assert done == {tasks[1]} and [await result for result in asyncio.as_completed(pending)] == [40, 60]


async def a_group_cancels_the_rest_and_raises_a_group():
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(stubborn())
            group.create_task(fail_after(0.001))
    except ExceptionGroup as error:
        seen.append(repr(error.exceptions))
    assert seen == [(), "(KeyError('late'),)"]


async def locks_and_queues_serve_in_order():
    queue, permits, changed = asyncio.PriorityQueue(2), asyncio.Semaphore(2), asyncio.Condition()

    async def produce(number):
        async with permits:
            await queue.put(number)
        async with changed:
            changed.notify_all()

    producers = asyncio.gather(*[produce(number) for number in [5, 3, 4, 1, 2]])
    async with changed:
        await changed.wait_for(queue.full)
    assert [await queue.get() for _ in range(5)] == [3, 5, 1, 4, 2] and await producers == [None] * 5


async def main():
    for test in [
        tasks_take_turns,
        cancellation_reaches_the_innermost_wait,
        results_come_as_they_complete,
        a_group_cancels_the_rest_and_raises_a_group,
        locks_and_queues_serve_in_order,
    ]:
        seen.clear()
        await test()
    asyncio.create_task(stubborn())
    await asyncio.sleep(0)
    return "done"


assert asyncio.run(main()) == "done" and seen == [()]
is_finished = True
