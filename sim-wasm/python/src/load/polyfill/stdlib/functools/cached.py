# A property that computes its value once, and stores it as a field.
from collections.abc import Callable


class cached_property:
    def __init__(self, function: Callable) -> None:
        self.func = function

    def __set_name__(self, cls: type, name: str) -> None:
        self.name = name

    def __get__(self, instance: object, cls: type | None = None) -> object:
        if instance is None:
            return self
        value = self.func(instance)
        object.__setattr__(instance, self.name, value)
        return value
