# Properties, descriptors, `__getattr__`, `__setattr__` and deleted fields (see ../attributes.rs).
_classes = _sim_py_classes
_CLASS = _classes.CLASS
_DELETED = _sim_py_deletion.DELETED


class property_:
    def __init__(self, fget: Callable | None = None, fset: Callable | None = None, fdel: Callable | None = None, doc: str | None = None) -> None:
        self.fget, self.fset, self.fdel, self.name = fget, fset, fdel, "?"

    def getter(self, fget: Callable) -> "property_":
        return property_(fget, self.fset, self.fdel)

    def setter(self, fset: Callable) -> "property_":
        return property_(self.fget, fset, self.fdel)

    def deleter(self, fdel: Callable) -> "property_":
        return property_(self.fget, self.fset, fdel)

    def _function(self, function: Callable | None, role: str, instance: object) -> Callable:
        if function is None:
            raise AttributeError(f"property '{self.name}' of '{type(instance).__name__}' object has no {role}")
        return function

    def __set_name__(self, cls: type, name: str) -> None:
        self.name = name

    def __get__(self, instance: object, cls: type | None = None) -> object:
        return self if instance is None else (self.fget or self._function(None, "getter", instance))(instance)

    def __set__(self, instance: object, value: object) -> None:
        self._function(self.fset, "setter", instance)(instance, value)

    def __delete__(self, instance: object) -> None:
        self._function(self.fdel, "deleter", instance)(instance)


def _is_class(value: object) -> bool:
    return type(value) is _CLASS and hasattr(value, "_sim_mro")


def _get_existing(instance: object, name: str) -> object:
    value = getattr(instance, name)
    if value is _DELETED:
        value = getattr(type(instance), name, value)
    if value is _DELETED:
        raise AttributeError(f"'{type(instance).__name__}' object has no attribute '{name}'")
    descriptor = instance._sim_descriptors.get(name)
    if descriptor is not None and (value is descriptor or hasattr(descriptor, "__set__")):
        return descriptor.__get__(None, instance) if type(instance) is _CLASS else descriptor.__get__(instance, type(instance))
    return value


def _get(instance: object, name: str) -> object:
    if not hasattr(type(instance), "__getattr__"):
        return _get_existing(instance, name)
    try:
        return _get_existing(instance, name)
    except AttributeError:
        pass
    return instance.__getattr__(name)


def getattr_(instance: object, name: str, /, *default: object) -> object:
    if not hasattr(instance, "_sim_mro"):
        return getattr(instance, name, *default)
    if name == "__dict__":
        return {field: getattr(instance, field) for field in instance._sim_fields}
    if not default:
        return _get(instance, name)
    try:
        return _get(instance, name)
    except AttributeError:
        return default[0]


def hasattr_(instance: object, name: str, /) -> bool:
    return getattr_(instance, name, _DELETED) is not _DELETED


def _set_existing(instance: object, name: str, value: object) -> None:
    descriptor = getattr(instance, "_sim_descriptors", {}).get(name)
    if descriptor is not None and hasattr(descriptor, "__set__"):
        descriptor.__set__(instance, value)
    else:
        _classes.set_field(instance, name, value)


def setattr_(instance: object, name: str, value: object, /) -> None:
    if _is_class(instance):
        _classes.assign(instance, name, value)
    elif not hasattr(instance, "_sim_mro"):
        setattr(instance, name, value)
    elif hasattr(instance, "__setattr__"):
        instance.__setattr__(name, value)
    else:
        _set_existing(instance, name, value)


def _delete_existing(instance: object, name: str) -> None:
    descriptor = instance._sim_descriptors.get(name)
    if hasattr(descriptor, "__delete__"):
        return descriptor.__delete__(instance)
    if name not in instance._sim_fields:
        raise AttributeError(f"'{type(instance).__name__}' object has no attribute '{name}'")
    object.__setattr__(instance, name, _DELETED)
    instance._sim_fields = tuple([field for field in instance._sim_fields if field != name])


def delattr_(instance: object, name: str, /) -> None:
    if type(instance) is _CLASS or not hasattr(instance, "_sim_fields"):
        raise NotImplementedError("This playground's Python can delete only the fields of a program's own objects")
    getattr(type(instance), "__delattr__", _delete_existing)(instance, name)


for _name, _function in {"__setattr__": _set_existing, "__delattr__": _delete_existing, "__getattribute__": _get_existing}.items():
    _classes.stand_in(object)._sim_own[_name] = _function
    setattr(_classes.stand_in(object), _name, _function)


# `x.name` runs as `reading(x, "name").name`. The result is `x` itself, or an object that holds the value.
class _Value:
    pass


def reading(instance: object, name: str) -> object:
    if hasattr(instance, "_sim_mro"):
        # A property is called directly, so that a recursive one uses little of the limit on depth.
        member = instance._sim_descriptors.get(name)
        getter = member.fget if type(member) is property_ and type(instance) is not _CLASS else None
        value = getter(instance) if getter and not hasattr(instance, "__getattr__") else _get(instance, name)
    elif name == "__name__" and type(instance) is _CLASS and not hasattr(instance, name):
        value = type(instance()).__name__
    else:
        return instance
    holder = _Value()
    setattr(holder, name, value)
    return holder


# `x.name = 1` runs as `(t := writing(x, "name")).name = 1; commit(t)`.
class _Assignment:
    pass


def writing(instance: object, name: str) -> object:
    if not hasattr(instance, "_sim_mro"):
        return instance
    assignment = _Assignment()
    assignment._sim_target = instance, name
    return assignment


def updating(instance: object, name: str) -> object:
    assignment = writing(instance, name)
    if assignment is not instance:
        setattr(assignment, name, _get(instance, name))
    return assignment


def commit(assignment: object) -> None:
    if type(assignment) is _Assignment:
        instance, name = assignment._sim_target
        setattr_(instance, name, getattr(assignment, name))
