# The exception of `asyncio.TaskGroup`. There is no `except*`, so a program catches the group and reads `exceptions`.
class ExceptionGroup(Exception):
    def __init__(self, message: str, exceptions: Iterable[Exception]) -> None:
        super().__init__(message, exceptions)
        self.message = message
        self.exceptions = tuple(exceptions)

    def __str__(self) -> str:
        count = len(self.exceptions)
        return f"{self.message} ({count} sub-exception{'' if count == 1 else 's'})"
