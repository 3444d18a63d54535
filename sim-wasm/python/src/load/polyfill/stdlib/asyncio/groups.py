# `TaskGroup`. It raises an ExceptionGroup, as in CPython.
#
# Pyright knows only CPython's classes, which have other private members.
# pyright: reportAttributeAccessIssue=false
from asyncio import CancelledError, Future, Task, current_task


class TaskGroup:
    def __init__(self) -> None:
        self._parent: Any = None
        self._tasks: set[Task] = set()
        self._errors: list = []
        self._first_failed: Task | None = None
        self._all_done: Future | None = None
        self._is_exiting = False
        self._is_aborting = False
        self._has_cancelled_parent = False

    async def __aenter__(self) -> TaskGroup:
        if self._parent is not None:
            raise RuntimeError("TaskGroup has already been entered")
        self._parent = current_task()
        return self

    async def __aexit__(self, kind: type | None, error: BaseException | None, traceback: object) -> None:
        self._is_exiting = True
        if error is not None:
            self._abort()
        cancellation = await self._join()
        if isinstance(error, CancelledError):
            cancellation, error = error, None
        if error is not None and not isinstance(error, Exception):
            return
        if self._has_cancelled_parent and self._parent.uncancel() == 0:
            cancellation = None
        if cancellation is not None and not self._errors:
            raise cancellation
        if error is not None:
            self._errors.append(error)
        if self._errors:
            self._raise_group()

    def create_task(self, coro: Any, *, name: str | None = None, context: object = None) -> Task:
        if self._parent is None:
            raise RuntimeError("TaskGroup has not been entered")
        if self._is_aborting or (self._is_exiting and not self._tasks):
            raise RuntimeError("TaskGroup is shutting down" if self._tasks or not self._is_exiting else "TaskGroup is finished")
        task = Task(coro, name=name)
        self._tasks.add(task)
        task.add_done_callback(self._on_task_done)
        return task

    async def _join(self) -> CancelledError | None:
        """Waits for all tasks, and returns the cancellation that aborted the group meanwhile."""
        cancellation = None
        while self._tasks:
            self._all_done = all_done = Future()
            try:
                await all_done
            except CancelledError as error:
                if not self._is_aborting:
                    cancellation = error
                self._abort()
        return cancellation

    def _raise_group(self) -> None:
        if self._parent.cancelling() > 0:
            # The group replaces a CancelledError, so the next wait raises it again.
            self._parent.uncancel()
            self._parent.cancel()
        carrier = Future()
        carrier.set_exception(ExceptionGroup("unhandled errors in a TaskGroup", self._errors))
        if self._first_failed is not None:
            # If nothing catches the group, the report shows the first exception with its line.
            carrier._origin = self._first_failed._origin
        carrier.result()

    def _abort(self) -> None:
        if not self._is_aborting:
            self._is_aborting = True
            for task in [task for task in self._tasks if not task.done()]:
                task.cancel()

    def _on_task_done(self, task: Task) -> None:
        self._tasks.remove(task)
        if self._all_done is not None and not self._tasks:
            self._all_done._release()
        if task.cancelled() or task.exception() is None:
            return
        if not self._errors:
            self._first_failed = task
        self._errors.append(task.exception())
        if not self._is_aborting:
            self._abort()
            self._has_cancelled_parent = True
            self._parent.cancel()
