# Base classes that derive the methods of a dict from a few abstract ones.
from abc import abstractmethod
from collections.abc import Collection, Iterator
from typing import Any


class Mapping(Collection):
    @abstractmethod
    def __getitem__(self, key: Any) -> Any: ...

    @abstractmethod
    def __iter__(self) -> Iterator: ...

    @abstractmethod
    def __len__(self) -> int: ...

    def __contains__(self, key: object) -> bool:
        return self.get(key, Mapping) is not Mapping

    def __eq__(self, other: object) -> bool:
        return dict(self.items()) == dict(other.items()) if isinstance(other, Mapping) else NotImplemented

    def get(self, key: Any, default: Any = None) -> Any:
        try:
            return self.__getitem__(key)
        except KeyError:
            return default

    def keys(self) -> Any:
        return {key: None for key in self}.keys()

    def items(self) -> Any:
        return {key: self.__getitem__(key) for key in self}.items()

    def values(self) -> Any:
        return {key: self.__getitem__(key) for key in self}.values()


class MutableMapping(Mapping):
    def _sim_accepts(cls: Any) -> bool:
        return issubclass(cls, dict) or getattr(cls, "__name__", "") in ("defaultdict", "Counter")

    @abstractmethod
    def __setitem__(self, key: Any, value: Any) -> None: ...

    @abstractmethod
    def __delitem__(self, key: Any) -> None: ...

    def pop(self, key: Any, *default: Any) -> Any:
        try:
            value = self.__getitem__(key)
        except KeyError:
            if default:
                return default[0]
            raise
        self.__delitem__(key)
        return value

    def popitem(self) -> tuple:
        for key in self:
            return key, self.pop(key)
        raise KeyError()

    def clear(self) -> None:
        while len(self):
            self.popitem()

    def update(self, other: Any = (), /, **more: Any) -> None:
        for key, value in [*(other.items() if isinstance(other, Mapping) else other), *more.items()]:
            self.__setitem__(key, value)

    def setdefault(self, key: Any, default: Any = None) -> Any:
        if not self.__contains__(key):
            self.__setitem__(key, default)
            return default
        return self.__getitem__(key)
