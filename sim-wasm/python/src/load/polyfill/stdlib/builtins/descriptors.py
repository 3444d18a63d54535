# The built-in decorators of methods.
from functools import partial


class staticmethod:
    def __init__(self, function: Callable) -> None:
        self.__func__ = function

    def __get__(self, instance: object, cls: type | None = None) -> Callable:
        return self.__func__

    def __call__(self, /, *args: object, **kwargs: object) -> object:
        return self.__func__(*args, **kwargs)


class classmethod:
    def __init__(self, function: Callable) -> None:
        self.__func__ = function

    def __get__(self, instance: object, cls: type | None = None) -> Callable:
        function = self.__func__
        return function.__get__(cls) if type(function).__name__ == "function" else partial(function, cls)


class property:
    def __init__(self, fget: Callable | None = None, fset: Callable | None = None, fdel: Callable | None = None, doc: str | None = None) -> None:
        self.fget, self.fset, self.fdel, self.name = fget, fset, fdel, "?"

    def getter(self, fget: Callable) -> "property":
        return property(fget, self.fset, self.fdel)

    def setter(self, fset: Callable) -> "property":
        return property(self.fget, fset, self.fdel)

    def deleter(self, fdel: Callable) -> "property":
        return property(self.fget, self.fset, fdel)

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
