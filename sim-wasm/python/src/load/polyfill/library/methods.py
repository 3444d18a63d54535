# Error messages name the class, and their explanations look for this name.
class function:
    def __init__(self, value: object, name: str, call: Callable) -> None:
        self.__self__, self.__name__, self.call = value, name, call

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        return self.call(self.__self__, *args, **kwargs)

    def __eq__(self, other: Any) -> bool:
        return type(other) is function and other.__self__ is self.__self__ and other.__name__ == self.__name__

    def __hash__(self) -> int:
        return len(self.__name__)

    def __deepcopy__(self, memo: dict) -> "function":
        return self


# The interpreter can call a method of a built-in type, but can't use it as a value. `owners` names the types
# that have the method, and `call` calls it on its first argument.
def bind(value: object, name: str, owners: tuple[str, ...], call: Callable) -> object:
    kind = value if type(value).__name__ == "type" else type(value)
    if kind.__name__ in owners and not hasattr(kind, "__mro__") and not hasattr(value, name):
        is_unbound = kind is value and name not in ("fromkeys", "fromhex", "from_bytes", "maketrans")
        return call if is_unbound else function(value, name, call)
    return getattr(value, name)


# Returns an object on which `hasattr` and `getattr` find the method.
def expose(value: object, name: str, owners: tuple[str, ...], call: Callable) -> object:
    if type(value).__name__ not in owners or hasattr(type(value), "__mro__"):
        return value
    holder = type("holder", (), {})()
    setattr(holder, name, bind(value, name, owners, call))
    return holder
