# `dataclass` with inheritance and all options. A program that needs neither gets the interpreter's faster version.
import dataclasses

_classes = _sim_py_classes
_attributes = _sim_py_attributes
_compare = _sim_py_comparisons

MISSING = dataclasses.MISSING
KW_ONLY = InitVar = list


@dataclasses.dataclass(frozen=True)
class _Frozen:
    pass


class Field:
    def __init__(self, **options: object) -> None:
        for name, value in options.items():
            setattr(self, name, value)


def field(
    *,
    default: object = MISSING,
    default_factory: object = MISSING,
    init: bool = True,
    repr: bool = True,
    hash: bool | None = None,
    compare: bool = True,
    metadata: dict | None = None,
    kw_only: object = MISSING,
) -> Field:
    if default is not MISSING and default_factory is not MISSING:
        raise ValueError("cannot specify both default and default_factory")
    return Field(**(locals() | {"metadata": metadata or {}}))


def fields(value: object) -> tuple[Field, ...]:
    if not hasattr(value, "__dataclass_fields__"):
        raise TypeError("must be called with a dataclass type or instance")
    return tuple([entry for entry in value.__dataclass_fields__.values() if not entry.is_init_only])


def _collect_fields(cls: type, kw_only: bool) -> dict[str, Field]:
    found = {}
    for base in cls._sim_mro[:0:-1]:
        found |= base._sim_own.get("__dataclass_fields__", {})
    for name, annotation in cls.__annotations__.items():
        kind = annotation.strip("'\"").split("[")[0].split(".")[-1]
        kw_only = kw_only or kind == "KW_ONLY"
        if kind in ("ClassVar", "KW_ONLY"):
            continue
        value = getattr(cls, name, MISSING)
        entry = found[name] = value if type(value) is Field else field(default=value)
        if isinstance(entry.default, (list, dict, set)):
            raise ValueError(f"mutable default {type(entry.default)} for field {name} is not allowed: use default_factory")
        entry.name, entry.type, entry.is_init_only = name, annotation, kind == "InitVar"
        entry.kw_only = kw_only if entry.kw_only is MISSING else entry.kw_only
        if entry.default is not MISSING:
            _classes.assign(cls, name, entry.default)
    return found


def _signature(entries: list[Field]) -> str:
    positional, keywords = [], []
    for entry in [entry for entry in entries if entry.init]:
        is_required = entry.default is MISSING and entry.default_factory is MISSING
        if is_required and not entry.kw_only and positional and "=" in positional[-1]:
            raise TypeError(f"non-default argument '{entry.name}' follows default argument '{positional[-1].split('=')[0]}'")
        (keywords if entry.kw_only else positional).append(entry.name if is_required else f"{entry.name}=_sim_{entry.name}.default")
    return ", ".join(["_sim_self", *positional, *["*"] * bool(keywords), *keywords])


def _initializer(cls: type, entries: list[Field], frozen: bool) -> Callable:
    is_plain = not (frozen or cls._sim_descriptors or hasattr(cls, "__setattr__") or hasattr(cls, "_sim_fields"))
    lines = [f"def __init__({_signature(entries)}):", "pass"]
    for entry in entries:
        name, value = entry.name, entry.name if entry.init else f"_sim_{entry.name}.default"
        if entry.default_factory is not MISSING:
            value = f"_sim_{name}.default_factory() if {value} is _sim_MISSING else {value}"
        elif not entry.init and entry.default is MISSING:
            continue
        if not entry.is_init_only:
            lines.append(f"_sim_self.{name} = {value}" if is_plain else f"_sim_SET(_sim_self, '{name}', {value})")
    if hasattr(cls, "__post_init__"):
        lines.append(f"_sim_self.__post_init__({', '.join([entry.name for entry in entries if entry.is_init_only])})")
    scope: dict = {f"_sim_{entry.name}": entry for entry in entries}
    scope |= {"_sim_MISSING": MISSING, "_sim_SET": _classes.set_field if frozen else _attributes.setattr_}
    exec("\n ".join(lines), scope)
    return scope["__init__"]


def _values(instance: object, entries: list[Field]) -> tuple:
    return tuple([_attributes.getattr_(instance, entry.name) for entry in entries])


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
        entries = _collect_fields(cls, kw_only)
        _classes.assign(cls, "__dataclass_fields__", entries)
        compared = [entry for entry in fields(cls) if entry.compare]
        members: dict = {"__init__": _initializer(cls, list(entries.values()), frozen)} if init else {}
        members |= {"__repr__": _representation([entry for entry in fields(cls) if entry.repr])} if repr else {}
        members |= {"__eq__": _comparison(lambda a, b: a == b, compared)} if eq else {}
        members |= {f"__{name}__": _comparison(getattr(_compare, name), compared) for name in ("lt", "le", "gt", "ge") if order}
        members |= {"__setattr__": _Frozen.__setattr__, "__delattr__": _Frozen.__delattr__} if frozen else {}
        if match_args:
            members["__match_args__"] = tuple([entry.name for entry in entries.values() if entry.init and not entry.kw_only])
        members = {name: member for name, member in members.items() if name not in cls._sim_own}
        if (eq or unsafe_hash) and cls._sim_own.get("__hash__") is None:
            hashed = [entry for entry in fields(cls) if (entry.compare if entry.hash is None else entry.hash)]
            members["__hash__"] = (lambda self: hash(_values(self, hashed))) if frozen or unsafe_hash else None
        for name, member in members.items():
            _classes.assign(cls, name, member)
        return cls

    return decorate if cls is None else decorate(cls)
