# Asynchronous iteration, and the steps of a `for` loop that stands for `async for` (see ../../asynchronous.rs).
_MISSING = []


class StopAsyncIteration(Exception):
    pass


def aiter(iterable: object) -> object:
    if not hasattr(iterable, "__aiter__"):
        raise TypeError(f"'async for' requires an object with __aiter__ method, got {type(iterable).__name__}")
    return iterable.__aiter__()


async def anext(iterator: object, default: object = _MISSING) -> object:
    if default is _MISSING:
        return await iterator.__anext__()
    try:
        return await iterator.__anext__()
    except StopAsyncIteration:
        return default


class _Steps:
    def __init__(self) -> None:
        self.is_started = False
        self.is_finished = False

    def __iter__(self) -> _Steps:
        return self

    def __next__(self) -> _Steps:
        if self.is_finished:
            raise StopIteration
        return self

    async def take(self, iterable: object) -> list:
        """Returns a list with the next item, or an empty one. Only the first call gets the iterable."""
        if not self.is_started:
            self.iterator, self.is_started = aiter(iterable), True
        try:
            return [await self.iterator.__anext__()]
        except StopAsyncIteration:
            self.is_finished = True
            return []
