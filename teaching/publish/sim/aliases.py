"""The types that the calls of `sim` take and return."""
from typing import Any, Callable, Coroutine, TypeVar

Result = TypeVar("Result")
Handler = TypeVar("Handler", bound=Callable[..., Any])

Body = dict[str, Any]
Message = dict[str, Any]
Data = str | bytes | bytearray
# A call that has started, and whose result you get with `await`.
Pending = Coroutine[Any, Any, Result]
