# `NamedTuple` and `TypedDict`. Both are base classes that can also be called.
from collections import namedtuple
from collections.abc import Callable
from typing import Any


class _Base:
    _sim_is_generic = True

    def __init__(self, cls: type, call: Callable) -> None:
        self._sim_class, self.call, self.__annotations__ = cls, call, getattr(cls, "__annotations__")

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        return self.call(*args, **kwargs)


class NamedTuple:
    def _sim_build(cls: Any) -> object:
        if len(cls._sim_mro) == 2:
            return _Base(cls, lambda name, fields: namedtuple(name, [field for field, _ in fields]))
        fields = cls.__annotations__
        plain = namedtuple(cls.__name__, list(fields), defaults=[cls._sim_own[name] for name in fields if name in cls._sim_own])
        methods = {name: member for name, member in cls._sim_own.items() if name not in fields and name != "_sim_fields"}
        if not methods:
            return plain
        base = _sim_py_classes.stand_in(plain, _sim_py_containers.build)
        return _sim_py_classes.inherit(type(cls.__name__, (), {}), methods, [base])


class TypedDict:
    def __init_subclass__(cls, total: bool = True) -> None:
        pass

    def _sim_build(cls: Any) -> object:
        return _Base(cls, dict if len(cls._sim_mro) > 2 else lambda name, fields, total=True: _Base(cls, dict))
