# The interpreter can call a method of a built-in type, but can't use it as a value. `owners` names the types
# that have the method, and `call` calls it on its first argument.
def bind(value: object, name: str, owners: tuple[str, ...], call: Callable) -> object:
    if not hasattr(value, name):
        kind = type(value).__name__
        is_owner_type = kind == "type" and value.__name__ in owners
        if is_owner_type and name not in ("fromkeys", "fromhex", "from_bytes", "maketrans"):
            return call
        if is_owner_type or kind in owners:
            return lambda *args, **kwargs: call(value, *args, **kwargs)
    return getattr(value, name)


# Returns an object on which `hasattr` and `getattr` find the method.
def expose(value: object, name: str, owners: tuple[str, ...], call: Callable) -> object:
    if hasattr(value, name) or type(value).__name__ not in owners:
        return value
    holder = type("holder", (), {})()
    setattr(holder, name, bind(value, name, owners, call))
    return holder
