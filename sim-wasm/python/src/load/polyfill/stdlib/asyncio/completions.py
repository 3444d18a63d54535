# `as_completed`, for `for` and for `async for`.
from asyncio import Future, Queue, ensure_future

_scheduler = _sim_py_scheduler


class _Completions:
    def __init__(self, futures: list[Future], timeout: float | None) -> None:
        self._unfinished = set(futures)
        self._remaining = len(self._unfinished)
        # After the timeout, None stands for each unfinished future.
        self._finished = Queue()
        for future in self._unfinished:
            future.add_done_callback(self._on_done)
        self._timer = _scheduler.call_later(timeout, self._expire) if futures and timeout is not None else None

    def _on_done(self, future: Future) -> None:
        if future in self._unfinished:
            self._unfinished.remove(future)
            self._finished.put_nowait(future)
        if not self._unfinished and self._timer is not None:
            self._timer.cancel()

    def _expire(self) -> None:
        for _ in self._unfinished:
            self._finished.put_nowait(None)
        self._unfinished.clear()

    async def _next_future(self) -> Future:
        future = await self._finished.get()
        if future is None:
            raise TimeoutError()
        return future

    async def _next_result(self) -> object:
        return (await self._next_future()).result()

    def __iter__(self) -> Iterator:
        count, self._remaining = self._remaining, 0
        return iter([self._next_result() for _ in range(count)])

    def __aiter__(self) -> _Completions:
        return self

    async def __anext__(self) -> Future:
        if self._remaining == 0:
            raise StopAsyncIteration
        self._remaining -= 1
        return await self._next_future()


def as_completed(fs: Iterable, *, timeout: float | None = None) -> _Completions:
    return _Completions([ensure_future(awaitable) for awaitable in fs], timeout)
