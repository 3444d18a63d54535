# Inheritance (see ../classes.rs). The interpreter's classes are flat, so each class gets a copy of every member that
# it inherits. `_sim_own` holds the members of its own body, and `_sim_mro` the classes in the order of look-up.
#
# A built-in base class is replaced by a stand-in, whose `_sim_public` is the built-in. A class with `_sim_build`
# replaces its subclasses with other objects, whose `_sim_class` is the class.
from functools import partial

# The name `type` is only a function in the interpreter.
CLASS = type(int)
_FUNCTION = type(lambda: None)
_stand_ins = {}


# Unlike a function, this doesn't receive `self` as the member of a class.
class staticmethod_:
    def __init__(self, function: Callable) -> None:
        self.__func__ = function

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        return self.__func__(*args, **kwargs)


class classmethod_:
    def __init__(self, function: Callable) -> None:
        self.__func__ = function


class AbstractMethod:
    def __init__(self, function: Callable) -> None:
        self.function = function

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        return self.function(*args, **kwargs)


def _is_abstract(member: object) -> bool:
    return type(getattr(member, "__func__", getattr(member, "fget", member))) is AbstractMethod


def look_up(classes: Iterable[type], name: str, default: object = None) -> object:
    for cls in classes:
        if name in cls._sim_own:
            return cls._sim_own[name]
    return default


def _for_class(member: object, cls: type) -> object:
    if type(member) is classmethod_:
        return staticmethod_(partial(member.__func__, cls._sim_public))
    return member.function if type(member) is AbstractMethod else member


def _initializer(cls: type) -> Callable:
    initialize = _for_class(look_up(cls._sim_mro, "__init__"), cls)
    prepare = look_up(cls._sim_mro, "_sim_prepare")
    abstract = sorted(cls.__abstractmethods__)
    if prepare is None and not abstract:
        return initialize

    # A subclass may call this function too, as `Base.__init__(self)`.
    def __init__(self: object, /, *args: object, **kwargs: object) -> None:
        if type(self) is cls and abstract:
            methods = f"method{'s' * (len(abstract) > 1)} {str(abstract)[1:-1]}"
            raise TypeError(f"Can't instantiate abstract class {cls.__name__} without an implementation for abstract {methods}")
        if type(self) is cls and prepare is not None:
            prepare(self, *args, **kwargs)
        initialize(self, *args, **kwargs)

    return __init__


def refresh(cls: type, name: str) -> None:
    member = look_up(cls._sim_mro, name)
    setattr(cls, name, _initializer(cls) if name == "__init__" else _for_class(member, cls))
    if hasattr(type(member), "__get__"):
        cls._sim_descriptors[name] = member
    else:
        cls._sim_descriptors.pop(name, None)


def assign(cls: type, name: str, value: object) -> None:
    cls._sim_own[name] = value
    for heir in cls._sim_heirs:
        refresh(heir, name)


def _linearize(bases: list[type]) -> list[type]:
    # This is the C3 algorithm, which CPython uses.
    orders = [list(base._sim_mro) for base in bases] + [list(bases)]
    merged = []
    while orders := [order for order in orders if order]:
        heads = [order[0] for order in orders if not [other for other in orders if order[0] in other[1:]]]
        if not heads:
            names = ", ".join([base.__name__ for base in bases])
            raise TypeError(f"Cannot create a consistent method resolution order (MRO) for bases {names}")
        merged.append(heads[0])
        orders = [order[1:] if order[0] is heads[0] else order for order in orders]
    return merged


def inherit(cls: type, own: dict, bases: list[type], public: object = None) -> type:
    if "__eq__" in own and "__hash__" not in own:
        own["__hash__"] = None
    cls._sim_own, cls._sim_mro, cls._sim_heirs, cls._sim_descriptors = own, (cls, *_linearize(bases)), [], {}
    cls._sim_public = cls if public is None else public
    cls.__mro__ = tuple([base._sim_public for base in cls._sim_mro])
    cls.__bases__ = tuple([base._sim_public for base in bases])
    cls.__qualname__, cls.__module__ = cls.__name__, "__main__"
    cls.mro = staticmethod_(lambda: list(cls.__mro__))
    cls.__subclasses__ = staticmethod_(lambda: [heir._sim_public for heir in cls._sim_heirs if cls._sim_public in heir.__bases__])
    for base in cls._sim_mro:
        base._sim_heirs.append(cls)
    names = {name: None for base in cls._sim_mro[:-1] for name in base._sim_own} | {"__init__": None}
    is_checked = look_up(cls._sim_mro, "_sim_is_abc")
    cls.__abstractmethods__ = frozenset([name for name in names if is_checked and _is_abstract(look_up(cls._sim_mro, name))])
    for base in reversed(cls._sim_mro[:-1]):
        names.update(base._sim_own)
    for name, member in names.items():
        if type(member) is _FUNCTION and name != "__init__":
            setattr(cls, name, member)
        else:
            refresh(cls, name)
    return cls


def stand_in(kind: object, *builders: Callable) -> type:
    cls = getattr(kind, "_sim_class", kind)
    if hasattr(cls, "_sim_mro"):
        return cls
    if cls not in _stand_ins:
        built = [result for result in [build(cls) for build in builders] if result is not None]
        if not built:
            raise NotImplementedError(f"This playground's Python does not have subclasses of {cls!r}")
        _stand_ins[cls] = built[0]
    return _stand_ins[cls]


def define(place: str, names: str, *builders: Callable, records_fields: bool = False) -> Callable:
    def with_bases(*bases: object, metaclass: object = None, **options: object) -> Callable:
        def decorate(cls: type) -> object:
            own = {name: getattr(cls, name) for name in names.split()}
            if metaclass is not None and not hasattr(metaclass, "_sim_is_abc"):
                raise NotImplementedError("This playground's Python does not have metaclasses other than ABCMeta")
            own |= {"_sim_is_abc": True} if metaclass else {}
            own |= {"_sim_fields": ()} if records_fields else {}
            cls._sim_place = place
            return _announce(inherit(cls, own, [stand_in(base, *builders) for base in bases or [object]]), options)

        return decorate

    return with_bases


def _announce(cls: type, options: dict) -> object:
    for name, member in cls._sim_own.items():
        if type(member) is not _FUNCTION and hasattr(type(member), "__set_name__"):
            member.__set_name__(cls, name)
    hook = look_up(cls._sim_mro[1:], "__init_subclass__")
    getattr(hook, "__func__", hook)(cls, **options)
    build = look_up(cls._sim_mro, "_sim_build")
    return cls if build is None else build(cls)


def super_(place: object, owner: object, name: str) -> object:
    cls = getattr(owner, "_sim_class", owner) if type(owner) is CLASS or hasattr(owner, "_sim_class") else type(owner)
    is_passed = False
    for base in cls._sim_mro:
        if is_passed and name in base._sim_own:
            return _bind(base._sim_own[name], name, None if type(owner) is not cls else owner, cls)
        is_passed = is_passed or getattr(base, "_sim_place", None) == place or base._sim_public is place
    raise AttributeError(f"'super' object has no attribute '{name}'")


def _bind(member: object, name: str, instance: object, cls: type) -> object:
    if name == "__init_subclass__":
        return partial(getattr(member, "__func__", member), cls)
    member = _for_class(member, cls)
    if hasattr(type(member), "__get__"):
        return member.__get__(instance, cls)
    is_method = type(member).__name__ in ("function", "partial", "_lru_cache_wrapper")
    return partial(member, instance) if is_method and instance is not None else member


def create_empty(cls: type) -> object:
    cls = getattr(cls, "_sim_class", cls)
    initialize, cls.__init__ = cls.__init__, lambda self: None
    instance = cls()
    cls.__init__ = initialize
    return instance


def set_field(instance: object, name: str, value: object) -> None:
    object.__setattr__(instance, name, value)
    if name not in getattr(instance, "_sim_fields", [name]):
        object.__setattr__(instance, "_sim_fields", (*instance._sim_fields, name))


def _initialize_object(self: object, /, *args: object, **kwargs: object) -> None:
    if (args or kwargs) and not hasattr(self, "__new__"):
        raise TypeError(f"{type(self).__name__}() takes no arguments")


def _new_object(cls: type, /, *args: object, **kwargs: object) -> object:
    instance = create_empty(cls)
    if hasattr(instance, "_sim_prepare"):
        instance._sim_prepare(*args, **kwargs)
    return instance


_OBJECT = {
    "__init__": _initialize_object,
    "__new__": staticmethod_(_new_object),
    "__init_subclass__": lambda cls: None,
    "__setattr__": set_field,
    "__eq__": lambda self, other: self is other or NotImplemented,
    "__hash__": lambda self: id(self),
    "__repr__": lambda self: f"<{type(self).__name__} object>",
    "__str__": lambda self: repr(self),
}
_stand_ins[object] = inherit(type("object", (), _OBJECT), _OBJECT, [], object)


# `Name(...)` runs as `constructor(Name)(...)` in a program that defines `__new__`.
def constructor(cls: object) -> object:
    if type(cls) is not CLASS or not hasattr(cls, "__new__"):
        return cls

    def construct(*args: object, **kwargs: object) -> object:
        instance = cls.__new__(cls, *args, **kwargs)
        if cls in getattr(type(instance), "_sim_mro", ()):
            look_up(instance._sim_mro, "__init__")(instance, *args, **kwargs)
        return instance

    return construct


def with_new(cls: type) -> type:
    return cls if hasattr(cls, "__new__") else _stand_ins[object]


class _Generic:
    def __init__(self, cls: type) -> None:
        self.cls = cls

    def __getitem__(self, arguments: object) -> type:
        return self.cls


# `Stack[int]` runs as `generic(Stack)[int]`.
def generic(value: object) -> object:
    is_class = type(value) is CLASS and (hasattr(value, "_sim_mro") or hasattr(value, "_fields"))
    return _Generic(value) if is_class or hasattr(value, "_sim_is_generic") else value
