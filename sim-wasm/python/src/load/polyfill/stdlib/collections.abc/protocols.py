# Abstract classes that accept every class with certain methods. The interpreter can't list the methods of a built-in
# class, so these are named.
from abc import ABC
from typing import Any

_SIZED = "list tuple str bytes range deque dict defaultdict Counter set frozenset dict_keys dict_values dict_items"


def _accepts(methods: str, builtins: str = "") -> Any:
    def test(cls: type) -> bool:
        cls = getattr(cls, "_sim_class", cls)
        if not hasattr(cls, "__mro__"):
            return getattr(cls, "__name__", "") in builtins.split() or _is_builtin_iterator(cls, methods)
        return all([getattr(cls, f"__{method}__", None) is not None for method in methods.split()])

    return test


def _is_builtin_iterator(cls: type, methods: str) -> bool:
    is_iterator = "iter" in repr(cls) or cls.__name__ in ("generator", "map", "filter", "zip", "enumerate")
    return is_iterator and methods in ("iter", "iter next")


class Callable(ABC):
    _sim_accepts = _accepts("call", "function builtin_function_or_method type partial")


class Hashable(ABC):
    def _sim_accepts(cls: Any) -> bool:
        return cls not in (list, dict, set) and getattr(cls, "__hash__", True) is not None


class Sized(ABC):
    _sim_accepts = _accepts("len", _SIZED)


class Container(ABC):
    _sim_accepts = _accepts("contains", _SIZED)


class Iterable(ABC):
    _sim_accepts = _accepts("iter", _SIZED)


class Iterator(Iterable):
    _sim_accepts = _accepts("iter next")

    def __iter__(self) -> "Iterator":
        return self


class Collection(Sized, Iterable, Container):
    _sim_accepts = _accepts("len iter contains", _SIZED)


class Awaitable(ABC):
    _sim_accepts = _accepts("await", "coroutine")


class AsyncIterable(ABC):
    _sim_accepts = _accepts("aiter")


class AsyncIterator(AsyncIterable):
    def __aiter__(self) -> "AsyncIterator":
        return self


Coroutine = Awaitable
Generator = Iterator
AsyncGenerator = AsyncIterator
Reversible = KeysView = ValuesView = ItemsView = Collection
