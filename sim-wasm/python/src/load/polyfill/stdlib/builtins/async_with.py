# Lets `with` run an asynchronous context manager (see ../../asynchronous.rs).
async def _await(awaitable: Awaitable) -> object:
    return await awaitable


# The interpreter's `asyncio.run` is an `await` that also works in a plain function.
class _Manager:
    def __init__(self, manager: object) -> None:
        if not hasattr(manager, "__aenter__") or not hasattr(manager, "__aexit__"):
            raise TypeError(f"'{type(manager).__name__}' object does not support the asynchronous context manager protocol")
        self.manager = manager

    def __enter__(self) -> object:
        return _sim_asyncio.run(_await(self.manager.__aenter__()))

    def __exit__(self, kind: type | None, error: BaseException | None, traceback: object) -> object:
        return _sim_asyncio.run(_await(self.manager.__aexit__(kind, error, traceback)))
