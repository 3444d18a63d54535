# Abstract base classes. ../library/classes.py refuses to instantiate a class that has an abstract method.
from typing import Any


def abstractmethod(function: Any) -> Any:
    function.__isabstractmethod__ = True
    return function


class ABC:
    _sim_is_abc = True

    @classmethod
    def register(cls: Any, subclass: type) -> type:
        _sim_py_classes.accepting.append((cls.__mro__, lambda other: issubclass(other, subclass)))
        return subclass

    @classmethod
    def __subclasshook__(cls, other: type) -> bool:
        return any(accepts(other) for bases, accepts in _sim_py_classes.accepting if cls in bases and cls is not ABC)

    def __class_getitem__(cls, arguments: object) -> object:
        return cls


ABCMeta = ABC
