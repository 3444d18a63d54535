# `dataclass` with inheritance and all options. A class that needs neither gets the interpreter's faster version.
import dataclasses
from collections.abc import Callable
from typing import Any

_MISSING = dataclasses.MISSING
KW_ONLY = InitVar = list


def _refuse_change(self: object, name: str, *value: object) -> None:
    raise dataclasses.FrozenInstanceError(f"cannot {'assign to' if value else 'delete'} field {name!r}")


_FIELD_DEFAULTS = {"init": True, "repr": True, "hash": None, "compare": True, "metadata": {}, "kw_only": _MISSING}


class Field:
    name: str
    type: str
    default: Any
    default_factory: Any
    init: bool
    repr: bool
    hash: bool | None
    compare: bool
    kw_only: Any
    is_init_only: bool

    def __init__(self, default: object = _MISSING, default_factory: object = _MISSING, **options: object) -> None:
        self.__dict__ = _FIELD_DEFAULTS | options | {"default": default, "default_factory": default_factory}


def field(*, default: Any = _MISSING, default_factory: Any = _MISSING, **options: object) -> Any:
    simple = dataclasses.field(default=default, default_factory=default_factory)
    if unknown := [name for name in options if name not in _FIELD_DEFAULTS]:
        raise TypeError(f"field() got an unexpected keyword argument '{unknown[0]}'")
    return Field(default, default_factory, **options) if options else simple


# Converts a field of the interpreter's version.
def _own(entry: Any) -> Any:
    if type(entry) is Field:
        return entry
    # A field gets its name when it joins a class. Until then, that class may still decide `kw_only`.
    kw_only = _MISSING if entry.name is None else False
    return Field(entry.default, entry.default_factory, name=entry.name, type=entry.type, is_init_only=False, kw_only=kw_only)


def fields(value: Any) -> tuple[Field, ...]:
    if not hasattr(value, "__dataclass_fields__"):
        raise TypeError("must be called with a dataclass type or instance")
    return tuple([entry for entry in map(_own, value.__dataclass_fields__.values()) if not entry.is_init_only])


def _kind(annotation: str) -> str:
    return annotation.strip("'\"").split("[")[0].split(".")[-1]


def _collect_fields(cls: Any, kw_only: bool) -> dict[str, Field]:
    found = {}
    for base in cls.__mro__[:0:-1]:
        found |= {name: _own(entry) for name, entry in getattr(base, "__dict__", {}).get("__dataclass_fields__", {}).items()}
    for name, annotation in cls.__annotations__.items():
        kw_only = kw_only or _kind(annotation) == "KW_ONLY"
        if _kind(annotation) in ("ClassVar", "KW_ONLY"):
            continue
        value = getattr(cls, name, _MISSING)
        entry = found[name] = _own(value) if type(value).__name__ == "Field" and hasattr(value, "default_factory") else Field(value)
        if isinstance(entry.default, (list, dict, set)):
            raise ValueError(f"mutable default {type(entry.default)} for field {name} is not allowed: use default_factory")
        entry.name, entry.type, entry.is_init_only = name, annotation, _kind(annotation) == "InitVar"
        entry.kw_only = kw_only if entry.kw_only is _MISSING else entry.kw_only
        if entry.default is not _MISSING and entry.default is not value:
            setattr(cls, name, entry.default)
    return found


def _signature(entries: list[Field]) -> str:
    positional, keywords = [], []
    for entry in [entry for entry in entries if entry.init]:
        is_required = entry.default is _MISSING and entry.default_factory is _MISSING
        if is_required and not entry.kw_only and positional and "=" in positional[-1]:
            raise TypeError(f"non-default argument '{entry.name}' follows default argument '{positional[-1].split('=')[0]}'")
        (keywords if entry.kw_only else positional).append(entry.name if is_required else f"{entry.name}=_sim_{entry.name}.default")
    return ", ".join(["_sim_self", *positional, *["*"] * bool(keywords), *keywords])


def _initializer(cls: type, entries: list[Field], frozen: bool) -> Callable:
    lines = [f"def __init__({_signature(entries)}):", "pass"]
    for entry in entries:
        name, value = entry.name, entry.name if entry.init else f"_sim_{entry.name}.default"
        if entry.default_factory is not _MISSING:
            value = f"_sim_{name}.default_factory() if {value} is _sim_MISSING else {value}"
        elif not entry.init and entry.default is _MISSING:
            continue
        if not entry.is_init_only:
            lines.append(f"_sim_SET(_sim_self, '{name}', {value})" if frozen else f"_sim_self.{name} = {value}")
    if hasattr(cls, "__post_init__"):
        lines.append(f"_sim_self.__post_init__({', '.join([entry.name for entry in entries if entry.is_init_only])})")
    scope: dict = {f"_sim_{entry.name}": entry for entry in entries}
    scope |= {"_sim_MISSING": _MISSING, "_sim_SET": object.__setattr__}
    exec("\n ".join(lines), scope)
    return scope["__init__"]


def _values(instance: object, entries: list[Field]) -> tuple:
    return tuple([getattr(instance, entry.name) for entry in entries])


def _comparison(compare: Callable, entries: list[Field]) -> Callable:
    return lambda a, b: compare(_values(a, entries), _values(b, entries)) if type(a) is type(b) else NotImplemented


def _representation(entries: list[Field]) -> Callable:
    active = []

    def __repr__(self: object) -> str:
        if id(self) in active:
            return "..."
        active.append(id(self))
        try:
            parts = [f"{entry.name}={value!r}" for entry, value in zip(entries, _values(self, entries))]
        finally:
            active.pop()
        return f"{type(self).__name__}({', '.join(parts)})"

    return __repr__


_ORDERS = {"__lt__": lambda a, b: a < b, "__le__": lambda a, b: a <= b, "__gt__": lambda a, b: a > b, "__ge__": lambda a, b: a >= b}


def _is_simple(cls: Any) -> bool:
    members = vars(cls)
    has_code = [member for name, member in members.items() if name in cls.__annotations__ and hasattr(type(member), "__get__")]
    has_options = [member for member in members.values() if type(member) is Field]
    has_markers = [annotation for annotation in cls.__annotations__.values() if _kind(annotation) in ("KW_ONLY", "InitVar")]
    return len(cls.__mro__) == 2 and not (has_code or has_options or has_markers or {"__post_init__", "__setattr__"} & set(members))


def dataclass(
    cls: type | None = None,
    /,
    *,
    init: bool = True,
    repr: bool = True,
    eq: bool = True,
    order: bool = False,
    unsafe_hash: bool = False,
    frozen: bool = False,
    match_args: bool = True,
    kw_only: bool = False,
    slots: bool = False,
    weakref_slot: bool = False,
) -> object:
    def decorate(cls: type) -> type:
        if init and repr and match_args and not (order or unsafe_hash or kw_only) and _is_simple(cls):
            return dataclasses.dataclass(eq=eq, frozen=frozen)(cls)
        own = vars(cls)
        entries = cls.__dataclass_fields__ = _collect_fields(cls, kw_only)
        compared = [entry for entry in fields(cls) if entry.compare]
        members: dict = {"__init__": _initializer(cls, list(entries.values()), frozen)} if init else {}
        members |= {"__repr__": _representation([entry for entry in fields(cls) if entry.repr])} if repr else {}
        members |= {"__eq__": _comparison(lambda a, b: a == b, compared)} if eq else {}
        members |= {name: _comparison(compare, compared) for name, compare in _ORDERS.items() if order}
        members |= {"__setattr__": _refuse_change, "__delattr__": _refuse_change} if frozen else {}
        if match_args:
            members["__match_args__"] = tuple([entry.name for entry in entries.values() if entry.init and not entry.kw_only])
        members = {name: member for name, member in members.items() if name not in own}
        if (eq or unsafe_hash) and own.get("__hash__") is None:
            hashed = [entry for entry in fields(cls) if (entry.compare if entry.hash is None else entry.hash)]
            members["__hash__"] = (lambda self: hash(_values(self, hashed))) if frozen or unsafe_hash else None
        for name, member in members.items():
            setattr(cls, name, member)
        return cls

    return decorate if cls is None else decorate(cls)
