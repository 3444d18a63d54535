# Makes bound methods and functions compare as in CPython (see ../identity.rs).
_bound = {}


class _Holder:
    pass


def _same_method(instance: object, name: str, value: object) -> object:
    # A field gives the same object twice, and a method doesn't.
    if type(value).__name__ != "function" or not hasattr(type(instance), name) or value is getattr(instance, name):
        return value
    function = getattr(type(instance), name)
    return _bound.setdefault((id(instance), function), value) if type(function).__name__ == "function" else value


# `x.name` runs as `methods(x, "name").name`.
def methods(instance: object, name: str) -> object:
    if type(getattr(type(instance), name, None)).__name__ != "function":
        return instance
    holder = _Holder()
    setattr(holder, name, _same_method(instance, name, getattr(instance, name)))
    return holder


def finding_methods(get: Callable) -> Callable:
    return lambda instance, name, *default: _same_method(instance, name, get(instance, name, *default))


def distinct(function: Callable) -> Callable:
    def _sim_distinct(*args: object, _sim_unwrap: bool = False, **kwargs: object) -> object:
        return function if _sim_unwrap else function(*args, **kwargs)

    return _sim_distinct
