# Queues between tasks.
import heapq
from asyncio import CancelledError, Event, Future


class QueueEmpty(Exception):
    pass


class QueueFull(Exception):
    pass


def _wake_one(line: list[Future]) -> None:
    while line:
        turn = line.pop(0)
        if not turn.done():
            return turn.set_result(None)


async def _wait_while(is_blocked: Callable, line: list[Future]) -> None:
    while is_blocked():
        turn = Future()
        line.append(turn)
        try:
            await turn
        except CancelledError:
            if turn in line:
                line.remove(turn)
            if not turn.cancelled() and not is_blocked():
                _wake_one(line)
            raise


class Queue:
    def __class_getitem__(cls, arguments: object) -> object:
        return cls

    def __init__(self, maxsize: int = 0) -> None:
        self.maxsize = maxsize
        self._queue: list = []
        self._getters: list[Future] = []
        self._putters: list[Future] = []
        self._unfinished_count = 0
        self._all_done = Event()

    def qsize(self) -> int:
        return len(self._queue)

    def empty(self) -> bool:
        return not self._queue

    def full(self) -> bool:
        return 0 < self.maxsize <= len(self._queue)

    async def put(self, item: object) -> None:
        await _wait_while(self.full, self._putters)
        self.put_nowait(item)

    def put_nowait(self, item: object) -> None:
        if self.full():
            raise QueueFull()
        self._put(item)
        self._unfinished_count += 1
        self._all_done.clear()
        _wake_one(self._getters)

    async def get(self) -> object:
        await _wait_while(self.empty, self._getters)
        return self.get_nowait()

    def get_nowait(self) -> object:
        if self.empty():
            raise QueueEmpty()
        item = self._get()
        _wake_one(self._putters)
        return item

    def task_done(self) -> None:
        if self._unfinished_count == 0:
            raise ValueError("task_done() called too many times")
        self._unfinished_count -= 1
        if self._unfinished_count == 0:
            self._all_done.set()

    async def join(self) -> None:
        if self._unfinished_count > 0:
            await self._all_done.wait()

    def _put(self, item: object) -> None:
        self._queue.append(item)

    def _get(self) -> object:
        return self._queue.pop(0)


class LifoQueue(Queue):
    def _get(self) -> object:
        return self._queue.pop()


class PriorityQueue(Queue):
    def _put(self, item: object) -> None:
        heapq.heappush(self._queue, item)

    def _get(self) -> object:
        return heapq.heappop(self._queue)
