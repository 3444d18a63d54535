# Queues between threads. Each wait goes through ../library/blocking.py, which refuses one that can't end.
import heapq
from collections import deque

_wait = _sim_py_blocking.wait


class Empty(Exception):
    pass


class Full(Exception):
    pass


class Queue:
    def __class_getitem__(cls, arguments: object) -> object:
        return cls

    def __init__(self, maxsize: int = 0) -> None:
        self.maxsize, self.unfinished_tasks = maxsize, 0
        self.queue: Any = [] if isinstance(self, (LifoQueue, PriorityQueue)) else deque()

    def _put(self, item: object) -> None:
        self.queue.append(item)

    def _get(self) -> object:
        return self.queue.popleft()

    def qsize(self) -> int:
        return len(self.queue)

    def empty(self) -> bool:
        return not self.queue

    def full(self) -> bool:
        return 0 < self.maxsize <= len(self.queue)

    def put(self, item: object, block: bool = True, timeout: float | None = None) -> None:
        if not _wait(lambda: not self.full(), timeout if block else 0, "Queue.put"):
            raise Full()
        self._put(item)
        self.unfinished_tasks += 1

    def get(self, block: bool = True, timeout: float | None = None) -> object:
        if not _wait(self.qsize, timeout if block else 0, "Queue.get"):
            raise Empty()
        return self._get()

    def put_nowait(self, item: object) -> None:
        self.put(item, False)

    def get_nowait(self) -> object:
        return self.get(False)

    def task_done(self) -> None:
        if not self.unfinished_tasks:
            raise ValueError("task_done() called too many times")
        self.unfinished_tasks -= 1

    def join(self) -> None:
        _wait(lambda: not self.unfinished_tasks, None, "Queue.join")


class LifoQueue(Queue):
    def _get(self) -> object:
        return self.queue.pop()


class PriorityQueue(Queue):
    def _put(self, item: object) -> None:
        heapq.heappush(self.queue, item)

    def _get(self) -> object:
        return heapq.heappop(self.queue)


SimpleQueue = Queue
