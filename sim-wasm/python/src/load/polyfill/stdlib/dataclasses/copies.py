# Functions that copy a dataclass. The fields come from the interpreter or from ./options.py.
from collections.abc import Callable
from copy import deepcopy
from typing import Any


def _fields(instance: Any, caller: str) -> dict:
    if not hasattr(type(instance), "__dataclass_fields__"):
        raise TypeError(f"{caller}() should be called on dataclass instances")
    fields = instance.__dataclass_fields__.items()
    return {name: getattr(instance, name) for name, field in fields if not getattr(field, "is_init_only", False)}


def _copy(value: Any, convert: Callable) -> Any:
    if hasattr(type(value), "__dataclass_fields__"):
        return convert(value)
    if type(value) in (list, tuple):
        return type(value)([_copy(item, convert) for item in value])
    if isinstance(value, dict):
        return {key: _copy(item, convert) for key, item in value.items()}
    return deepcopy(value)


def asdict(instance: object, *, dict_factory: Callable = dict) -> Any:
    def convert(value: object) -> object:
        return asdict(value, dict_factory=dict_factory)

    return dict_factory([(name, _copy(value, convert)) for name, value in _fields(instance, "asdict").items()])


def astuple(instance: object) -> tuple:
    return _copy(tuple(_fields(instance, "astuple").values()), astuple)


def replace(instance: Any, /, **changes: object) -> object:
    values = _fields(instance, "replace").items()
    return type(instance)(**({name: value for name, value in values if instance.__dataclass_fields__[name].init} | changes))
