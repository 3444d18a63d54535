# Base classes that derive the methods of a list from a few abstract ones.
from abc import abstractmethod
from collections.abc import Collection, Iterable, Iterator
from typing import Any


class Sequence(Collection):
    def _sim_accepts(cls: Any) -> bool:
        return issubclass(cls, (tuple, str, bytes)) or cls is range or hasattr(cls, "_fields")

    @abstractmethod
    def __getitem__(self, index: Any) -> Any: ...

    @abstractmethod
    def __len__(self) -> int: ...

    def __iter__(self) -> Iterator:
        index = 0
        while index < len(self):
            yield self.__getitem__(index)
            index += 1

    def __contains__(self, value: object) -> bool:
        return value in list(self)

    def index(self, value: object) -> int:
        return list(self).index(value)

    def count(self, value: object) -> int:
        return list(self).count(value)


class MutableSequence(Sequence):
    def _sim_accepts(cls: Any) -> bool:
        return issubclass(cls, list) or getattr(cls, "__name__", "") == "deque"

    @abstractmethod
    def __setitem__(self, index: Any, value: Any) -> None: ...

    @abstractmethod
    def __delitem__(self, index: Any) -> None: ...

    @abstractmethod
    def insert(self, index: int, value: Any) -> None: ...

    def append(self, value: Any) -> None:
        self.insert(len(self), value)

    def extend(self, values: Iterable) -> None:
        for value in list(values):
            self.append(value)

    def pop(self, index: int = -1) -> Any:
        value = self.__getitem__(index)
        self.__delitem__(index)
        return value

    def remove(self, value: object) -> None:
        self.__delitem__(self.index(value))

    def clear(self) -> None:
        while len(self):
            self.pop()

    def __iadd__(self, values: Iterable) -> "MutableSequence":
        self.extend(values)
        return self
