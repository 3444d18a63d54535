# `isinstance`, `issubclass`, `type` and class patterns for the classes of classes.py.
_CLASS = _sim_py_classes.CLASS
_SAMPLES = {bool: False, int: 0, float: 0.0, str: "", bytes: b"", list: [], tuple: (), dict: {}, set: set(), frozenset: frozenset()}


def _alternatives(kind: object) -> tuple | None:
    if type(kind) is tuple:
        return kind
    return getattr(kind, "__args__", None) if type(kind).__name__ == "Union" else None


def isinstance_(value: object, kind: object) -> bool:
    cls = type(value)
    if cls is kind:
        return True
    if type(kind) is not _CLASS and (alternatives := _alternatives(kind)) is not None:
        return any([isinstance_(value, alternative) for alternative in alternatives])
    if kind is type:
        return cls is _CLASS or hasattr(value, "_sim_class")
    kind = getattr(kind, "_sim_class", kind)
    if hasattr(cls, "_sim_mro") and (kind in cls._sim_mro or kind in cls.__mro__):
        return True
    return _is_virtual(cls, kind) if hasattr(kind, "_sim_mro") else isinstance(getattr(value, "_sim_data", value), kind)


def issubclass_(cls: object, kind: object) -> bool:
    if (alternatives := _alternatives(kind)) is not None:
        return any([issubclass_(cls, alternative) for alternative in alternatives])
    cls, kind = getattr(cls, "_sim_class", cls), getattr(kind, "_sim_class", kind)
    if type(cls) is not _CLASS:
        raise TypeError("issubclass() arg 1 must be a class")
    if hasattr(cls, "_sim_mro"):
        return kind in cls._sim_mro or kind in cls.__mro__ or _is_virtual(cls, kind)
    if hasattr(kind, "_sim_mro"):
        return _is_virtual(cls, kind)
    # Of the built-in classes, only those of exceptions lack a name.
    sample = _SAMPLES.get(cls) if hasattr(cls, "__name__") else cls()
    return cls is kind or kind is object or (sample is not None and isinstance(sample, kind))


# An abstract class accepts classes that don't inherit from it, by its own test or by registration.
def _is_virtual(cls: type, kind: object) -> bool:
    for heir in getattr(kind, "_sim_heirs", ()) if hasattr(kind, "_sim_is_abc") else ():
        if "_sim_accepts" in heir._sim_own and heir._sim_own["_sim_accepts"](cls):
            return True
    return False


def type_(value: object) -> object:
    return getattr(type(value), "_sim_public", type(value))


class _Match:
    pass


# A class pattern accepts only its exact class. So `case Base()` runs as `case match.class0()`, which is the subject's
# own class if that inherits from `Base`.
def matcher(*kinds: object) -> Callable:
    def start(subject: object) -> _Match:
        match = _Match()
        match.subject = subject
        for index, kind in enumerate(kinds):
            cls = getattr(kind, "_sim_class", kind)
            setattr(match, f"class{index}", type(subject) if isinstance_(subject, kind) else cls)
        return match

    return start
