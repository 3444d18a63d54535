# Additions to `dataclasses`.
from copy import deepcopy


def _fields(instance: object, caller: str) -> dict:
    if not hasattr(type(instance), "__dataclass_fields__"):
        raise TypeError(f"{caller}() should be called on dataclass instances")
    return {name: getattr(instance, name) for name in instance.__dataclass_fields__}


def _copy(value: object, convert: Callable) -> object:
    if hasattr(type(value), "__dataclass_fields__"):
        return convert(value)
    if type(value) in (list, tuple):
        return type(value)([_copy(item, convert) for item in value])
    if isinstance(value, dict):
        return {key: _copy(item, convert) for key, item in value.items()}
    return deepcopy(value)


def asdict(instance: object) -> dict:
    return _copy(_fields(instance, "asdict"), asdict)


def astuple(instance: object) -> tuple:
    return _copy(tuple(_fields(instance, "astuple").values()), astuple)


def replace(instance: object, /, **changes: object) -> object:
    return type(instance)(**(_fields(instance, "replace") | changes))
