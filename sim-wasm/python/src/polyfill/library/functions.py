# Keeps the attributes of each function in an object beside it (see ../functions.rs).
_attributes = {}


def attributes(value: object) -> object:
    kind = type(value).__name__
    # The interpreter prints a function as `<function 'name' at 0x1>`, but a bound method without its name.
    if kind != "_lru_cache_wrapper" and (kind != "function" or "'" not in repr(value)):
        return value
    if value not in _attributes:
        _attributes[value] = type("function", (), {})()
        if kind == "function":
            named = value(_sim_unwrap=True) if "'_sim_distinct'" in repr(value) else value
            # A scenario's names end with invisible characters (see ../../director/mangling.rs).
            _attributes[value].__name__ = repr(named).split("'")[1].rstrip("\U000e0100")
        else:
            copy_name(value.__wrapped__, value)
    return _attributes[value]


def copy_name(wrapped: Callable, wrapper: Callable) -> Callable:
    source, target = attributes(wrapped), attributes(wrapper)
    if target is not wrapper:
        target.__wrapped__ = wrapped
        target.__name__ = getattr(source, "__name__", None) or target.__name__
    return wrapper
