# `NamedTuple` and `TypedDict`. Both are base classes that can also be called. They name a base, so that they are built too.
from collections import namedtuple
from collections.abc import Callable
from typing import Any


class _Base:
    def __init__(self, cls: type, call: Callable) -> None:
        self._sim_class, self.call, self.__annotations__ = cls, call, getattr(cls, "__annotations__")

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        return self.call(*args, **kwargs)

    def __getitem__(self, arguments: object) -> "_Base":
        return self


class NamedTuple(object):
    def _sim_build(cls: Any) -> object:
        if len(cls.__mro__) == 2:
            return _Base(cls, lambda name, fields: namedtuple(name, [field for field, _ in fields]))
        fields, members = cls.__annotations__, vars(cls)
        plain = namedtuple(cls.__name__, list(fields), defaults=[members[name] for name in fields if name in members])
        methods = {name: member for name, member in members.items() if name not in (*fields, "__doc__", "__annotations__")}
        return type(cls.__name__, (_sim_py_classes.stand_in(plain),), methods) if methods or hasattr(cls, "__class_getitem__") else plain


class TypedDict(object):
    def __init_subclass__(cls, total: bool = True) -> None:
        pass

    def _sim_build(cls: Any) -> object:
        return _Base(cls, dict if len(cls.__mro__) > 2 else lambda name, fields, total=True: _Base(cls, dict))
