# `OrderedDict` for programs that can tell it from a dict. All others get a dict (see ../../object_features.rs).
from typing import Any


class OrderedDict(dict):
    _sim_data: Any

    def __init__(self, other: Any = (), /, **more: object) -> None:
        self.update(other, **more)

    def update(self, other: Any = (), /, **more: object) -> None:
        for key, value in dict(other, **more).items():
            self.__setitem__(key, value)

    def move_to_end(self, key: object, last: bool = True) -> None:
        self._sim_data.move_to_end(key, last)

    def popitem(self, last: bool = True) -> tuple:
        if not self._sim_data:
            raise KeyError("dictionary is empty")
        return self._sim_data.popitem(last)

    def copy(self) -> "OrderedDict":
        return type(self)(self)

    @classmethod
    def fromkeys(cls, keys: Any, value: object = None) -> "OrderedDict":
        return cls([(key, value) for key in keys])

    def __eq__(self, other: object) -> bool:
        return self._sim_data == other if not isinstance(other, OrderedDict) else list(self.items()) == list(other.items())

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self._sim_data or ''})"
